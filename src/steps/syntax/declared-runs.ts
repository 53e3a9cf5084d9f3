import { Source } from "../../base/source.js";
import { parse } from "./parse.js";

export interface DeclaredRun {
  readonly name: string;
  /** Undefined for the first model. */
  readonly model: string | undefined;
}

/** Returns the runs in a text without compiling it. A text with syntax errors has none. */
export function declaredRuns(text: string): readonly DeclaredRun[] {
  const { spec } = /\brun\s/.test(text) ? parse(new Source("", text)) : {};
  return (spec?.runs ?? []).map(({ name, model }) => ({ name: name.text, model: model?.text }));
}
