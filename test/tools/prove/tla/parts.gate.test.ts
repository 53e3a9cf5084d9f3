import { expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { reachedFrom } from "../../../../src/tla/evaluate/index.js";
import { Guard } from "../../../../src/tools/prove/tla/guard/guard.js";
import { workDone } from "../../../../src/tools/prove/work.js";
import { LATE, type Late, translatedFrom, upToN } from "./late-faults.js";

const verdictOn = (proof: ReturnType<typeof translatedFrom>) =>
  proof.verdict({ status: "proved" }, undefined, undefined);

/** Turns each `+` of a translated module into another operator, so that its translation is wrong. */
function mistranslated(module: Late, name = "-") {
  const proof = translatedFrom(module);
  const { init, next, invariants, assumptions } = proof.model.spec;
  proof.translation.parts();
  for (const expr of reachedFrom([init, next, ...invariants, ...assumptions].map((each) => present(each).expr)))
    if (expr.kind === "native" && expr.name === "+") Object.assign(expr, { name });
  return proof;
}

const still = (inv: string, definitions?: string): Late => ({ ...upToN(inv, definitions), next: "x' \\in 0..2" });
/** No size that is compared satisfies it. */
const RARE = "N * N = 1369";

test("a difference withholds the proof, with its place and both values", () => {
  expect(verdictOn(mistranslated(still("N + 1 < 600")))).toEqual({
    status: "undecided",
    reason:
      "the evaluator of TLA+ does not confirm the proof: `N + 1` (M.tla:8:8) is 4 for the prover, but 2 for the " +
      "evaluator, with N = 3",
  });
});

test.each<[string, Late]>([
  ["x' + 1", { ...still("TRUE"), next: `x' \\in 0..2 /\\ (${RARE} => x' + 1 > 2)` }],
  ["N + 1", { ...still("TRUE"), init: `IF ${RARE} THEN x = N + 1 ELSE x = 0` }],
  ["@ + 1", still(`${RARE} => [<<x>> EXCEPT ![1] = @ + 1] # <<>>`)],
  ["k + 1", still(`LET F(k) == (k + 1) * 0 IN F(x) = 0`)],
  ["1 + k", still("F(0) = F(x)", "F(k) == (1 + k) * 0")],
  ["j + 1", still("F(LAMBDA j : (j + 1) * 0)", "F(G(_)) == G(x) = 0")],
  ["k + 2", still("F(N) = 0", "RECURSIVE F(_) F(k) == IF k = 0 THEN 0 ELSE F(k - 1) * (k + 2)")],
  ["N + 2", still("TRUE", "ASSUME N + 2 < 99")],
  ["n + 1", still(`${RARE} => x \\in {n \\in Nat : n + 1 > 2}`)],
  [
    "1 + C",
    {
      ...still("I(x)!F", "I(d) == INSTANCE A WITH C <- d"),
      inner: "EXTENDS Integers CONSTANT C F == 1 + C < 9",
      config: "CONSTANTS N = 2 C = 0",
    },
  ],
])("finds a wrong %s, whatever is around it", (wrong, module) => {
  expect(mistranslated(module).guard.confirmParts().difference).toContain(`\`${wrong}\``);
});

test.each<[string, Late]>([
  ["N = 701", still("1 + (IF N > 700 THEN 1 ELSE 0) > 0")],
  ["x = 700", { next: "x' = x - 1 \\/ x' = x * x", inv: "1 + (IF x = 700 THEN 1 ELSE 0) > 0" }],
])("finds a difference that needs %s", (values, module) => {
  expect(mistranslated(module).guard.confirmParts().difference).toContain(`with ${values}`);
});

test("finds an error that only the evaluator has", () => {
  const { difference } = mistranslated(still(`${RARE} => N + 0 > 0`), "%").guard.confirmParts();
  expect(difference).toMatch(/`N \+ 0` .* is 3 for the prover, but the evaluator meets an error/);
});

test("finds a wrong assignment behind a condition that no sample satisfies", () => {
  const { model, translation } = translatedFrom(present(LATE.Swap));
  const parts = translation.parts();
  const probes = parts.probes.map((each) => ({ ...each, text: each.text?.replace(/v_x := x_0/, "v_x := v_y") }));
  const guard = new Guard(model.spec, { ...translation, parts: () => ({ ...parts, probes }) });
  expect(guard.confirmParts().difference).toMatch(/from `x' = y .* leads to .* only for the evaluator/);
});

test.each(["InstanceArgument", "Gap", "Order", "Swap", "Primed", "Recursion"])("covers all of %s", (name) => {
  expect(translatedFrom(present(LATE[name])).guard.confirmParts()).toEqual({ difference: undefined, unconfirmed: [] });
});

test.each([
  ["N > 40 => \\A s \\in SUBSET (1..N) : x \\notin s \\/ x > 0", /^`s \\in SUBSET \(1..N\)` \(M.tla:8:21\) at N = 41$/],
  ["x > 0 => {{}} \\ {s \\in SUBSET {1} : s = {} \\/ 1 \\div x > 0} = {}", /^`{{}} /],
  ['x > 0 => PrintT(x < 1 /\\ ToString(1 \\div x) = "1")', /^`PrintT/],
])("the verdict names what is not covered in %s", (inv, gap) => {
  const verdict = verdictOn(translatedFrom(still(inv)));
  expect(verdict).toMatchObject({ status: "proved", unconfirmed: [expect.stringMatching(gap)] });
});

test("names a size that is too large, and takes no work from the proof", () => {
  const sets = { declarations: "CONSTANT S", config: "CONSTANT S = {a}", every: ["S"] };
  const { guard } = translatedFrom({ ...sets, inv: "Cardinality(S) < 86400" });
  const before = workDone();
  expect(guard.confirmParts().unconfirmed).toEqual(["all expressions at Cardinality(S) = 86401"]);
  expect(workDone()).toBe(before);
});
