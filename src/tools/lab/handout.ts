import { isInside, type Source, type Span } from "../../core/base/source.js";
import {
  findOpenBracket,
  isFirstOnLine,
  lineBefore,
  lineEnd,
  lineStart,
  nestingOf,
  scan,
} from "../../core/language/syntax/tokens.js";
import { type Replacement, replaceSpans, solutionNarration } from "./declarations.js";
import type { Exercise, Lab } from "./lab.js";
import { marksIn } from "./marks.js";

/** Returns the text for students: without the solution, hidden declarations and their comments. It is a lab too. */
export function handoutOf(lab: Lab): string {
  const { source, spec, exercises, hidden, hasSolution } = lab;
  if (!hasSolution) return source.text;
  const { text } = source;
  const narration = solutionNarration(lab);
  const omitted = spec.declarations.filter((d) => hidden.includes(d) || narration.includes(d.span));
  // A run describes the solution.
  const { runs = [] } = spec;
  const inOrder = [...spec.declarations, ...runs].sort((one, other) => one.span.start - other.span.start);
  const removed = [...omitted, ...runs].map((d) => {
    const before = inOrder[inOrder.indexOf(d) - 1] ?? spec.name;
    return withComments(source, d.span, afterComments(text, before.span));
  });
  const marks = marksIn(text)
    .filter(({ word, span }) => word !== "answer" && word !== "prove" && !removed.some((r) => isInside(span, r)))
    .map(({ span }) => ({ start: lineStart(text, span.start), end: lineEnd(text, span.end) + 1 }));
  const entries = narration.filter((span) => !omitted.some((d) => d.span === span));
  const header = lineStart(text, scan(text).tokens[0]?.span.start ?? 0);
  const handout = replaceSpans(text, [
    { span: { start: header, end: header }, text: "// @handout\n" },
    ...[...removed, ...marks, ...entries].map((span) => ({ span, text: "" })),
    ...exercises.map((exercise) => startOf(exercise, source)),
  ]);
  const lines = handout.replace(/\r?\n([ \t]*\r?\n){2,}/g, "\n\n").trimEnd();
  return `${lines}\n`.replace(/\r?\n/g, text.includes("\r\n") ? "\r\n" : "\n");
}

/** True if a text is the handout, apart from layout and comments. Of a handout, only a default start is known. */
export function isUntouched(lab: Lab, text: string): boolean {
  const codeOf = (each: string): string => JSON.stringify(scan(each).tokens.map((token) => token.text));
  return codeOf(text) === codeOf(handoutOf({ ...lab, hasSolution: true }));
}

/** Returns the end of a declaration with its last comments: on its line, and indented more than it below. */
function afterComments(text: string, { start, end }: Span): number {
  const indent = lineBefore(text, start).search(/\S|$/);
  const below = String.raw`[ \t]*\r?\n[ \t]{${indent + 1},}//(?!/|\s*@)[^\r\n]*`;
  return end + (new RegExp(String.raw`^([ \t]*//[^\r\n]*)?(${below})*`).exec(text.slice(end))?.[0].length ?? 0);
}

/** Widens a declaration to its lines and to all comments since the declaration before it, which ends at `after`. */
function withComments(source: Source, span: Span, after: number): Span {
  const { text } = source;
  const end = afterComments(text, span);
  if (!isFirstOnLine(source, span.start)) return { start: span.start, end };
  const first = lineEnd(text, after) + 1;
  const start = lineStart(text, first + text.slice(first).search(/\S/));
  return { start, end: text.slice(end, lineEnd(text, end)).trim() === "" ? lineEnd(text, end) + 1 : end };
}

/** No value fits every type, so a procedure with a result starts as one that never returns. */
function firstStepOf(declaration: Exercise["declaration"]): string {
  return declaration.kind === "procedure" && declaration.result !== undefined ? "start: goto start" : "start: skip";
}

function startOf({ declaration, start }: Exercise, source: Source): Replacement {
  const { kind, span } = declaration;
  const tokens = scan(source.slice(span)).tokens.slice(0, -1);
  const hasLabels = kind === "process" || kind === "procedure";
  const isBlock = hasLabels || kind === "macro" || kind === "action" || kind === "progress";
  let depth = 0;
  const opening = isBlock
    ? tokens[findOpenBracket(tokens.slice(0, -1))]
    : tokens.find((token) => {
        depth += nestingOf(token);
        return depth === 0 && token.text === (kind === "claim" ? ":" : "=");
      });
  const empty = kind === "progress" ? "// your argument" : "skip";
  const lines = (start ?? (hasLabels ? firstStepOf(declaration) : isBlock ? empty : "true")).split("\n");
  const isInline = lines.length === 1 && !hasLabels && !lines[0]?.includes("//");
  const body = isInline ? ` ${lines[0]}` : lines.map((line) => `\n  ${line}`.trimEnd() || "\n").join("");
  return {
    span: { start: span.start + (opening?.span.end ?? 0), end: afterComments(source.text, span) },
    text: isBlock ? `${body}${isInline ? " " : "\n"}}` : body,
  };
}
