import type { Outline } from "../../engine/outline.js";
import type { RemarkEvidence } from "../../engine/remark.js";
import type { CheckResult, EngineUsed, Trace, TraceStep } from "../../engine/result.js";
import type { CheckVariant } from "../variant-search.js";

/** A failure of one claim, or of an assertion. */
export interface Race extends Pick<RemarkEvidence, "claims" | "faults"> {
  /** Undefined for an assertion. */
  readonly claim: string | undefined;
  readonly steps: readonly TraceStep[];
}

type EngineName = EngineUsed["name"];

/** The work of all searches together. Its unit is one state of the compiled engine. */
const BUDGET = 120_000;
const MAX_WORK_OF_SEARCH = 50_000;
const MAX_WORK_BEFORE_COMPILING = 12_000;
const WORK = { generated: { start: 20_000, state: 1 }, reference: { start: 2000, state: 50 } };
const STEPS_PER_STATE = 8;
/** Up to this size of the model, the interpreter is likely to finish before a variant would be compiled. */
const MAX_INTERPRETED_STATES = 100;

/** Searches models with split steps, on one budget. */
export class RaceSearch {
  readonly #check: CheckVariant;
  readonly #engine: EngineName;
  #isTiny: boolean;
  #left = BUDGET;
  #latestWork = 0;

  constructor(check: CheckVariant, { engine, counts, symmetry }: CheckResult) {
    this.#check = check;
    this.#engine = engine.name;
    this.#isTiny = engine.name === "generated" && symmetry === undefined && counts.states <= MAX_INTERPRETED_STATES;
  }

  /** True if the budget is likely to last for one more search after the next. */
  get hasSpareWork(): boolean {
    return this.#left > 2 * this.#latestWork;
  }

  /** Returns a race only if a plain check of the model would end with it. */
  async findFirst(model: Outline, claims: readonly string[]): Promise<Race | undefined> {
    return this.#left <= 0 ? undefined : raceIn(await this.#search(model, claims, false));
  }

  /** Also looks behind other errors. */
  async findAny(model: Outline | undefined, claims: readonly string[]): Promise<Race | undefined> {
    if (model === undefined) return undefined;
    const found = await this.#search(model, claims, false);
    const race = raceIn(found);
    if (race !== undefined || found.faults.length === 0 || this.#left <= 0) return race;
    return raceIn(await this.#search(model, claims, true));
  }

  async #search(model: Outline, claims: readonly string[], mayContinue: boolean): Promise<CheckResult> {
    const engine = this.#isTiny ? "reference" : this.#engine;
    const work = WORK[engine];
    const allowed = Math.min(this.#left, this.#isTiny ? MAX_WORK_BEFORE_COMPILING : MAX_WORK_OF_SEARCH);
    const maxStates = Math.ceil(allowed / work.state);
    const limits = { maxStates, maxSteps: STEPS_PER_STATE * maxStates, continue: mayContinue };
    const found = await this.#check(model, claims, { ...limits, engine, workers: 1, reduce: false, log: undefined });
    const { states, steps } = found.counts;
    this.#latestWork = work.start + work.state * Math.max(states, steps / STEPS_PER_STATE);
    this.#left -= this.#latestWork;
    const isAtLimit = found.cut?.kind === "max-states" || steps > limits.maxSteps;
    if (found.cut !== undefined && !isAtLimit) this.#left = 0;
    if (!this.#isTiny || !isAtLimit || this.#left <= 0 || raceIn(found) !== undefined) return found;
    this.#isTiny = false;
    return this.#search(model, claims, mayContinue);
  }
}

function raceIn({ claims, faults }: CheckResult): Race | undefined {
  const failed = claims.find(({ kind, status }) => status === "fails" && kind !== "deadlock");
  if (failed?.trace) return { claim: failed.name, steps: stepsOf(failed.trace), claims: [failed], faults: [] };
  const assertion = faults.find(({ fault }) => fault.kind === "assert");
  if (assertion?.step === undefined) return undefined;
  return { claim: undefined, steps: [...stepsOf(assertion.trace), assertion.step], claims: [], faults: [assertion] };
}

function stepsOf({ states }: Trace): TraceStep[] {
  return states.flatMap(({ step }) => step ?? []);
}
