import type { Correction, CorrectionKind } from "../correction.js";
import { correctionsOf, type Diagnostic } from "../diagnostic.js";
import type { Source, Span } from "../source.js";
import { SAME_MEANING } from "./same-meaning.js";

/*
 * Builds the edits for the corrections of a diagnostic, in either language. These edits are candidates: `removesError`
 * tests them. A fix keeps the meaning in every context, so each rule looks at the text around the diagnostic.
 */

export interface Fix {
  /** Says what the edit does, with code in backquotes. */
  readonly title: string;
  readonly span: Span;
  readonly text: string;
}

/** The span of a diagnostic with its text, and the rest of its lines. */
interface Place extends Span {
  readonly before: string;
  readonly marked: string;
  readonly after: string;
}

/** A correction at the place of its diagnostic. `noted` has the spans of the notes. */
interface Task extends Place, Correction {
  readonly code: string;
  readonly noted: readonly Span[];
}

const RULES: Readonly<Record<CorrectionKind, (task: Task, source: Source) => readonly Fix[]>> = {
  replace: replaceCode,
  respell: replaceCode,
  retype: replaceCode,
  increment,
  prepend: addKeyword,
  append: insertSign,
  commas: insertCommas,
  close: closeBracket,
  braces: addBraces,
  remove: removeMarked,
  uncall: removeParentheses,
  index: changeBrackets,
  unquote: removeQuotes,
  range: rangeOverType,
  var: declareAsVar,
  extend: extendModule,
  import: addExtends,
};

/** Returns the edits that may correct a diagnostic, the likeliest first. `source` is the file that has its span. */
export function proposeFixes(diagnostic: Diagnostic, source: Source): readonly Fix[] {
  if (diagnostic.span === undefined) return [];
  const place = placeOf(diagnostic.span, source);
  const noted = diagnostic.notes.flatMap(({ span }) => span ?? []);
  return correctionsOf(diagnostic)
    .flatMap(({ kind, code = "" }) => RULES[kind]({ ...place, kind, code, noted }, source))
    .filter((fix) => !isInComment(fix, place, source));
}

/** True if a fix inserts a bracket that a comment holds, as in `(N // 2) + 1`. */
function isInComment({ span, text }: Fix, place: Place, source: Source): boolean {
  const bracket = text.trim();
  if (!/^[)\]{}]$/.test(bracket)) return false;
  const lines = source.text.slice(Math.min(place.start, span.start), span.end) + placeOf(span, source).after;
  return (lines.match(/\/\/.*/g) ?? []).some((comment) => comment.includes(bracket));
}

function placeOf({ start, end }: Span, source: Source): Place {
  const lastLine = source.lineOf(end);
  return {
    start,
    end,
    before: source.text.slice(source.lineStart(source.lineOf(start)), start),
    marked: source.text.slice(start, end),
    after: source.line(lastLine).slice(end - source.lineStart(lastLine)),
  };
}

/** Returns the blank that keeps two words apart. */
function gapBetween(left: string, right: string): string {
  return /[\p{L}\p{N}_]$/u.test(left) && /^[\p{L}\p{N}_]/u.test(right) ? " " : "";
}

function insertion(title: string, offset: number, text: string): Fix {
  return { title, span: { start: offset, end: offset }, text };
}

function replaceCode(task: Task, source: Source): readonly Fix[] {
  if (!isSameMeaning(task) || isAmbiguous(task, source)) return [];
  const { code, start, end, before, after } = task;
  const text = gapBetween(before, code) + code + gapBetween(code, after);
  return [{ title: `Replace with \`${code}\``, span: { start, end }, text }];
}

const NAME = /^\\?[\p{L}\p{M}\p{N}_]+$/u;

function isSameMeaning({ kind, code: text, before, marked, after }: Task): boolean {
  if (SAME_MEANING.get(text)?.includes(marked) || text.toLowerCase() === marked.toLowerCase()) return true;
  if (kind === "retype") {
    const mayNeedParentheses = /->.*(->|\?$)|\bof\b.*(->|\?$)/.test(text) || /^\s*[?[|]/.test(after);
    return !mayNeedParentheses;
  }
  const isForEachKey = text.replace(/^\[\w+ in [^:]+: /, "[:") === `[:${marked}]`;
  const isElement = text === `{${marked}}` && /(\bunion|\\)\s*$/.test(before);
  const isRespelt = kind === "respell" && NAME.test(text);
  const isQualified = text.replace(/^\w+[.!]/, "") === marked;
  return isForEachKey || isElement || (NAME.test(marked) && (isRespelt || isQualified || text === "_"));
}

/** True if the neighbours of a sign suggest another meaning. */
function isAmbiguous({ code, start, before, marked, after }: Task, source: Source): boolean {
  // `--n` and `a # b` are code.
  if (code === "//") return marked !== "\\*" && (before.trim() !== "" || !/^\s+\S+\s+\p{L}/u.test(after));
  // An item of a list ends the one above it.
  if (/^[∧∨]$/.test(marked)) return before.trim() === "";
  if (marked !== "=") return false;
  // `a = b = c` may assign twice.
  if (code === "==") return /(?<![=<>!])=\s*[\w.[\]]+\s*$/.test(before);
  // A line that is indented below a condition may continue it.
  const condition = source.line(Math.max(1, source.lineOf(start) - 1)).search(/\b(when|await|assert)\b[^{]*$/);
  return after.startsWith("+") || (condition >= 0 && before.search(/\S/) > condition);
}

function addKeyword({ code, start }: Task): readonly Fix[] {
  return [insertion(`Insert \`${code}\``, start, `${code} `)];
}

/** `n++` as a whole statement. */
function increment({ code, start, end, after }: Task): readonly Fix[] {
  if (!/^(\s*($|[;}])| {2}\p{L})/u.test(codeOf(after))) return [];
  return [{ title: `Replace with \`${code} 1\``, span: { start, end }, text: ` ${code} 1` }];
}

/** The notes have the further arms of a `match` that lack their comma. */
function insertCommas({ start, noted }: Task, source: Source): readonly Fix[] {
  const gaps = noted.map((span) => span.start);
  const end = gaps.at(-1);
  const first = insertion("Insert `,`", start, ",");
  if (end === undefined) return [first];
  const arms = gaps.map((gap, at) => source.text.slice(gaps[at - 1] ?? start, gap));
  return [{ title: "Insert each missing `,`", span: { start, end }, text: `,${arms.join(",")},` }, first];
}

function insertSign({ code: sign, end, after }: Task): readonly Fix[] {
  // A missing operator, `:=` or `when` is only one of several that would fit.
  if (!/^([:,;=]|then|do|of|to|from|in|at|with|says|steps)$/.test(sign)) return [];
  const text = /^[:,;]$/.test(sign) ? sign : ` ${sign}`;
  return [insertion(`Insert \`${sign}\``, end, text + gapBetween(text, after))];
}

function closeBracket({ code: closer, noted: [gap], ...opener }: Task, source: Source): readonly Fix[] {
  if (gap === undefined) return [];
  const { start, before, after } = placeOf(gap, source);
  const line = source.lineOf(start);
  // In `(a + b * c`, the bracket can close after any operand.
  const isOneOperand = /^[\w.[\]]*$/.test(source.text.slice(opener.end, start).replace(/.*,\s*/, ""));
  if (closer !== "}" && (!isOneOperand || /^\s*(union|and|or)\b/.test(after))) return [];
  if (closer !== "}" || line === source.lineOf(opener.start) || codeOf(after) !== "") {
    const blank = opener.after.startsWith(" ") ? " " : "";
    const [last] = /\S{0,20}$/.exec(before) ?? [];
    return [insertion(`Insert \`${closer}\` after \`${last}\``, start, blank + closer)];
  }
  const [withLabel = "", margin = ""] = /^(\s*)(\w+:\s+)?/.exec(opener.before) ?? [];
  const inner = source.line(source.lineOf(opener.start) + 1).search(/\S/);
  const isIndentedFromLabel = inner > margin.length && inner <= withLabel.length;
  const text = `${lineBreakOf(source)}${isIndentedFromLabel ? margin : withLabel.replace(/\S/g, " ")}}`;
  return [insertion(`Insert \`}\` after line ${line}`, start + after.length, text)];
}

export function lineBreakOf({ text }: Source): string {
  return text.includes("\r\n") ? "\r\n" : "\n";
}

function codeOf(line: string): string {
  return line.replace(/\/\/.*/, "").trimEnd();
}

function addBraces({ start, before, marked, after }: Task, source: Source): readonly Fix[] {
  if (marked !== "") return [];
  const body = codeOf(after);
  const isClosed = body.split("}").length > body.split("{").length;
  if (body === "" || isClosed) return [insertion("Insert `{`", start, " {")];
  // Languages differ in whether a second statement belongs to the body.
  const indentBelow = source.text
    .slice(start + after.length)
    .replace(/^\s*\n/, "")
    .search(/\S/);
  const isContinued = indentBelow > before.search(/[^\s:][^:]*$/);
  if (isContinued || /(;| {2})\s*\S|[:+-]=.*([:+-]=|\b(goto|send|when|assert)\b)/.test(body.trim())) return [];
  const span = { start, end: start + body.length };
  return [{ title: `Put braces around \`${body.trim()}\``, span, text: ` { ${body.trim()} }` }];
}

function removeMarked({ start, end, before, marked, after }: Task): readonly Fix[] {
  // A mark may be the stroke that negates a sign, as in text from a PDF.
  if (/\p{M}/u.test(marked)) return [];
  // Without these, a choice becomes a sequence, and a statement ignores the result that it waits for.
  const isValue = /(=|\breturn)\s*$/.test(before);
  if (marked === "\\/" || (marked === "await" && !isValue)) return [];
  const blanks = /(^|[\s(])$/.test(before) ? after.length - after.trimStart().length : 0;
  const title = /^[ -~]+$/.test(marked) ? `Remove \`${marked}\`` : "Remove it";
  return [{ title, span: { start, end: end + blanks }, text: "" }];
}

function removeParentheses({ end, marked }: Task): readonly Fix[] {
  const [empty] = /\s*\(\s*\)$/.exec(marked) ?? [];
  if (empty === undefined) return [];
  return [{ title: "Remove `()`", span: { start: end - empty.length, end }, text: "" }];
}

function changeBrackets({ start, end, marked }: Task): readonly Fix[] {
  if (!/^\(.*\)$/.test(marked)) return [];
  const text = `[${marked.slice(1, -1)}]`;
  return [{ title: `Replace with \`${text}\``, span: { start, end }, text }];
}

function removeQuotes({ start, end, marked }: Task): readonly Fix[] {
  const [, text] = /^"(\w+)"$/.exec(marked) ?? [];
  return text ? [{ title: `Replace with \`${text}\``, span: { start, end }, text }] : [];
}

/** `P(i: Node)` becomes `P(i in Node)`. */
function rangeOverType({ end, after }: Task): readonly Fix[] {
  const [colon] = /^\s*:\s*/.exec(after) ?? [];
  if (colon === undefined) return [];
  return [{ title: "Replace `:` with `in`", span: { start: end, end: end + colon.length }, text: " in " }];
}

function declareAsVar({ noted: [name] }: Task, source: Source): readonly Fix[] {
  if (name === undefined) return [];
  const { start, before, marked } = placeOf(name, source);
  const [keyword] = /\blet\s+$/.exec(before) ?? [];
  if (keyword === undefined) return [];
  const span = { start: start - keyword.length, end: start };
  return [{ title: `Declare \`${marked}\` with \`var\``, span, text: "var " }];
}

function extendModule({ code }: Task, source: Source): readonly Fix[] {
  const list = /^[ \t]*EXTENDS\s+\w+(\s*,\s*\w+)*/m.exec(source.text);
  return list ? [insertion(`Add \`${code}\` to \`EXTENDS\``, list.index + list[0].length, `, ${code}`)] : [];
}

function addExtends({ code }: Task, source: Source): readonly Fix[] {
  const line = `EXTENDS ${code}`;
  const head = /----\s*MODULE.*/.exec(source.text);
  return head ? [insertion(`Add \`${line}\``, head.index + head[0].length, lineBreakOf(source) + line)] : [];
}
