import type { Diagnostic } from "../../../base/diagnostic.js";
import type { Span } from "../../../base/source.js";
import {
  blockComment,
  codeBlock,
  curlyQuotes,
  foreignAddress,
  foreignComment,
  foreignDefine,
  foreignExcept,
  foreignFunctionMerge,
  foreignLineBreak,
  foreignSend,
  foreignSymbol,
  invisibleCharacter,
  isCodeBlock,
  isReserved,
  joinedAssignments,
  joinedBranches,
  leadingJunction,
  listItem,
  looseNegation,
  notText,
  symmetricValueByName,
  unknownCharacter,
  unterminatedString,
} from "../errors.js";
import grammar from "../generated/everystep.ohm-bundle.js";
import { lineBefore, lineEnd, scan, type Token } from "../tokens.js";
import { isAfterBranch, isPlainNegation, repairSpread } from "./exact-rewrites.js";
import { hintOnCharacter, nativeSign } from "./foreign-signs.js";
import { lacksOperand, repairJunction } from "./junction-lists.js";
import { regroupsItems } from "./list-items.js";
import { tokensInRuns } from "./mistakes/runs.js";
import type { RepairedToken } from "./parse-failure.js";
import { applyEdits, type Edit, type TracedText, tracedText } from "./repaired-text.js";

/*
 * Errors in single characters, regardless of their context: signs of mathematics and of other languages, unterminated
 * strings, comments of other languages. Each is reported and replaced by what was most likely meant, so that the rest
 * can be parsed.
 */

export interface RepairedCharacters {
  readonly text: TracedText;
  readonly repairs: readonly RepairedToken[];
}

/**
 * Reports characters that no spec may contain. Control characters mean that the file is binary. After a line break that
 * only some editors display, a comment would include lines that appear to be below it.
 */
export function refusedCharacter(text: string): Diagnostic | undefined {
  const control = text.search(/[^\P{Cc}\s\u0085]/u);
  if (control >= 0) return notText({ start: control, end: control + 1 });
  const lineBreak = text.search(/\r(?!\n)|[\u0085\u2028\u2029]/);
  if (lineBreak < 0) return undefined;
  return foreignLineBreak({ start: lineBreak, end: lineBreak + 1 }, text.charCodeAt(lineBreak));
}

/** Reports and replaces the characters that are wrong in any context. */
export function repairCharacters(text: string): RepairedCharacters {
  const tokens = repairTokens(text);
  const fence = tokens.find(({ diagnostic }) => isCodeBlock(diagnostic));
  const reported = tokens.filter((token) => token === fence || !isCodeBlock(token.diagnostic));
  return {
    text: applyEdits(
      tracedText(text),
      tokens.flatMap(({ edits }) => edits),
    ),
    repairs: reported,
  };
}

/** Makes the repairs that keep the meaning. Strings and comments stay. Undefined if there is nothing to replace. */
export function replaceForeignSigns(text: string): TracedText | undefined {
  const edits = repairTokens(text).flatMap((token) => (token.isExact === true ? token.edits : []));
  return edits.length === 0 ? undefined : applyEdits(tracedText(text), edits);
}

function repairTokens(text: string, isInString = false): readonly RepairedToken[] {
  const found: RepairedToken[] = [];
  /** The tokens outside foreign comments and strings. */
  const code: Token[] = [];
  let from = 0;
  const { tokens } = scan(text);
  const inRuns = tokensInRuns(tokens);
  for (const [index, token] of tokens.entries()) {
    // A run names steps and values as traces print them.
    const isOfTrace =
      inRuns.has(token) && (token.text === "→" || (token.text === "#" && symmetricValueAt(text, token.span.start)));
    if (token.span.start < from || isOfTrace) continue;
    if (token.kind === "string" && ["says", "marks", "by", "else"].includes(tokens[index - 1]?.text ?? ""))
      found.push(...repairTemplate(token.text, token.span.start));
    const repaired = repairJunction(text, tokens, index) ?? repairToken(text, token, isInString);
    if (token.text !== "/*") code.push(token);
    if (repaired === undefined) continue;
    found.push(repaired);
    from = repaired.edits.at(-1)?.end ?? from;
  }
  const starts = new Set(found.map(({ edits }) => edits[0]?.start));
  const signs = code.map(({ span }, at) => (starts.has(span.start) ? undefined : repairSign(text, code, at)));
  return [...found, ...signs.filter((repaired) => repaired !== undefined)];
}

/** Repairs the expressions in a sentence, `"{a ≤ b}"`, which begins at an offset. */
function repairTemplate(sentence: string, offset: number): readonly RepairedToken[] {
  return [...sentence.matchAll(/\{\{|\{([^{}]*)\}/g)].flatMap(({ index, 1: hole = "" }) => {
    const by = offset + index + 1;
    const move = <T extends Span>(span: T): T => ({ ...span, start: span.start + by, end: span.end + by });
    return repairTokens(hole, true).map((repaired) => {
      const { diagnostic, edits } = repaired;
      const { span } = diagnostic;
      return { ...repaired, diagnostic: { ...diagnostic, ...(span && { span: move(span) }) }, edits: edits.map(move) };
    });
  });
}

/** Matches an assignment to a variable or to a part of one. */
const ASSIGNS = /^\s*\p{L}[\p{L}\d_]*(?:\[[^\]]*\]|\.[\p{L}\d_]+)*\s*:=/u;

/** The invisible times, comma and plus of formulas, and the soft hyphen that some PDF files have for a minus. */
const INVISIBLE_SIGN = /^(?:[\u2062-\u2064]|\u00ad ?\d)/;

function repairToken(text: string, token: Token, isInString: boolean): RepairedToken | undefined {
  const { start, end } = token.span;
  if (token.kind === "open string") {
    return {
      diagnostic: unterminatedString(trimmedSpan(text, token)),
      edits: [closeString(text, token)],
      isDoubtful: true,
    };
  }
  if (isCommentStart(text, token)) {
    const sign = text.startsWith("--", start) ? "--" : token.text;
    const define = /^#define\b/.exec(text.slice(start, lineEnd(text, start)))?.[0];
    const rest = text.slice(end, lineEnd(text, end));
    const mayBeOperator = sign !== "--" && lineBefore(text, start) !== "" && grammar.match(rest, "Expr").succeeded();
    const diagnostic = define
      ? foreignDefine({ start, end: start + define.length })
      : foreignComment({ start, end: start + sign.length }, sign, mayBeOperator ? nativeSign(sign)?.text : undefined);
    return { diagnostic, edits: [blankEdit(text, { start, end: lineEnd(text, start) })] };
  }
  const merge = /^(?::>|@@)/.exec(text.slice(start, start + 2))?.[0];
  if (merge !== undefined) {
    const diagnostic = foreignFunctionMerge({ start, end: start + 2 }, merge);
    return { diagnostic, edits: [blankEdit(text, { start, end: operandsEnd(text, start) })], isDoubtful: true };
  }
  if (token.text === "&" && /[(,]\s*$/.test(lineBefore(text, start)))
    return { diagnostic: foreignAddress(token.span), edits: [{ start, end, text: " " }] };
  if (token.text === "!" && /(?<!&)&[ \t]*$/.test(lineBefore(text, start)))
    return { diagnostic: foreignSymbol(token.span, "!", "~"), edits: [{ start, end, text: "~" }] };
  if (token.kind !== "unknown") return undefined;
  if (/^(?:```|~~~)/.test(token.text)) {
    return {
      diagnostic: codeBlock(trimmedSpan(text, token)),
      edits: [blankEdit(text, token.span)],
      isExact: true,
    };
  }
  if (QUOTE.test(token.text)) return repairQuotes(text, start);
  if (/^\p{Cf}/u.test(token.text) && !INVISIBLE_SIGN.test(text.slice(start, end + 2))) {
    return {
      diagnostic: invisibleCharacter(token.span, token.text),
      edits: [{ start, end, text: "" }],
      isExact: true,
    };
  }
  if (token.text === "/*" || token.text === "*/") return repairBlockComment(text, token, isInString);
  const member = token.text === "#" ? symmetricValueAt(text, start) : undefined;
  if (member !== undefined) {
    const { type, size, span } = member;
    const diagnostic = symmetricValueByName(span, text.slice(span.start, span.end), type, size);
    return { diagnostic, edits: [blankEdit(text, { start, end: span.end })], isDoubtful: true };
  }
  const copy = token.text === "!" ? exceptAt(text, start) : undefined;
  if (copy !== undefined) {
    return { diagnostic: foreignExcept(copy.word), edits: [blankEdit(text, copy.rest)], isDoubtful: true };
  }
  const channel =
    token.text === "!" && ENDS_WITH_CHANNEL_NAME.exec(lineBefore(text, start).replace(/^.*[{;]/, ""))?.[1];
  if (channel && !isReserved(channel) && !["await", "return", "assume"].includes(channel)) {
    return { diagnostic: foreignSend(token.span), edits: [{ start, end, text: " := " }] };
  }
  if (token.text === "||" && ASSIGNS.test(text.slice(end))) {
    return { diagnostic: joinedAssignments(token.span), edits: [{ start, end, text: "; " }] };
  }
  return undefined;
}

function repairSign(text: string, tokens: readonly Token[], index: number): RepairedToken | undefined {
  const token = tokens[index];
  if (token?.kind !== "unknown") return repairSpread(text, tokens, index);
  const { span, text: sign } = token;
  const before = lineBefore(text, span.start);
  const native =
    sign === "||" && isInVariants(text, span.start) ? { text: "|", isTypographic: false } : nativeSign(sign);
  if (native === undefined)
    return {
      diagnostic: unknownCharacter(span, sign, hintOnCharacter(sign)),
      edits: [{ ...span, text: " " }],
      isDoubtful: true,
    };
  const edits = [{ ...span, text: withBlanks(text, span, native.text) }];
  if (/^!(in\b|∈)/.test(text.slice(span.start))) return { diagnostic: foreignSymbol(span, sign, "not"), edits };
  if (sign === "!" && !isPlainNegation(tokens, index)) return { diagnostic: looseNegation(span), edits };
  if (sign === "||" && isAfterBranch(tokens, index)) return { diagnostic: joinedBranches(span), edits };
  if (["and", "or"].includes(native.text) && lacksOperand(tokens, index))
    return { diagnostic: leadingJunction(span, sign, native.text), edits: [blankEdit(text, span)] };
  const isItem =
    before.trim() === "" && (sign.includes("\\") || (/[∧∨]/.test(sign) && regroupsItems(text, tokens, index)));
  if (isItem) return { diagnostic: listItem(span, sign, native.text), edits };
  const isExact = native.isTypographic || (["&&", "||", "!"].includes(sign) && native.text !== "|");
  return { diagnostic: foreignSymbol(span, sign, native.text), edits, isExact };
}

/** True in the line of a `type`, and in the lines below it that begin with a bar. */
function isInVariants(text: string, offset: number): boolean {
  const lines = text.slice(0, offset).split("\n");
  return /^\s*type\s/.test(lines.findLast((line) => /^\s*[^\s|]/.test(line)) ?? "");
}

/** Adds blanks around a word where it would touch its neighbours. Signs get none, because two may belong together. */
function withBlanks(text: string, { start, end }: Span, replacement: string): string {
  if (!/^[a-z]/.test(replacement)) return replacement;
  const before = /[\p{L}\p{M}\p{N}_'")\]}]$/u.test(text.slice(Math.max(0, start - 1), start)) ? " " : "";
  const after = /^[\s)\]},;:]/.test(text.slice(end, end + 1)) ? "" : " ";
  return `${before}${replacement}${after}`;
}

/** True for `#`, `%` or `--` at the start of a line, and for `#` or `--` before words that are no value. */
function isCommentStart(text: string, { text: sign, span: { start } }: Token): boolean {
  const before = lineBefore(text, start);
  if ((sign === "#" || sign === "%") && before.trim() === "") return true;
  if (sign !== "#" && !text.startsWith("--", start)) return false;
  const rest = text.slice(start, lineEnd(text, start)).replace(/^#/, "--");
  if (before.trim() === "") return !/^--[\d(]/.test(rest);
  if (!(sign === "#" ? /\s\s$/ : /\s$/).test(before) || !/^--+\s/.test(rest)) return false;
  const match = grammar.match(rest, "Expr");
  // After a value, another statement may begin or a bracket may close.
  return (
    match.failed() &&
    /^(?:$|\p{L}[\p{L}\d_]*(?!\s*[:[.]|[\p{L}\d_]))/u.test(rest.slice(match.getRightmostFailurePosition()))
  );
}

interface SymmetricValue {
  readonly type: string;
  /** The number of members, as the author writes it. */
  readonly size: string;
  readonly span: Span;
}

/** Finds a value of a symmetric type, `Node#2`, as a trace prints it; `at`: the offset of its `#`. */
function symmetricValueAt(text: string, at: number): SymmetricValue | undefined {
  const type = /[A-Za-z]\w*$/.exec(lineBefore(text, at))?.[0];
  const number = /^#\d+/.exec(text.slice(at, lineEnd(text, at)))?.[0];
  if (type === undefined || number === undefined) return undefined;
  const size = new RegExp(`\\btype\\s+${type}\\s*=\\s*symmetric\\s+(\\w+)`).exec(text)?.[1];
  const span = { start: at - type.length, end: at + number.length };
  return size !== undefined || looksLikeValue(text, type, span) ? { type, size: size ?? "N", span } : undefined;
}

/** A query, or a spec that imports the type, lacks its declaration. `N#1` as a condition is the `!=` of TLA+. */
function looksLikeValue(text: string, type: string, { start, end }: Span): boolean {
  if (!/^[A-Z]/.test(type) || new RegExp(`\\b(const|var|def|let)\\s+${type}\\b`).test(text)) return false;
  const isOperand = /(\w\(|[[{,=])\s*(\w+\.)*$/.test(lineBefore(text, start));
  return isOperand || /^\s*(==|!=|(not )?in\b)/.test(text.slice(end, lineEnd(text, end)));
}

/** Finds `f EXCEPT ![k] = e`, up to the bracket that encloses it; `at`: the offset of its `!`. */
function exceptAt(text: string, at: number): { readonly word: Span; readonly rest: Span } | undefined {
  const word = /EXCEPT\s*$/.exec(lineBefore(text, at));
  if (word === null) return undefined;
  const start = at - word[0].length;
  const line = text.slice(at, lineEnd(text, at));
  const last = line.lastIndexOf("]");
  return { word: { start, end: start + "EXCEPT".length }, rest: { start: at, end: at + Math.max(last, 1) } };
}

/** Returns the end of the line, or the bracket before it that closes one opened before the offset. */
function operandsEnd(text: string, offset: number): number {
  let depth = 0;
  const rest = text.slice(offset, lineEnd(text, offset));
  const close = [...rest].findIndex((sign) => {
    depth += "([{".includes(sign) ? 1 : ")]}".includes(sign) ? -1 : 0;
    return depth < 0;
  });
  return offset + (close < 0 ? rest.length : close);
}

/** Empties an unterminated string. A `{` at the end of its line begins a block and is not part of it. */
function closeString(text: string, { span: { start, end } }: Token): Edit {
  const block = /\s*\{\s*$/.exec(text.slice(start, end));
  return { start, end: block === null ? end : start + block.index, text: '""' };
}

function trimmedSpan(text: string, { span }: Token) {
  return { start: span.start, end: span.start + text.slice(span.start, span.end).trimEnd().length };
}

const QUOTE = /^[“”„‟«»＂]$/;

function repairQuotes(text: string, start: number): RepairedToken {
  const inside = /^[^“”„‟«»＂"\n]*/.exec(text.slice(start + 1, lineEnd(text, start)))?.[0] ?? "";
  const close = start + 1 + inside.length;
  const isClosed = /^[“”„‟«»＂"]/.test(text.slice(close, close + 1));
  const end = isClosed ? close + 1 : close;
  const edits = [
    { start, end: start + 1, text: '"' },
    ...repairTemplate(inside, start + 1).flatMap((hole) => (hole.isExact === true ? hole.edits : [])),
    { start: close, end, text: '"' },
  ];
  return { diagnostic: curlyQuotes({ start, end }), edits, isExact: isClosed, isDoubtful: !isClosed };
}

function repairBlockComment(text: string, token: Token, isInString: boolean): RepairedToken {
  const { start } = token.span;
  const diagnostic = blockComment(token.span, "/* */");
  if (token.text === "*/") return { diagnostic, edits: [blankEdit(text, token.span)] };
  const close = text.indexOf("*/", start + 2);
  const end = close < 0 ? text.length : close + 2;
  if (close < 0 || isInString || text.slice(end, lineEnd(text, end)).trim() !== "")
    return { diagnostic, edits: [blankEdit(text, { start, end })], isDoubtful: close < 0 };
  const words = text.slice(start + 2, close).replace(/^[ \t]*(\*+(?!\S) ?)?/gm, "");
  return { diagnostic, edits: [{ start, end, text: `// ${words.trim().replaceAll("\n", "\n// ")}` }], isExact: true };
}

/** Replaces a piece by blanks and keeps its line breaks. */
export function blankEdit(text: string, { start, end }: { readonly start: number; readonly end: number }): Edit {
  return { start, end, text: text.slice(start, end).replace(/[^\n]/g, " ") };
}

/** Matches the text before the `!` of Promela at the start of a statement: a name, with or without a key. */
const ENDS_WITH_CHANNEL_NAME = /^\s*(?:\w+\s*:\s*)?(\w+)(?:\[[^\]]*\])?\s*$/;
