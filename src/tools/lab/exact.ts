import { present } from "../../core/base/present.js";
import { inTimeSlices, isExhaustion } from "../../core/contracts/time-slices.js";
import type { Truth } from "../../core/contracts/transition-system.js";
import type { State } from "../../core/interpreter/semantics/frame.js";
import type { Model } from "../../core/language/model.js";
import { pluralize } from "../../core/report/phrases.js";
import type { PathState } from "../../core/search/path.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { isInConstraints, Traversal } from "../../speed/search/traversal.js";
import { HintBuilder, type HintInput } from "./hint-builder.js";
import type { Hint } from "./lab.js";
import { findReshapedProcess, isAnsweredClaim, Side } from "./side.js";

/*
 * Compares the runs of an answer with those of the solution, as sequences of states without stuttering steps. Both
 * have the same runs if they have the same initial states, and the same successors in every reachable state. The
 * states are visited breadth first, so the first difference ends a shortest run that only one of them has.
 */

export type RunComparison =
  | { readonly status: "same" }
  | { readonly status: "limit" }
  | { readonly status: "differs"; readonly cause: string; readonly hint: Hint };

/** An estimate of the heap that a state of both sides takes: a fixed part, and a part for each character of its key. */
const BYTES_PER_STATE = 400;
const BYTES_PER_CHARACTER = 4;

/**
 * Finds a shortest run that only one of answer and solution allows. An invariant or step invariant that the student
 * writes must also have the value of the solution's, in every state or step. Without a solution, nothing can differ.
 */
export async function compareRuns(input: HintInput): Promise<RunComparison> {
  if (input.solution === undefined) return { status: "same" };
  const solution = present(input.solution.model);
  const hints = new HintBuilder(input);
  const reshaped = findReshapedProcess(hints.model, solution);
  if (reshaped !== undefined) {
    const cause = `process ${reshaped} does not have the labels and local variables that the lab asks for`;
    const lead = `The ${cause}, so its runs cannot be compared with those of the solution.`;
    return { status: "differs", cause, hint: hints.build("allows", { lead }) };
  }
  const walk = new Walk(input, hints, solution);
  try {
    walk.compareSuccessors(undefined);
    await inTimeSlices(walk.traversal, () => {});
  } catch (error) {
    if (isExhaustion(error)) return { status: "limit" };
    throw error;
  }
  return walk.outcome ?? { status: walk.traversal.isComplete ? "same" : "limit" };
}

class Walk {
  readonly traversal: Traversal<State>;
  outcome: RunComparison | undefined;
  readonly #input: HintInput;
  readonly #hints: HintBuilder;
  readonly #answer: Side;
  readonly #solution: Side;
  /** The solution's state for each state of the traversal that is not expanded yet. */
  readonly #twins = new Map<number, State>();
  #bytes = 0;

  constructor(input: HintInput, hints: HintBuilder, solution: Model) {
    const claims = selectClaims(solution, undefined)
      .map((index) => present(solution.claims[index]))
      .filter((claim) => claim.kind.endsWith("invariant") && isAnsweredClaim(input.lab, solution, claim))
      .filter((claim) => hints.model.claims.some(({ name, kind }) => name === claim.name && kind === claim.kind))
      .map(({ name }) => name);
    this.#input = input;
    this.#hints = hints;
    this.#answer = new Side(hints.model, claims);
    this.#solution = new Side(solution, claims);
    this.traversal = new Traversal(this.#answer.engine.system, {
      mayContinue: () => this.#mayContinue(),
      expand: (_, id) => this.compareSuccessors(id),
    });
  }

  /** Compares the successors of a state, or without one the initial states, and queues them. */
  compareSuccessors(id: number | undefined): void {
    const [from, twin] = id === undefined ? [] : [this.traversal.state(id), present(this.#twins.get(id))];
    if (id !== undefined) this.#twins.delete(id);
    let branches = 0;
    const mayContinue = (): boolean => this.#mayContinue(++branches);
    const [own, wanted] = [this.#answer.successors(from, mayContinue), this.#solution.successors(twin, mayContinue)];
    if (this.outcome !== undefined) return;
    if (from !== undefined) for (const side of [own, wanted]) side.delete(this.#answer.keyOf(from));
    const path = (): PathState<State>[] => (id === undefined ? [] : this.traversal.path(id));
    for (const [key, missing] of wanted) {
      if (own.has(key)) continue;
      const { step, values } = this.#solution.describe(twin, missing);
      const run = this.#answer.traceOf(path());
      const after = { step, values: this.#answer.valuesFrom(this.#solution, values) };
      const hint = this.#hints.missingStep({ lead: "Your answer forbids a run that it should allow." }, run, after);
      this.outcome = { status: "differs", cause: `it forbids ${formatRun(run.states.length)} of the solution`, hint };
      return;
    }
    for (const [key, next] of own) {
      const other = wanted.get(key)?.state;
      this.outcome =
        other === undefined
          ? this.#extraStep([...path(), next])
          : this.#compareClaims([from, next.state], [twin, other], () => [...path(), next]);
      if (this.outcome !== undefined || other === undefined) return;
      const known = this.traversal.states;
      if (this.traversal.add(next.state, next.branch, id) < known) continue;
      if (!this.traversal.isOutside(known)) this.#twins.set(known, other);
      this.#bytes += BYTES_PER_STATE + BYTES_PER_CHARACTER * key.length;
    }
  }

  /** `pending`: number of states that are held beside those of the traversal. */
  #mayContinue(pending = 0): boolean {
    const { memory = Number.POSITIVE_INFINITY, maxStates = Number.POSITIVE_INFINITY } = this.#input.options;
    const hasRoom = this.#bytes + pending * BYTES_PER_STATE <= memory && this.traversal.states <= maxStates;
    if (!hasRoom || !this.#hints.hasTime()) this.outcome ??= { status: "limit" };
    return this.outcome === undefined;
  }

  #extraStep(path: readonly PathState<State>[]): RunComparison {
    const why =
      path.length === 1
        ? "State 0 should not be an initial state."
        : `The step to state ${path.length - 1} should not be enabled.`;
    const topic = { lead: "Your answer allows a run that it should forbid." };
    const hint = this.#hints.build("allows", topic, { trace: this.#answer.traceOf(path) }, [why]);
    return { status: "differs", cause: `it allows ${formatRun(path.length - 1)} that the solution forbids`, hint };
  }

  /** Compares the constraints and the student's claims along a step that both sides have. */
  #compareClaims(own: Step, other: Step, path: () => PathState<State>[]): RunComparison | undefined {
    const [answer, solution] = [this.#answer.engine, this.#solution.engine];
    const differ = (name: string, value: Truth, where: string): RunComparison => {
      const trace = this.#answer.traceOf(path());
      const [kind, verb] = value === true ? (["allows", "accepts"] as const) : (["forbids", "rejects"] as const);
      const lead = `With your answer, ${name} ${verb} the last ${where} of this run, and it should not.`;
      const claim = this.#input.result.claims.find((each) => each.name === name);
      const hint = this.#hints.build(kind, { lead, claim }, { trace });
      return { status: "differs", cause: `${name} ${verb} a ${where} that it should not`, hint };
    };
    // The traversal does not expand a state outside the answer's constraints, so they must be those of the solution.
    const isInside = isInConstraints(own[1], answer.system);
    if (isInside !== isInConstraints(other[1], solution.system)) return differ("a constraint", isInside, "state");
    for (const [index, claim] of answer.invariants.entries()) {
      const value = answer.system.invariant(index, own[1]);
      if ((value === true) === (solution.system.invariant(index, other[1]) === true)) continue;
      return differ(present(answer.model.claims[claim]).name, value, "state");
    }
    if (own[0] === undefined || other[0] === undefined) return undefined;
    for (const [index, claim] of answer.stepInvariants.entries()) {
      const value = answer.system.stepInvariant(index, own[0], own[1]);
      if ((value === true) === (solution.system.stepInvariant(index, other[0], other[1]) === true)) continue;
      return differ(present(answer.model.claims[claim]).name, value, "step");
    }
    return undefined;
  }
}

/** The states before and after a step. An initial state has none before it. */
type Step = readonly [State | undefined, State];

function formatRun(steps: number): string {
  return steps === 0 ? "an initial state" : `a run of ${pluralize(steps, "step")}`;
}
