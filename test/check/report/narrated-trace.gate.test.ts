import { readFileSync } from "node:fs";
import { stripVTControlCharacters } from "node:util";
import { describe, expect, it } from "vitest";
import { describeFigure } from "../../../src/check/report/titled-traces.js";
import { present } from "../../../src/core/base/present.js";
import { check, compile, formatReport } from "../../../src/index.js";

async function reportsOf(text: string, constants: Record<string, string> = {}) {
  const model = present(compile(text, { constants }).model);
  const result = await check(model, { engine: "reference" });
  const brief = formatReport(result, { model });
  expect(stripVTControlCharacters(formatReport(result, { model, color: true }))).toBe(brief);
  return { result, brief, full: formatReport(result, { model, full: true }) };
}

const read = (name: string): string => readFileSync(new URL(`../../../specs/${name}.steps`, import.meta.url), "utf8");

describe("a narrated trace", () => {
  it("of the three generals has at most 30 lines of 100 columns, and --full has the rest", async () => {
    const { brief, full } = await reportsOf(read("byzantine"));
    const lines = brief.trimEnd().split("\n");
    expect(lines.length).toBeLessThanOrEqual(30);
    expect(lines.filter((line) => line.length > 100)).toEqual([]);
    expect(brief).toContain("IC2 fails after 4 steps:\n  Three generals");
    expect(brief).toMatch(/\n {2}3 {2}├─+┼─+►● +Michael .*← lie\n.*◁─┤ .*sends retreat to Zoe/);
    expect(brief).toContain("\n  ? undecided: no deadlock, IC1 (the search stopped at the first violation)\n");
    expect(lines.at(-2)).toBe("Fails, as expected: IC2. For a model that should hold, use --model four.");
    for (const detail of ["Maniakes", "order = attack", "is in transit", "sent in step 1", "InDoubt"]) {
      expect(brief).not.toContain(detail);
      expect(full).toContain(detail);
    }
  });

  it("omits loop counters, and no other locals", async () => {
    const { brief } = await reportsOf(`spec A
process P { var j: 1..3 = 1  var total: 0..9 = 0
  add says "adds": while j < 3 { total := total + 2  j := j + 1 }
       j := 1 }
invariant Busy: not P at done`);
    expect(brief).toContain(`
  0  initial state: P.total = 0
  1  adds — P: add → add
       P.total: 0 → 2
  2  adds — P: add → add
       P.total: 2 → 4
  3  adds — P: add → done

`);
  });

  it.each([
    ["a restart", 'a says "asks": token := 0  b: n += 1  c: skip  on crash { token := -1  goto a }'],
    ["a `var` parameter", "a: while true { refresh(token)  b: n += 1 }"],
    ["a result", "a: while true { token := get()  b: n += 1 }"],
  ])("does not take %s for the count of a loop", async (_, body) => {
    const { brief } = await reportsOf(`spec A  var n: 0..2 = 0
procedure refresh(var t: int) { ask says "asks": t := n }
procedure get(): int { ask says "asks": return n }
process P { var token: int = -1  ${body} }
invariant Once: n < 2`);
    expect(brief).toContain("P.token = -1");
    expect(brief).toContain("token: -1 → 0");
  });

  it.each([
    ["skip", "invariant Covered: P at pay => P.balance >= 0"],
    ["skip", "def left = P.balance  invariant Covered: left >= 0"],
    ["skip", "invariant Shared: 6 div P.balance > 0"],
    ["assert balance >= 0", ""],
  ])("keeps a counter that causes the failure: %s %s", async (statement, claim) => {
    const { brief } = await reportsOf(`spec A
process P { var balance: int = 1
  ask: while true { ${statement}  pay says "pays": balance := balance - 1 } }
${claim}`);
    expect(brief).toContain("  0  initial state: P.balance = 1\n");
    expect(brief).toContain("  2  pays — P: pay → ask\n       P.balance: 1 → 0\n");
  });

  it("has a lane for a participant with the name of a channel", async () => {
    const { result } = await reportsOf(`spec A
var got: 0..1 = 0
channel queue of 0..1
action Put { send 1 to queue }
action Get { receive v from queue  got := v }
invariant Nothing: got == 0
narration { Put by "queue"  Get by "worker" }`);
    expect(formatReport(result, { lanes: true })).toContain("  1  ●   │   Put\n     ├─▷ │     sends 1 to worker\n");
  });

  it("says which of several messages arrives, and omits the shows of idle participants", async () => {
    const { brief } = await reportsOf(`spec A
var n: 0..3 = 0
channel net: 1..3 of 0..1
action Send(p in {1}) says "writes" { when n < 2  send n to net[2]  n := n + 1 }
action Hear(p in {2}) says "reads" { receive m from net[p]  when m == 1  n := 3 }
show mood(p in 1..3) says "calm"
invariant Small: n < 3`);
    expect(brief).toContain("  mood(1): calm; mood(2): calm\n");
    expect(brief).toContain("  3  ├──►●   reads — Hear(2)\n     │   │     receives 1, sent in step 2; n: 2 → 3\n");
  });
});

it("a step without a sentence shows each assignment once, also that of a long value", async () => {
  const { brief } = await reportsOf(`spec A
var db: 0..1 = 0
var got: 0..1 = 0
var all: set of 1..40 = {}
process P { a: got := db
  b: when db == 0  all := 1..40 }
invariant Empty: all == {}`);
  expect(brief).toContain(
    "  1  P: a → b\n       got := db (0)\n  2  P: b → done\n       reads db = 0\n       all: + 1, + 2",
  );
});

describe("the expectations of a model", () => {
  const spec = (model: string): string => `spec A
const Step = 1
var x: 0..9 = 0
action Up { x := x + Step }
constraint Few: x < 3
invariant Tiny: x < 1
invariant Natural: x >= 0
reachable Two: x == 2
/// It grows.
model m { ${model} }`;

  it("explain only the failure that it expects, with its own constants", async () => {
    const { brief } = await reportsOf(spec("fails Tiny"));
    expect(brief).toContain("Tiny fails after 1 step:\n  It grows.\n");
    expect(brief).toContain("\nFails, as expected: Tiny. Not checked: Natural and Two.\n");
    for (const other of [await reportsOf(spec("holds Tiny")), await reportsOf(spec("fails Tiny"), { Step: "2" })]) {
      expect(other.brief).toContain("\nFails: Tiny. Not checked: Natural and Two.\n");
      expect(other.brief).not.toContain("It grows.");
    }
  });

  it("include the number of steps", async () => {
    expect((await reportsOf(spec("fails Tiny in 1 step"))).brief).toContain(
      "\nFails, as expected: Tiny. Not checked: Natural and Two.\n",
    );
    expect((await reportsOf(spec("fails Tiny in 2 steps"))).brief).toContain(
      "\nFails: Tiny. Not checked: Natural and Two.\n",
    );
  });

  it("replace the finding about a bound by one line", async () => {
    const { brief, full, result } = await reportsOf(spec("holds Natural within Few  holds Two"));
    expect(brief).not.toContain("cut off");
    expect(brief).toMatch(
      /\nHolds within Few: .*\n.*\nA run that leaves the constraint Few is not checked any further/,
    );
    expect(full).toContain("constraint Few cut off 1 state");
    expect((await reportsOf(spec("holds Natural"))).brief).toContain("constraint Few cut off 1 state");
    expect(describeFigure(result)).toBe("The output shows one trace: Two is reached after 2 steps.\n");
  });
});
