import type { PrintContext } from "../../../../core/language/print/context.js";
import { exprDoc, saysLines } from "../../../../core/language/print/expressions.js";
import { braced, sequence } from "../../../../core/language/print/lists.js";
import { align, type Doc, group, hardLine, join, line, nest } from "../../../../core/language/print/pretty-printer.js";
import type { Comparison, NarratedStep, NarrationDeclaration } from "../../../../core/language/syntax/ast.js";
import { narratedName } from "../../../../core/language/syntax/narration.js";

/** The clauses of all steps begin in one column, except after a longer name than this. */
const MAX_ALIGNED_NAME = 16;

export function narrationDoc({ steps, span }: NarrationDeclaration, ctx: PrintContext): Doc {
  if (steps.length === 0 && !ctx.hasComments(span.end)) return "narration { }";
  const width = steps
    .map(({ owner, label }) => narratedName(owner, label).length)
    .reduce((most, each) => (each > MAX_ALIGNED_NAME ? most : Math.max(most, each)), 0);
  const items = steps.map((step) => ({ span: step.span, doc: () => stepDoc(step, width, ctx) }));
  const docs = sequence(items, { start: span.start, end: span.end - 1 }, ctx, false);
  return ["narration ", group(true, braced(docs, false))];
}

function stepDoc({ owner, label, clauses }: NarratedStep, width: number, ctx: PrintContext): Doc {
  const lines = clauses.flatMap(({ word, template }) => saysLines(template, ctx, word));
  return [`${narratedName(owner, label).padEnd(width)} `, align(join(lines, hardLine()))];
}

export function comparisonDoc({ title, model, view, ends }: Comparison, ctx: PrintContext): Doc {
  const head = `compare "${title}"${model === undefined ? "" : ` with ${model.text}`}`;
  if (view === undefined) return head;
  const views: Doc = ["view ", exprDoc(view, ctx), ends === undefined ? "" : [" ends ", exprDoc(ends, ctx)]];
  return group(false, head, nest(2, line, views));
}
