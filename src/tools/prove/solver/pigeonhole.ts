/*
 * The only axiom about counts. For finite sets S and any integer weights k: if the sum of k * size(S) is positive, then
 * for some element the weights of its sets have a positive sum. The same holds after some points have left all sets.
 */

import { all, and, gt, intVariable, ite, mul, ne, not, or, sub, sum, type Term } from "../terms/term.js";

export interface Counted {
  readonly size: Term;
  has(element: Term): Term;
}

export type Weighted = readonly (readonly [weight: number, set: Counted])[];

export interface Pigeonhole {
  readonly premise: Term;
  readonly conclusion: Term;
  readonly witness: Term;
}

export function pigeonhole(sets: Weighted, without: readonly Term[]): Pigeonhole {
  const witness = intVariable("element");
  const differs = (point: Term, others: readonly Term[]) => all(others.map((other) => ne(point, other)));
  const removed = ({ has }: Counted) =>
    sum(without.map((point, at) => ite(and(has(point), differs(point, without.slice(0, at))), 1, 0)));
  const exceeds = ([first, ...rest]: Weighted, limit: number): Term => {
    if (first === undefined) return 0 > limit;
    const [weight, { has }] = first;
    const [inside, outside] = [exceeds(rest, limit - weight), exceeds(rest, limit)];
    return weight > 0 ? or(outside, and(has(witness), inside)) : or(inside, and(not(has(witness)), outside));
  };
  const premise = gt(sum(sets.map(([weight, set]) => mul(weight, sub(set.size, removed(set))))), 0);
  return { premise, conclusion: and(differs(witness, without), exceeds(sets, 0)), witness };
}
