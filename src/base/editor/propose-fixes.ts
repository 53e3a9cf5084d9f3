import type { Diagnostic } from "../diagnostic.js";
import type { Source, Span } from "../source.js";
import { SAME_MEANING } from "./same-meaning.js";

/*
 * Reads the edit that a diagnostic names in its message, hint or note, in either language. These
 * edits are candidates: `removesError` tests them. A fix keeps the meaning in every context, so code in a hint becomes
 * a fix only if a rule here knows its kind.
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

const RULES = [
  replaceCode,
  addKeyword,
  increment,
  insertCommas,
  insertSign,
  closeBracket,
  addBraces,
  removeMarked,
  removeParentheses,
  changeBrackets,
  removeQuotes,
  rangeOverType,
  declareAsVar,
  extendModule,
];

/** Returns the edits that may correct a diagnostic, the likeliest first. `source` is the file that has its span. */
export function proposeFixes(diagnostic: Diagnostic, source: Source): readonly Fix[] {
  if (diagnostic.span === undefined || diagnostic.hint?.startsWith("`//` begins a comment")) return [];
  const place = placeOf(diagnostic.span, source);
  return RULES.flatMap((rule) => rule(diagnostic, place, source)).filter((fix) => !isInComment(fix, place, source));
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

const PROPOSALS = [
  /^did you mean `([^`…]+)`/,
  /^(?:(?:for|to) [^`;]+, )?write (?:this type as )?`([^`…]+)`/,
  /with `([^`…]+)`, not with /,
  /; compare with `([^`]+)`$/,
  /^expected `(==|\\in)`, found `(?:=|:=|in)`/,
  /^comments start with `([^`]+)`/,
];

function replaceCode(diagnostic: Diagnostic, place: Place, source: Source): readonly Fix[] {
  const { hint = "", message } = diagnostic;
  const [proposed] = [hint, message].flatMap((text) => PROPOSALS.flatMap((each) => each.exec(text)?.[1] ?? []));
  if (proposed === undefined) return [];
  // In `when p` and `type T = a | b`, the rest stays as it is.
  const code = proposed.replace(/^(\w+) p$/, "$1").replace(/^type \w+ = /, "");
  if (!isSameMeaning(code, diagnostic, place) || isAmbiguous(code, place, source)) return [];
  const { start, end, before, after } = place;
  const text = gapBetween(before, code) + code + gapBetween(code, after);
  return [{ title: `Replace with \`${code}\``, span: { start, end }, text }];
}

const NAME = /^\\?[\p{L}\p{M}\p{N}_]+$/u;

function isSameMeaning(text: string, { message, hint = "" }: Diagnostic, { before, marked, after }: Place): boolean {
  if (SAME_MEANING.get(text)?.includes(marked) || text.toLowerCase() === marked.toLowerCase()) return true;
  if (/^(write this type|variants are separated|a record type)/.test(message)) {
    const mayNeedParentheses = /->.*(->|\?$)|\bof\b.*(->|\?$)/.test(text) || /^\s*[?[|]/.test(after);
    return !mayNeedParentheses;
  }
  const isForEachKey = text.replace(/^\[\w+ in [^:]+: /, "[:") === `[:${marked}]`;
  const isElement = text === `{${marked}}` && /(\bunion|\\)\s*$/.test(before);
  const isRespelt = hint.startsWith("did you mean") && NAME.test(text);
  const isQualified = text.replace(/^\w+[.!]/, "") === marked;
  return isForEachKey || isElement || (NAME.test(marked) && (isRespelt || isQualified || text === "_"));
}

/** True if the neighbours of a sign suggest another meaning. */
function isAmbiguous(code: string, { start, before, marked, after }: Place, source: Source): boolean {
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

/** `N = 3`. A claim without its keyword can be of any kind. */
function addKeyword({ hint = "" }: Diagnostic, { start, marked }: Place): readonly Fix[] {
  const [, word, name] = /^(?:did you mean|for a constant, write) `(const|type|var|def|channel) (\w+)/.exec(hint) ?? [];
  return name === marked ? [insertion(`Insert \`${word}\``, start, `${word} `)] : [];
}

/** `n++` as a whole statement. */
function increment({ message }: Diagnostic, { start, end, after }: Place): readonly Fix[] {
  const [, sign] = /^there is no `([+-])\1`$/.exec(message) ?? [];
  if (sign === undefined || !/^(\s*($|[;}])| {2}\p{L})/u.test(codeOf(after))) return [];
  return [{ title: `Replace with \`${sign}= 1\``, span: { start, end }, text: ` ${sign}= 1` }];
}

/** The notes have the further arms of a `match` that lack their comma. */
function insertCommas({ message, notes }: Diagnostic, { start }: Place, source: Source): readonly Fix[] {
  const gaps = notes.flatMap(({ span }) => span?.start ?? []);
  const end = gaps.at(-1);
  if (end === undefined || !message.startsWith("`,` is missing")) return [];
  const arms = gaps.map((gap, at) => source.text.slice(gaps[at - 1] ?? start, gap));
  return [{ title: "Insert each missing `,`", span: { start, end }, text: `,${arms.join(",")},` }];
}

function insertSign({ message }: Diagnostic, { start, end, marked, after }: Place): readonly Fix[] {
  const [, expected] = /^expected `(:|THEN)`, found `\w/.exec(message) ?? [];
  if (expected !== undefined) return [insertion(`Insert \`${expected}\``, start, `${expected} `)];
  // A missing operator, `:=` or `when` is only one of several that would fit.
  const [, sign] = /^`([:,;=]|then|do|of|to|from|in|at|with|says|steps)` is missing/.exec(message) ?? [];
  if (sign === undefined || (marked !== "" && !message.endsWith(`after \`${marked}\``))) return [];
  const text = /^[:,;]$/.test(sign) ? sign : ` ${sign}`;
  return [insertion(`Insert \`${sign}\``, end, text + gapBetween(text, after))];
}

function closeBracket({ notes: [note] }: Diagnostic, opener: Place, source: Source): readonly Fix[] {
  const [, closer] = /^a `(.)` is missing, most likely here/.exec(note?.message ?? "") ?? [];
  if (closer === undefined || note?.span === undefined) return [];
  const { start, before, after } = placeOf(note.span, source);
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

function lineBreakOf({ text }: Source): string {
  return text.includes("\r\n") ? "\r\n" : "\n";
}

function codeOf(line: string): string {
  return line.replace(/\/\/.*/, "").trimEnd();
}

function addBraces({ message }: Diagnostic, { start, before, marked, after }: Place, source: Source): readonly Fix[] {
  if (!message.includes(" need braces: ") || marked !== "") return [];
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

const REMOVAL = /^(leave it out|remove it|(leave out|remove) this `[^`]+`)($|[:;])|`}` has no opening bracket$/;

function removeMarked({ hint = "", message }: Diagnostic, place: Place): readonly Fix[] {
  const { start, end, before, marked, after } = place;
  if (!REMOVAL.test(hint) && !REMOVAL.test(message)) return [];
  // A mark may be the stroke that negates a sign, as in text from a PDF.
  if (/\p{M}/u.test(marked)) return [];
  // Without these, a choice becomes a sequence, and a statement ignores the result that it waits for.
  const isValue = /(=|\breturn)\s*$/.test(before);
  if (marked === "\\/" || (marked === "await" && !isValue)) return [];
  const blanks = /(^|[\s(])$/.test(before) ? after.length - after.trimStart().length : 0;
  const title = /^[ -~]+$/.test(marked) ? `Remove \`${marked}\`` : "Remove it";
  return [{ title, span: { start, end: end + blanks }, text: "" }];
}

function removeParentheses({ message }: Diagnostic, { end, marked }: Place): readonly Fix[] {
  const [empty] = /\s*\(\s*\)$/.exec(marked) ?? [];
  if (empty === undefined || !message.endsWith("write it without parentheses")) return [];
  return [{ title: "Remove `()`", span: { start: end - empty.length, end }, text: "" }];
}

function changeBrackets({ message }: Diagnostic, { start, end, marked }: Place): readonly Fix[] {
  if (!message.includes("write square brackets") || !/^\(.*\)$/.test(marked)) return [];
  const text = `[${marked.slice(1, -1)}]`;
  return [{ title: `Replace with \`${text}\``, span: { start, end }, text }];
}

function removeQuotes({ message }: Diagnostic, { start, end, marked }: Place): readonly Fix[] {
  const [, text] = /^"(\w+)"$/.exec(marked) ?? [];
  const isRefused = /without quotes$|no strings as values$/.test(message);
  return isRefused && text ? [{ title: `Replace with \`${text}\``, span: { start, end }, text }] : [];
}

/** `P(i: Node)` becomes `P(i in Node)`. */
function rangeOverType({ hint }: Diagnostic, { end, marked, after }: Place): readonly Fix[] {
  const [colon] = /^\s*:\s*/.exec(after) ?? [];
  if (colon === undefined || !hint?.startsWith(`write \`${marked} in S\`, with a type`)) return [];
  return [{ title: "Replace `:` with `in`", span: { start: end, end: end + colon.length }, text: " in " }];
}

function declareAsVar({ hint, notes: [note] }: Diagnostic, _: Place, source: Source): readonly Fix[] {
  if (!hint?.includes("in place of `let`") || note?.span === undefined) return [];
  const { start, before, marked } = placeOf(note.span, source);
  const [keyword] = /\blet\s+$/.exec(before) ?? [];
  if (keyword === undefined) return [];
  const span = { start: start - keyword.length, end: start };
  return [{ title: `Declare \`${marked}\` with \`var\``, span, text: "var " }];
}

function extendModule({ hint = "" }: Diagnostic, _: Place, source: Source): readonly Fix[] {
  const [, name] = /^add `(\w+)` to `EXTENDS`/.exec(hint) ?? [];
  const list = /^[ \t]*EXTENDS\s+\w+(\s*,\s*\w+)*/m.exec(source.text);
  if (name && list) return [insertion(`Add \`${name}\` to \`EXTENDS\``, list.index + list[0].length, `, ${name}`)];
  const [, line] = /^add `(EXTENDS \w+)`/.exec(hint) ?? [];
  const head = /----\s*MODULE.*/.exec(source.text);
  return line && head ? [insertion(`Add \`${line}\``, head.index + head[0].length, lineBreakOf(source) + line)] : [];
}
