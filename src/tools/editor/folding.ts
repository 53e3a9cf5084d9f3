import { positionAt } from "../../core/base/editor/positions.js";
import type { FoldingRange } from "../../core/base/editor/protocol.js";
import type { Source } from "../../core/base/source.js";
import type { Comment } from "../../core/language/syntax/ast.js";
import { isFirstOnLine, type Token } from "../../core/language/syntax/tokens.js";
import { groupRuns } from "../../core/report/plain-data.js";
import type { ParsedText } from "./incremental-parser.js";

/** Returns the braces, declarations and comments that take several lines. On one line, the outermost counts. */
export function foldingRanges({ spec, tokens }: ParsedText, source: Source): readonly FoldingRange[] {
  const lineOf = (offset: number): number => positionAt(source, offset).line;
  const declared = spec.declarations.map(({ span }) => ({ startLine: lineOf(span.start), endLine: lineOf(span.end) }));
  const found = new Map<number, FoldingRange>();
  for (const range of [...foldBraces(tokens, lineOf), ...declared, ...foldComments(spec.comments, source, lineOf)]) {
    if (range.endLine > range.startLine && !found.has(range.startLine)) found.set(range.startLine, range);
  }
  return [...found.values()].toSorted((one, other) => one.startLine - other.startLine);
}

/** The line of the closing brace stays visible. */
function foldBraces(tokens: readonly Token[], lineOf: (offset: number) => number): readonly FoldingRange[] {
  const open: number[] = [];
  return tokens.flatMap(({ text, span }) => {
    if (text === "{") open.push(lineOf(span.start));
    const startLine = text === "}" ? open.pop() : undefined;
    return startLine === undefined ? [] : [{ startLine, endLine: lineOf(span.start) - 1 }];
  });
}

function foldComments(
  all: readonly Comment[],
  source: Source,
  lineOf: (offset: number) => number,
): readonly FoldingRange[] {
  const lines = all.filter(({ span }) => isFirstOnLine(source, span.start)).map(({ span }) => lineOf(span.start));
  const runs = groupRuns(lines, (run, line) => run.at(-1) === line - 1);
  return runs.map((run) => ({ startLine: run[0], endLine: run[0] + run.length - 1, kind: "comment" }));
}
