import { describe, expect, test } from "vitest";
import { formatReport } from "../../../src/index.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { checkWithBoth, statusesOf } from "../../support/statuses.js";

useSmallBatches();

const run = (text: string, memory: string) => checkWithBoth(`spec Weak\n${text}\nmodel machine { memory ${memory} }`);
const statuses = async (text: string, memory: string) => statusesOf(await run(text, memory));
const errors = async (text: string, memory: string) =>
  (await run(text, memory)).faults.map(({ fault }) => fault.message);

describe.each(["tso", "safe"])("%s", (level) => {
  test.each([
    ["{a: bool, b: 0..1} = {a: false, b: 0}", "x := {a: true, b: 1}", "x.a and x.b == 1"],
    ["0..1 -> {a: bool} = [_: {a: false}]", "x := [_: {a: true}]  x[1].a := false", "x[0].a and not x[1].a"],
    ["seq of bool max 2 = [false]", "x := [false, false]  x[2] := true", "x == [false, true]"],
    ["{a: bool}? = none", "x := {a: false}  x.a := true", "x == {a: true}"],
    ["set of 0..1 = {}", "x := {0}  x := x union {1}", "x == {0, 1}"],
  ])("a process and then memory have the writes to %s", async (type, writes, isWritten) => {
    const text = `var x: ${type}
      def isWritten = ${isWritten}
      fair process P { write: ${writes}  look: when isWritten }
      property Arrives: eventually always (P at done and flushed and isWritten)`;
    expect(await statuses(text, level)).toEqual({ deadlock: "holds", Arrives: "holds" });
  });

  test("a write to a missing key fails in its own step", async () => {
    const text = "var x: 0..1 -> bool = [_: false]  process P(i in 1..2) { write: x[i] := true }";
    expect(await errors(text, level)).toEqual(await errors(text, "sequential"));
  });

  test("a crash keeps the waiting writes, and its own follow them", async () => {
    const text = `var x: {a: bool, b: bool} = {a: false, b: false}
      process P { write: x.a := true  stay: goto stay  on crash { x := {a: false, b: true}  goto done } }
      invariant Reset: P at done and flushed => x.b and not x.a
      reachable Late: P at done and x.a`;
    expect(await statuses(text, level)).toMatchObject({ Reset: "holds", Late: "holds" });
  });
});

describe("the bound of tso", () => {
  const DEEP = `var flag: 0..1 -> bool = [_: false]  var note: 0..1 -> 0..2 = [_: 0]
    fair process P(i in 0..1) {
      raise: flag[i] := true  note[i] := 1  note[i] := 2
      look: if flag[1 - i] { goto done }
      cs: skip
    }
    invariant Mutex: not (P(0) at cs and P(1) at cs)
    property Ends: eventually P(0) at done`;

  test("is a constraint", async () => {
    const short = await run(DEEP, "tso max 2");
    expect(formatReport(short)).toContain("raise the bound, which is `memory tso max 2`\n");
    const holding = await run(DEEP.replace(/property.*/, ""), "tso max 2");
    expect(formatReport(holding)).toContain("`memory tso max 2` cut off the states with more waiting writes");
    expect(statusesOf(short)).toMatchObject({ Mutex: "holds within", Ends: "undecided" });
    expect(await statuses(DEEP, "tso max 3")).toMatchObject({ Mutex: "fails", Ends: "holds" });
  });

  test("is not reached by a single writer that repeats a value", async () => {
    const text = "var x: bool = false  process P { again: x := true  goto again }";
    expect((await run(text, "tso max 1")).constraints).toEqual([]);
  });
});

describe("safe registers", () => {
  const reader = (type: string, claim: string) => `var x: ${type} = 0
    process W { write: x := 0 }
    process R { var r: ${type} = 0  read: r := x }
    invariant Seen: ${claim}`;

  test.each([
    ["0..3", "safe", "R.r != 3", "fails"],
    ["0..3", "safe  atomic W.write", "R.r == 0", "holds"],
    ["0..3", "safe", "flushed => x == 0", "holds"],
    ["(0..)", "safe up to 2", "R.r != 2", "fails"],
    ["(0..)", "safe up to 2", "R.r <= 2", "holds within"],
    ["int", "safe up to 2", "R.r >= 0", "fails"],
  ])("%s under %s: %s %s", async (type, memory, claim, status) => {
    expect((await statuses(reader(type, claim), memory)).Seen).toBe(status);
  });

  test.each([
    ["x[0].a := true", "x[0].a := true", "", true],
    ["x[0].a := true", "x[0].a := true", "atomic B.write", true],
    ["x[0].a := true", "x[1].a := true", "", false],
    ["x[0].a := true", "x[0].b[1] := true", "", false],
    ["x[0].b[2] := true", "x[0].b[1] := true", "", true],
  ])("%s beside %s %s", async (one, other, more, isOverlap) => {
    const text = `var x: 0..1 -> {a: bool, b: seq of bool max 2} = [_: {a: false, b: [false, false]}]
      process A { write: ${one} }
      process B { write: ${other} }`;
    expect(/overlap/.test((await errors(text, `safe ${more}`)).join())).toBe(isOverlap);
  });

  test("the writes of two members overlap", async () => {
    const text = "type T = symmetric 2  var x: T? = none  process P(t in T) { write: x := t }";
    expect(await errors(text, "safe")).toEqual([expect.stringContaining("two writes of one cell of `x` overlap")]);
  });
});

describe("reports", () => {
  test("a trace says where each write is", async () => {
    const text = `var x: 0..1 -> 0..2 = [_: 0]
      process P { first: x[0] := 1  second: x[1] := 2  look: when x[1] == 2 }
      invariant Whole: P at done and x[0] == 1 => x[1] == 2`;
    const report = formatReport(await run(text, "tso"), { full: true });
    expect(report).toContain("x[0] := 1 waits");
    expect(report).toContain("reads x[1] = 2 from its buffer");
    expect(report).toContain("x[0] := 1 reaches memory");
    expect(report).toContain("waiting in P: x[1] := 2");
  });

  test("a trace shows a write that changes nothing", async () => {
    const text = "var x: 0..1 = 0  process P { write: x := 0  x := 1  x := 1 }  invariant Busy: not P at done";
    const writes = formatReport(await run(text, "tso")).match(/x := \d (waits|changes nothing)/g);
    expect(writes).toEqual(["x := 0 changes nothing", "x := 1 waits", "x := 1 changes nothing"]);
  });

  test("a ticket beyond the range of a safe register leads to `up to`, which keeps the bug", async () => {
    const tickets = (type: string) => `var n: 0..1 -> ${type} = [_: 0]
      process P(i in 0..1) { draw: n[i] := n[1 - i] + 1 }`;
    const { faults } = await run(tickets("0..2"), "safe");
    expect(faults[0]?.fault.hint).toContain("declare `0..` and bound the search with `memory safe up to …`");
    expect(formatReport(await run(tickets("0.."), "safe up to 2"))).toContain(
      "`memory safe up to 2` cut off the states with greater numbers",
    );
    const claim = "invariant Apart: flushed and n[0] > 0 => n[0] != n[1]";
    expect((await statuses(`${tickets("0..")}  ${claim}`, "safe up to 2")).Apart).toBe("fails");
  });

  test("neither a deadlock nor a finding names the step of a buffer", async () => {
    const report = formatReport(await run("var x: bool = false  process P { write: x := false  wait: when x }", "tso"));
    expect(report).toContain("when x");
    expect(report).not.toMatch(/flush P|waiting#/);
  });
});
