import { describe, expect, it } from "vitest";
import { recall } from "../../../src/check/decide/recall.js";
import type { CheckOptions } from "../../../src/check/options.js";
import { formatItf } from "../../../src/check/report/formats/itf.js";
import { formatJson } from "../../../src/check/report/formats/json.js";
import { formatMermaid } from "../../../src/check/report/formats/mermaid.js";
import { formatInduction } from "../../../src/check/report/induction.js";
import { listTraces } from "../../../src/check/report/titled-traces.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile, Source } from "../../../src/index.js";
import { formatCheck } from "../../support/reports.js";

const asked = { expectedToFail: new Set<string>(), isSelectedByName: true };
const options = { ...asked, style: plain, full: false, source: undefined, hasWitnesses: false, strict: false };

async function resultOf(text: string, more: CheckOptions = {}): Promise<CheckResult> {
  const { model, diagnostics } = compile(text, { name: "a.steps" });
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return check(model, { continue: true, engine: "reference", ...more });
}

/** What is reported before the list of claims. */
const printedFor = async (text: string): Promise<string> => {
  const [, behaviour = ""] = /\n\n([\s\S]*?)\n\nClaims\n/.exec(formatCheck(await resultOf(text), options)) ?? [];
  return behaviour;
};

const lamp = (property: string, fairness = "fair") => `spec Lamp
var on: bool = false
var blown: bool = false
${fairness} action On { when not on and not blown  on := true }
${fairness} action Off { when on  on := false }
${fairness} action Blow { when on  on := false  blown := true }
done when blown
property Claim: ${property}`;

describe("a failed assertion", () => {
  const spec = "spec Up\nvar n: 0..9 = 0\naction Add { n := n + 1  assert n < 2 }\ninvariant Any: n >= 0";

  it("is reported as a claim that fails, not as an error of the spec", async () => {
    const result = await resultOf(spec);
    const text = formatCheck(result, { ...options, source: new Source("a.steps", spec) });
    expect(text).toContain("\nAn assertion fails in Add, after 1 step:\n");
    expect(text).toContain(`
Why: the assertion \`n < 2\` is false
    --> a.steps:3:26
     |
   3 | action Add { n := n + 1  assert n < 2 }
     |                          ^^^^^^^^^^^^
     where
       n < 2   is false
       n       is 2
`);
    expect(text).toContain("\nFails: an assertion in Add.\n");
    expect(text).not.toContain("error");
    expect(result.faults.map(({ fault }) => fault.kind)).toEqual(["assert"]);
    expect(listTraces(result).map(({ title }) => title)).toEqual(["an assertion fails in Add"]);
  });

  it("stands beside errors of the spec", async () => {
    const text = formatCheck(await resultOf(`${spec}\naction Down { n := n - 1 }`), options);
    expect(text).toContain("\nFails: an assertion in Add and an error of the spec.\n");
  });
});

describe("values in a report", () => {
  const big = "const Big: set of set of 1..9 = powerset(1..9)\n";

  it("have names where a variant has several fields", async () => {
    const text = formatCheck(
      await resultOf(`spec Post
type Letter = Append(term: 0..2, leader: 1..3) | Ack(term: 0..2)
channel post of Letter max 2
action Write { send Append(1, 2) to post  send Ack(1) to post }
invariant Quiet: post != [Append(1, 2), Ack(1)]`),
      options,
    );
    expect(text).toContain("\n       sends Append(term: 1, leader: 2) to post\n       sends Ack(1) to post\n");
    // What is written out needs no line with its value.
    expect(text).not.toContain("Append(1, 2)   is");
  });

  it("are cut short in a heading and beside a claim, and whole in JSON", async () => {
    const result = await resultOf(`spec Cut\n${big}var n: 0..3 = 0\ninvariant Known: {n} not in Big`);
    const text = formatCheck({ ...result, claims: result.claims }, options);
    const [heading = ""] = text.split("\n");
    expect(heading).toMatch(/^Cut with Big = \{\{\}, \{1\}, .* … [0-9]+ more\}$/);
    expect(Math.max(...text.split("\n").map((line) => line.length))).toBeLessThan(500);
    expect(formatJson(result, undefined).length).toBeGreaterThan(5000);
  });

  it("are of text without its comments", async () => {
    const text = formatCheck(
      await resultOf(
        "spec C\nvar n: 0..3 = 0\naction A { n := 1  assert n > 1 or // one\n n > 2 }\ninvariant I: n < 3",
      ),
      options,
    );
    expect(text).toContain("Why: the assertion `n > 1 or n > 2` is false\n");
  });
});

describe("a step that changes nothing", () => {
  it("is a step, but none that fairness asks for", async () => {
    const text = await printedFor(`spec Idle
var objects: 0..1 = 0
fair action Put { when objects == 0  objects := 1 }
fair action Noop { skip }
property Empty: eventually always objects == 0`);
    expect(text).toContain("\n  ↻  stops: it stays in state 1 for ever\n");
    expect(text).toMatch(
      /Put, line 3: when objects == 0 — objects is 1\n +Noop can only take steps that change nothing/,
    );
  });
});

describe("a behaviour with a loop", () => {
  it("is reported with where the loop begins, and why it is fair", async () => {
    expect(await printedFor(lamp("eventually blown"))).toBe(`Claim fails in a loop of 2 steps from the start:

  0  initial state: on = false; blown = false   ← the loop begins here
  1  On
       reads blown = false; on := true (was false)
  ↻  Off   ← back to state 0, for ever
       on := false (was true)

Why: Claim is false of this behaviour
       eventually blown
     \`blown\` never becomes true
Fair: On and Off take steps in the loop
      Blow is enabled in state 1 but not in state 0, so weak fairness does not force it:
        Blow, line 6: when on — on is false`);
  });

  it("is reported when it stops for ever", async () => {
    expect(await printedFor(lamp("on ~> not on", ""))).toBe(`Claim fails by stopping after 1 step:

  0  initial state: on = false; blown = false
  1  On
       reads blown = false; on := true (was false)
  ↻  stops: it stays in state 1 for ever

Why: Claim is false of this behaviour
       on ~> not on
     in state 1 \`on\` is true, and from then on, \`not on\` is never true
Fair: no enabled action or process is declared \`fair\`, so a behaviour may stop here for ever
      Off and Blow are enabled, but the spec has no fairness for these steps`);
  });

  it("is reported when fairness cannot push it on", async () => {
    const lines = (await printedFor(lamp("eventually always on", "strongly fair"))).split("\n");
    expect(lines.slice(-4)).toEqual([
      "Why: Claim is false of this behaviour",
      "       eventually always on",
      "     in state 2 `on` is false, and stays so",
      "Fair: no step is left in state 2, where the spec may end",
    ]);
  });

  it.each([
    ["always not on", "in state 1 `not on` is false"],
    ["always eventually on", "from state 2 on, `on` is never true again"],
    ["eventually (on and blown)", "`on and blown` never becomes true"],
  ])("says what %s misses", async (property, sentence) => {
    expect(await printedFor(lamp(property))).toContain(`\n     ${sentence}`);
  });

  it("keeps its loop in JSON, ITF and Mermaid", async () => {
    const result = await resultOf(lamp("eventually blown"));
    const json: { claims: { trace?: { loop?: unknown } }[] } = JSON.parse(formatJson(result, undefined));
    expect(json.claims[1]?.trace?.loop).toMatchObject({
      start: 0,
      back: { name: "Off" },
      fairness: [{ treatment: "taken" }, { treatment: "taken" }, { name: "Blow", treatment: "impossible", state: 0 }],
    });
    const [behaviour] = listTraces(result);
    if (behaviour === undefined) throw new Error("there is no behaviour");
    expect(JSON.parse(formatItf(behaviour, "a.steps"))).toMatchObject({ loop: 0, states: [{}, {}] });
    expect(
      formatMermaid(behaviour)
        .split("\n")
        .map((line) => line.trim()),
    ).toEqual([
      "sequenceDiagram",
      "participant p1 as On",
      "participant p2 as Off",
      "loop infinitely often",
      "Note over p1: 1. On — reads blown = false, on:<br/>false → true",
      "Note over p2: Off — on: true → false",
      "end",
      "Note over p1,p2: Claim fails",
      "",
    ]);
  });
});

const clock = (claim: string) => `spec Clock
var x: 0..3 = 0
action Tick { when x < 3  x := x + 1 }
action Back { when x == 2  x := 0 }
done when true
${claim}`;

describe("a claim about steps", () => {
  it("is reported with the step marked", async () => {
    expect(await printedFor(clock("step invariant Up: x' > x"))).toBe(`Up fails after 3 steps:

  0  initial state: x = 0
  1  Tick
       x := 1 (was 0)
  2  Tick
       x := 2 (was 1)
  3  Back   ← this step breaks Up
       x := 0 (was 2)

Why: Up is false of the step from state 2 to state 3
       x' > x
     where x' > x   is false: x' is 0, x is 2`);
  });

  it("or with the state from which something is no longer possible", async () => {
    expect((await printedFor(clock("always possible Start: x == 0"))).split("\n").slice(-3)).toEqual([
      "Why: Start is false in state 3, and in every state that can follow",
      "       x == 0",
      "     where x == 0   is false: x is 3",
    ]);
  });
});

describe("induction", () => {
  const text = clock("invariant NotOne: x != 3 or x == 3\ninvariant Small: x < 4 and x != 7");

  const report = async (spec: string, name: string, more: CheckOptions = {}): Promise<string> => {
    const result = await resultOf(spec, { claims: [name], induct: {}, ...more });
    const claim = result.claims.find((each) => each.name === name);
    if (claim === undefined) throw new Error("there is no such claim");
    return formatInduction(recall(result), claim, { style: plain, full: false, source: undefined });
  };

  it("is reported as base case and inductive step", async () => {
    expect(await report(text, "Small")).toBe(`Clock
Is Small inductive?

Base case
  ✓ Small is true in the initial state

Inductive step
  4 type-correct states; Small is true in 4 of them
  4 steps lead out of these
  ✓ each of them leads to a state in which Small is true

Inductive: Small is true initially and preserved by every step, so it is true in every reachable state.
`);
  });

  const jump = (n: number) => `spec Jump
var x: 0..9 = 0
action Jump { when x mod 2 == 0 and x < 8  x := x + 2 }
action Fall { when x == ${n}  x := 0 }
done when true
invariant NotFive: x != 5
action Odd { when x == 3  x := 5 }`;

  it("shows a step that does not keep it, and whether it begins in a reachable state", async () => {
    expect(await report(jump(8), "NotFive")).toBe(`Jump
Is NotFive inductive?

Base case
  ✓ NotFive is true in the initial state

Inductive step
  10 type-correct states, visited until a step breaks NotFive
  NotFive is true in 4 of those visited; 3 steps lead out of these
  ✗ the last of these steps leads to a state in which NotFive is false

NotFive is not inductive:

  0  a type-correct state
       x = 3
  1  Odd   ← this step breaks NotFive
       x := 5 (was 3)

Why: NotFive is false in state 1
       x != 5
     where x != 5   is false

State 0 is not reachable: if it were, state 1 would be, too, and NotFive is true in every reachable state.
So NotFive is an invariant, but too weak to be inductive. Add a condition that is true in all reachable
states and false in state 0.

True, but not inductive: NotFive is true in all 5 reachable states, but not preserved by every step.
`);
    const cut = await report(jump(8), "NotFive", { maxStates: 2 });
    expect(cut).toContain(
      "\nIt is not known whether state 0 is reachable, because not every reachable state was visited.\n",
    );
    expect(cut).toContain("\nNot inductive: NotFive is not refuted, but not preserved by every step.\n");
  });

  it("shows the error that a step causes", async () => {
    const up = "var x: 0..9 = 0\naction Up { when x != 4  x := x + 2 }\ninvariant Even: x mod 2 == 0";
    expect(await report(`spec Up\n${up}`, "Even")).toContain(`
  0  a type-correct state
       x = 8
  ✗  Up
       reads x = 8

Why: the step fails: \`x + 2\` is 10, which is not in 0..9

State 0 is not reachable: if it were, the search would have found the step that fails.
So Even is an invariant, but`);
  });

  it("says when the step fails in a reachable state", async () => {
    const up = "var n: 0..9 = 0\naction Add { n := n + 1  assert n < 4 }\ninvariant Any: n >= 0";
    const text = await report(`spec Up\n${up}`, "Any");
    expect(text).toContain("\n  ✗ a step out of the last of them fails\n");
    expect(text).toContain("\nState 0 is reachable: the search found the same failure there.\n");
    // The search keeps the first state in which it found a failure, and type-correct states come in another order.
    const down = "var n: 0..9 = 9\naction Sub { assert n == 9  n := n - 1 }\ninvariant Any: n >= 0";
    expect(await report(`spec Down\n${down}`, "Any")).toContain("\nIt is not known whether state 0 is reachable.\n");
  });

  it("says when it is no invariant, and where its base case fails", async () => {
    const never = jump(8).replace("x != 5", "x != 4");
    expect(await report(never, "NotFive")).toMatch(
      /\nInductive step\n {2}✗ the step out of state 1, which is reachable, leads to state 2, in which NotFive is false\n\n[\s\S]*\nNot an invariant: NotFive fails after 2 steps.\n$/,
    );
    const base = await report(jump(8).replace("x != 5", "x != 0"), "NotFive");
    expect(base).toContain("\nBase case\n  ✗ NotFive is false in an initial state\n");
  });
});
