import { expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { applyEdits } from "../../src/core/contracts/crash-caveat.js";
import { type CheckOptions, check } from "../../src/index.js";
import { byGroup } from "../support/remarks.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";

useSmallBatches();

const spec = (body: string, rest: string, memory = "sequential") => `spec S
var x: 0..2 = 0  var y: 0..2 = 0
fair process P { var a: bool = false  var b: bool = false
  s: ${body} }
fair process Q { q: y := 1 }
${rest}
model m { memory ${memory} }`;

const LATE = "invariant I: x > 0 => P.a";
const EARLY = "invariant I: P.a => x > 0";
const GHOST = "var g: 0..1 = 0  invariant Same: g == x";

async function caveatsOf(text: string, options: CheckOptions = {}) {
  const { status, general } = byGroup(await check(modelOf(text), options));
  return { status, caveats: general.filter(({ level }) => level === "caveat") };
}

it.each([
  ["after a write", spec("x := 1  a := true", LATE)],
  ["before a write", spec("a := true  x := 1", EARLY)],
  ["between two writes", spec("x := 1  a := true  y := 2", LATE)],
  ["before a wait", spec("a := true  when y == 1", "invariant I: P.a => y == 1")],
  ["before a test", spec("a := true  if y == 0 { a := false } else { a := false }", "invariant I: not P.a")],
  ["with a read that may be skipped", spec("x := 1  a := not b or y == 0", LATE)],
  ["with a bound name", spec("let v = y  x := 1  a := v < 2", LATE)],
  ["in a loop", spec("for k in 1..2 { x := k  a := true }", LATE)],
  ["in a choice", spec("either { x := 1  a := true } or { skip }  b := true", LATE)],
  ["under tso", spec("x := 1  a := true", LATE, "tso")],
  ["under safe", spec("x := 1  a := true", LATE, "safe")],
  ["beside another claim's ghost", spec("x := 1  a := true  g := 1", `${GHOST}  ${LATE}`, "sequential except g")],
  ["before a ghost", spec("a := true  g := 1  x := 1", `${GHOST} and (P.a => g > 0)`, "sequential except g")],
  ["beside an atomic register", spec("x := 1  a := true", LATE, "safe  atomic x")],
  ["in a property", spec("x := 1  a := true", "property I: (x == 1 and not P.a) ~> false")],
  ["in a step invariant", spec("x := 1  a := true", "step invariant I: x' != x => P.a'")],
  ["in an assertion", spec("x := 1  a := true", "process R { r: assert x > 0 => P.a }")],
  ["in a `reachable`", spec("x := 1  a := true", "reachable I: x == 1 and not P.a")],
  [
    "that survives a crash",
    spec("if not a { x += 1  a := true }  e: skip  on crash { when not b  b := true  goto s }", "invariant I: x < 2"),
  ],
  [
    "of a procedure",
    spec(
      "f()",
      "procedure f() { var a: bool = false  s: x := 1  a := true  e: skip }  invariant I: P at f and x > 0 => P.f.a",
    ),
  ],
])("a local %s gets the label that changes the verdict", async (_, text) => {
  const { status, caveats } = await caveatsOf(text);
  const message = expect.stringMatching(/depends on `a` changing together with an access in P(\.f)?\.s$/);
  expect(caveats).toMatchObject([{ code: "local joins an access", message, evidence: { isRepaired: true } }]);
  const repaired = await caveatsOf(applyEdits(text, present(caveats[0]?.repair).edits));
  expect([status, repaired.status].sort()).toEqual(["fails", "holds"]);
});

it.each([
  ["the right order", spec("a := true  x := 1", LATE)],
  ["two locals", spec("x := 1  a := true  b := true", "invariant I: P.a == P.b")],
  ["an atomic step", spec("x := 1  a := true", LATE, "sequential  atomic P.s")],
  ["a claim that a new label would break", spec("a := true  x := 1", "invariant I: P at s or (P.a and x == 1)")],
  ["a claim that a longer step would break", spec("x := 1  a := true", "invariant I: P at s => x == 0 and not P.a")],
  ["a ghost", spec("x := 1  a := true  g := 1", `${GHOST} and (P.a => x > 0)`, "sequential except g")],
  ["a choice", spec("either { a := true  when y == 2 } or { b := true }", "property I: eventually (P.b and not P.a)")],
  ["liveness", spec("x := 1  a := true", "property I: eventually P.a")],
])("%s gets no caveat", async (_, text) => {
  expect(await caveatsOf(text)).toEqual({ status: "holds", caveats: [] });
});

it("a history variable does not hide the failure of another claim", async () => {
  const { caveats } = await caveatsOf(spec("b := true  x := 1  a := true", `${LATE}  invariant J: P.b => x > 0`));
  expect(caveats.map(({ claims }) => claims)).toEqual([["I"], ["J"]]);
});

it("a place that allows no label still gets its trace", async () => {
  const { caveats } = await caveatsOf(spec("Put(a)", `def Put(var f: bool) { x := 1  f := true }  ${LATE}`));
  expect(caveats).toMatchObject([{ repair: { edits: [] }, evidence: { claims: [{ name: "I", status: "fails" }] } }]);
});

it("half a step does not get the sentence of the whole one", async () => {
  const { caveats } = await caveatsOf(spec("x := 1  a := true", `${LATE}  narration { P.s says "sets both" }`));
  const step = present(caveats[0]?.evidence?.claims[0]?.trace?.states[1]?.step);
  expect([step.to, step.says]).toEqual(["s_2", undefined]);
});

it("a limit leaves a caveat", async () => {
  const found = await caveatsOf(spec("a := true  x := 1", LATE), { maxStates: 5 });
  expect(found).toMatchObject({ status: "holds", caveats: [{ code: "local undecided" }] });
});
