import { faultPlace } from "../../../../core/base/claims.js";
import { present } from "../../../../core/base/present.js";
import type { Engine } from "../../../../core/contracts/engine.js";
import type { FaultResult, Trace, TraceState, TraceStep } from "../../../../core/contracts/result.js";
import { type Fault, resultOrFault, type Truth } from "../../../../core/contracts/transition-system.js";
import { toDatum } from "../../../../core/model/values/datum.js";
import { faultResult } from "../../../../core/verdict/trace.js";
import { tla } from "../../../../features/assembly/tla/language.js";
import type { Spec } from "../../../../tla/core.js";
import { explainClaim } from "../../../../tla/engine/engine.js";
import { modelOf } from "../../../../tla/engine/model.js";
import type { State } from "../../../../tla/engine/state.js";
import { omittedStates } from "../../concrete/omitted-states.js";
import type { ProofVerdict } from "../../result.js";
import type { Translation } from "../translate/translation.js";
import { listingsFor, seekBranch } from "./branches.js";
import type { Strays } from "./images.js";
import { isLimit, Original, type Reader } from "./original.js";

const MAX_VISITS = 5_000_000;
/** Of a longer trace, only the last states are described. */
const [MAX_DESCRIBED, LAST_STATES] = [20_000, 100];

/** Thrown if the evaluator does not confirm a trace. The message is a clause. */
export class NotReplayed extends Error {
  constructor(what: string, fault?: Fault | false) {
    super(fault ? `${what}: ${fault.message}` : what);
  }
}

function numbersIn(data: unknown): number[] {
  if (typeof data === "number") return [data];
  return typeof data === "object" && data !== null ? Object.values(data).flatMap(numbersIn) : [];
}

/** Follows a trace of the translation in the evaluator. */
export class Replay {
  readonly original: Original;
  readonly trace: Trace;
  readonly #engine: Engine<State>;
  readonly #length: number;
  readonly #slots: ReadonlyMap<string, number>;

  /** Checks the assumptions, the initial state and each step. */
  constructor(
    readonly spec: Spec,
    translation: Translation,
    readonly constants: Reader,
    readonly given: Trace,
    readonly strays: Strays,
    readonly isEager = false,
  ) {
    this.original = new Original(spec, translation, constants, "steps", strays, isEager);
    this.#slots = new Map(given.variables.map(({ name }, slot) => [name, slot]));
    this.#length = (given.omitted ?? 0) + given.states.length;
    this.#checkAssumptions();
    this.#engine = tla.engine({ ...modelOf(this.original.machine), language: tla }, []);
    this.trace = this.#follow();
  }

  #checkAssumptions(): void {
    const { spec, evaluator } = this.original.machine;
    for (const { expr } of spec.assumptions) {
      this.original.loops.begin({ visits: MAX_VISITS, partial: "choices" });
      const truth = resultOrFault(evaluator.truth(evaluator.term(expr)));
      const text = spec.source.slice(expr.span).replace(/\s+/g, " ");
      if (truth !== true)
        throw new NotReplayed(`its constants ${truth ? "may " : ""}violate \`ASSUME ${text}\``, truth);
    }
  }

  #stateAt(index: number, original = this.original): State {
    const { states, omitted = 0 } = this.given;
    const values = states[index - omitted]?.values ?? omittedStates.get(states)?.[index]?.values.map(toDatum);
    const image = original.imageOf(
      (id) => values?.[this.#slots.get(id) ?? -1],
      (datum) => datum ?? null,
    );
    if (typeof image !== "string") return image;
    const what =
      image === "overflow" ? "a number beyond the 32 bits of the evaluator" : "a value of an unexpected kind";
    throw new NotReplayed(`its state ${index + 1} has ${what}`);
  }

  #listings(states: readonly (State | undefined)[], hints: unknown, original = this.original) {
    const known = states.filter((state) => state !== undefined);
    return listingsFor(original, known, [...new Set(numbersIn(hints))], MAX_VISITS);
  }

  #follow(): Trace {
    const { states: given, omitted: undescribed = 0, arbitrary } = this.given;
    const omitted = given.length > MAX_DESCRIBED ? this.#length - LAST_STATES : undescribed;
    const engine = this.#engine;
    const states: TraceState[] = [];
    let before: State | undefined;
    for (let index = 0; index < this.#length; index++) {
      const [state, hint] = [this.#stateAt(index), given[index - undescribed]?.step];
      const listings = this.#listings([state, before], hint && [hint.arguments, hint.bindings]);
      const { branch, fault } =
        arbitrary && index === 0 ? { branch: 0 } : seekBranch(this.original, before, state, listings);
      if (branch === undefined)
        throw new NotReplayed(`the evaluator does not find its ${before ? `step ${index}` : "initial state"}`, fault);
      if (index >= omitted) {
        this.original.loops.renew();
        const step = before && index > omitted ? engine.describeStep(before, branch) : undefined;
        const after = this.spec.alias && index + 1 < this.#length ? this.#stateAt(index + 1) : undefined;
        states.push({ step, values: engine.values(state), shows: engine.shows(state, after) });
      }
      before = state;
    }
    const { variables } = engine;
    return { language: "tla", states, variables, ...(arbitrary && { arbitrary }), ...(omitted > 0 && { omitted }) };
  }

  /** Returns the error of a step out of the last state, or that of `Init` if there is no state. */
  error(hint: TraceStep | undefined): FaultResult {
    const state = this.#length > 0 ? this.#stateAt(this.#length - 1) : undefined;
    const listings = this.#listings([state], [hint?.arguments, hint?.bindings]);
    const { branch, fault } = seekBranch(this.original, state, "error", listings);
    if (branch === undefined) throw new NotReplayed("the evaluator finds no error at its end", fault);
    this.original.loops.renew();
    const during = state ? ({ kind: "step", transition: 0, branch } as const) : ({ kind: "init" } as const);
    const path = state ? [{ state, branch: 0 }] : [];
    return { ...faultResult(this.#engine, { fault: present(fault), during }, path), trace: this.trace };
  }

  /** Returns why a claim is false at the end, or its error. `hints` are data with likely witnesses. */
  violation(id: string, hints: unknown): Pick<ProofVerdict, "why" | "fault"> {
    const { spec, constants, strays, isEager } = this;
    const original = new Original(spec, this.original.translation, constants, "violations", strays, isEager);
    const index = original.claimOf(id);
    const claim = original.machine.claims[index];
    if (claim === undefined) throw new NotReplayed("it violates no claim of the spec");
    const last = this.#stateAt(this.#length - 1, original);
    const before = this.#length > 1 ? this.#stateAt(this.#length - 2, original) : last;
    const [state, after] = claim.part === "step" ? [before, last] : [last];
    let limit: Fault | undefined;
    for (const listing of this.#listings([last, before], hints, original)) {
      original.loops.begin(listing);
      if (this.given.arbitrary && !after && before !== last && original.truthOf(index, before) === false) break;
      const truth: Truth = original.truthOf(index, state, after);
      original.loops.renew();
      if (truth === false) return { why: explainClaim(original.machine, index, state, after) };
      if (truth === true) continue;
      // As in `seekBranch`, no error may follow from a missed witness.
      original.loops.begin({ ...listing, partial: "none" });
      const fault = original.truthOf(index, state, after);
      if (typeof fault === "boolean") continue;
      if (!isLimit(fault)) return { fault: { fault, ...faultPlace(claim), step: undefined, trace: this.trace } };
      limit = fault;
    }
    throw new NotReplayed(`the evaluator does not find \`${claim.name}\` false at its end`, limit);
  }
}
