import { expect } from "vitest";
import type { Unknown } from "../../../src/tools/prove/encode/system.js";
import { Evaluator } from "../../../src/tools/prove/guard/evaluator.js";
import { countOf } from "../../../src/tools/prove/terms/count.js";
import { forSomeSet } from "../../../src/tools/prove/terms/largest-set.js";
import * as t from "../../../src/tools/prove/terms/term.js";
import { oneOf, seeded } from "../../support/mutations.js";

const random = seeded(7);
const R = t.functionSymbol("R", ["Int", "Int"], "Bool");
export const Q = t.functionSymbol("Q", ["Int"], "Bool");
const F = t.functionSymbol("F", ["Int"], "Int", 0, 2);

/** A condition on the value of a function at a key. */
type Atom = (key: t.Term, name: () => t.Term) => t.Term;

const inSet: Atom = (key) => t.apply(Q, [key]);
const hasValue: Atom = (key, name) => oneOf(random, [t.eq, t.ne, t.le])(t.apply(F, [key]), name());

function formula(atom: Atom, names: readonly t.Term[], depth: number): t.Term {
  const name = () => oneOf(random, [...names, ...names.slice(-1), random(3)]);
  const has = () => atom(random(6) ? name() : t.sub(2, name()), name);
  if (depth === 0) return oneOf(random, [has, has, () => t.apply(R, [name(), name()]), () => t.eq(name(), name())])();
  const x = t.intVariable("x");
  const part = () => formula(atom, names, random(depth));
  const inner = () =>
    t.and(t.le(0, x), t.le(x, 2), random(2) === 0 || atom(x, name), formula(atom, [...names, x], depth - 1));
  const count = () => countOf(x, inner(), () => expect.unreachable());
  return oneOf(random, [
    () => t.not(part()),
    () => oneOf(random, [t.and, t.or, t.eq])(part(), part()),
    () => t.exists([x], inner()),
    () => t.not(t.exists([x], inner())),
    () => oneOf(random, [t.le, t.le, t.ge, t.eq])(random(4) - 1, t.mul(count(), oneOf(random, [1, 2, -1]))),
    () => t.le(1, oneOf(random, [t.add, t.sub])(count(), t.ite(part(), random(2), random(2)))),
  ])();
}

export const KINDS = [
  { kind: "set", symbol: Q, atom: inSet, values: [false, true], rounds: 600 },
  { kind: "function", symbol: F, atom: hasValue, values: [0, 1, 2], rounds: 200 },
];

export function compareFormulas({ symbol, atom, values, rounds }: (typeof KINDS)[number]): void {
  const candidates = values.flatMap((a) => values.flatMap((b) => values.map((c) => [a, b, c])));
  const seen = { true: 0, false: 0 };
  const refusal = new Error("refused");
  for (let round = 0; round < rounds; round++) {
    const [body, table] = [t.and(formula(atom, [], 3), formula(atom, [], 2), formula(atom, [], 1)), random(512)];
    const isTrue = (term: t.Term, candidate?: readonly t.Scalar[]): boolean => {
      const given = new Map<Unknown, (keys: readonly t.Scalar[]) => t.Scalar>([
        [R, ([a, b]) => ((table >> (3 * Number(a) + Number(b))) & 1) === 1],
        [symbol, ([a]) => candidate?.[Number(a)] ?? expect.unreachable()],
      ]);
      return new Evaluator(given, [0, 1, 2]).evaluate(term) === true;
    };
    try {
      const removed = forSomeSet(symbol, body, () => {
        throw refusal;
      });
      const expected = candidates.some((each) => isTrue(body, each));
      expect(isTrue(removed), `round ${round}`).toBe(expected);
      seen[`${expected}`]++;
    } catch (error) {
      if (error !== refusal) throw error;
    }
  }
  expect(Math.min(seen.true, seen.false)).toBeGreaterThan(rounds / 10);
}
