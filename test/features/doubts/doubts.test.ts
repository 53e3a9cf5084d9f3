import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { type CompileOptions, check, compile } from "../../../src/index.js";

/* Each doubt in a small spec, through a whole check. */

async function resultOf(text: string, options: CompileOptions = {}) {
  const { model } = compile(`spec S\n${text}`, { model: /\bmodel (\w+)/.exec(text)?.[1], ...options });
  const { status, claims, remarks } = await check(present(model), { engine: "reference", continue: true });
  return { status, claims, codes: remarks.map(({ code }) => code) };
}

describe("a remark", () => {
  it.each([
    [
      "wait after write",
      "if a label before the wait would show a deadlock",
      `var up: 0..1 -> bool = [_: false]
      process P(i in 0..1) { ask: up[i] := true  when not up[1 - i]  cs: up[i] := false }
      invariant Mutex: not (P(0) at cs and P(1) at cs)`,
    ],
    [
      "ends while done when is false",
      "if only one conjunct is true at the end",
      "var x: 0..2 = 0  process P { a: x := 1 }  done when P at done and x == 2",
    ],
    [
      "hidden race",
      "if a failing claim reads the same variable",
      `var owner: 0..2 = 0
      procedure acquire(me: 1..2) { take: when owner == 0  owner := me }
      procedure release() { give: owner := 0 }
      process P(i in 1..2) { var leads: bool = false  a: acquire(i)  leads := true  b: release()  leads := false }
      invariant One: not (P(1).leads and P(2).leads)
      invariant Never: not P(1).leads`,
    ],
    [
      "depends on atomicity",
      "if the claim holds within a constraint",
      `var n: 0..9 = 0  var far: bool = false
      process P(i in 1..2) { add: n += 1 }
      process Q { leave: when n == 2  far := true }
      constraint Near: not far
      invariant Total: (forall i in 1..2: P(i) at done) => n == 2`,
    ],
    [
      "program reads a ghost",
      "if a step depends on it",
      `var g: 0..2 = 0  var x: 0..2 = 0
      process P(i in 1..2) { a: g := i  b: x := g }
      invariant Set: P(1) at done => x > 0
      model m { memory sequential except g }`,
    ],
    [
      "crash at done",
      "if only an assertion would fail",
      `var x: 0..1 = 0
      process P { a: x := 1  on crash { assert x == 0  goto a } }`,
    ],
  ])("`%s` appears %s", async (code, _, text) => {
    expect((await resultOf(text)).codes).toContain(code);
  });

  it.each([
    ["states 2", true],
    ["states 2  holds Small", false],
  ])("says whether a model that expects `%s` checks no claim: %s", async (expected, isSaid) => {
    const spec = `var x: 0..2 = 0  action Flip { x := 1 - x }  invariant Small: x < 2  model m { ${expected} }`;
    expect((await resultOf(spec)).codes.includes("model checks no claim")).toBe(isSaid);
  });
});

describe("what only happens between ticks", () => {
  const HEAD = "var t: time = now  var n: 0..1 = 0  action Between { when now > t and now < t + 1  n := 1 }";
  const ASSERTION = "action Test { assert n == 0 }";

  it.each([
    ["an invariant that the model expects", "done when true  invariant I: n == 0  model m { holds I }", "I"],
    ["an unreached state", "done when true  reachable R: n == 1", "R"],
    ["an assertion", `done when true  ${ASSERTION}`, "deadlock"],
  ])("leaves %s undecided", async (_, rest, name) => {
    const { status, claims, codes } = await resultOf(`${HEAD}  ${rest}`);
    expect([status, claims.find((claim) => claim.name === name)?.status]).toEqual(["incomplete", "undecided"]);
    expect(codes).toContain("fails between ticks");
  });

  it("leaves an assertion undecided, also if deadlock is allowed", async () => {
    const { status, codes } = await resultOf(`${HEAD}  ${ASSERTION}`, { checksDeadlock: false });
    expect([status, codes]).toEqual(["incomplete", expect.arrayContaining(["fails between ticks"])]);
  });
});
