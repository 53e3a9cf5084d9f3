import { checkClaims, type InternalOptions } from "../../check/check.js";
import { asUnsupported } from "../../engine/abi/unsupported.js";
import type { Outline } from "../../engine/outline.js";
import type { CheckResult } from "../../engine/result.js";
import type { Fault } from "../../engine/transition-system.js";
import { grantProvedBySearch } from "../check/grant-proved.js";
import type { Deadline } from "../deadline.js";
import type { ProofVerdict } from "../result.js";
import { spend } from "../work.js";
import { type Budget, limitsOf, measureGrowth, type Probe, type Turn } from "./budget.js";

/** Stands for the absence of errors among the names of claims. */
export const ERRORS = "";

/** The interpreter visits this many times fewer states than compiled code. */
const INTERPRETER_FACTOR = 40;

/** A model that has all the behaviours that a proof by induction covers. */
export interface Unbounded {
  readonly model: Outline;
  /** The same model, but with an error wherever `model` takes one of several values that the language allows. */
  readonly strict?: Outline | undefined;
  /** True if the model as written has a bound. */
  readonly wasBounded: boolean;
  readonly probe: Probe;
  /** True for an error of the engine that the spec does not have. */
  isLimit(fault: Fault): boolean;
}

/** Decides claims by visiting all states, with the engines of a check. */
export class CompleteSearch {
  /** By the name of a claim, or `ERRORS`. None is `undecided`. */
  readonly verdicts = new Map<string, ProofVerdict>();
  /** True if a larger budget would decide no more. */
  isFinished = false;
  /** A guess from the last turn, which only chooses the next budget. */
  #isLikelyInfinite = false;
  #unbounded: Unbounded | undefined;
  readonly #turns = new Set<Turn>();

  constructor(
    private readonly claims: readonly string[],
    private readonly prepare: () => Unbounded,
  ) {}

  isDue(turn: Turn): boolean {
    return this.#budgetOf(turn) !== undefined;
  }

  #budgetOf(turn: Turn): Budget | undefined {
    if (this.isFinished || this.#turns.has(turn)) return undefined;
    return this.#isLikelyInfinite ? turn.ifInfinite : turn.budget;
  }

  /** Each turn starts from the initial states. It keeps its verdicts if the time runs out. */
  async run(turn: Turn, deadline: Deadline): Promise<void> {
    const budget = this.#budgetOf(turn);
    if (budget === undefined) return;
    this.#turns.add(turn);
    this.#unbounded ??= this.prepare();
    const { model, strict = model, wasBounded, probe, isLimit } = this.#unbounded;
    const limits = limitsOf(budget, probe, deadline);
    this.#isLikelyInfinite = true;
    if (limits === undefined) return;

    const search = async (searched: Outline, claims: readonly string[]): Promise<CheckResult> => {
      deadline.throwIfOutOfTime();
      const result = await checkUntil(deadline, searched, { ...limits.options, resident: measureGrowth(), claims });
      spend("compilation");
      // The counts at a limit of memory can differ between runs.
      spend("compiledStep", limits.stepsPerState * (result.cut ? limits.options.maxStates : result.counts.states));
      return result;
    };
    const open = () => this.claims.filter((name) => !this.verdicts.has(name));
    const proving = await dropFailing(open(), (claims) => search(strict, claims));
    for (const name of [...proving.claims, ERRORS]) {
      const verdict = grantProvedBySearch(proving.result, name === ERRORS ? [] : [name]);
      if (verdict !== undefined) this.verdicts.set(name, verdict);
    }
    const isAsWritten = strict === model || proving.failures.size === 0;
    const { result, failures } = isAsWritten ? proving : await dropFailing(open(), (claims) => search(model, claims));
    for (const [name, verdict] of failures)
      if (!(verdict.fault && isLimit(verdict.fault.fault))) this.verdicts.set(name, verdict);
    const isGrowing = result.notes?.some(({ kind }) => kind === "variable grows") ?? false;
    this.#isLikelyInfinite = wasBounded || isGrowing || result.cut?.kind === "max-depth";
    this.isFinished = result.cut === undefined && proving.result.cut === undefined;
  }
}

/** Searches again without each claim that fails, until none does or a step has an error. */
async function dropFailing(given: readonly string[], search: (claims: readonly string[]) => Promise<CheckResult>) {
  const failures = new Map<string, ProofVerdict>();
  for (;;) {
    const claims = given.filter((name) => !failures.has(name));
    const result = await search(claims);
    for (const { name, status, trace, why, reason } of result.claims)
      if (status === "fails" && trace !== undefined) failures.set(name, { status, trace, why, reason });
    for (const fault of result.faults) {
      const claim = result.claims.find(({ kind, name }) => fault.during === `${kind} ${name}`);
      failures.set(claim?.name ?? ERRORS, { status: "fails", trace: fault.trace, fault });
    }
    if (failures.has(ERRORS) || !claims.some((name) => failures.has(name))) return { claims, result, failures };
  }
}

async function checkUntil(
  { stopTime }: Deadline,
  model: Outline,
  given: InternalOptions & { readonly maxStates: number },
): Promise<CheckResult> {
  const options = { ...given, symmetry: false, reduce: false, seconds: (stopTime - performance.now()) / 1000 };
  try {
    return await checkClaims(model, { ...options, engine: "generated" });
  } catch (error) {
    if (asUnsupported(error) === undefined) throw error;
    const maxStates = Math.ceil(options.maxStates / INTERPRETER_FACTOR);
    return checkClaims(model, { ...options, maxStates, engine: "reference" });
  }
}
