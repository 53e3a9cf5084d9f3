import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import {
  check,
  createStepper,
  findIndistinguishable,
  type Stepper,
  type StepperState,
  type Trace,
} from "../../../src/index.js";
import { modelOf } from "../../support/spec.js";

const stepperOf = (text: string, model?: string): Stepper => createStepper(modelOf(text, model));

function textOf(stepper: Stepper, state: StepperState, expression: string): string {
  const result = stepper.evaluate(state, expression);
  if (result.kind !== "value") throw new Error(`${expression} has no value`);
  return result.text;
}

function viewsOf(stepper: Stepper, { states }: Trace, view: string): string {
  const all = states.map((state) => textOf(stepper, state, view));
  return all.filter((each, at) => each !== all[at - 1]).join(" | ");
}

/** Enumerates the runs of a spec without cycles, shortest first. */
function allRuns(stepper: Stepper): Trace[] {
  const runs = stepper.initialStates().map((start) => stepper.trace(start, []));
  for (const { variables, states } of runs)
    for (const { step, state } of stepper.steps(present(states.at(-1))))
      runs.push({ variables, states: [...states, { step, ...present(state) }] });
  return runs;
}

/** Compares the search with the enumeration, for one run of each sequence of views. Returns the kinds of results. */
async function compareWithAllRuns(first: Stepper, second: Stepper, view: string, conditions: readonly string[]) {
  const others = allRuns(second).map((run) => ({ run, views: viewsOf(second, run, view) }));
  const kinds = new Set<string>();
  for (const [views, trace] of new Map(allRuns(first).map((run) => [viewsOf(first, run, view), run]))) {
    const alike = others.filter((other) => other.views === views).map(({ run }) => run);
    for (const condition of conditions) {
      const isTrue = ({ states }: Trace) => textOf(second, present(states.at(-1)), condition) === "true";
      const shortest = alike.find(isTrue);
      const result = await findIndistinguishable(first, trace, { view, condition, in: second });
      kinds.add(result.kind);
      expect(result.kind, `${views}: ${condition}`).toBe(shortest === undefined ? "none" : "found");
      if (result.kind === "none") expect(result.matched === result.views.length).toBe(alike.length > 0);
      if (result.kind !== "found") continue;
      const found = second.trace(result.start, result.steps);
      expect([found.states.length, isTrue(found)]).toEqual([shortest?.states.length, true]);
      expect(alike.map(({ states }) => JSON.stringify(states))).toContain(JSON.stringify(found.states));
      expect(result.changes.map((at) => textOf(second, present(found.states[at]), view)).join(" | ")).toBe(views);
    }
  }
  return [...kinds].sort();
}

const generals = readFileSync("specs/byzantine.steps", "utf8");

describe("the search for an indistinguishable run", () => {
  it("agrees with an enumeration of all runs of the three generals, across models", async () => {
    const [loyal, lying] = [stepperOf(generals, "three"), stepperOf(generals, "three_false_commander")];
    const conditions = ["wanted == attack", "decided(Michael)", "heard[Michael][Romanos] == retreat"];
    for (const [first, second] of [
      [loyal, lying],
      [lying, loyal],
      [loyal, loyal],
    ] as const)
      expect(await compareWithAllRuns(first, second, "heard[Zoe]", conditions)).toEqual(["found", "none"]);
  });

  it("agrees with it if views recur, and if one state is reached at several positions", async () => {
    const text = `spec S
const K = 1
var fuel: 0..4 = 4
var x: 0..2 in 0..1
var y: 0..2 = 0
action X { when fuel > 0\n fuel := fuel - 1\n x := (x + K) mod 3 }
action Y { when fuel > 0\n fuel := fuel - 1\n either { y := x } or { x := y } }
model one { holds Any }
model two with K = 2 { holds Any }
invariant Any: x >= 0`;
    for (const view of ["x", "x == y", "{x, y}"])
      expect(
        await compareWithAllRuns(stepperOf(text, "one"), stepperOf(text, "two"), view, ["y == 2", "fuel == 0"]),
      ).toEqual(["found", "none"]);
  });

  it("tells symmetric values apart", async () => {
    const stepper = stepperOf(`spec S
type Node = symmetric 2
var first: Node? = none
var second: Node? = none
action A(n in Node) { when first == none\n first := n }
action B(n in Node) { when second == none\n second := n }`);
    expect(
      await compareWithAllRuns(stepper, stepper, "first", ["first == second", "first != none and first != second"]),
    ).toEqual(["found", "none"]);
  });

  it("finds the lying commander, whom Zoe cannot tell from a lying lieutenant", async () => {
    const three = stepperOf(generals, "three");
    const trace = present(
      (await check(three.model, { engine: "reference" })).claims.find(({ name }) => name === "IC2")?.trace,
    );
    const options = { view: "heard[Zoe]", condition: "Romanos in Traitors" };
    const found = await findIndistinguishable(three, trace, {
      ...options,
      in: stepperOf(generals, "three_false_commander"),
    });
    expect(found).toMatchObject({ kind: "found", changes: [0, 2, 4] });
    expect(await findIndistinguishable(three, trace, options)).toMatchObject({ kind: "none", matched: 3 });
  });

  it("compares values of specs that declare them in another order", async () => {
    const text = (order: string) => `spec S\ntype T = ${order}\nvar s: set of T = {a, b}\naction A { s := {} }`;
    const [one, other] = [stepperOf(text("a | b")), stepperOf(text("b | a"))];
    const trace = one.trace(present(one.initialStates()[0]), []);
    expect((await findIndistinguishable(one, trace, { view: "s", condition: "true", in: other })).kind).toBe("found");
  });

  describe("never says none after an incomplete search", () => {
    const counter = "spec S\nvar seen: bool = false\nvar n: int = 0\naction A { n := n + 1 }\n";
    const ask = (text: string, options: Partial<Parameters<typeof findIndistinguishable>[2]> = {}) => {
      const stepper = stepperOf(text);
      const trace = stepper.trace(present(stepper.initialStates()[0]), []);
      return findIndistinguishable(stepper, trace, { view: "seen", condition: "n < 0", ...options });
    };
    const bounded = counter.replace("{ n :=", "{ when n < 3\n n :=");

    it("at a limit, or if it is aborted", async () => {
      expect(await ask(counter, { maxStates: 50 })).toMatchObject({ kind: "undecided", reason: "limit" });
      expect(await ask(counter, { signal: AbortSignal.abort() })).toMatchObject({
        kind: "undecided",
        reason: "aborted",
      });
      expect(await ask(bounded, { maxStates: 4 })).toMatchObject({ kind: "none", states: 4 });
    });

    it("if a constraint cuts off a run with these views", async () => {
      const constrained = `${counter}constraint Small: n < 3`;
      expect(await ask(constrained)).toMatchObject({ kind: "undecided", reason: "constraint" });
      expect((await ask(constrained, { view: "n > 3" })).kind).toBe("none");
      expect((await ask(constrained, { condition: "n == 3" })).kind).toBe("found");
    });

    it("if a step, the view or the condition has an error", async () => {
      const undecided = { kind: "undecided", reason: "error" };
      expect(await ask(counter.replace("int", "0..3"))).toMatchObject(undecided);
      expect(await ask(bounded, { view: "0 div (2 - n)" })).toMatchObject(undecided);
      expect(await ask(bounded, { condition: "1 div n == 7" })).toMatchObject(undecided);
      expect(await ask(bounded, { view: "1 div n" })).toMatchObject({ kind: "fault", state: 0 });
      for (const wrong of [{ view: "sene" }, { condition: "n" }])
        expect((await ask(bounded, wrong)).kind).toBe("invalid");
    });
  });
});
