import { describe, expect, it } from "vitest";
import { markerOf } from "../../../src/check/report/trace-table.js";
import { present } from "../../../src/core/base/present.js";
import { withoutInternal } from "../../../src/core/contracts/scopes.js";
import { simulateWithHangs } from "../../../src/features/assembly/simulate-hangs.js";
import { formatReport } from "../../../src/library-reports.js";
import { numbersOf } from "../../../src/tools/pictures/space-time/row-texts.js";
import { storyOf } from "../../../src/tools/pictures/space-time/space-time-svg.js";
import { completeTrace } from "../../../src/tools/stepping/complete-trace.js";
import { replay } from "../../../src/tools/stepping/replay.js";
import { stateGraph } from "../../../src/tools/stepping/state-graph.js";
import { createStepper } from "../../../src/tools/stepping/stepper.js";
import { tabulate } from "../../../src/tools/stepping/tabulate.js";
import { modelOf } from "../../support/spec.js";
import { checked, trap } from "./support.js";

/** `sent` starts below its floor, and travels in a message. `Send` reads a channel with countdowns. */
const OLD = `spec Old
var sent: time = now - 50
var wake: time = now + 6
var got: time? = none
channel wire of time, delay 2
process Send within 1 { a: when now >= wake and wire == []  send sent to wire }
process Take { b: receive t from wire  got := t }
show age = now - sent
done when true
`;
const QUIET = `${OLD}invariant Quiet: got == none or now < wake + 1`;

const reportOf = async (text: string) => formatReport(await checked(text), { lanes: false });
const traceOf = async (text: string) => present((await checked(text)).claims.find(({ trace }) => trace)?.trace);

describe("a trace of a timed spec", () => {
  it("merges ticks, and has true instants", async () => {
    const [, trace] = (await reportOf(QUIET)).split("steps:\n");
    expect(trace?.split("\n\nFails")[0]).toMatchInlineSnapshot(`
      "
         0        initial state: now = 0; sent = -50; wake = 6; got = none
                    show age = 50
       1–6        6 ticks pass: now = 6
                    show age: 50 → 56
         7  at 6  Send: a → done
                    reads wake = 6, wire = [] and sent = -50
                    sends -50 to wire
         8  at 6  Take: b → done
                    receives -50 from wire
                    got := -50
         9        1 tick passes: now = 7
                    show age: 56 → 57

      Why: Quiet is false in state 9
             got == none or now < wake + 1
           where got == none      is false: got is -50
                 now < wake + 1   is false: now is 7, wake is 6"
    `);
  });

  it("has no generated value in JSON, and can be completed and replayed", async () => {
    const json = formatReport(await checked(QUIET), { format: "json" });
    expect(json).not.toMatch(/waited|countdowns|tuple/);
    const [trace, stepper] = [await traceOf(QUIET), createStepper(modelOf(QUIET))];
    const states = trace.states.map((state) => ({ ...state, values: withoutInternal(state.values, trace) }));
    expect(completeTrace({ ...trace, states }, stepper).states).toEqual(trace.states);
    expect(replay(stepper, trace, { claim: "Quiet" })?.isIdentical).toBe(true);
  });

  it("has the same rows in a table and a diagram", async () => {
    const [trace, model] = [await traceOf(QUIET), modelOf(QUIET)];
    const { rows, groups } = tabulate({ trace }, ["now - sent"], () => model);
    expect(rows.map(markerOf)).toEqual(["0", "1–6", "7", "8", "9"]);
    expect(groups[0]?.columns[0]?.values.at(-1)).toBe(57);
    expect(numbersOf(storyOf(trace, model, {})).filter(Boolean)).toEqual(rows.map(markerOf));
  });

  it.each([
    ["a step invariant", "step invariant S: (got != none)' => got != none or now < wake + 2", "now is 8, wake is 6"],
    ["a property", "property P: always (got != none => now < wake + 2)", /now +is 8\n +wake +is 6/],
    ["an assertion", "action A { when now >= wake + 9  assert now < wake }", /now +is 15\n +wake +is 6/],
    ["an error in a claim", "invariant I: now < wake + 3 or 1 div min(max(wake - now, 0), 1) == 0", /now = 9/],
  ])("explains %s with true instants", async (_, claim, expected) => {
    expect(await reportOf(OLD + claim)).toMatch(expected);
  });

  it("explains a deadlock with true instants, and without countdowns", async () => {
    const report = await reportOf(`spec Stuck  var t: time = now  channel wire of 0..3, delay 2
      process P within 1 { a: when now >= t + 3  send 2 to wire  t := now
        b: when now >= t + 2
        c: either { when now < t + 1 } or { receive 3 from wire } }`);
    expect(report).toMatch(/when now < t \+ 1 — now is 6, t is 3\n.*wire is \[2\]/);
  });

  it("does not show what a counter reads", async () => {
    const report = await reportOf(`spec Reads  var open: bool = true  var other: bool = true
      action Late within 3 { when open and other  other := false }
      action Close { when now >= start + 1  open := false }
      var start: time = now  invariant I: open  done when true`);
    expect(report).toMatch(/Close\n +reads start = 0; open := false\n/);
  });

  it("says how long a round of a loop takes", async () => {
    const text = `spec Round  var next: time = now
      action Beat within 1 { when now >= next  next := now + 3 }  property P: eventually false`;
    expect(await reportOf(text)).toMatch(/each round takes [34] ticks\./);
    expect(replay(createStepper(modelOf(text)), await traceOf(text))?.isLoopClosed).toBe(true);
  });

  it("counts half ticks in their evidence", async () => {
    expect(await reportOf(trap("between_ticks"))).toMatch(/half the length[\s\S]* 4–6 +3 ticks pass: now = 3/);
  });

  it("has true instants in a simulation", async () => {
    const { sample } = await simulateWithHangs(modelOf(OLD), { runs: 1, engine: "reference" });
    const ticks = sample?.states.filter(({ step }) => step?.isTick).length;
    expect(sample?.states.at(-1)?.values.slice(0, 3)).toEqual([ticks, -50, 6]);
  });
});

describe("the state graph of a timed spec", () => {
  const model = modelOf(`spec G  var heard: time = now  channel c of time max 1, delay 1
    action Send { send now to c }  action Hear { receive t from c  heard := t }  reachable Late: now > heard + 1`);

  it("counts each instant from `now`", async () => {
    const { nodes, edges } = present((await stateGraph(model)).graph);
    expect(nodes.map(({ label }) => label)).toContainEqual(["heard = now - 2 or earlier", "c = [(now - 1, due in 0)]"]);
    expect(new Set(edges.flatMap(({ steps, sentences }) => sentences ?? steps))).toEqual(
      new Set(["Send", "Hear", "Tick"]),
    );
  });

  it("groups by an age, but not by an instant", async () => {
    const groupBy = (text: string) => stateGraph(model, { by: [text], engine: "reference" });
    expect((await groupBy("heard")).diagnostics.map(({ code }) => code)).toEqual(["E0540"]);
    expect((await groupBy("min(now - heard, 2)")).graph?.nodes).toHaveLength(3);
  });
});
