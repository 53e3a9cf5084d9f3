import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { check, compile } from "../../../../src/index.js";

const head = "const N = 2\ntype Proc = 1..N\nvar total: 0..9 = 0\n";

function compiled(abstract: string, concrete: string, mapping = "") {
  const text = `spec Concrete\n${head}${concrete}\ndone when true\nstep refines A from "a.steps" ${mapping}`;
  return compile(text, { read: () => `spec Abstract\n${head}${abstract}` });
}

/** Adds `k` and then 1. The label `unused` shifts the numbers of all later ones. */
const twoCalls = (k: string, before = "") => `
procedure add(k: 0..2) { var seen: 0..9 = 0  load: seen := total  store: total := seen + k }
process P(i in Proc) { start: ${before} first: add(${k})  second: add(1) }`;

const summing = "var s = total  for q in Proc { var d = q  if d > 1 { continue }  s := s + d }  total := s";
const adding = (k: number) => `procedure add() { store: total := total + ${k} }\nprocess P(i in Proc) { start: add() }`;
const atStart = "with { P(i) at = if P(i) at done then done else start }";

describe.each(["reference", "generated"] as const)("a refinement in the %s engine", (engine) => {
  it.each([
    ["equal calls", twoCalls("i", "if total > 8 { unused: skip }"), twoCalls("i"), "", "holds"],
    ["another argument", twoCalls("i"), twoCalls("2"), "", "fails"],
    ["temporaries of an action", `action Add { ${summing} }`, adding(1), "", "holds"],
    ["temporaries of a process", `process P(i in Proc) { start: ${summing} }`, adding(1), atStart, "holds"],
    ["temporaries, and a wrong step", `process P(i in Proc) { start: ${summing} }`, adding(2), atStart, "fails"],
  ])("%s", async (_, abstract, concrete, mapping, status) => {
    const { claims } = await check(present(compiled(abstract, concrete, mapping).model), { engine });
    expect(claims.find(({ name }) => name === "A")?.status).toBe(status);
  });
});

it.each([
  ["process P(i in Proc) { start: skip  store: total := total + 1 }", "", "lacks `add.store`"],
  [twoCalls("i"), atStart, "keeps `P.add.seen`"],
])("a call without a namesake is refused: %#", (abstract, mapping, message) => {
  const { diagnostics } = compiled(abstract, adding(1), mapping);
  expect(diagnostics).toMatchObject([{ code: "E0615", message: expect.stringContaining(message) }]);
});
