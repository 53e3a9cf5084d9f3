import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { plain } from "../../../src/core/report/style.js";
import { check, createStepper, type Replay, replay, type Stepper, type Trace } from "../../../src/index.js";
import { firstRunOf } from "../../../src/tools/stepping/first-run.js";
import { describeReplay } from "../../../src/tools/stepping/two-runs.js";
import { formatTwoRuns } from "../../../src/tools/stepping/two-runs-text.js";
import { Walk } from "../../../src/tools/stepping/walk.js";
import type { Visit } from "../../../src/tools/stepping/walk-text.js";
import { modelOf } from "../../support/spec.js";
import { peterson } from "./peterson.js";

const stepperOf = (text: string): Stepper => createStepper(modelOf(`spec S\n${text}`));

/** Returns the trace of the steps on a line of `everystep step`. */
async function traceOf(stepper: Stepper, line: string): Promise<Trace> {
  let saved: readonly Visit[] = [];
  const walk = new Walk(stepper, { style: plain, save: (_, visits) => (saved = visits) });
  const { isError, text } = await walk.answer(line);
  if (isError) throw new Error(text);
  await walk.answer("save it");
  return stepper.trace(
    present(saved[0]).state,
    saved.flatMap(({ step }) => step ?? []),
  );
}

async function replayOn(old: string, line: string, edited: string, claim?: string): Promise<Replay> {
  const first = stepperOf(old);
  return present(replay(stepperOf(edited), await traceOf(first, line), { claim, of: first.model }));
}

/** Replays the counterexample of a model, and formats the result. */
async function replayFailure(old: Stepper, edited: Stepper): Promise<Replay & { text: string }> {
  const run = present(firstRunOf(await check(old.model, { engine: "reference" })));
  const replayed = present(replay(edited, run.trace, { ...run, of: old.model }));
  return { ...replayed, text: formatTwoRuns(describeReplay(run, edited, replayed)) };
}

const notesOf = ({ pairs }: Replay) => pairs.flatMap(({ notes }) => notes);
const stepsOf = ({ steps }: Replay) => steps.map(({ description }) => description);

describe("a replay", () => {
  it("stops at the step that the repair blocks, with the condition and its values", async () => {
    const { stop, difference, claim, text } = await replayFailure(peterson("swapped"), peterson("right"));
    expect(stop).toMatchObject({ kind: "blocked", original: 6, waits: [{ line: 10, reason: "false" }] });
    expect(stop?.reasons[0]).toContain("flag[1 - i] is true, turn == i is false");
    expect(difference?.original).toBe(2);
    expect(difference?.values).toContainEqual({ path: "turn", first: 1, second: 0 });
    expect(claim?.status).toBe("not violated");
    expect(text).toMatch(/6 {2}P\(1\): wait → cs +│ ✗ {2}blocked/);
  });

  it("is identical on the same model, and still violates the claim", async () => {
    const again = await replayFailure(peterson("swapped"), peterson("swapped"));
    expect(again).toMatchObject({ isIdentical: true, stop: undefined, difference: undefined });
    expect(again.text).toContain("All steps replay. MutualExclusion is still violated, in state 8.");
  });

  it("repeats every short run of a spec whose branches look alike", () => {
    const stepper = stepperOf(`var x: 0..2 = 1
channel c of 0..1, lossy, duplicating
action A { either { when x < 2\n x := x + 1 } or { x := 0 } or { pick v in 0..1 { send v to c } } }
action B { either { receive m from c\n x := m } or { skip } }`);
    let runs = stepper.initialStates().map((start) => ({ start, steps: [] as Replay["steps"] }));
    for (let depth = 0; depth < 3; depth++)
      runs = runs.flatMap(({ start, steps }) =>
        stepper.steps(steps.at(-1)?.state ?? start).map((step) => ({ start, steps: [...steps, step] })),
      );
    expect(runs.length).toBeGreaterThan(150);
    for (const { start, steps } of runs) {
      const again = present(replay(stepper, stepper.trace(start, steps)));
      expect([again.isIdentical, notesOf(again), again.steps]).toEqual([true, [], steps]);
    }
  });

  describe("of processes", () => {
    const race = (
      body: string,
    ) => `var x: 0..2 = 0\nvar held: bool = false\nprocess P(i in 1..2) {\nvar t: 0..2 = 0\n${body}\n}
invariant Sum: (P(1) at done and P(2) at done) => x == 2`;
    const old = race("start: skip\nread: t := x\nwrite: x := t + 1");
    const schedule = "P(1) P(2) P(1) P(2) P(1) P(2)";

    it("marks a renamed label as a guess", async () => {
      const renamed = await replayOn(old, schedule, old.replace("write:", "store:"), "Sum");
      expect(new Set(notesOf(renamed))).toEqual(new Set(["a guess: store stands for write"]));
      expect(renamed.claim).toEqual({ name: "Sum", status: "violated", state: 6 });
    });

    it("leaves out the steps of a removed label", async () => {
      const atomic = await replayOn(old, schedule, race("start: skip\nread: x := x + 1"), "Sum");
      expect(notesOf(atomic)).toContain("left out: there is no label write");
      expect([atomic.steps.length, atomic.claim?.status, atomic.stop]).toEqual([4, "not violated", undefined]);
    });

    const locked = race(
      "start: skip\nlock: when not held\nheld := true\nread: t := x\nwrite: x := t + 1\nheld := false",
    );

    it("is blocked at an added label only if the process cannot wait for its next turn", async () => {
      const { stop } = await replayOn(old, schedule, locked);
      expect(stop).toMatchObject({ kind: "blocked", original: 4, waits: [{ from: "lock" }] });
      const later = await replayOn(old, "P(1) P(2) P(1) P(1) P(2) P(2)", locked);
      expect([later.stop, later.steps.length]).toEqual([undefined, 8]);
      expect((await replayOn(old, "P(1) P(2)", locked)).stop).toMatchObject({ kind: "blocked", original: 2 });
    });

    it("ends if a process spins at an added label", async () => {
      const spinning = locked.replace("when not held\nheld := true", "if held { goto lock } else { held := true }");
      const { stop } = await replayOn(old, schedule, spinning);
      expect(stop?.reasons).toEqual(["P(2) loops at the added label lock — held is true"]);
    });

    it("reports a process that goes to another label, with the values that it reads", async () => {
      const edited = old.replace("write: x := t + 1", "write: if x != t { goto read } else { x := t + 1 }");
      const { text } = await replayFailure(stepperOf(old), stepperOf(edited));
      expect(text).toContain("a process takes another branch. This run does not violate Sum.");
      expect(text).toContain("Why: P(2) goes to read, not to done — x is 1");
    });

    it("says that a process is at another label, whether it has a step there or not", async () => {
      const jumping = (to: string) => old.replace("start: skip", `start: if i == 1 { goto ${to} }`);
      const taken = await replayOn(old, "P(1) P(1)", jumping("write"));
      expect(notesOf(taken)).toContain("another step: P(1) is at write, not at read");
      const ended = await replayOn(old, "P(1) P(1)", jumping("done"));
      expect(ended.stop?.reasons[0]).toBe("P(1) is at done, not at read");
    });

    it("reports a process that the model lacks", async () => {
      const { stop } = await replayOn(old, "P(2)", old.replace("i in 1..2", "i in 1..1").replace("P(2) at", "P(1) at"));
      expect(stop).toMatchObject({ kind: "missing", reasons: ["this model has no process P(2)"] });
    });
  });

  describe("of actions", () => {
    const vars = "var x: 0..3 = 0\nvar y: 0..3 = 0\n";

    it("never takes another branch in place of a blocked one", async () => {
      const old = `${vars}action A { either { x := 1 } or { y := 1 } }`;
      const { stop, steps } = await replayOn(old, "1", old.replace("x := 1", "when y > 0\nx := 1"));
      expect([stop?.kind, stop?.instead.length, steps]).toEqual(["blocked", 1, []]);
      const twins = `${vars}action A { either { x := 1 } or { x := 2 } }`;
      expect((await replayOn(twins, "1", twins.replace("x := 1", "when y > 0\nx := 1"))).stop?.kind).toBe("blocked");
      const swapped = `${vars}action A { either { when y == 0\nx := 1 } or { when y == 1\ny := 2 } }`;
      const turned = await replayOn(swapped, "1", swapped.replace("y: 0..3 = 0", "y: 0..3 = 1"));
      expect(turned.stop).toMatchObject({ kind: "blocked", waits: [{ text: "when y == 0" }] });
    });

    it("does not blame a condition that also blocked another branch in the first run", async () => {
      const old = `${vars}action A { either { when y > 0\nx := 0 } or { x := 1 } }`;
      const edited = old.replace("x := 1", "x := 1\ny := 1");
      const again = await replayOn(old, "1", edited);
      expect([again.stop, again.steps[0]?.state?.values]).toEqual([undefined, [1, 1]]);
      expect(replay(stepperOf(edited), await traceOf(stepperOf(old), "1"))?.stop?.kind).toBe("ambiguous");
    });

    it("does not call an edited branch blocked because the repair blocks another one", async () => {
      const old = `${vars}action A { either { x := 1 } or { y := 2 } }`;
      const edited = old.replace("x := 1", "x := 1\ny := 1").replace("y := 2", "when x > 0\ny := 2");
      expect((await replayOn(old, "1", edited)).stop?.kind).toBe("ambiguous");
    });

    it("never takes another branch in place of a removed one", async () => {
      const old = `${vars}action A { either { x := 1 } or { y := 1 } }`;
      expect((await replayOn(old, "1", `${vars}action A { y := 1 }`)).stop?.kind).toBe("ambiguous");
    });

    it("never takes another value in place of a choice", async () => {
      const old = `${vars}action A(n in 1..2) { pick v in 1..2 { x := v } }`;
      const reasonsOn = async (edited: string) => (await replayOn(old, "4", edited)).stop?.reasons;
      expect(await reasonsOn(old.replace("v in 1..2", "v in {1}"))).toEqual([
        "line 4: v in {1} — v can be 1, but not 2",
      ]);
      expect(await reasonsOn(old.replace("n in 1..2", "n in {1}"))).toEqual([
        "line 4: n in {1} — n can be 1, but not 2",
      ]);
    });

    it("lets the value of a `let` differ, and ignores an added variable", async () => {
      const old = `${vars}action A { let v = 1\nx := v }`;
      const again = await replayOn(old, "A", `var z: bool = true\n${old.replace("v = 1", "v = 2")}`);
      expect([again.stop, notesOf(again)]).toEqual([undefined, []]);
      expect(again.difference).toEqual({ original: 1, values: [{ path: "x", first: 1, second: 2 }] });
    });

    it("stops at an added choice, and marks the choice of an initial state", async () => {
      const edited = `${vars}var z: 0..1 in 0..1\naction A { x := 1\npick v in 0..1 { z := v } }`;
      const { stop, startNote } = await replayOn(`${vars}action A { x := 1 }`, "A", edited);
      expect([stop?.kind, stop?.instead.length]).toEqual(["ambiguous", 2]);
      expect(startNote).toContain("a guess");
    });

    it("takes a renamed action only if it has the same effect", async () => {
      const old = `${vars}action A { x := 1 }`;
      expect(notesOf(await replayOn(old, "A", `${vars}action B { x := 1 }`))).toEqual([
        "a guess: there is no A, and B has the same effect",
      ]);
      expect((await replayOn(old, "A", `${vars}action B { x := 2 }`)).stop?.kind).toBe("missing");
    });

    it("follows a message whose content has changed, in a channel and in a set", async () => {
      const channel = `${vars}channel c of 0..9\naction Send { y := y + 1\nsend y to c }
action Get { receive m from c\nx := 1 }`;
      const shifted = await replayOn(channel, "Send Send 3", channel.replace("send y", "send y + 1"));
      expect(stepsOf(shifted).at(-1)).toBe("Get with m = 3");
      expect(notesOf(shifted)).toEqual(["takes 3, which the replay has in place of 2"]);
      const set = `${vars}var sent: set of {n: 0..9} = {}\naction Send { y := y + 1\nsent := sent union {{n: y}} }
action Get(m in sent) { x := 1 }`;
      const other = await replayOn(set, "Send Send 3", set.replace("n: y}", "n: y + 1}"));
      expect(notesOf(other)).toEqual(["takes {n: 3}, which the replay has in place of {n: 2}"]);
    });

    it("does not take a timeout in place of a message that is missing", async () => {
      const old = `${vars}channel c of 0..3\naction Send { send 1 to c\nsend 2 to c }
action Get { either { receive m from c\nx := m } or { y := 1 } }`;
      const { stop } = await replayOn(old, "Send 2", old.replace("send 1 to c\n", ""));
      expect(stop?.kind).toBe("ambiguous");
    });

    it("repeats the step that ends in an error", async () => {
      const old = `${vars}action A { x := x + 2 }`;
      expect(await replayFailure(stepperOf(old), stepperOf(old))).toMatchObject({
        isIdentical: true,
        stop: { kind: "error" },
      });
      const { text } = await replayFailure(stepperOf(old), stepperOf(old.replace("x + 2", "(x + 2) mod 4")));
      expect(text).toContain("All steps replay. The error does not occur.");
    });

    it("finds an error that has moved to an added label", async () => {
      const old = `${vars}process P { a: x := 1\nassert x == 0\nb: skip }`;
      const { stop } = await replayFailure(stepperOf(old), stepperOf(old.replace("assert", "c: assert")));
      expect(stop?.kind).toBe("error");
    });

    it("reports an error in evaluating the claim", async () => {
      const old = `${vars}action A { when x == 0\nx := 1 }\ndone when true\n`;
      const [stepping, dividing] = [`${old}step invariant I: x' div 1 < 1`, `${old}invariant I: 1 div (1 - x) > 0`];
      const broken = await replayFailure(stepperOf(stepping), stepperOf(stepping.replace("div 1", "div y")));
      expect(broken.claim).toMatchObject({ status: "error", state: 1 });
      const textOn = async (first: string, second = first) =>
        (await replayFailure(stepperOf(first), stepperOf(second))).text;
      expect(await textOn(dividing)).toContain("I has an error in state 1");
      expect(await textOn(dividing, dividing.replace("1 div (1", "2 div (2"))).toContain("does not violate I");
      expect(await textOn(dividing.replace("invariant", "constraint"))).toContain("whether constraint I still has");
    });

    it("says that a stronger invariant rules out a counterexample to induction", async () => {
      const weak =
        "var x: 0..5 = 0\naction A { when x < 4\nx := x + 2 }\ndone when true\ninductive invariant I: x != 5";
      const statusOn = async (edited: string) =>
        (await replayFailure(stepperOf(weak), stepperOf(edited))).claim?.status;
      expect(await statusOn(weak)).toBe("violated");
      expect(await statusOn(`${weak} and x mod 2 == 0`)).toBe("ruled out");
      expect(await statusOn(`var y: 0..1 = 0\n${weak}`)).toBe("undecided");
    });

    it("says whether a loop closes, and leaves a temporal claim undecided", async () => {
      const old = `${vars}fair action A { x := (x + 1) mod 2 }\nproperty Three: eventually x == 3`;
      expect(await replayFailure(stepperOf(old), stepperOf(old))).toMatchObject({
        isIdentical: true,
        isLoopClosed: true,
      });
      const edited = await replayFailure(stepperOf(old), stepperOf(old.replace("mod 2", "mod 4")));
      expect(edited).toMatchObject({ isIdentical: false, isLoopClosed: false, claim: { status: "undecided" } });
    });

    it("does not begin in a spec without a common variable", async () => {
      expect(replay(stepperOf(`${vars}action A { x := 1 }`), await traceOf(peterson("right"), "1"))).toBeUndefined();
    });
  });
});

describe("several names of steps on a line", () => {
  it("take all of these steps, or none", async () => {
    const walk = new Walk(peterson("right"), { style: plain });
    expect((await walk.answer("P(0) P(0), 2")).text).toContain("State 3, after P(1): ncs → ask");
    const before = walk.show();
    expect(await walk.answer("P(1) P(7)")).toMatchObject({
      isError: true,
      text: expect.stringContaining("argument 1 of `P` is always of the type `0..1`"),
    });
    expect((await walk.answer("P(1) P(1) P(1)")).text).toContain("it is blocked: P(1) at wait");
    expect(walk.show()).toBe(before);
  });

  it("may have commas and blanks in their arguments", async () => {
    const stepper = stepperOf("var x: 0..9 = 0\naction Add(a, b in 1..2) { x := x + a * b }");
    expect((await traceOf(stepper, "Add(1, 2) Add(2, 2)")).states.at(-1)?.values).toEqual([6]);
  });
});
