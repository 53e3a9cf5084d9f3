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
import { isQuickRun } from "../support/quick-run.js";
import { testSolver } from "./support.js";

const solver = await testSolver();
const random = seeded(7);
const R = t.functionSymbol("R", ["Int", "Int"], "Bool");
const Q = t.functionSymbol("Q", ["Int"], "Bool");

function formula(names: readonly t.Term[], depth: number): t.Term {
  const name = () => oneOf(random, [...names, ...names.slice(-1), random(3)]);
  const has = () => t.apply(Q, [random(6) ? name() : t.sub(2, name())]);
  if (depth === 0) return oneOf(random, [has, has, () => t.apply(R, [name(), name()]), () => t.eq(name(), name())])();
  const x = t.intVariable("x");
  const part = () => formula(names, random(depth));
  const inner = () =>
    t.and(t.le(0, x), t.le(x, 2), random(2) === 0 || t.apply(Q, [x]), formula([...names, x], depth - 1));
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

it("a formula without its quantifier over a set agrees with trying all sets", () => {
  const seen = { true: 0, false: 0 };
  const rounds = isQuickRun ? 600 : 3000;
  const refusal = new Error("refused");
  for (let round = 0; round < rounds; round++) {
    const [body, table] = [t.and(formula([], 3), formula([], 2), formula([], 1)), random(512)];
    const isTrue = (term: t.Term, set?: number): boolean => {
      const given = new Map<Unknown, (keys: readonly t.Scalar[]) => boolean>([
        [R, ([a, b]) => ((table >> (3 * Number(a) + Number(b))) & 1) === 1],
        [Q, ([a]) => (((set ?? expect.unreachable()) >> Number(a)) & 1) === 1],
      ]);
      return new Evaluator(given, [0, 1, 2]).evaluate(term) === true;
    };
    try {
      const removed = forSomeSet(Q, body, () => {
        throw refusal;
      });
      const expected = [0, 1, 2, 3, 4, 5, 6, 7].some((set) => isTrue(body, set));
      expect(isTrue(removed), `round ${round}`).toBe(expected);
      seen[`${expected}`]++;
    } catch (error) {
      if (error !== refusal) throw error;
    }
  }
  expect(Math.min(seen.true, seen.false)).toBeGreaterThan(rounds / 10);
});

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
if (!isQuickRun)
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
  ])("%s: %s is %s", (quorums, claim, expected) => {
    const text = `spec S  const N = 3  assume N >= 1  type Node = 1..N  ${quorums}
    var yes: set of Node = any  action Stay { skip }  invariant I: ${claim}`;
    const system = encode(Problem.forEvery({ text }, quorums.includes(FAMILY) ? ["N", "Quorum"] : "N").model, {});
    const induction = new Induction(new Obligations(system, system.assumptions), solver);
    const failures = induction.failuresAmong([0], { deadline: new Deadline(60), querySeconds: 0.5 });
    const [failure] = failures.values();
    expect(failure?.kind === "refused" ? "refused" : failure ? "open" : "kept").toBe(expected);
  });
