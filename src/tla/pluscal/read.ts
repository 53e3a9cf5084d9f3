/* From the text of a module to the checked tree of its algorithm. */
import type { Span } from "../../base/source.js";
import { addLabels } from "./names.js";
import type { PlusCalOptions } from "./options.js";
import { Reader } from "./reader.js";
import { allStatements, type Program, Unreadable } from "./tree.js";
import { KEYWORD, Words } from "./words.js";

export interface ReadProgram {
  /** Its macros are expanded and its labels added. No name is changed yet. */
  readonly program: Program;
  /** The given options and those in the file. */
  readonly options: PlusCalOptions;
  /** True for `--fair algorithm`. */
  readonly isFair: boolean;
  readonly addedLabels: readonly { readonly name: string; readonly span: Span }[];
  /** From `--algorithm` to the last token of the algorithm. */
  readonly span: Span;
}

/** Reads the algorithm of a module whose text has the offset `start`. Throws `Unreadable`. */
export function readProgram(text: string, start: number, options: PlusCalOptions = {}): ReadProgram {
  const keyword = text.search(KEYWORD);
  if (keyword < 0) throw new Unreadable();
  const line = text.lastIndexOf("\n", keyword) + 1;
  const words = new Words(text.slice(line), start + line);
  const { fairness } = options;
  const program = new Reader(words, fairness === "wf" || fairness === "sf" ? fairness : "unfair").program();
  const bare = [...program.procedures, ...program.threads]
    .flatMap(({ body }) => allStatements(body))
    .filter(({ label }) => label === "");
  addLabels(program);
  const addedLabels = bare.flatMap(({ label: name, spans: [span] }) => (name && span ? [{ name, span }] : []));
  return {
    program,
    options,
    isFair: text.startsWith("--fair", keyword),
    addedLabels,
    span: words.spanFrom(start + keyword),
  };
}
