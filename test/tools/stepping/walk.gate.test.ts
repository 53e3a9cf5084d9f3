import { describe, expect, it } from "vitest";
import { plain } from "../../../src/core/report/style.js";
import { createStepper, type Stepper } from "../../../src/index.js";
import { Walk, type WalkOptions } from "../../../src/tools/stepping/walk.js";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";
import { peterson } from "./peterson.js";

function walkOf(stepper: Stepper, options: Partial<WalkOptions> = {}): Walk {
  return new Walk(stepper, { style: plain, ...options });
}

const stepperOf = (file: string, model: string): Stepper => createStepper(modelOf(textOf(file), model));

/** Returns the answer to the last command. */
async function answerTo(walk: Walk, ...commands: readonly string[]): Promise<string> {
  let text = "";
  for (const command of commands) ({ text } = await walk.answer(command));
  return text.trim();
}

const swapped = (): Walk => walkOf(peterson("swapped"));

describe("a walk by commands", () => {
  it("takes steps, goes back and forward", async () => {
    const walk = swapped();
    expect(await answerTo(walk, "1", "2")).toMatch(/^State 2, after P\(1\): ncs → ask\n/);
    expect(await answerTo(walk, "back")).toMatch(/^State 1, after P\(0\)/);
    expect(await answerTo(walk, "state 0")).toMatch(/^State 0, the initial state/);
    expect(await answerTo(walk, "goto 3")).toMatch(/^State 2/);
    expect(await answerTo(walk, "back 2")).toMatch(/^State 0, the initial state/);
    expect(await answerTo(walk, "1, 1 1")).toMatch(/^State 3/);
    expect(await answerTo(walk, "tr")).toMatch(/ 3 {2}P\(0\): give → wait; flag\[0\]: false → true {3}← here$/);
  });

  it("refuses what is wrong, and stays where it is", async () => {
    const walk = swapped();
    const before = walk.show();
    for (const [command, reason] of [
      ["3", "there is no step 3 here: there are steps 1 to 2"],
      ["1 1 9", "there is no step 9 after 1 1: there are steps 1 to 2"],
      ["P(0): nsc", "did you mean `ncs`?"],
      ["1x", "there is no step 1x here"],
      ["back", "only 0 steps can be taken back"],
      ["goto", "`goto` needs a number"],
      ["goto 2", "this trace has 1 state"],
      ["print", "`print` needs an expression"],
      ["print trun", "did you mean `turn`?"],
      ["until turn", "a condition must be a bool"],
      ["unitl turn == 1", "did you mean `until`?"],
      ["save", "`save` needs the name of a file"],
      ["why Mutual", "there is `MutualExclusion` and `BothWait`"],
    ] as const) {
      const answer = await walk.answer(command);
      expect([answer.isError, answer.text]).toEqual([true, expect.stringContaining(reason)]);
    }
    expect(walk.show()).toBe(before);
    expect(await walk.answer("  ")).toEqual({ text: "", isError: false });
    expect(await walk.answer("quit")).toMatchObject({ isEnd: true });
  });

  it("takes the step of a process by its name, and says why there is none", async () => {
    const walk = walkOf(peterson("right"));
    expect(await answerTo(walk, "P(1)", "P(1)", "P(0): ncs", "P(1)")).toMatch(/^State 4, after P\(1\): give → wait/);
    expect(await answerTo(walk, "P(0)", "P(1)")).toMatch(/^it is blocked: P\(1\) at wait, line 10/);
    const { isError, text } = await walkOf(peterson("right")).answer("Q(2)");
    expect([isError, text]).toEqual([
      true,
      "there is no command `Q(2)`: `print EXPR` shows a value, and `help` lists the commands\n",
    ]);
  });

  it("goes to a violation, explains it, and finds where it could be avoided", async () => {
    const walk = swapped();
    expect(await answerTo(walk, "until not MutualExclusion")).toContain("✗ MutualExclusion is false here");
    expect(await answerTo(walk, "why")).toContain("Why: MutualExclusion is false here");
    const deadlock = walkOf(stepperOf("specs/philosophers.steps", "three"));
    expect(await answerTo(deadlock, "until forall p in Phil: P(p) at one")).toContain("✗ Deadlock");
    expect(await answerTo(deadlock, "why")).toMatch(
      /Last chance: state \d+\. From there, a deadlock could still be avoided\.$/,
    );
    expect(await answerTo(deadlock, "back", "why")).toMatch(
      /After step \d, a deadlock is unavoidable\. Here, it can still/,
    );
  });

  it("says if a search ended before it found whether a violation can be avoided", async () => {
    const text = `spec Long
var x: 0..30000 = 0
action Jump { when x < 29990
  x := 29990 }
action Up { when x < 30000
  x := x + 1 }
done when x == 30000
invariant Low: x < 30000`;
    const walk = walkOf(createStepper(modelOf(text)));
    const reason = "the search ended before that, after at most 20,000 states.";
    expect(await answerTo(walk, "why")).toMatch(
      new RegExp(`\n\nIt is not known whether a violation of Low can be avoided from here: ${reason}$`),
    );
    expect(await answerTo(walk, "1", "why")).toMatch(
      /\n\nLast chance: not known\. From here, a violation of Low is unavoidable\.$/,
    );
  });

  it("says if a constraint limits an answer", async () => {
    const text = `spec Small
var x: 0..9 = 0
action Up { when x < 9
  x := x + 1 }
constraint Few: x < 2
invariant Low: x < 9`;
    const walk = walkOf(createStepper(modelOf(text)));
    expect(await answerTo(walk, "until x == 9")).toBe(
      "No state that can be reached from here within the constraints satisfies it: 3 states visited.",
    );
    expect(await answerTo(walk, "why")).toMatch(/ a deadlock avoided, as far as the constraints show\.$/);
  });

  it("lets choose among several initial states", async () => {
    const walk = walkOf(stepperOf("specs/conformance/dijkstra.steps", "two"));
    expect(walk.show()).toMatch(/2 initial states: choose one[\s\S]*\n {2}1 {2}k = 1\n {2}2 {2}k = 2\n$/);
    expect(await answerTo(walk, "print k")).toBe("choose an initial state first");
    expect(await answerTo(walk, "2")).toMatch(/^State 0, the initial state[\s\S]* k = 2\n/);
    expect(await answerTo(walk, "back")).toContain("2 initial states");
  });

  it("shows the text, and where each process is", async () => {
    expect(await answerTo(swapped(), "1", "code")).toContain(
      "7    ncs:  skip   ← P(1)\n 8    ask:  if Swapped { turn := 1 - i } else { flag[i] := true }   ← P(0)\n",
    );
  });

  it("saves the states up to here", async () => {
    const saved: (readonly [string, number])[] = [];
    const walk = walkOf(peterson("right"), {
      save: (path, visits) => saved.push([path, visits.length]),
    });
    expect(await answerTo(walk, "1 1 1", "back", "save my file.run")).toBe("Saved 3 states in my file.run.");
    expect(saved).toEqual([["my file.run", 3]]);
  });
});

describe("a walk with a violated invariant", () => {
  const text = `spec S  var n: 0..3 = 1  var b: bool = false
    action Up { n += 1 }  action Flip { b := not b }
    invariant Zero: n == 0  invariant Small: n < 2  step invariant Same: n' == n`;
  const walk = walkOf(createStepper(modelOf(text)));

  it("marks only the claims that a step breaks itself", () => {
    expect(walk.show().match(/✗ breaks.*/g)).toEqual(["✗ breaks Small, Same"]);
  });

  it.each(["n", "n == 1", "1 + n", "b or n > 0", "Zero"])("points to `print` for %s", async (line) => {
    expect(await answerTo(walk, line)).toContain(`type \`print ${line}\``);
  });

  it.each(["9", "back", "hlep"])("does not take %s for an expression", async (line) => {
    expect(await answerTo(walk, line)).not.toContain("its value");
  });
});

describe("the lines of a run in a walk", () => {
  const text = `spec Grants
type Node = 1..2
var late: bool = any
var inbox: Node -> set of 1..2 = [_: {}]
var holders: set of Node = {}
action Offer(n in Node) { inbox[n] += {n} }
action Take(n in Node, t in inbox[n]) { holders += {n} }
action Leave(n in holders) { holders -= {n} }
invariant OneHolder: size(holders) <= 1`;
  const grants = (): Walk => walkOf(createStepper(modelOf(text)));

  it("take steps, and are printed with the checks that still apply", async () => {
    const walk = grants();
    expect(await answerTo(walk, "until late", "Offer(1)", "refused Take(2, _)")).toBe("As expected.");
    expect(await answerTo(walk, "Take(1, _)")).toMatch(/^State 2, after Take\(1, 1\)/);
    await answerTo(walk, "expect holders == {1}", "back", "Offer(2); Take(2, _); Take(1, _)", "Leave(2)");
    expect(await answerTo(walk, "fails OneHolder")).toBe("As expected.");
    expect((await answerTo(walk, "expect OneHolder", "run both")).split(/\n */)).toEqual([
      "run both {",
      "until late",
      "Offer(1)",
      "refused Take(2, _)",
      "Offer(2)",
      "Take(2, 2)",
      "Take(1, 1)",
      "fails OneHolder",
      "Leave(2)",
      "expect OneHolder",
      "}",
    ]);
  });

  it("keep all states that fit, until a line chooses one", async () => {
    const walk = grants();
    expect(await answerTo(walk, "Offer")).toMatch(/^0 {2}initial state\n {2}1 {2}Offer\(1\).*Other states fit too/s);
    expect(await answerTo(walk, "expect inbox[1] == {1}")).toContain("in at least one of the 4 states");
    expect(await answerTo(walk, "Take(2, _)", "until late")).not.toContain("Other states");
    expect(await answerTo(walk, "run")).toBe("run walk {\n  until late\n  Offer(2)\n  Take(2, 2)\n}");
  });

  it("go on from another nearest state if a step needs it", async () => {
    const walk = grants();
    expect(await answerTo(walk, "1", "until size(holders) == 1", "Leave(2)")).toContain("State 3, after Leave(2)");
  });

  it.each([
    ["Take(2, _)", "this step is not enabled"],
    ["refused Offer", "this step is enabled"],
    ["expect late", "this is false"],
    ["fails OneHolder", "has held so far"],
    ["Offer(3)", "error"],
    ["expect", "error"],
    ["run two words", "one word"],
  ])("change nothing if they are wrong: %s", async (line, reason) => {
    const walk = grants();
    await walk.answer("1");
    const before = walk.show();
    expect(await walk.answer(line)).toEqual({ isError: true, text: expect.stringContaining(reason) });
    expect([walk.show(), await answerTo(walk, "run")]).toEqual([before, "run walk {\n  until not late\n}"]);
  });

  it("leave an action its name", async () => {
    const walk = walkOf(createStepper(modelOf("spec S  var x: 0..1 = 0  action run { x := 1 }")));
    expect(await answerTo(walk, "run")).toMatch(/^State 1, after run/);
    expect(await answerTo(walk, "ru")).toBe("run walk {\n  run\n}");
  });
});
