import { type Evaluator, Level, part, type Term } from "../../evaluate/index.js";
import { attempt, truthOf } from "./parts.js";

/** The most terms that one ranking evaluates. */
export const MAX_EVALUATIONS = 5000;

/**
 * Sorts false actions by the share of their conjuncts that are true of the step. The first one is most likely the
 * action that the step was meant to be.
 */
export function closestFirst<T extends { readonly term: Term }>(evaluator: Evaluator, actions: readonly T[]): T[] {
  let left = MAX_EVALUATIONS;
  const best = (terms: readonly Term[]): number => terms.reduce((most, each) => Math.max(most, shareOf(each)), 0);
  const shareOf = (term: Term): number => {
    if (left-- <= 0) return 0;
    const { expr } = term;
    if (expr.kind === "and")
      return expr.items.reduce((sum, item) => sum + shareOf(part(term, item)), 0) / expr.items.length;
    if (evaluator.level(term) === Level.action) {
      if (expr.kind === "or") return best(expr.items.map((item) => part(term, item)));
      if (expr.kind === "exists") {
        const cases = attempt(() => evaluator.cases(term, left)) ?? [];
        return best(cases.map((each) => each.term));
      }
      if (expr.kind === "if")
        return shareOf(part(term, truthOf(evaluator, part(term, expr.condition)) ? expr.then : expr.else));
      const inner = evaluator.unfold(term);
      if (inner !== undefined) return shareOf(inner);
    }
    return truthOf(evaluator, term) ? 1 : 0;
  };
  const ranked = actions.map((action) => ({ action, share: attempt(() => shareOf(action.term)) ?? 0 }));
  return ranked.sort((one, other) => other.share - one.share).map(({ action }) => action);
}
