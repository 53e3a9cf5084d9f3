/* Translates the PlusCal algorithm of a module to TLA+. */
import type { Diagnostic, Note } from "../../core/base/diagnostic.js";
import type { OldValueNote } from "../../core/base/pluscal.js";
import type { Origin, Span } from "../../core/base/source.js";
import { renameShadowing } from "./binders.js";
import { checksum } from "./checksum.js";
import { writeDefinitions } from "./definitions.js";
import { tooLarge } from "./errors.js";
import { Jumps } from "./jumps.js";
import { closeCalls, freshNames, type Renaming, renameClashes } from "./names.js";
import { OldValues } from "./old-values.js";
import type { PlusCalOptions } from "./options.js";
import { printProgram } from "./printer.js";
import { type ReadProgram, readProgram } from "./read.js";
import { allStatements, type Program, type Routine, Unreadable } from "./tree.js";
import { KEYWORD } from "./words.js";
import { Writer } from "./writer.js";

const LINE_WIDTH = 78;
const TAB_WIDTH = 8;

export interface Translation extends Pick<Program, "corrections">, Pick<ReadProgram, "span"> {
  readonly notes: readonly OldValueNote[];
  /** The lines between `BEGIN TRANSLATION` and `END TRANSLATION`. */
  readonly lines: readonly string[];
  /** For words, statements, declarations and definitions. They nest, and are sorted by start, the outer one first. */
  readonly origins: readonly Origin[];
  readonly addedLabels: readonly { readonly name: string; readonly span: Span }[];
  readonly renamings: readonly Renaming[];
  readonly checksums: { readonly pcal: string; readonly tla: string };
  /** The `chksum(pcal)` in files of earlier releases, which counted the calls in macros. */
  readonly formerChecksum: string;
  /** The options that were given, with those in the file. */
  readonly options: PlusCalOptions;
}

export interface Translated {
  /** Undefined if there is no algorithm, or if it has an error. */
  readonly translation: Translation | undefined;
  readonly diagnostics: readonly Diagnostic[];
}

/** `text` is the whole file, and `start` its offset, which is added to all spans in the algorithm. */
export function translate(text: string, start: number, options: PlusCalOptions = {}): Translated {
  const keyword = KEYWORD.exec(text);
  if (keyword === null) return { translation: undefined, diagnostics: [] };
  try {
    const read = readProgram(text, start, options);
    return { translation: translateProgram(read, text, start, options), diagnostics: read.warnings };
  } catch (thrown) {
    if (!(thrown instanceof Unreadable || thrown instanceof RangeError)) throw thrown;
    const errors = thrown instanceof Unreadable ? thrown.diagnostics : [];
    const span = { start: start + keyword.index, end: start + keyword.index + keyword[0].length };
    return { translation: undefined, diagnostics: errors.length > 0 ? errors : [tooLarge(span)] };
  }
}

/** `pcal.trans` ignores a `lineWidth` in the file. */
function translateProgram(read: ReadProgram, text: string, start: number, given: PlusCalOptions): Translation {
  const { program, options, addedLabels, isFair } = read;
  const out = new Writer(given.lineWidth ?? LINE_WIDTH);
  const placeOf = placesIn(text, start);
  const renamings = renameClashes(program);
  for (const { subject, name, span } of renamings) {
    // The place of a process is that of its keyword, and the place of `with (` is the parenthesis.
    const isProcess = program.threads.some((each) => each.span === span);
    const skipped = /^with\s*(?=\()/.exec(text.slice(span.start - start, span.end - start))?.[0].length ?? 0;
    const offset = isProcess ? start + text.lastIndexOf("process", span.start - start - 1) : span.start + skipped;
    const { line, column } = placeOf({ ...span, start: offset });
    out.write(`\\* ${subject} at line ${line} col ${column} changed to ${name}`);
    out.breakLine();
  }
  const isOverlooked = [...program.procedures, ...program.threads].some(hasOverlookedCall);
  closeCalls(program);
  const printed = isOverlooked ? asInTranslator(readProgram(text, start, given).program) : program;
  if (options.fairness !== "nof") program.corrections.push(...omittedFairness(program, printed));
  const words = text.slice(read.span.start - start, read.span.end - start).match(/\w+/g) ?? [];
  const fresh = freshNames([...words, ...[...addedLabels, ...renamings].map(({ name }) => name)]);
  renameShadowing(program, fresh);
  const oldValues = new OldValues(program);
  writeDefinitions(out, read, fresh, { placeOf, oldValues });
  const { lines, origins } = out;
  // The translator writes the same checksum for every fair algorithm.
  const checksums = { pcal: checksum(isFair ? "fair" : printProgram(printed)), tla: checksum(lines.join("")) };
  const formerChecksum = isOverlooked ? checksum(printProgram(program)) : checksums.pcal;
  const remarks = { corrections: program.corrections, notes: [...oldValues.notes.values()] };
  return { lines, origins, addedLabels, renamings, checksums, formerChecksum, options, span: read.span, ...remarks };
}

/** `pcal.trans` does not record a call in a macro, and fails to rename the label in `call F(); goto a`. */
function hasOverlookedCall({ mentions, body }: Routine): boolean {
  const hasCallGoto = allStatements(body).some(({ kind }) => kind === "callGoto");
  return hasCallGoto || mentions.calls.length > mentions.writtenCalls.size;
}

function omittedFairness({ threads }: Program, ofTranslator: Program): Note[] {
  return threads.flatMap(({ process, mentions, span }, at) => {
    const omitted = mentions.calls.find((name) => !ofTranslator.threads[at]?.mentions.calls.includes(name));
    if (omitted === undefined || process === undefined || process.fairness === "unfair") return [];
    return { span, message: `omits the fairness of this process in ${omitted}, because a macro has the call` };
  });
}

/** Returns the tree for the checksum, which lacks what `pcal.trans` overlooks. */
function asInTranslator(program: Program): Program {
  for (const { mentions } of [...program.procedures, ...program.threads]) mentions.calls = [...mentions.writtenCalls];
  renameClashes(program, false);
  closeCalls(program);
  for (const routine of [...program.procedures, ...program.threads]) new Jumps(program, routine, false).replaceAll();
  return program;
}

/** Lines and columns count from 1, with tabs expanded. */
function placesIn(text: string, start: number): (span: Span) => { line: number; column: number } {
  const lineStarts = [0, ...[...text.matchAll(/\r\n?|\n/g)].map(({ index, 0: end }) => index + end.length)];
  return (span) => {
    const line = lineStarts.findLastIndex((offset) => offset <= span.start - start);
    return { line: line + 1, column: widthOf(text.slice(lineStarts[line], span.start - start)) + 1 };
  };
}

/** Returns the number of columns, with tabs expanded. */
export function widthOf(line: string): number {
  const lengths = line.split("\t").map(({ length }) => length);
  return lengths.reduce((width, length) => width - (width % TAB_WIDTH) + TAB_WIDTH + length);
}
