import type { Expr, Parameter } from "../../core.js";
import { childrenOf, type Evaluator, part, type Term } from "../../evaluate/index.js";

const STRING_OR_COMMENT = /"(?:[^"\\\n]|\\.)*"|\\\*[^\n]*|\(\*[\s\S]*?\*\)/g;
/** Longer arguments keep the name of their parameter. */
const MAX_ARGUMENT_LENGTH = 40;
const ATOMIC = ["boolean", "integer", "string", "modelValue", "set", "tuple", "record", "apply"];

/** Returns the text of an expression, with spaces in place of comments. */
function withoutComments({ spec }: Evaluator, { span }: Expr): string {
  const blank = (found: string): string => (found.startsWith('"') ? found : found.replace(/[^\n]/g, " "));
  return spec.source.slice(span).replace(STRING_OR_COMMENT, blank);
}

/** Returns an expression as written, without comments. Its later lines keep their columns relative to the first. */
export function textOf(evaluator: Evaluator, expr: Expr): string {
  const { source, start } = evaluator.spec.source.fileAt(expr.span.start);
  const margin = expr.span.start - start - source.text.lastIndexOf("\n", expr.span.start - start) - 1;
  const [first = "", ...rest] = withoutComments(evaluator, expr)
    .split("\n")
    .map((line) => line.trimEnd());
  const lines = rest.filter((line) => line !== "");
  const indent = Math.min(margin, ...lines.map((line) => line.length - line.trimStart().length));
  return [first, ...lines.map((line) => line.slice(indent))].join("\n");
}

export function oneLine(evaluator: Evaluator, expr: Expr): string {
  return withoutComments(evaluator, expr).replace(/\s+/g, " ");
}

/** True for a part of the translation of PlusCal that the algorithm does not have. */
export function isGenerated({ spec: { source } }: Evaluator, { span }: Expr): boolean {
  return source.slice(source.origin(span)) !== source.slice(span);
}

/** Returns PlusCal's `Termination`, or its condition, in words. Undefined for any other formula. */
export function terminationText(evaluator: Evaluator, expr: Expr): string | undefined {
  const text = oneLine(evaluator, expr);
  const inWords = text
    .replace(/(?<=^|^<>\(|^\()\\A self \\in ProcSet: pc\[self\] = "Done"(?=\)?$)/, "every process is done")
    .replace(/(?<=^|^<>\(|^\()pc = "Done"(?=\)?$)/, "the algorithm is done");
  return inWords !== text && isGenerated(evaluator, expr) ? inWords : undefined;
}

/** Returns a term on one line, with the arguments of some parameters in their place. */
export function withArguments(evaluator: Evaluator, term: Term, replaced: ReadonlySet<Parameter>): string {
  const { start, end } = term.expr.span;
  let text = withoutComments(evaluator, term.expr);
  let before = end;
  for (const use of usesIn(term.expr, replaced).sort((one, other) => other.span.start - one.span.start)) {
    const argument = use.span.start >= start && use.span.end <= before && evaluator.unfold(part(term, use));
    if (!argument) continue;
    const written = withArguments(evaluator, argument, replaced);
    if (written.length > MAX_ARGUMENT_LENGTH) continue;
    const isAtomic = use === term.expr || ATOMIC.includes(argument.expr.kind) || /^[\w!]+(\(.*\))?$/.test(written);
    text =
      text.slice(0, use.span.start - start) + (isAtomic ? written : `(${written})`) + text.slice(use.span.end - start);
    before = use.span.start;
  }
  return text.replace(/\s+/g, " ");
}

function usesIn(expr: Expr, replaced: ReadonlySet<Parameter>): Expr[] {
  if (expr.kind === "call" && expr.target.kind === "parameter" && replaced.has(expr.target)) return [expr];
  return expr.kind === "instance" ? [] : childrenOf(expr).flatMap((child) => usesIn(child, replaced));
}
