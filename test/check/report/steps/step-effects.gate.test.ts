import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { drawSpaceTime } from "../../../../src/check/report/messages/space-time-diagram.js";
import { accountsOf } from "../../../../src/check/report/steps/step-account.js";
import { formatEffects, messagePhrasesOf } from "../../../../src/check/report/steps/step-phrases.js";
import { present } from "../../../../src/core/base/present.js";
import type { Trace } from "../../../../src/core/contracts/result.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { createStepper } from "../../../../src/index.js";
import { withoutText } from "../../../../src/tools/lab/secrets.js";
import { isSameStep } from "../../../../src/tools/stepping/step-effects.js";
import { findStep } from "../../../../src/tools/stepping/stepper.js";
import { modelOf } from "../../../support/spec.js";
import { walker } from "../../../tools/stepping/diagram-lines.js";

const election = readFileSync("test/check/report/messages/election.steps", "utf8");

function linesOf(trace: Trace): string[] {
  return accountsOf(trace, drawSpaceTime(trace)).flatMap((account) => {
    if (account === undefined) return [];
    const messages = (kind: string) =>
      messagePhrasesOf(account, () => "").flatMap((each) => (each.kind === kind ? each.text : []));
    return [...messages("receive"), ...formatEffects(account), ...messages("send")].join("; ");
  });
}

describe("a step without a sentence", () => {
  const run = (body: string) =>
    walker(`spec Test
var db: 0..9 = 0
var reads: 0..9 = 0
var number: 1..9 -> 0..9 = [k in 1..9: 0]
var node: 1..2 -> {term: 0..9, log: seq of 0..9} = [k in 1..2: {term: k, log: [7, 8]}]
var link: (1..2, 1..2) -> bool = [a in 1..2, b in 1..2: false]
var seen: set of 1..40 = 1..39
def nodeOf(k: 1..2) = node[k]
def Raise(var n) { n := n + 1 }
action Other(k in {db}) { skip }
process P(i in 1..2) {
  var got: 0..9 = 0
  go: ${body}
}`)("P(1)").trace;

  it.each([
    ["got := db", "got := db (0)"],
    ["db := got + 1", "db := got + 1 (1)"],
    ["db := db + 1  Raise(db)", "db := 2"],
    ["when number[i] == 0 and number[1] < 5", "reads number[1] = 0"],
    ["when db == 0  db := 3  when db == 3", "db := 3 (was 0)"],
    ["when db == 0  db := 0", "db := 0 (unchanged)"],
    ["got := max(got, number[i + 1])", "reads number[2] = 0; got := 0"],
    ["got := db  db := 4", "got := db (0); db := 4"],
    ["db := 4  got := db  db := 5", "got := db (4); db := 5"],
    ["got := node[i].log[nodeOf(2).term]", "reads node[2].term = 2; got := node[1].log[2] (8)"],
    ["node[i].log[2] := 3  link[i, 2] := true", "node[1].log[2] := 3 (was 8); link[1, 2] := true"],
    ["when P(2) at go and P(2).got == got", "reads P(2) at go and P(2).got = 0"],
    ["when got == 0", "reads got = 0"],
    ["either { when db == 1 } or { when number[2] == 0  reads := 1 }", "reads number[2] = 0; reads := 1"],
    ["when forall k in 1..9: number[k] == 0", "reads number[1] = 0, number in 7 more places and number[9] = 0"],
    ["for k in 1..9 { number[k] := k div 8 }", "number[8], number[9]: 0 → 1"],
    ["when 1 in seen  seen := seen union {40}", "seen: + 40"],
    ["seen := seen union {1}", "seen: unchanged"],
    ["node[2].term := node[2].term + 1", "node[2].term := 3"],
    ["node[2].term := 5  node[2].term := 6", "node[2].term := 6 (was 2)"],
    ["skip", ""],
  ])("describes %s", (body, text) => {
    expect(linesOf(run(body))).toEqual([text]);
  });

  it("shows that a server of an election votes twice", () => {
    const { trace } = walker(election, "two_twice")("Timeout(1)", "Timeout(2)", "HandleRequest(1)", "HandleVote(2)");
    expect(linesOf(trace).slice(2)).toEqual([
      "receives RequestVote(term: 1) from 2; reads term[1] = 1; votedFor[1] := 2 (was 1); sends Vote(term: 1) to 2",
      "receives Vote(term: 1) from 1; reads term[2] = 1; votes[2] := {1, 2}; role[2] := leader (was candidate)",
    ]);
  });

  it("names all receivers of a message, and the values that lead to a refusal", () => {
    const lines = linesOf(walker(election, "three")("Timeout(1)", "Timeout(2)", "HandleRequest(1)").trace);
    expect(lines[0]).toMatch(/; sends RequestVote\(term: 1\) to 2 and 3$/);
    expect(lines[2]).toContain("; reads term[1] = 1 and votedFor[1] = 1; sends Refuse(current: 1) to 2");
  });

  it("shows only the difference of states if its text is hidden, or the run has no effects", () => {
    const trace = run("when db == 0  got := node[2].term");
    const states = trace.states.map((state) => ({ ...state, step: state.step && withoutText(state.step) }));
    expect(linesOf({ ...trace, states })).toEqual(["got: 0 → 2"]);
    expect(isSameStep(present(states[1]?.step), present(trace.states[1]?.step))).toBe(true);
  });

  it("is found in a run without effects, among steps with the same successor", () => {
    const stepper = createStepper(modelOf("spec Test\nvar n: 0..1 = 0\naction A { n := 1 }\naction B { n := 1 }"));
    const start = present(stepper.initialStates()[0]);
    const { step, state } = present(stepper.steps(start)[1]);
    expect(findStep(stepper, start, { ...present(state), step: withoutText(step) })?.description).toBe("B");
  });

  it("keeps its participant and its reads if it ends in an error", () => {
    const stepper = createStepper(
      modelOf('spec Test\nvar n: 0..1 = 1\naction Up { n := n + 1 }\nnarration { Up marks "up" by "counter" }'),
    );
    const { step } = present(stepper.steps(present(stepper.initialStates()[0]))[0]);
    expect([step.actor, step.mark, step.effects]).toEqual(["counter", undefined, ["reads n = 1"]]);
  });
});

describe("the columns of a trace", () => {
  const lease = `spec Lease
var isHeld: bool = false
channel toStore of bool
action Grant { isHeld := true  send true to toStore }
action Expire { when isHeld }
action Store { receive _ from toStore }`;

  it.each([
    ["", ["Grant/Expire", "Store"]],
    ['narration { Grant by "lock service"\nExpire by "lock service" }', ["lock service", "Store"]],
    ['narration { Expire by "clock" }', ["Grant", "clock", "Store"]],
  ])("are the same in text and pictures: %s", (narration, columns) => {
    const { trace, causal } = walker(`${lease}\n${narration}`)("Grant", "Expire", "Store");
    expect([drawSpaceTime(trace).participants, causal.columns]).toEqual([columns, columns]);
  });

  it.each([
    ["p", ["1"]],
    ["key", ["Raise"]],
  ])("follow the %s that an action of TLA+ chooses, unless it is data", (name, columns) => {
    const text = String.raw`---- MODULE M ----
VARIABLE up
Init == up = <<FALSE, FALSE>>
Raise == ~up[1] /\ \E ${name} \in {1, 2} : up' = [up EXCEPT ![${name}] = TRUE]
====`;
    const { model } = compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: "INIT Init NEXT Raise" } });
    const stepper = createStepper(present(model));
    const start = present(stepper.initialStates()[0]);
    expect(drawSpaceTime(stepper.trace(start, stepper.steps(start).slice(0, 1))).participants).toEqual(columns);
  });

  it("have the name from `by` also for messages in transit", () => {
    const walk = walker(`${election}\nnarration { Timeout by "server {s}" }`, "two");
    const { trace } = walk("Timeout(2)", "Timeout(1)");
    expect(drawSpaceTime(trace).participants).toEqual(["server 1", "server 2"]);
    expect(linesOf(trace)[0]).toMatch(/; sends RequestVote\(term: 1\) to server 1$/);
  });
});

it("finds the change of a long value in a function of TLA+ whose keys are not all field names", () => {
  const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLE f
Init == f = [k \\in {"a", "b-c"} |-> 1..30]
Next == f' = [f EXCEPT !["a"] = 1..31]
====`;
  const { model } = compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: "INIT Init NEXT Next" } });
  const stepper = createStepper(present(model));
  const start = present(stepper.initialStates()[0]);
  expect(linesOf(stepper.trace(start, stepper.steps(start)))).toEqual(["f.a: + 31"]);
});
