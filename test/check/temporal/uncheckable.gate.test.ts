import { expect, it } from "vitest";
import type { InternalOptions } from "../../../src/check/options.js";
import { adviseOnSize } from "../../../src/check/report/advice/large-search.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { modelOf } from "../../support/spec.js";

/** Also returns the refusals that came before the first state. */
async function checked(model: Outline, options: InternalOptions = {}) {
  const refusals: string[] = [];
  const checking = check(model, { ...options, onRefusal: (text) => refusals.push(text) });
  const early = [...refusals];
  const result = await checking;
  const statuses = Object.fromEntries(result.claims.map(({ name, status }) => [name, status]));
  return { early, status: result.status, statuses, next: adviseOnSize(result, model).at(-1) };
}

const counter = (step: string, claims: string) =>
  modelOf(`spec S  var n: int = 0  var sent: set of int = {}  fair action A { ${step} }  ${claims}`);

const FINITE = "n := min(n + 1, 3)  sent := {n}";

const CAUSES = [
  "property P: always let c = n: eventually n >= c",
  "property P: always forall id in sent: eventually id <= n",
  "property P: forall id in 1..2000: eventually n != id",
];

it.each(CAUSES)("names `%s` at the start, and decides the other claims", async (property) => {
  const right = await checked(counter(FINITE, `${property}  invariant Low: n <= 3`));
  expect(right).toMatchObject({ status: "incomplete", statuses: { P: "not checked yet", Low: "holds" } });
  expect(right.early).toEqual([expect.stringMatching(/^P cannot be checked: .* 1000 values/), right.next?.slice(6)]);
  const faulty = await checked(counter(FINITE, `${property}  invariant Low: n <= 2`));
  expect(faulty).toMatchObject({ status: "fails", statuses: { P: "not checked yet", Low: "fails" } });
});

it("says nothing about a property that is not selected", async () => {
  const model = counter(FINITE, `${CAUSES[0]}  invariant Low: n <= 3`);
  expect(await checked(model, { claims: ["Low"] })).toMatchObject({ status: "holds", early: [] });
});

it.each([
  ["a search that is cut off", "", { maxStates: 50 }],
  ["accepted bounds", "model m { bounded numbers 3 }", {}],
])("leaves it unchecked in %s, and advises to rewrite it", async (_, model, options) => {
  expect(await checked(counter("n += 1", `${CAUSES[0]}  action Rest {}  ${model}`), options)).toMatchObject({
    status: "incomplete",
    statuses: { P: "not checked yet" },
    next: expect.stringContaining("a few constant values"),
  });
});

it("names the claims that renumbering decides without it", async () => {
  const model = counter("n += 1", `${CAUSES[0]}  invariant Natural: n >= 0`);
  expect((await checked(model, { maxStates: 50 })).next).toContain("`--claim deadlock --claim Natural`");
  expect((await checked(model, { claims: ["deadlock", "Natural"] })).status).toBe("holds");
});

it.each([
  ["forall c in 0..3: n == c ~> n > c", "fails"],
  ["forall id in 1..3: id in sent ~> id <= n", "holds"],
])("checks the advised form `%s`", async (formula, status) => {
  expect(await checked(counter(FINITE, `property P: ${formula}`))).toMatchObject({ status, early: [] });
});

function wheel(property: string): Outline {
  const text = `---- MODULE W ----
EXTENDS Naturals
VARIABLE x
Spec == x = 0 /\\ [][x' = (x + 1) % 20]_x /\\ WF_x(x' = (x + 1) % 20)
P == ${property}
====`;
  return present(
    compileTla(text, { name: "W.tla", config: { name: "W.cfg", text: "SPECIFICATION Spec PROPERTY P" } }).model,
  );
}

it("names an automaton that is too large for every graph", async () => {
  expect(await checked(wheel("\\E i \\in 0..13 : [](x # i)"), { maxStates: 5 })).toMatchObject({
    early: [expect.stringContaining("P cannot be checked: its automaton is too large"), expect.any(String)],
    statuses: { P: "not checked yet" },
    next: expect.stringContaining("fewer temporal operators"),
  });
});

it("does not advise to check such a property for its other parts", async () => {
  const { next } = await checked(wheel("[](x >= 0) /\\ \\E i \\in 0..13 : [](x # i)"), { maxStates: 5 });
  expect(next).toMatch(/pass `--claim deadlock`\.$/);
});

it("does not refuse many operators that need no automaton", async () => {
  expect(await checked(wheel("\\E i \\in 0..13 : []<>(x = i)"))).toMatchObject({ status: "holds", early: [] });
});
