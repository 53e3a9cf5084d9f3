import { isInside, type Span } from "../../../core/base/source.js";
import type { Trace } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import type { Expr } from "../../../core/model/ir.js";
import { hasPart, ownExpressions, statementsIn } from "../../../core/model/visit.js";
import { repeatedPartsOf } from "../accesses.js";

/** Names the first two steps of a trace in which one quantifier or comprehension reads downwards. */
export function adviseOnReadOrder({ memory }: Model, { states }: Trace): readonly string[] {
  if (memory === undefined) return [];
  const latest = new Map<string, { state: number; key: number; span: Span }>();
  for (const [state, { step }] of states.entries()) {
    if (step?.kind !== "label") continue;
    const process = JSON.stringify([step.name, step.arguments]);
    const earlier = latest.get(process);
    if (!step.isUnfinished || step.isRetry) latest.delete(process);
    const read = step.accesses?.find(({ kind }) => kind === "read");
    const key = read?.keys[0];
    const span = step.readSpans?.[0];
    if (read === undefined || typeof key !== "number" || span === undefined) continue;
    if (earlier?.span.start === span.start && key < earlier.key && isInEveryOrder(span, memory.original)) {
      const order = `\`${read.variable}[${earlier.key}]\` before \`${read.variable}[${key}]\``;
      return [
        `Steps ${earlier.state} and ${state} read ${order}: quantifiers and comprehensions read in every order. ` +
          "Only if the real program reads in ascending order, write a `for` loop.",
      ];
    }
    if (step.isUnfinished && !step.isRetry) latest.set(process, { state, key, span });
  }
  return [];
}

function isInEveryOrder(read: Span, { processes, definitions }: Model): boolean {
  const statements = processes.flatMap(({ labels }) => labels.flatMap(({ body }) => statementsIn(body)));
  const isAround = (loop: Expr): boolean =>
    loop.kind !== "fold" && repeatedPartsOf(loop).some(({ span }) => isInside(read, span));
  return statements.flatMap(ownExpressions).some((expr) => hasPart(expr, definitions, isAround));
}
