import { checkClaims } from "../../check/check-claims.js";
import { compareExpectations, type ExpectationOutcome } from "../../check/expectations.js";
import { present } from "../../core/base/present.js";
import type { ClaimResult, Trace } from "../../core/contracts/result.js";
import type { Model } from "../../core/language/model.js";
import type { Expectation } from "../../core/model/ir.js";
import { pluralize } from "../../core/report/phrases.js";
import { formatStep } from "../../core/report/step.js";
import { formatDatum } from "../../core/report/values.js";
import { isGranted } from "../../core/verdict/grant-holds.js";
import { replay } from "../stepping/replay.js";
import { createStepper } from "../stepping/stepper.js";
import { compareRuns } from "./exact.js";
import { HintBuilder, type HintInput, type Topic } from "./hint-builder.js";
import type { Hint } from "./lab.js";
import { findReshapedProcess, isAnsweredClaim, Side } from "./side.js";

/**
 * Finds a run that shows why a model does not give the expected result with an answer. If the check found no run, the
 * solution is checked, and its run is followed as far as the answer allows it. If that is not possible, the hint has
 * only a text. Returns undefined if the model meets its expectations.
 */
export async function findHint(input: HintInput): Promise<Hint | undefined> {
  return input.answer.model && new HintFinder(input).find();
}

/** An expectation that the answer does not meet. `expected` is undefined if the model does not write it. */
interface Unmet {
  readonly outcome: ExpectationOutcome;
  readonly expected: Expectation | undefined;
  readonly claim: ClaimResult | undefined;
}

class HintFinder {
  readonly #input: HintInput;
  readonly #hints: HintBuilder;
  readonly #solution: Model | undefined;
  /** Undefined without a solution, and if the states cannot be compared. */
  readonly #sides: { readonly answer: Side; readonly solution: Side } | undefined;

  constructor(input: HintInput) {
    const [hints, solution] = [new HintBuilder(input), input.solution?.model];
    const isComparable = solution !== undefined && findReshapedProcess(hints.model, solution) === undefined;
    this.#input = input;
    this.#hints = hints;
    this.#solution = solution;
    this.#sides = isComparable ? { answer: new Side(hints.model), solution: new Side(solution) } : undefined;
  }

  async find(): Promise<Hint | undefined> {
    const { faults, noStart } = this.#input.result;
    const hints = this.#hints;
    const [fault] = faults;
    if (fault !== undefined) {
      const what = fault.fault.kind === "assert" ? "an assertion fails" : "there is an error";
      return hints.build("allows", { lead: `With your answer, ${what} in ${fault.during}.` }, { fault });
    }
    if (noStart !== undefined)
      return hints.build(
        "forbids",
        { lead: "With your answer, there is no initial state." },
        undefined,
        hints.explainBlocked(noStart),
      );
    let withoutRun: Hint | undefined;
    for (const unmet of this.#listUnmet()) {
      const hint = await this.#explain(unmet);
      if (hint.result !== undefined) return hint;
      withoutRun ??= hint;
    }
    return withoutRun;
  }

  /** Violations come first. Counts come late, because almost every mistake changes them. */
  #listUnmet(): Unmet[] {
    const { result } = this.#input;
    const chosen = present(this.#hints.model.chosen);
    const unmet = compareExpectations(result, chosen).flatMap((outcome, index): Unmet[] => {
      const expected = chosen.expectations[index];
      const name = expected && "claim" in expected ? expected.claim : /^holds (.*)/.exec(outcome.text)?.[1];
      const claim = result.claims.find((each) => (each.kind === "deadlock" ? undefined : each.name) === name);
      return outcome.passed ? [] : [{ outcome, expected, claim: expected && "count" in expected ? undefined : claim }];
    });
    const rankOf = ({ claim }: Unmet): number =>
      claim === undefined ? 2 : claim.status === "fails" ? 0 : isGranted(claim) ? 1 : 3;
    return unmet.sort((one, other) => rankOf(one) - rankOf(other));
  }

  async #explain({ outcome, expected, claim }: Unmet): Promise<Hint> {
    const hints = this.#hints;
    const mismatch = { lead: `The lab expects \`${outcome.text}\`, but with your answer ${outcome.message}.`, claim };
    if (claim === undefined) return this.#explainCount(mismatch);
    const { name, kind, status, trace } = claim;
    if (expected?.kind === "fails" || expected?.kind === "deadlock") {
      if (kind === "reachable" && trace !== undefined)
        return hints.build(
          "allows",
          { lead: `Your answer allows this run, which reaches ${name}. No run should.`, claim },
          { claim },
        );
      const steps = expected.kind === "fails" ? expected.steps : undefined;
      if (trace !== undefined && trace.states.length - (trace.loop?.back ? 0 : 1) < (steps ?? 0))
        return hints.build("allows", mismatch, { claim });
      if (!isGranted(claim))
        return status === "fails" ? this.#followSolution(mismatch, claim) : hints.build("forbids", mismatch);
      const lead =
        kind === "deadlock"
          ? "This model should have a deadlock, but with your answer it has none."
          : `${name} should fail in this model, but with your answer it holds.`;
      return this.#followSolution({ lead, claim }, claim);
    }
    if (status === "holds within") {
      const outside = this.#input.result.constraints.find((each) => claim.within.includes(each.name));
      const lead = `Your answer allows a run that leaves the constraint ${outside?.name}.`;
      return hints.build("allows", { lead, claim }, outside?.example && { trace: outside.example });
    }
    if (status !== "fails") return hints.build("allows", { lead: `With your answer, ${name} is not decided.`, claim });
    if (trace !== undefined) return this.#explainCounterexample(claim, trace);
    return this.#followSolution(
      { lead: `Some run should reach ${name}, but with your answer none does.`, claim },
      claim,
    );
  }

  async #explainCount(topic: Topic): Promise<Hint> {
    const options = { ...this.#input.options, seconds: this.#hints.seconds };
    const found = this.#sides && (await compareRuns({ ...this.#input, options }));
    if (found?.status !== "differs") return this.#hints.build("allows", topic);
    return { ...found.hint, text: found.hint.text.replace("\n", () => `\n${topic.lead}\n`) };
  }

  #explainCounterexample(claim: ClaimResult, trace: Trace): Hint {
    const [hints, sides, { name }] = [this.#hints, this.#sides, claim];
    const show = (kind: Hint["kind"], lead: string): Hint => hints.build(kind, { lead, claim }, { claim });
    if (trace.arbitrary)
      return show("allows", `With your answer, ${name} is not inductive: this step does not preserve it.`);
    const followed = sides?.solution.follow(sides.answer, trace, hints.hasTime);
    if (claim.kind !== "deadlock") {
      if (followed?.isWhole && this.#isAnswered(name))
        return show("forbids", `This run is fine, but with your answer ${name} rejects it.`);
      return show("allows", `With your answer, ${name} fails in this run.`);
    }
    const last = followed?.isWhole ? followed.path.at(-1)?.state : undefined;
    if (sides !== undefined && last !== undefined) {
      const successors = sides.solution.successors(last, hints.hasTime);
      successors.delete(sides.solution.keyOf(last));
      const [next] = successors.values();
      if (next !== undefined) {
        const { step, values } = sides.solution.describe(last, next);
        const wanted = { step, values: sides.answer.valuesFrom(sides.solution, values) };
        return hints.missingStep(
          { lead: "With your answer, this run ends in a deadlock. It should go on." },
          trace,
          wanted,
        );
      }
    }
    return show("allows", "With your answer, this run ends in a deadlock.");
  }

  /** Follows the solution's witness or counterexample of a claim, as far as the answer allows it. */
  async #followSolution(topic: Topic, claim: ClaimResult): Promise<Hint> {
    const [hints, sides] = [this.#hints, this.#sides];
    const trace = await this.#solutionTrace(claim);
    const withoutRun = (): Hint =>
      hints.build(this.#isAnswered(claim.name) && claim.kind !== "reachable" ? "allows" : "forbids", topic);
    if (trace === undefined || trace.loop?.rising) return withoutRun();
    if (sides === undefined) return this.#replaySolution(topic, trace) ?? withoutRun();
    const { path, indices, isWhole } = sides.answer.follow(sides.solution, trace, hints.hasTime);
    if (!hints.hasTime()) return withoutRun();
    const run = { ...sides.answer.traceOf(path), arbitrary: trace.arbitrary };
    if (!isWhole) {
      const { step, values } = trace.states[indices.length] ?? {
        ...present(trace.states[trace.loop?.start ?? 0]),
        step: trace.loop?.back,
      };
      return hints.missingStep(topic, run, { step, values: sides.answer.valuesFrom(sides.solution, values) });
    }
    const { name, kind } = claim;
    const last = run.states.length - 1;
    if (kind === "deadlock") {
      const why = `No step should be enabled in state ${last}, and the run should not count as done there.`;
      const enabled = createStepper(hints.model).steps(present(run.states.at(-1)));
      const extra = enabled.slice(0, 1).map(({ step }) => `Your answer allows ${formatStep(step)}.`);
      return hints.build("allows", topic, { trace: run }, [why, ...extra]);
    }
    if (kind === "reachable")
      return hints.build("forbids", topic, { trace: run }, [
        `${name} should be true in state ${last}, but with your answer it is false.`,
      ]);
    const part = kind === "step invariant" || trace.arbitrary ? "step" : "state";
    const why = trace.loop ? `${name} should reject this run.` : `${name} should reject the last ${part} of this run.`;
    return hints.build(
      "allows",
      topic,
      { trace: trace.loop ? withLoop(run, present(indices[trace.loop.start])) : run },
      [why],
    );
  }

  /** Replays the order of steps on a process with other labels or locals. Their names in the solution are not shown. */
  #replaySolution(topic: Topic, trace: Trace): Hint | undefined {
    const stepper = createStepper(this.#hints.model);
    const replayed = trace.arbitrary ? undefined : replay(stepper, trace, { of: this.#solution });
    if (replayed === undefined) return undefined;
    const { start, steps, stop } = replayed;
    const run = stepper.trace(start, steps);
    const step = stop && (trace.states[stop.original]?.step ?? trace.loop?.back);
    const own = stepper.variables.filter(({ role, scope }) => role === "variable" && !scope).map(({ name }) => name);
    const wanted = present(trace.states.at(-1)).values;
    const goal = trace.variables.flatMap(({ name }, slot) =>
      own.includes(name) ? [`  ${name} = ${formatDatum(wanted[slot] ?? null)}`] : [],
    );
    const blocked = step && stop.kind === "blocked" ? this.#hints.explainBlocked(stop.waits) : [];
    return this.#hints.build("forbids", topic, { trace: run }, [
      "This run follows one of the solution, as far as your process has steps like it.",
      ...(step && blocked.length > 0
        ? [`In state ${run.states.length - 1}, its next step is blocked:`, ...blocked]
        : []),
      ...(goal.length === 0
        ? []
        : [`The run of the solution has ${pluralize(trace.states.length - 1, "step")}, and ends with:`, ...goal]),
    ]);
  }

  async #solutionTrace({ name, kind }: ClaimResult): Promise<Trace | undefined> {
    if (this.#solution === undefined || !this.#hints.hasTime()) return undefined;
    const { claims } = await checkClaims(this.#solution, {
      ...this.#input.options,
      seconds: this.#hints.seconds,
      claims: kind === "deadlock" ? [] : [name],
      continue: true,
    });
    return claims.find((each) => each.name === name && (each.kind === "deadlock") === (kind === "deadlock"))?.trace;
  }

  #isAnswered(name: string): boolean {
    const { model } = this.#hints;
    return model.claims.some((claim) => claim.name === name && isAnsweredClaim(this.#input.lab, model, claim));
  }
}

/**
 * Turns a run that ends with the step that closes a loop into a trace with that loop. `start`: the index in the run of
 * the state to which it returns.
 */
function withLoop(run: Trace, start: number): Trace {
  const { states } = run;
  if (start === states.length - 1) return { ...run, loop: { start, back: undefined, fairness: [] } };
  return { ...run, states: states.slice(0, -1), loop: { start, back: states.at(-1)?.step, fairness: [] } };
}
