import { expect, it } from "vitest";
import { strictStatusOfCheck } from "../../src/check/report/strict.js";
import { present } from "../../src/core/base/present.js";
import { plain } from "../../src/core/report/style.js";
import { check } from "../../src/features/assembly/check.js";
import { compile } from "../../src/index.js";
import { formatHeadline } from "../support/reports.js";

const HEAD = `spec Vectors
type Node = 1..2
var V: Node -> Node -> int = [1: [1: 0, 2: 2], 2: [1: 1, 2: 0]]
var M: Node -> Node -> int? = [1: [2: 2], 2: [1: 1]]
var L: Node -> seq of int = [1: [0, 2], 2: [1, 0]]
`;

function compileClaim(claim: string) {
  const { model, diagnostics } = compile(`${HEAD}invariant Claim: forall k in {1}: k == 1 and ${claim}`);
  expect(model, diagnostics[0]?.message).toBeDefined();
  return { model: present(model), warnings: diagnostics.filter(({ code }) => code === "W0108") };
}

it.each([
  ["V[1] <= V[2]", "false", "true"],
  ["V[1] < V[1]", "false", "false"],
  ["V[1] > [_: 0]", "true", "true"],
  ["V[2] >= [_: 1]", "false", "false"],
  ["M[2] >= M[1]", "false", "true"],
  ["L[1] < L[2]", "false", "false", "true", "true"],
  ["L[2] <= [0, 9, 9]", "false", "false", "false", "true"],
  ["L[1] ++ [3] > L[1]", "true", "true", "true", "true"],
  ["max(V[1], V[2])", "[1: 1, 2: 2]", "V[2]"],
  ["min(V[v] for v in Node)", "[_: 0]", "V[1]"],
  ["max(M[1], M[2])", "[1: 1, 2: 2]", "M[2]"],
  ["max(L[1], L[2])", "[1, 2]", "L[2]", "L[2]"],
  ["max(range(L))", "[1, 2]", "L[2]", "L[2]"],
  ["min({L[2], [0, 2]})", "[0, 0]", "L[1]", "L[1]"],
])("each form in the hint on %s has its value, and no warning", async (written, ...values) => {
  const [warning] = compileClaim(`(${written}) == ${values[0]}`).warnings;
  const forms = [...present(warning?.hint).matchAll(/`(.*?)`/g)];
  expect(forms).toHaveLength(values.length);
  const { model, warnings } = compileClaim(forms.map(([, form], at) => `(${form}) == ${values[at]}`).join(" and "));
  expect(warnings).toEqual([]);
  const { claims } = await check(model, { continue: true, engine: "reference" });
  expect(claims.find(({ name }) => name === "Claim")?.status).toBe("holds");
});

it("the verdict names the warning, and keeps its status", async () => {
  const { model, diagnostics } = compile(`${HEAD}action A { V[1][2] := 3 }  invariant Claim: V[1] <= V[2]`);
  const result = await check(present(model), { engine: "reference" });
  expect(formatHeadline(result, plain, { warnings: diagnostics })).toMatch(/^Holds.* see the warning W0108\.$/);
  expect(strictStatusOfCheck(result, diagnostics)).toBe(strictStatusOfCheck(result, []));
});

it("the warning displaces no doubt at the same place", () => {
  const { diagnostics } = compile(`${HEAD}step invariant Claim: let old = V[1]: old' >= V[1]`);
  expect(diagnostics.map(({ code }) => code)).toEqual(expect.arrayContaining(["W0106", "W0108"]));
});
