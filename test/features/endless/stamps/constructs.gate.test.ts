import { expect, test } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import { present } from "../../../../src/core/base/present.js";
import { variantOf } from "./random/compare.js";

/* Each claim fails when x comes close to y. The variant starts with a wide gap, and has to find that too. */

const chase = (start: number) => `spec Chase\nvar x: int = 0\nvar y: int = ${start}\nfair action X { x += 1 }\n`;

const PREDICATES = [
  "size({x, y + 4}) == 2",
  "size({x + k for k in 0..2} intersect {y - 4}) == 0",
  "{x} \\ {y + 4} != {}",
  "not {x} subset of {y + 4}",
  "size(powerset({x, y + 4})) == 4",
  "size(union({{x}, {y + 4}})) == 2",
  "(the k in {x, y + 4}: k == x) != y + 4",
  "last(append([y], x)) != head(tail([x] ++ [y + 4]))",
  "([x] with {[1]: y + 4}) != [x, y][1..1]",
  "[k + 4 for k in [y] when k > 0] != [x]",
  "[p in bool, q in 1..4: y + q][true, 4] != x",
  "max({{x}, {y + 4}}) != min({{x}, {y + 4}})",
  "(fold s = {y} for k in 1..4: {e + 1 for e in s}) != {x}",
  "x != y + sum(1 for k in 1..4)",
  "x != y + 9 div 2",
  "x != y + (-1) mod 5",
  "x != y - (-4)",
  "4 - x != 0 - y",
  "x - y not in {4, 6}",
  "not exists (== x, _) in {(y + 4, 1)}: true",
  "{a: x, b: y} != {b: y, a: y + 4}",
];

test.each([
  ...PREDICATES.map((each) => `invariant I: ${each}`),
  "type M = A(t: int) | B(u: bool, t: int)\ninvariant I: B(true, y + 4).t != A(x).t",
  "def F(k: 4..5) = y + k\ninvariant I: x != F(9)",
  "def F(k: int): bool = if k == 0 then x != y + 4 else F(k - 1)\ninvariant I: F(2)",
  "const C = [1: 4, 2: 0]\ninvariant I: x != y + C[1]",
  "var m: 1..4 -> bool? = [4: true]\ninvariant I: forall k in domain(m): x != y + k",
  "type S = symmetric 4\ninvariant I: x != y + size(S)",
  "channel c of int\naction Z { send x to c  send y + 4 to c  assert c[1] != c[2]  when false }",
  "action Z { var t = y  for k in 1..9 { if k == 5 { break }  t += 1 }  assert t != x }",
  "action Z(k in {y + 2}, j in {k + 2}) { assert x != j }",
  "process P(i in {4}) { a: assert x != y + i }",
  "process P { a: when false  on crash { when x == y + 4  goto done } }\ninvariant I: P not at done",
  "process P { a: when x > y  for k in {y + 2} { b: assert x != k + 2 } }",
  "def same(v) = v' == v\nstep invariant S: same(x == y + 4)",
  "def never(p) = always not p\nproperty P: never(x == y + 4)",
  "property P: forall k in 3..4: always x != y + k",
])("the variant fails: %s", async (text) => {
  const [near, far] = [present(variantOf(chase(9) + text)), present(variantOf(chase(60_000) + text))];
  expect(far.refused).toEqual([]);
  const options = { engine: "reference", isVariant: true, maxStates: 200 } as const;
  for (const model of [near.real, far.model]) expect((await checkClaims(model, options)).status).toBe("fails");
});
