import type { Diagnostic } from "../diagnostic.js";
import type { Source, Span } from "../source.js";

/*
 * Reads the edit that a diagnostic names in its message, hint or note, in either language. These
 * edits are candidates: `removesError` tests them.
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
  insertCommas,
  insertSign,
  makeAssignment,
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
  if (diagnostic.span === undefined) return [];
  const place = placeOf(diagnostic.span, source);
  return RULES.flatMap((rule) => rule(diagnostic, place, source));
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

const WORDS = /[\p{L}\p{N}_]+/gu;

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
  /^for a constant, write `(const [^`]+) …`/,
];

function replaceCode({ hint = "", message }: Diagnostic, place: Place, source: Source): readonly Fix[] {
  const [proposed] = [hint, message].flatMap((text) => PROPOSALS.flatMap((each) => each.exec(text)?.[1] ?? []));
  if (proposed === undefined) return [];
  // In `when p`, the condition stays as it is.
  const code = proposed.replace(/^(\w+) p$/, "$1");
  const { start, end, before, marked, after } = placeOf(spanReplacedBy(code, place), source);
  if (!hint.startsWith("did you mean") && hasPlaceholder(code, marked)) return [];
  if (dropsArgument(code, marked) || isGuess(code, marked, after)) return [];
  const text = gapBetween(before, code) + code + gapBetween(code, after);
  return [{ title: `Replace with \`${code}\``, span: { start, end }, text }];
}

/** True if the old text has a meaning that the new code may lack. */
function isGuess(code: string, old: string, after: string): boolean {
  const isHalfOfSign = old.length === 1 && /^(\|=|=\+)/.test(old + after);
  // Languages differ in the end that `pop` takes, and in whether `range` includes its end.
  const isAmbiguous = /\.\s*pop\s*\(|^range\s*\(.*,/i.test(old);
  const dropsHole = code === "{{" && old !== "{";
  return isHalfOfSign || isAmbiguous || dropsHole;
}

/** True for `P` in place of `P(2)`, or `size(s)` in place of `s.size(1)`. */
function dropsArgument(code: string, old: string): boolean {
  const [list = ""] = /[([][^()[\]]*[)\]]+$/.exec(old) ?? [];
  const kept = new Set(code.match(WORDS));
  return (list.match(WORDS) ?? []).some((word) => !kept.has(word));
}

/** Names and numbers, but not those of methods, functions and generic types. */
const OPERANDS = /(?<![.\p{L}\p{N}_])[\p{L}\p{N}_]+(?![(<\p{L}\p{N}_])/gu;

/**
 * True if a phrase is only a pattern, such as `x in S`: it has a free one-letter name that the old text lacks. If the
 * old text has those names by chance, the pattern lacks its other operands.
 */
function hasPlaceholder(code: string, old: string): boolean {
  const known = new Set([...(old.match(WORDS) ?? []), /^\[(\w) in /.exec(code)?.[1]]);
  const letters = code.match(/(?<![\\\p{L}\p{N}_])\p{L}(?![\p{L}\p{N}_])/gu) ?? [];
  if (code.length === 1 || letters.length === 0) return false;
  const kept = new Set(code.match(WORDS));
  const dropsOperand = (old.match(OPERANDS) ?? []).some((operand) => !kept.has(operand));
  return dropsOperand || letters.some((letter) => !known.has(letter));
}

/** Widens a place by the text around it that the new code repeats. */
function spanReplacedBy(code: string, { start, end, before, marked, after }: Place): Span {
  // `s.size` becomes `size(s)`.
  const receiver = `${code.slice(marked.length + 1, -1)}.`;
  if (code.startsWith(`${marked}(`) && before.endsWith(receiver)) return { start: start - receiver.length, end };
  // `s + t` becomes `s union t`, where only `s` is marked.
  const [operator] = /^\s*[-+*]+\s*/.exec(after) ?? [];
  const [, operand] = (code.startsWith(marked) && /^ \S+ (.+)/.exec(code.slice(marked.length))) || [];
  if (operator && operand && after.startsWith(operator + operand))
    return { start, end: end + operator.length + operand.length };
  const cuts = Array.from({ length: code.length }, (_, at) => at);
  const heads = cuts.map((at) => code.slice(0, at)).filter(isPhrase);
  const tails = cuts.map((at) => code.slice(at + 1)).filter(isPhrase);
  const head = heads.findLast((each) => before.endsWith(each) && !gapBetween(before.slice(0, -each.length), each));
  const tail = tails.find((each) => after.startsWith(each) && !gapBetween(each, after.slice(each.length)));
  return { start: start - (head?.length ?? 0), end: end + (tail?.length ?? 0) };
}

/** False for mere brackets, which are often the same by chance. */
function isPhrase(text: string): boolean {
  return /[^()[\]{}]/.test(text);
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
  const [, sign] = /^`([^`]+)` is missing/.exec(message) ?? [];
  if (sign === undefined || (marked !== "" && !message.endsWith(`after \`${marked}\``))) return [];
  const text = /^[:,;)\]]$/.test(sign) ? sign : ` ${sign}`;
  return [insertion(`Insert \`${sign}\``, end, text + gapBetween(text, after))];
}

/** `x = 1` as a statement of PlusCal. */
function makeAssignment({ hint }: Diagnostic, { start, marked }: Place): readonly Fix[] {
  const at = marked.indexOf(" = ");
  if (at < 0 || !hint?.startsWith("to assign, write")) return [];
  return [insertion("Assign with `:=`", start + at + 1, ":")];
}

function closeBracket({ notes: [note] }: Diagnostic, opener: Place, source: Source): readonly Fix[] {
  const [, closer] = /^a `(.)` is missing, most likely here/.exec(note?.message ?? "") ?? [];
  if (closer === undefined || note?.span === undefined) return [];
  const { start, before, after } = placeOf(note.span, source);
  const line = source.lineOf(start);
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

function addBraces({ message }: Diagnostic, { start, marked, after }: Place): readonly Fix[] {
  if (!message.includes(" need braces: ") || marked !== "") return [];
  const body = codeOf(after);
  const isClosed = body.split("}").length > body.split("{").length;
  if (body === "" || isClosed) return [insertion("Insert `{`", start, " {")];
  const span = { start, end: start + body.length };
  return [{ title: `Put braces around \`${body.trim()}\``, span, text: ` { ${body.trim()} }` }];
}

const REMOVAL = /^(leave it out|remove it|(leave out|remove) this `[^`]+`)($|[:;])|has no opening bracket$/;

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
