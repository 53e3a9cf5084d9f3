import { type Evaluator, part, type Term } from "../evaluate/index.js";
import { kindOf, toInteger } from "../values/index.js";
import { MAX_DEPTH, unfolded } from "./terms.js";

/*
 * Constraints like `TLCGet("level") < n`. The least level of a state decides, and a breadth-first search finds it
 * first. Only the parts around the level are evaluated as terms, so no memoised result depends on it.
 */

export type LevelBound =
  | { readonly kind: "pure"; readonly term: Term }
  | { readonly kind: "below"; readonly term: Term; readonly limit: Term; readonly mayEqual: boolean }
  | { readonly kind: "and" | "or"; readonly items: readonly LevelBound[] };

/** Returns undefined if the term has any effect other than upper bounds on the level. */
export function levelBoundOf(evaluator: Evaluator, given: Term, depth = 0): LevelBound | undefined {
  if (!evaluator.hasEffect(given)) return { kind: "pure", term: given };
  const term = unfolded(evaluator, given);
  const { expr } = term;
  if ((expr.kind === "and" || expr.kind === "or") && depth < MAX_DEPTH) {
    const items: LevelBound[] = [];
    for (const item of expr.items) {
      const bound = levelBoundOf(evaluator, part(term, item), depth + 1);
      if (bound === undefined) return undefined;
      items.push(bound);
    }
    return { kind: expr.kind, items };
  }
  if (expr.kind !== "native" || expr.module !== "Naturals" || !/^[<>]=?$/.test(expr.name)) return undefined;
  const ascending = expr.name.startsWith("<") ? expr.args : [...expr.args].reverse();
  const [less, limit] = ascending.map((each) => part(term, each));
  const level = less && unfolded(evaluator, less).expr;
  const [key] = level?.kind === "native" && level.name === "TLCGet" ? level.args : [];
  if (key?.kind !== "string" || key.value !== "level" || !limit || evaluator.hasEffect(limit)) return undefined;
  return { kind: "below", term, limit, mayEqual: expr.name.endsWith("=") };
}

/** Returns a predicate of the state in `now`, which takes its level. */
export function compileLevelBound(evaluator: Evaluator, bound: LevelBound): (level: number) => boolean {
  if (bound.kind === "pure") return evaluator.truth(bound.term);
  if (bound.kind === "below") {
    const { heap } = evaluator;
    const [limitOf, whole] = [evaluator.value(bound.limit), evaluator.truth(bound.term)];
    return (level) => {
      const limit = limitOf();
      return kindOf(heap, limit) === "integer" ? level - Number(bound.mayEqual) < toInteger(heap, limit) : whole();
    };
  }
  const codes = bound.items.map((item) => compileLevelBound(evaluator, item));
  if (bound.kind === "and") return (level) => codes.every((code) => code(level));
  return (level) => codes.some((code) => code(level));
}
