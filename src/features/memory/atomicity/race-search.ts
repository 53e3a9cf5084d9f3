import type { RemarkEvidence } from "../../../core/contracts/remark.js";
import type { CheckVariant, QuestionContext } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult, EngineUsed, TraceStep } from "../../../core/contracts/result.js";
import { stepsOf } from "../../shared/doubts/claims.js";
import type { SizedModel } from "./split-variants.js";

/** A failure of one claim, or of an assertion. */
export interface Race extends Pick<RemarkEvidence, "claims" | "faults"> {
  /** Undefined for an assertion. */
  readonly claim: string | undefined;
  readonly steps: readonly TraceStep[];
  /** The work of the search that found it. */
  readonly work: number;
}

type EngineName = EngineUsed["name"];

/** The work of all searches together, and that of all walks. Its unit is one state of the compiled engine. */
const BUDGET = 80_000;
const MIN_WORK_OF_SEARCH = 5000;
const MAX_WORK_OF_SEARCH = 50_000;
const MAX_WORK_BEFORE_COMPILING = 12_000;
const WORK = { generated: { expression: 12, state: 1 }, reference: { expression: 0, state: 50 } };
const WORK_OF_START = 2000;
const STEPS_PER_STATE = 8;
/** Up to this size of the model, the interpreter is likely to finish before a variant would be compiled. */
const MAX_INTERPRETED_STATES = 100;
/** The `Walk.work` for one variant in the compiled engine. It takes about as long as a search. */
const WORK_OF_WALKS = 250_000;
const STEPS_PER_WALK = 1000;

export function isTiny({ engine, counts, symmetry }: CheckResult): boolean {
  return engine.name === "generated" && symmetry === undefined && counts.states <= MAX_INTERPRETED_STATES;
}

/** Searches models with split steps, on one budget. */
export class RaceSearch {
  /** True if the latest breadth-first search has missed states. */
  #isCutOff = false;
  /** True if the first model was too large for such a search. All further ones get only random walks. */
  isWalking = false;
  readonly #context: QuestionContext;
  readonly #check: CheckVariant;
  readonly #engine: EngineName;
  #isTiny: boolean;
  #left = BUDGET;
  #latestWork = 0;

  constructor(check: CheckVariant, first: CheckResult, context: QuestionContext) {
    this.#context = context;
    this.#check = check;
    this.#engine = first.engine.name;
    this.#isTiny = isTiny(first);
  }

  /** True if the budget is likely to last for a search that finds this race again. */
  mayRepeat({ work }: Race): boolean {
    return this.#left >= work;
  }

  /** Returns a race only if a plain check of the model would end with it. */
  async findFirst(variant: SizedModel, claims: readonly string[]): Promise<Race | undefined> {
    return raceIn(await this.#search(variant, claims, false), this.#latestWork);
  }

  /** Returns false if the budget does not last to find one. */
  async hasDeadlock(variant: SizedModel): Promise<boolean> {
    if (this.#left <= 0) return false;
    const isStuck = ({ claims }: CheckResult): boolean =>
      claims.some(({ kind, status }) => kind === "deadlock" && status === "fails");
    const found = await this.#search(variant, [], false);
    return isStuck(found) || (found.faults.length > 0 && isStuck(await this.#search(variant, [], true)));
  }

  /** Like `findAny`, but takes random walks if the search is cut off. They reach the deep races of many processes. */
  async findAtAnyDepth(variant: SizedModel | undefined, claims: readonly string[]): Promise<Race | undefined> {
    const race = await this.findAny(variant, claims);
    if (race !== undefined || !this.#isCutOff) return race;
    this.isWalking = true;
    // A walk interrupts nearly every step, so it takes further walks to find the cause of its race.
    this.#left = BUDGET;
    return this.findAny(variant, claims);
  }

  /** Also looks behind other errors. */
  async findAny(variant: SizedModel | undefined, claims: readonly string[]): Promise<Race | undefined> {
    if (variant === undefined) return undefined;
    const search = (mayContinue: boolean): Promise<RemarkEvidence> =>
      this.isWalking ? this.#walk(variant, claims, mayContinue) : this.#search(variant, claims, mayContinue);
    const found = await search(false);
    const race = raceIn(found, this.#latestWork);
    if (race !== undefined || found.faults.length === 0 || this.#left < this.#latestWork) return race;
    return raceIn(await search(true), this.#latestWork);
  }

  async #walk({ model, size }: SizedModel, claims: readonly string[], mayContinue: boolean): Promise<RemarkEvidence> {
    const { signal, simulate } = this.#context;
    const seconds = this.#context.secondsLeft();
    if (signal?.aborted || (seconds ?? Infinity) <= 0) return { claims: [], faults: [] };
    const engine = this.#engine;
    const work = WORK[engine];
    const walks = { runs: Infinity, steps: STEPS_PER_WALK, maxWork: WORK_OF_WALKS / work.state, mix: true };
    // To shorten a trace would take several times as long as to find it.
    const found = await simulate(model, {
      ...walks,
      seconds,
      claims,
      engine,
      isEndedByViolation: !mayContinue,
      described: "unshortened",
    });
    this.#latestWork = WORK_OF_START + work.expression * size + work.state * found.steps;
    this.#left -= this.#latestWork;
    return found;
  }

  async #search(variant: SizedModel, claims: readonly string[], mayContinue: boolean): Promise<CheckResult> {
    const engine = this.#isTiny ? "reference" : this.#engine;
    const work = WORK[engine];
    const start = WORK_OF_START + work.expression * variant.size;
    const rest = Math.max(this.#left - start, MIN_WORK_OF_SEARCH);
    const allowed = Math.min(rest, this.#isTiny ? MAX_WORK_BEFORE_COMPILING : MAX_WORK_OF_SEARCH);
    const maxStates = Math.ceil(allowed / work.state);
    const limits = { maxStates, maxSteps: STEPS_PER_STATE * maxStates, continue: mayContinue };
    const { model } = variant;
    const found = await this.#check(model, claims, { ...limits, engine, workers: 1, reduce: false, log: undefined });
    const { states, steps } = found.counts;
    this.#latestWork = start + work.state * Math.max(states, steps / STEPS_PER_STATE);
    this.#left -= this.#latestWork;
    const isAtLimit = found.cut?.kind === "max-states" || steps > limits.maxSteps;
    this.#isCutOff = !found.exact;
    if (found.cut !== undefined && !isAtLimit) this.#left = 0;
    if (!this.#isTiny || !isAtLimit || this.#left <= 0 || raceIn(found, this.#latestWork) !== undefined) return found;
    this.#isTiny = false;
    return this.#search(variant, claims, mayContinue);
  }
}

function raceIn({ claims, faults }: RemarkEvidence, work: number): Race | undefined {
  const failed = claims.find(({ kind, status }) => status === "fails" && kind !== "deadlock");
  if (failed?.trace) return { claim: failed.name, steps: stepsOf(failed), claims: [failed], faults: [], work };
  const assertion = faults.find(({ fault }) => fault.kind === "assert");
  if (assertion?.step === undefined) return undefined;
  return { claim: undefined, steps: stepsOf(assertion), claims: [], faults: [assertion], work };
}
