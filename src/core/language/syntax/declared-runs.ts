import { Source } from "../../base/source.js";
import { parse } from "./parse.js";
import { scan, type Token } from "./tokens.js";

export interface DeclaredRun {
  readonly name: string;
  /** Undefined for the first model. */
  readonly model: string | undefined;
}

/** Returns the runs in a text without compiling it. A text with syntax errors has none. */
export function declaredRuns(text: string): readonly DeclaredRun[] {
  // Most specs have no run, and a scan takes far less time than a parse.
  const { tokens } = scan(text);
  const mayBeHead = ({ text: word }: Token, at: number): boolean =>
    word === "run" && tokens[at + 1]?.kind === "word" && ["{", "in"].includes(tokens[at + 2]?.text ?? "");
  const { spec } = tokens.some(mayBeHead) ? parse(new Source("", text)) : {};
  return (spec?.runs ?? []).map(({ name, model }) => ({ name: name.text, model: model?.text }));
}
