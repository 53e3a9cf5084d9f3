import { present } from "../../core/base/present.js";
import type { Engine } from "../../core/contracts/engine.js";
import type {
  CheckResult,
  Choices,
  ClaimResult,
  Explanation,
  Failing,
  FaultResult,
  Loop,
  Trace,
  TraceState,
  TraceStep,
} from "../../core/contracts/result.js";
import { stepTo } from "../../core/search/path.js";
import { mapEvidence } from "../outcome/carry-remarks.js";
import { findIdleActors } from "../outcome/idle-actors.js";
import { cycleOf } from "../outcome/loop-survey.js";

/** A trace of the original model, with its states. */
interface Replayed<S> {
  readonly trace: Trace;
  readonly states: readonly S[];
}

/**
 * Replays the traces of a reduced model on the original, so that they show the real values of dead locals. Both
 * models have the same initial states. Explanations stay, because they quote only what is read.
 */
export class RealTraces<S> {
  readonly #engine: Engine<S>;
  readonly #branches: WeakMap<TraceStep, number>;

  /** @param branches for each step of the reduced traces, the index of its branch in `engine` */
  constructor(engine: Engine<S>, branches: WeakMap<TraceStep, number>) {
    this.#engine = engine;
    this.#branches = branches;
  }

  resultOf(result: CheckResult): CheckResult {
    this.#engine.setReplaying?.(true);
    try {
      return {
        ...mapEvidence(result, (evidence) => this.#failuresOf(evidence)),
        ...this.#failuresOf(result),
        constraints: result.constraints.map((each) => ({
          ...each,
          example: each.example && this.#replay(each.example).trace,
        })),
      };
    } finally {
      this.#engine.setReplaying?.(false);
    }
  }

  #failuresOf({ claims, faults }: Pick<CheckResult, "claims" | "faults">) {
    return { claims: claims.map((claim) => this.#claimOf(claim)), faults: faults.map((fault) => this.#faultOf(fault)) };
  }

  #claimOf(claim: ClaimResult): ClaimResult {
    if (claim.trace === undefined) return claim;
    const { trace: real, states } = this.#replay(claim.trace);
    const cycle = cycleOf(real, (at) => present(states[at]));
    const loop = real.loop?.idle && { ...real.loop, ...findIdleActors(this.#engine, cycle, claim.why) };
    const trace = { ...real, ...(loop && { loop }) };
    const why = claim.why && explanationFor(trace, claim.why);
    return { ...claim, trace, why, ...(claim.choices && { choices: this.#choicesOf(claim.choices, states) }) };
  }

  #faultOf(fault: FaultResult): FaultResult {
    const { trace, states } = this.#replay(fault.trace);
    const step = fault.step && this.#describe(present(states.at(-1)), fault.step);
    return { ...fault, trace, step, ...(fault.choices && { choices: this.#choicesOf(fault.choices, states) }) };
  }

  #choicesOf(choices: Choices, path: readonly S[]): Choices {
    const states = choices.states.map((here, at) => {
      const state = present(path[at]);
      const others = here.others.map((other) => ({
        ...other,
        step: this.#describe(state, other.step),
        ...(other.values && { values: this.#engine.values(this.#take(state, other.step)) }),
      }));
      return { ...here, others };
    });
    return { ...choices, states };
  }

  #replay(reduced: Trace): Replayed<S> {
    const rows = [...reduced.states];
    const states: S[] = [];
    for (const { step, values } of rows)
      states.push(step === undefined ? this.#engine.stateOf(values) : this.#take(present(states.at(-1)), step));
    const loop = reduced.loop?.back && this.#closeLoop(reduced.loop, rows, states);
    const described = rows.map((row, at): TraceState => {
      const state = present(states[at]);
      const shows = this.#engine.shows(state, states[at + 1]);
      return {
        ...row,
        step: row.step && this.#describe(present(states[at - 1]), row.step),
        values: this.#engine.values(state),
        // The variables of a mapped state follow the lines of the spec.
        shows: [...shows, ...row.shows.slice(shows.length)],
      };
    });
    const trace = { ...reduced, states: described, ...(loop && { loop }) };
    if (!loop) return { trace, states };
    const fairness = loop.fairness.map((each) =>
      each.state === undefined ? each : { ...each, state: indexInLoop(each.state, trace) },
    );
    return { trace: { ...trace, loop: { ...loop, fairness } }, states };
  }

  /**
   * Extends `rows` and `states` along a loop until a real state repeats. That takes at most one more iteration, because
   * each iteration assigns the same values.
   */
  #closeLoop({ seen, ...loop }: Loop, rows: TraceState[], states: S[]): Loop {
    const { seen: _, ...first } = present(rows[loop.start]);
    const arrival: TraceState = { ...first, step: loop.back, ...(seen && { seen }) };
    for (const [shift, row] of [arrival, ...rows.slice(loop.start + 1), arrival].entries()) {
      const [last, step, start] = [present(states.at(-1)), present(row.step), loop.start + shift];
      const next = this.#take(last, step);
      if (this.#engine.system.equals(next, present(states[start])))
        return { ...loop, start, back: this.#describe(last, step), ...(row.seen && { seen: row.seen }) };
      rows.push(row);
      states.push(next);
    }
    throw new Error("internal error: a loop of the reduced model is no loop of the spec");
  }

  #take(state: S, step: TraceStep): S {
    const end = stepTo(this.#engine.system, state, present(this.#branches.get(step)));
    if (end === undefined || "fault" in end) throw new Error("internal error: a step that only the reduced model has");
    return end.state;
  }

  #describe(state: S, step: TraceStep): TraceStep {
    return this.#engine.describeStep(state, present(this.#branches.get(step)));
  }
}

/** Returns the index of a state of the reduced loop in the real loop, which may start later. */
function indexInLoop(index: number, { loop, states }: Trace): number {
  return loop === undefined || index >= loop.start ? index : index + states.length - loop.start;
}

/** Moves what an explanation says about later iterations into the real loop. */
function explanationFor(trace: Trace, why: Explanation): Explanation {
  let { partsOf } = why;
  const failing = why.failing?.map((each): Failing => {
    if (!("state" in each)) return each;
    const isLater = each.again || each.kind.startsWith("false again") || ("from" in each && each.from > each.state);
    const state = isLater ? indexInLoop(each.state, trace) : each.state;
    if (state === each.state) return each;
    if (partsOf?.state === each.state) partsOf = { ...partsOf, state };
    const { again, ...rest } = each;
    return { ...rest, state, ...(again && "from" in each && { from: indexInLoop(each.from, trace) }) };
  });
  return { ...why, ...(failing && { failing }), ...(partsOf && { partsOf }) };
}
