import { checkClaims } from "../../../check/check-claims.js";
import type { InternalOptions } from "../../../check/options.js";
import { isFaultOf } from "../../../core/base/claims.js";
import { present } from "../../../core/base/present.js";
import { isGrowth } from "../../../core/contracts/note.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { CheckResult, Trace } from "../../../core/contracts/result.js";
import type { Fault } from "../../../core/contracts/transition-system.js";
import { grantProvedBySearch } from "../check/grant-proved.js";
import type { Deadline } from "../deadline.js";
import { checkUntil as checkWithAnyEngine } from "../refute/breadth.js";
import type { ProofVerdict, SmallSearch } from "../result.js";
import { spend } from "../work.js";
import { limitsOf, measureGrowth, type Probe, type Turn } from "./budget.js";
import { type Case, searchCases } from "./cases.js";
import { smallSearchOf } from "./small-search.js";

/** Stands for the absence of errors among the names of claims. */
export const ERRORS = "";

/** No case is started after this multiple of the budget. */
const CASES_FACTOR = 4;

/** A model that has all the behaviours that a proof by induction covers. */
export interface Unbounded {
  readonly model: Outline;
  /** Each evaluates fewer of the values that nothing reads, and stands in if the one before it stops at a limit. */
  readonly lazier?: readonly (() => Outline)[];
  /** Present if `model` may take one of several values that the language allows. It can then only refute. */
  readonly strict?: Case | undefined;
  /** True if the model as written has a bound. */
  readonly wasBounded: boolean;
  readonly probe: Probe;
  /** True for an error of the engine that the spec does not have. */
  isLimit(fault: Fault): boolean;
  /** True if such an error may be the reason why a trace violates a claim. */
  isDoubtful?(claim: string, trace: Trace, hasNoErrors?: boolean): boolean;
  /**
   * Returns the name of the `progress` block of a premise. A limit in a condition of fairness is an error of only one
   * premise, where an earlier error can hide it. In the others it disables a step, so they may hold although false.
   */
  blockOf?(claim: string): string | undefined;
}

/** Decides claims by visiting all states, with the engines of a check. */
export class CompleteSearch {
  /** By the name of a claim, or `ERRORS`. None is `undecided`. */
  readonly verdicts = new Map<string, ProofVerdict>();
  /** True if a larger budget would decide no more, except by searching more cases. */
  isFinished = false;
  /** True if the last turn gave up on the cases of the choices. */
  hasTooManyCases = false;
  /** The findings of the first turn that has visited all states of a model without cases. */
  smallSearch: SmallSearch | undefined;
  /** A guess from the last turn, which only chooses the next budget. */
  #isLikelyInfinite = false;
  #unbounded: Unbounded | undefined;
  readonly #turns = new Set<Turn>();

  constructor(
    private claims: readonly string[],
    private readonly prepare: (claims: readonly string[]) => Unbounded,
  ) {}

  /** Adds claims. If one is new, all turns are due again. */
  add(claims: readonly string[]): void {
    if (claims.every((name) => this.claims.includes(name))) return;
    this.claims = [...new Set([...this.claims, ...claims])];
    this.#unbounded = undefined;
    this.#turns.clear();
    this.isFinished = false;
  }

  isDue(turn: Turn): boolean {
    return (!this.isFinished || this.hasTooManyCases) && !this.#turns.has(turn);
  }

  /** Each turn starts from the initial states. It keeps its verdicts if the time runs out. */
  async run(turn: Turn, deadline: Deadline): Promise<void> {
    const budget = (this.#isLikelyInfinite && turn.ifInfinite) || turn.budget;
    this.#turns.add(turn);
    this.#unbounded ??= this.prepare(this.claims);
    const { model, lazier = [], strict, wasBounded, probe, isLimit, isDoubtful, blockOf } = this.#unbounded;
    const limits = limitsOf(budget, probe, deadline);
    this.#isLikelyInfinite = true;
    if (limits === undefined) return;

    const search = async (searched: Outline, claims: readonly string[]): Promise<CheckResult> => {
      deadline.throwIfOutOfTime();
      const result = await checkUntil(deadline, searched, { ...limits.options, ...measureGrowth(), claims });
      spend("compilation");
      // The counts at a limit of memory can differ between runs.
      spend("compiledStep", limits.stepsPerState * (result.cut ? limits.options.maxStates : result.counts.states));
      return result;
    };
    const open = () => this.claims.filter((name) => !this.verdicts.has(name));
    const asWritten = async (claims: readonly string[]) => {
      let result = await search(model, claims);
      const isAtLimit = ({ faults, gaps = [] }: CheckResult): boolean =>
        faults.some(({ fault }) => isLimit(fault)) || gaps.some(({ code }) => code === "limit");
      for (const next of lazier) if (isAtLimit(result)) result = await search(next(), claims);
      return [result];
    };
    const forCases = deadline.renewed(CASES_FACTOR * budget.seconds);
    let hasTooManyCases = false;
    const proving = await dropFailing(open(), async (claims) => {
      if (strict === undefined) return asWritten(claims);
      const cases = await searchCases(strict, (each) => search(each, claims), budget.seconds, forCases);
      hasTooManyCases ||= cases.areTooMany;
      if (!allHold(cases.results)) return cases.results;
      // The cases skip the values that nothing reads, but an error in one still counts.
      const written = await asWritten(claims);
      return allHold(written) ? cases.results : written;
    });
    this.hasTooManyCases = hasTooManyCases;
    if (strict === undefined) this.smallSearch ??= smallSearchOf(proving.result, []);
    const faultyBlocks = [...proving.failures].flatMap(([name, { fault }]) => (fault && blockOf?.(name)) ?? []);
    for (const name of [...proving.claims, ERRORS]) {
      if (faultyBlocks.some((block) => block === blockOf?.(name))) continue;
      const verdict = grantProvedBySearch(proving.results, name === ERRORS ? [] : [name]);
      if (verdict !== undefined) this.verdicts.set(name, verdict);
    }
    const isAsWritten = strict === undefined || proving.failures.size === 0;
    const { result, failures } = isAsWritten ? proving : await dropFailing(open(), asWritten);
    const hasNoErrors = this.verdicts.get(ERRORS)?.status === "proved";
    for (const [name, verdict] of failures) {
      if (verdict.fault && isLimit(verdict.fault.fault)) continue;
      if (name === ERRORS || !isDoubtful?.(name, present(verdict.trace), hasNoErrors)) this.verdicts.set(name, verdict);
    }
    this.#isLikelyInfinite = wasBounded || seemsInfinite(result);
    this.isFinished = result.cut === undefined && proving.result.cut === undefined;
  }
}

function allHold(results: readonly CheckResult[]): boolean {
  return results.every(({ status }) => status === "holds");
}

export function seemsInfinite({ remarks, cut }: CheckResult): boolean {
  return cut?.kind === "max-depth" || remarks.some(isGrowth);
}

/** Searches again without each claim that fails, until none does or a step has an error. */
async function dropFailing(
  given: readonly string[],
  search: (claims: readonly string[]) => Promise<readonly CheckResult[]>,
) {
  const failures = new Map<string, ProofVerdict>();
  for (;;) {
    const claims = given.filter((name) => !failures.has(name));
    const results = await search(claims);
    const result = present(results[0]);
    for (const { name, status, trace, why, reason } of result.claims)
      if (status === "fails" && trace !== undefined) failures.set(name, { status, trace, why, reason });
    for (const fault of result.faults) {
      const claim = result.claims.find((each) => isFaultOf(fault, each));
      failures.set(claim?.name ?? ERRORS, { status: "fails", trace: fault.trace, fault });
    }
    if (failures.has(ERRORS) || !claims.some((name) => failures.has(name)))
      return { claims, result, results, failures };
  }
}

export function checkUntil(
  deadline: Deadline,
  model: Outline,
  given: InternalOptions & { readonly maxStates: number },
  check = checkClaims,
): Promise<CheckResult> {
  return checkWithAnyEngine(deadline, model, { ...given, symmetry: false, reduce: false }, check);
}
