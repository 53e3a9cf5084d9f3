import { describe, expect, it } from "vitest";
import { drawSpaceTime } from "../../../../src/check/report/messages/space-time-diagram.js";
import { accountsOf } from "../../../../src/check/report/steps/step-account.js";
import { rowPhrasesOf } from "../../../../src/check/report/steps/step-phrases.js";
import { formatTraceLines } from "../../../../src/check/report/trace.js";
import { present } from "../../../../src/core/base/present.js";
import type { Trace, TraceStep } from "../../../../src/core/contracts/result.js";
import { plain } from "../../../../src/core/report/style.js";
import { inLanguage } from "../../../../src/core/report/values.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { createStepper } from "../../../../src/index.js";
import { modelOf } from "../../../support/spec.js";
import { walker } from "../../../tools/stepping/diagram-lines.js";

function rowsOf(trace: Trace, failing?: TraceStep): string[] {
  const phrases = inLanguage(trace.language, () =>
    accountsOf(trace, drawSpaceTime(trace, failing)).flatMap((account) => (account ? [rowPhrasesOf(account)] : [])),
  );
  return phrases.map((row) => row.map(({ text }) => text).join("; "));
}

function racesOf(trace: Trace): string[] {
  return accountsOf(trace, drawSpaceTime(trace)).flatMap(
    (account, at) => account?.races.map(({ state, place }) => `${state} ${place} ${at}`) ?? [],
  );
}

function walkTla(body: string, ...names: readonly string[]): Trace {
  const config = { name: "M.cfg", text: "INIT Init NEXT Next" };
  const { model } = compileTla(`---- MODULE M ----\nEXTENDS Naturals\n${body}\n====`, { name: "M.tla", config });
  const stepper = createStepper(present(model));
  const start = present(stepper.initialStates()[0]);
  let state = start;
  const steps = names.map((name) => {
    const step = present(stepper.steps(state).find(({ description }) => description.startsWith(name)));
    state = present(step.state);
    return step;
  });
  return stepper.trace(start, steps);
}

describe("a lost update", () => {
  const counter = `spec Counter
var count: 0..2 = 0
process P(i in 1..2) {
  var got: 0..2 = 2
  load: got := count
  store: count := got + 1
}`;
  const order = ["P(1)", "P(2)", "P(1)", "P(2)"];
  const { trace } = walker(counter)(...order);
  const race = "step 2 read count before this write";

  it("has its race, and the write that changes nothing", () => {
    expect(rowsOf(trace).slice(1)).toEqual([
      "reads count = 0; got: 2 → 0",
      `count: 0 → 1 (from got + 1); ${race}`,
      "count: stays 1 (from got + 1)",
    ]);
    expect(formatTraceLines(trace, { style: plain })).toContain("       step 2 read `count` before this write");
    expect(rowsOf({ ...trace, omitted: 100 })[2]).toContain("step 102 read");
  });

  it("has both beside sentences", () => {
    const narrated = walker(counter.replace(/(load|store):/g, '$1 says "$1s":'))(...order);
    expect(rowsOf(narrated.trace)).toEqual(["", "", `count: 0 → 1; ${race}`, "count: stays 1 (from got + 1)"]);
  });

  it("keeps its texts in a stored trace without accesses", () => {
    const states = trace.states.map((each) => ({ ...each, step: each.step && { ...each.step, accesses: undefined } }));
    const [load, store] = ["got := count (0)", "count := got + 1 (1)"];
    expect(rowsOf({ ...trace, states })).toEqual([load, load, store, store]);
  });

  it("names the locals of PlusCal as the algorithm does", () => {
    const algorithm = `(* --algorithm M { variable count = 0;
process (P \\in 1..2) variable got = 2; { load: got := count; store: count := got + 1 } } *)`;
    const rows = rowsOf(walkTla(algorithm, ...order));
    expect(rows.slice(1, 3)).toEqual(["reads count = 0; got: 2 → 0", `reads got = 0; count: 0 → 1; ${race}`]);
  });
});

describe("a race", () => {
  const walk = (read: string, ...order: string[]) =>
    walker(`spec Jobs
var jobs: 1..2 -> {ttl: 0..9, tries: 0..9, owner: 0..9} = [_: {ttl: 0, tries: 0, owner: 0}]
process Reader { look: ${read}  goto look }
process Writer {
  first: jobs[1] := jobs[1] with {ttl: 5}
  second: jobs[1] := jobs[1] with {ttl: 6, tries: 1}
}`)(...order).trace;

  it.each([
    ["when jobs[1].ttl == 0", ["2 jobs[1] 3"]],
    ["when jobs[1].tries == 0", ["2 jobs[1] 4"]],
    ["when jobs[1].ttl == jobs[1].tries", ["2 jobs[1] 3"]],
    ["let all = jobs  when all[1] == all[2]", ["2 jobs 3"]],
    ["when jobs[1].owner == jobs[2].ttl", []],
    ["when jobs[1].ttl < 2  jobs[1].ttl := 1", []],
  ])("begins at the last read of a part that changes: %s", (read, races) => {
    expect(racesOf(walk(read, "Reader", "Reader", "Writer", "Writer"))).toEqual(races);
  });

  it("follows the fields of the record, which is named once", () => {
    expect(rowsOf(walk("when jobs[1].ttl == 5", "Writer", "Reader", "Writer"))[2]).toBe(
      "jobs[1].ttl: 5 → 6; .tries: 0 → 1; step 2 read jobs[1] before this write",
    );
  });

  it.each([
    ["takes no further step", "skip", [], []],
    ["reads it again", "when x == 1", ["R"], []],
    ["writes it", "x := x + 1", ["R"], ["1 x 2"]],
    ["acts without it", "y := 1", ["R"], ["1 x 2"]],
  ])("after an ordered read depends on the reader, who %s", (_, act, more, races) => {
    for (const [signal, wait] of [
      ["go := true", "when go"],
      ["send true to c", "receive _ from c"],
    ]) {
      const { trace } = walker(`spec S var x: 0..2 = 0  var y: 0..1 = 0  var go: bool = false  channel c of bool
process R { look: when x == 0  ${signal}  act: ${act} }
process W { put: ${wait}  x := 1 }`)("R", "W", ...more);
      expect(racesOf(trace)).toEqual(races);
    }
  });

  it("is not claimed for a formula that is too large to follow, or for the last action of a participant", () => {
    const racesAfter = (guard: string) => {
      const body = `VARIABLE f\nInit == f = <<0, 0>>\nLook(p) == (${guard}) /\\ UNCHANGED f
Set(p) == f' = [f EXCEPT ![p] = 1]\nNext == \\E p \\in 1..2 : Look(p) \\/ Set(p)`;
      expect(racesOf(walkTla(body, "Look(1)", "Set(2)"))).toEqual([]);
      return racesOf(walkTla(body, "Look(1)", "Set(2)", "Set(1)"));
    };
    expect(["f[2] = 0", "\\A n \\in 1..99 : f[1] < n"].map(racesAfter)).toEqual([["1 f[2] 2"], []]);
  });
});

it("names every variable, and counts the parts of one", () => {
  const names = [..."abcdefghijklmn"];
  const { trace } = walker(`spec Wide
var table: 1..20 -> 0..20 = [_: 0]
${names.map((name) => `var ${name}: 0..1 = 0`).join("\n")}
action All { table := [key in 1..20: key]  ${names.map((name) => `${name} := 1`).join("  ")} }`)("All");
  const others = names.map((name) => `${name}: 0 → 1`);
  expect(rowsOf(trace)[0]?.split("; ").slice(10)).toEqual(["writes 10 more parts of table", ...others]);
});

it("shows what a failing step has read and assigned", () => {
  const stepper = createStepper(modelOf("spec T\nvar m: 0..1 = 0\nvar n: 0..1 = 1\naction Up { m := 1  n := n + m }"));
  const start = present(stepper.initialStates()[0]);
  expect(rowsOf(stepper.trace(start, []), stepper.steps(start)[0]?.step)).toEqual(["m := 1; reads n = 1"]);
});

it.each([
  ["2 * Cardinality(votes) > 3", ["from 2 in msgs", "from 3 in msgs"]],
  ["2 <= Cardinality(votes)", ["from 2 in msgs", "from 3 in msgs"]],
  ["Cardinality(votes) =< 3", null],
  ["3 >= Cardinality(votes)", null],
])("shows the messages that `%s` needs in TLA+", (guard, senders) => {
  const body = `INSTANCE FiniteSets
VARIABLES msgs, won
Init == msgs = {} /\\ won = FALSE
Vote(p) == msgs' = msgs \\cup {[type |-> "vote", src |-> p]} /\\ UNCHANGED won
Win == LET votes == {m \\in msgs : m.src > 1} IN ${guard} /\\ won' = TRUE /\\ UNCHANGED msgs
Next == Win \\/ \\E p \\in 1..3 : Vote(p)`;
  const row = rowsOf(walkTla(body, "Vote(1)", "Vote(2)", "Vote(3)", "Win")).at(-1);
  expect(row?.match(/from \d in msgs/g)).toEqual(senders);
});

it("takes a set for no mailbox if its owner may have filled it", () => {
  const { trace } = walker(`spec Snapshot
var open: 1..2 -> set of 1..2 = [_: {}]
action Start { open[1] := {2} }
action Close(p in 1..2, q in open[p]) { open[p] := open[p] \\ {q} }`)("Start", "Close");
  expect(rowsOf(trace)).toEqual(["open[1]: {} → {2}", "open[1]: {2} → {}"]);
});

it.each([
  ["len(a) == 40", ["1 a 2"]],
  ["forall i in 1..36: a[i] == 0", []],
])("names no element that `%s` has not read", (condition, races) => {
  const { trace } = walker(`spec S var a: seq of 0..1 = [0 for i in 1..40]
process P { look: when ${condition} }
process Q { put: a[40] := 1 }`)("P", "Q");
  expect(racesOf(trace)).toEqual(races);
});

it("shows a local that decides a branch, but not one that is only a key", () => {
  const { trace } = walker(`spec S var f: 1..2 -> bool = [_: false]
process P { var top: 0..1 = 0  var k: 1..2 = 2  pop: if top < 1 { f[k] := true } }`)("P");
  expect(rowsOf(trace)).toEqual(["reads top = 0; f[2]: false → true"]);
});

it("prints no read that is only assumed", () => {
  const body = `VARIABLES f, colour\nInit == f = <<0>> /\\ colour = 42
Next == (\\A n \\in 1..99 : f[1] < n \\/ colour = n) /\\ UNCHANGED <<f, colour>>`;
  const trace = walkTla(body, "Next");
  expect(rowsOf(trace)).toEqual([""]);
  expect(formatTraceLines(trace, { style: plain }).join()).not.toContain("reads");
});

it("lists no local beside the access of a step under `memory`", () => {
  const text = `spec S var x: 0..1 = 0
process P { var j: 0..1 = 1  look: when x < j }
process Q { put: x := 1 }
model m { memory sequential }`;
  expect(rowsOf(walker(text, "m")("P").trace)).toEqual(["reads x = 0"]);
});
