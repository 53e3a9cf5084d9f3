import { describe, expect, it } from "vitest";
import { type CheckOptions, type CheckResult, check, compile } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";
import { modelOf } from "../../support/spec.js";
import { sampleOf } from "./random/sample.js";

const lock = (entry: string) => `spec Lock
  var wants: 0..1 -> bool = [_: false]
  var turn: 0..1 = 0
  fair process P(i in 0..1) { ask: wants[i] := true  ${entry}  cs: skip  out: wants[i] := false }
  invariant Mutex: not (P(0) at cs and P(1) at cs)
  property Served: eventually P(0) at done`;
const PETERSON = lock("turn := i  wait: when not wants[1 - i] or turn != i");
const HYMAN = lock("test: while turn != i { wait: when not wants[1 - i]  turn := i }");

function run(text: string, memory: string, engine: CheckOptions["engine"] = "reference") {
  return check(modelOf(`${text}\nmodel m { memory ${memory} }`), { continue: true, engine });
}

const statusesOf = ({ claims }: CheckResult) => claims.map(({ status }) => status);
const codesOf = (result: CheckResult) => byGroup(result).general.map(({ code }) => code);

describe("`safe` with only atomic registers equals `sequential`", () => {
  const summaryOf = (result: CheckResult) => [result.counts, statusesOf(result), result.faults.length];

  it.each([PETERSON, HYMAN])("in lock %#", async (text) => {
    const expected = summaryOf(await run(text, "sequential"));
    expect(summaryOf(await run(text, "safe  atomic wants, turn", "generated"))).toEqual(expected);
  });

  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])("in random program %i", async (seed) => {
    const { text } = sampleOf("safe", seed);
    const under = async (memory: string) => {
      const model = modelOf(text.replace("safe except g", memory));
      return summaryOf(await check(model, { continue: true, engine: "reference" }));
    };
    expect(await under("safe except g  atomic x, y, f, o, r")).toEqual(await under("sequential except g"));
  });
});

describe("an atomic register", () => {
  it.each([
    ["Peterson", PETERSON, "fails", "holds"],
    ["Hyman", HYMAN, "holds", "fails"],
  ])("corrects the verdict that a ghost gives %s", async (_, text, wrong, right) => {
    const ghost = await run(text, "safe except turn");
    expect(statusesOf(ghost)[1]).toBe(wrong);
    expect(codesOf(ghost)).toContain("program reads a ghost");
    expect(statusesOf(await run(text, "safe  atomic turn"))[1]).toBe(right);
  });

  it("loses an increment, needs no bound, and takes the write of an action", async () => {
    const text = `spec S  var n: int = 0  process P(i in 0..1) { a: n += 1 }  action Reset { when n == 2  n := 3 }
      invariant Both: P(0) at done and P(1) at done => n >= 2`;
    expect(statusesOf(await run(text, "safe  atomic n"))[1]).toBe("fails");
  });

  it("does not overtake a write in a crash", async () => {
    const text = `spec S  var x: bool = false  var told: bool = false
      process P { var has: bool = false  a: x := true  has := true  b: skip  on crash { told := has  goto done } }
      invariant Ordered: told => x`;
    expect(statusesOf(await run(text, "safe  atomic told"))[1]).toBe("holds");
  });

  it.each(["tso", "sequential", "safe except turn"])("is refused under %s", (memory) => {
    expect(compile(`${PETERSON}\nmodel m { memory ${memory}  atomic turn }`).model).toBeUndefined();
  });
});

it("has no caveat for a ghost that only assertions and ghosts read", async () => {
  const text = "spec S  var x: 0..1 = 0  var g: 0..1 = 0  process P { a: g += 1  x := 1  b: assert g == 1 }";
  expect(codesOf(await run(text, "safe except g"))).not.toContain("program reads a ghost");
});

describe.each(["reference", "generated"] as const)("behind overlapping writes, the %s engine", (engine) => {
  it("decides no claim without a trace", async () => {
    const result = await run(`${PETERSON}\nreachable Both: P(0) at cs and P(1) at cs`, "safe", engine);
    expect(new Set(statusesOf(result))).toEqual(new Set(["undecided"]));
    expect(result.faults[0]?.fault.hint).toContain("`atomic turn`");
  });

  it.each([
    ["0..1 = any", "n += 1"],
    ["0..1 = any", "n -= 1"],
    ["0..1 = any", "n := n + 1"],
    ["0..1? = any", "n += 1"],
    ["0..1 = 0", "pick k in 1..2 { n := k }"],
    ["{v: 0..1} = any", "n := {v: n.v + 1}"],
    ["{v: 0..1}? = any", "n.v := 1"],
    ["seq of bool max 1 = any", "n[1] := true"],
    ["0..0 -> bool = any", "pick k in 0..1 { n[k] := true }"],
  ])("does so too after another error of the same statement: %s, `%s`", async (type, code) => {
    const text = `spec S  var n: ${type}  process P(i in 0..1) { a: ${code} }`;
    expect(statusesOf(await run(text, "safe", engine))).toEqual(["undecided"]);
  });
});
