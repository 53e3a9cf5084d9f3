import type { Expr, ProgressDeclaration, ProgressLine, StepGroup } from "../syntax/ast.js";
import { PrintContext } from "./context.js";
import { bindersInParentheses, conditionDoc, exprDoc, stepReferenceDoc } from "./expressions.js";
import { braced, commaSeparated, sequence } from "./lists.js";
import { type Doc, group, join, line, nest, render } from "./pretty-printer.js";

type Item = Expr | StepGroup;

export function progressDoc({ claim, lines, span }: ProgressDeclaration, ctx: PrintContext): Doc {
  const head = `progress ${claim.text} `;
  const hasComments = ctx.hasComments(span.end);
  if (lines.length === 0 && !hasComments) return [head, "{ }"];
  const isFlat = ctx.source !== undefined && ctx.isOnOneLine(span) && !hasComments;
  const items = lines.map((each) => ({ span: each.span, doc: () => lineDoc(each, each.items, ctx) }));
  const docs = sequence(items, { start: claim.span.end, end: span.end - 1 }, ctx, isFlat);
  return [head, group(!isFlat, braced(docs, isFlat))];
}

/** Prints the head of a line with one of its items, without comments or line breaks. */
export function progressLineText(whole: ProgressLine, item: Item): string {
  return render(lineDoc(whole, [item], new PrintContext(undefined, [])), Number.POSITIVE_INFINITY).trimEnd();
}

function lineDoc({ kind, binders, span }: ProgressLine, items: readonly Item[], ctx: PrintContext): Doc {
  if (kind === "while") return ["while ", commaSeparated(items, ctx, itemDoc)];
  const head = [kind, bindersInParentheses(binders, ctx), ":"];
  const start = items[0]?.span.start ?? span.end;
  const comments = ctx.takeComments(start);
  const hasBreak = ctx.hasLineBreak(binders.at(-1)?.span.end ?? span.start, start);
  return [head, group(hasBreak, nest(2, ...comments, line, commaSeparated(items, ctx, itemDoc)))];
}

function itemDoc(item: Item, ctx: PrintContext): Doc {
  return "group" in item ? stepGroupDoc(item, ctx) : exprDoc(item, ctx);
}

export function stepGroupDoc({ group: steps, condition }: StepGroup, ctx: PrintContext): Doc {
  const docs = steps.map((step) => stepReferenceDoc(step, ctx));
  return [join(docs, " or "), conditionDoc(condition, ctx)];
}
