import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { expressionText } from "../../../src/core/contracts/datum-text.js";
import { State } from "../../../src/core/interpreter/semantics/frame.js";
import { transitionSources } from "../../../src/core/interpreter/semantics/successors.js";
import type { Type } from "../../../src/core/model/ir.js";
import { toDatum } from "../../../src/core/model/values/datum.js";
import type { Value } from "../../../src/core/model/values/value.js";
import { Random } from "../../../src/speed/search/walk/random-walk.js";
import { Runner, statesOf } from "../../../src/tools/prove/concrete/runner.js";
import { encode } from "../../../src/tools/prove/encode/encode.js";
import { type Branches, LISTS } from "../../../src/tools/prove/encode/system.js";
import { Evaluator } from "../../../src/tools/prove/guard/evaluator.js";
import { RandomStates } from "../../../src/tools/prove/guard/random-states.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { CONDITIONS, DECLARATIONS, STATEMENTS } from "./constructs.js";

/* Compares the terms of each construct with the interpreter, in random states. Few numbers occur, so that is exact. */

const INTEGERS = [-1, 0, 1, 2, 3, 4, 5, 6];
const STATES = 30;

const text = [
  DECLARATIONS,
  ...STATEMENTS.map((statement, at) => `action A${at} { ${statement} }`),
  ...CONDITIONS.map((condition, at) => `invariant I${at}: ${condition}  invariant J${at}: not (${condition})`),
].join("\n");
const problem = new Problem({ text });
const runner = new Runner(problem.model);

class SmallStates extends RandomStates {
  override value(type: Type): Value {
    return type.kind === "int" ? this.random.below(4) : super.value(type);
  }
}

const random = new SmallStates(problem.model, 3, new Random(1));
const initial = present(statesOf(runner.expand(undefined))[0]);
const states = Array.from({ length: STATES }, () => random.vary(initial, 1));

/** Lists the variables that differ from those of the state before. */
function changesOf(values: readonly Value[], before: State): string {
  const print = (value: Value) => expressionText(toDatum(value));
  const changes = values.flatMap((value, slot) => {
    const old = before.values[slot] as Value;
    return value === old || print(value) === print(old)
      ? []
      : `${problem.model.variables[slot]?.name} = ${print(value)}`;
  });
  return changes.join(", ");
}

const expectedOutcomes = runner.model.steppers.map((stepper) => {
  const actors = runner.actors.filter((actor) => actor.stepper === stepper);
  return states.map((state) => {
    const ends = actors.flatMap((actor) => runner.expand(state, actor).ends);
    return new Set(ends.map(({ result }) => (result instanceof State ? changesOf(result.values, state) : "error")));
  });
});

describe.each([
  { title: "a fixed size, with cells", model: problem.model, room: 6 },
  { title: "every N, with bags and lists", model: problem.modelForEvery("N"), room: LISTS },
])("the encoding for $title", ({ model, room }) => {
  const system = encode(model, { room });
  const before = system.freshState("before");
  const evaluators = states.map(({ values }) => {
    const size = [...system.constants.values()].map((variable) => [variable, () => 3] as const);
    return new Evaluator(new Map([...present(system.assignmentOf(before, values)), ...size]), INTEGERS);
  });

  function outcomesOf(steps: readonly Branches[], at: number): ReadonlySet<string> {
    const [state, evaluator] = [present(states[at]), present(evaluators[at])];
    const outcomes = new Set<string>();
    for (const { guard, unblocked, faults, next } of steps)
      evaluator.eachBranch(Number.POSITIVE_INFINITY, () => {
        const hasFault = faults.some(({ condition }) => evaluator.evaluate(condition));
        if (hasFault) outcomes.add("error");
        const isTaken = evaluator.evaluate(guard);
        if (isTaken !== (!hasFault && evaluator.evaluate(unblocked))) outcomes.add("the two guards differ");
        if (!isTaken) return;
        const values = next.values.map((value, slot) => {
          const { type } = present(model.variables[slot]);
          return value === before.values[slot] ? (state.values[slot] as Value) : system.decode(value, type, evaluator);
        });
        outcomes.add(changesOf(values, state));
      });
    return outcomes;
  }

  it("admits each state", () => {
    for (const evaluator of evaluators) expect(evaluator.evaluate(before.wellFormed)).toBe(true);
  });

  it("has the successors and errors of each statement", () => {
    const [steps, sources] = [system.steps(before), transitionSources(model)];
    for (const [index, stepper] of model.steppers.entries()) {
      const name = stepper.kind === "action" ? (STATEMENTS[stepper.action - 1] ?? "Raise") : stepper.kind;
      const own = steps.filter(({ transition }) => sources[transition]?.stepper === stepper);
      const outcomes = states.map((_, at) => outcomesOf(own, at));
      expect.soft(outcomes, name).toEqual(expectedOutcomes[index]);
    }
  });

  it("has the truth of each claim", () => {
    for (const [claim, { span }] of model.claims.entries()) {
      const holds = system.claim(claim, before);
      const truths = evaluators.map(({ evaluate }) => evaluate(holds));
      const expected = states.map((state) => runner.truthOf(claim, undefined, state) === true);
      expect.soft(truths, model.source.slice(span)).toEqual(expected);
    }
  });
});
