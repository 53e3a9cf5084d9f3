/* From the text of a module to the checked tree of its algorithm. */
import { type Diagnostic, inTextOrder } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";
import { ignoredCode, missingLabel, placeOf, refuse, syntaxError, tooLarge } from "./errors.js";
import { RELATIONS } from "./forms.js";
import { findMissingLabels } from "./missing-labels.js";
import { type PlusCalOptions, readOptions } from "./options.js";
import { Reader } from "./reader.js";
import { findErrors } from "./rules.js";
import { allStatements, type Named, type Program, type Statement, Unreadable } from "./tree.js";
import { KEYWORD, Words } from "./words.js";

/** Calls and renaming take quadratic time in the number of routines and variables. */
const MAX_NAMES = 1000;
const MAX_ERRORS = 20;

export interface ReadProgram {
  /** Its macros are expanded and its labels added. No name is changed yet. */
  readonly program: Program;
  /** The given options and those in the file. */
  readonly options: PlusCalOptions;
  /** True for `--fair algorithm`. */
  readonly isFair: boolean;
  readonly addedLabels: readonly Named[];
  readonly warnings: readonly Diagnostic[];
  /** From `--algorithm` to the last token of the algorithm. */
  readonly span: Span;
}

/** Reads the algorithm of a module whose text has the offset `start`. Throws `Unreadable`. */
export function readProgram(text: string, start: number, given: PlusCalOptions = {}): ReadProgram {
  const stated = readOptions(text, start, given);
  const { program, options, isFair, span, warnings: ofText } = parse(text, start, stated.options);
  const warnings = [...stated.warnings, ...ofText];
  const routines = [...program.procedures, ...program.threads];
  const locals = routines.flatMap(({ parameters, variables }) => [...parameters, ...variables]);
  const excess = [...program.variables, ...routines, ...locals][MAX_NAMES];
  if (excess !== undefined) refuse(tooLarge(excess.span, `this algorithm declares more than ${MAX_NAMES} names`));

  const written = new Set(routines.flatMap(({ body }) => allStatements(body).flatMap(({ label }) => label || [])));
  const missing = findMissingLabels(program);
  const addedLabels = addLabels([...missing.keys()], written, options.labelRoot ?? "Lbl_");
  const mayAdd = options.label || options.reportLabels || (program.threads[0]?.kind === "main" && written.size === 0);
  const errors = mayAdd ? [] : [...missing].slice(0, MAX_ERRORS).map(([each, reason]) => missingLabel(each, reason));
  for (const error of findErrors(program)) if (errors.push(error) >= MAX_ERRORS) break;
  // An error in a macro recurs at each call.
  const distinct = new Map(errors.map((error) => [`${error.code} ${error.span?.start}`, error]));
  if (distinct.size > 0) throw new Unreadable(inTextOrder([...warnings, ...distinct.values()]));
  return { program, options, isFair, addedLabels, warnings, span };
}

function parse(text: string, start: number, stated: PlusCalOptions): Omit<ReadProgram, "addedLabels"> {
  const match = KEYWORD.exec(text);
  if (match === null) throw new Unreadable();
  const { index, 0: keyword } = match;
  const head = { start: start + index, end: start + index + keyword.length };
  if (keyword.includes("+")) refuse(syntaxError(head, "only a process can be `fair+`", "write `--fair algorithm`"));
  const line = text.lastIndexOf("\n", index) + 1;
  const words = new Words(text.slice(line), start + line);
  const reader = new Reader(words, stated);
  const program = reader.program();
  const options: PlusCalOptions = reader.hasFairBody ? { ...stated, fairness: "wf" } : stated;
  const span = words.spanFrom(head.start);
  if (!text.includes("*)", span.end - start))
    refuse(syntaxError(head, "this algorithm is not inside a comment", "put it between `(*` and `*)`"));
  const warnings = findIgnoredCode(words);
  return { program, options, isFair: keyword.startsWith("--fair"), span, warnings };
}

/** Prose may follow an algorithm in its comment. Code there means that a `}` has ended the algorithm too early. */
function findIgnoredCode(words: Words): Diagnostic[] {
  while (words.accept(";", "}", "fair", "+"));
  const { span } = words;
  const isProcess = words.at("process") && [words.peek(2), words.peek(3)].some((each) => RELATIONS.includes(each));
  let depth = 0;
  for (; depth >= 0 && !words.at(""); words.next()) depth += Number(words.at("{")) - Number(words.at("}"));
  return isProcess || depth < 0 ? [ignoredCode(span)] : [];
}

function addLabels(statements: readonly Statement[], taken: ReadonlySet<string>, root: string): Named[] {
  let count = 0;
  return statements.map((each) => {
    do each.label = `${root}${++count}`;
    while (taken.has(each.label));
    return { name: each.label, span: each.spans[0] ?? placeOf(each) };
  });
}
