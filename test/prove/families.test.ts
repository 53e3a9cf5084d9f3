import { expect, it } from "vitest";
import { Induction } from "../../src/prove/check/induction.js";
import { Obligations } from "../../src/prove/check/obligations.js";
import { Deadline } from "../../src/prove/deadline.js";
import { encode } from "../../src/prove/encode/encode.js";
import type { Unknown } from "../../src/prove/encode/system.js";
import { Evaluator } from "../../src/prove/guard/evaluator.js";
import { Problem } from "../../src/prove/problem.js";
import { countOf } from "../../src/prove/terms/count.js";
import { forSomeSet } from "../../src/prove/terms/largest-set.js";
import * as t from "../../src/prove/terms/term.js";
import { oneOf, seeded } from "../support/mutations.js";
import { testSolver } from "./support.js";

const solver = await testSolver();
const random = seeded(7);
const R = t.functionSymbol("R", ["Int", "Int"], "Bool");
const Q = t.functionSymbol("Q", ["Int"], "Bool");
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

const KINDS = [
  { kind: "set", symbol: Q, atom: inSet, values: [false, true], rounds: 600 },
  { kind: "function", symbol: F, atom: hasValue, values: [0, 1, 2], rounds: 200 },
];

function compareFormulas({ symbol, atom, values, rounds }: (typeof KINDS)[number]): void {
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

it.each(KINDS)("a formula without its quantifier over a $kind agrees with trying each", compareFormulas);
it.each(KINDS)("so do more formulas over a $kind", { tags: "slow" }, (kind) =>
  compareFormulas({ ...kind, rounds: 5 * kind.rounds }),
);

it("the largest set is not tried for a formula that can become false as the set grows", () => {
  const [x, n] = [t.intVariable("x"), t.intVariable("n")];
  const size = countOf(x, t.and(t.le(0, x), t.le(x, n), t.apply(Q, [x])), () => expect.unreachable());
  const numbers = [t.sub(n, size), t.mul(size, -1), t.mul(size, n), t.div(size, -2), t.div(n, size), t.mod(size, 2)];
  const bodies = [t.le(size, n), t.eq(size, n), t.ne(size, n), ...numbers.map((each) => t.le(n, each))];
  for (const body of bodies) expect(() => forSomeSet(Q, body, () => expect.fail("refused"))).toThrow("refused");
});

const FAMILY = "const Quorum: set of set of Node = {{1, 2}, {2, 3}}";
const MEETING = `${FAMILY}  assume forall A, B in Quorum: A intersect B != {}`;
const subsets = (test: string) => `def Quorum = {S in powerset(Node): ${test}}`;
const AGREED = "not ((exists A in Quorum: A subset of yes) and exists B in Quorum: forall p in B: p not in yes)";

// No fixed size takes part, so none can hide a mistake.
it.each([
  [MEETING, AGREED, "kept"],
  [FAMILY, AGREED, "open"],
  [MEETING, "Quorum != {}", "open"],
  [MEETING, "forall A, B, C in Quorum: (A intersect B) intersect C != {}", "open"],
  [FAMILY, "forall A, B in Quorum: A != B => exists p in Node: (p in A) != (p in B)", "kept"],
  [FAMILY, "size(Quorum) <= N", "refused"],
  [subsets("2 * size(S) > N"), AGREED, "kept"],
  [subsets("2 * size(S) >= N"), AGREED, "open"],
  [subsets("2 * size(S) > N or size(S) > 50"), AGREED, "open"],
  [subsets("2 * size(S) == N"), AGREED, "refused"],
])("%s: %s is %s", { tags: "slow" }, (quorums, claim, expected) => {
  const text = `spec S  const N = 3  assume N >= 1  type Node = 1..N  ${quorums}
    var yes: set of Node = any  action Stay { skip }  invariant I: ${claim}`;
  const system = encode(Problem.forEvery({ text }, quorums.includes(FAMILY) ? ["N", "Quorum"] : "N").model, {});
  const induction = new Induction(new Obligations(system, system.assumptions), solver);
  const failures = induction.failuresAmong([0], { deadline: new Deadline(60), querySeconds: 0.5 });
  const [failure] = failures.values();
  expect(failure?.kind === "refused" ? "refused" : failure ? "open" : "kept").toBe(expected);
});
