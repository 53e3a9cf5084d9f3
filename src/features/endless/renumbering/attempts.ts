import { searchToEnd } from "../../../check/check-claims.js";
import type { Clock } from "../../../check/clock.js";
import { type Beside, searchBeside } from "../../../check/further/search-beside.js";
import type { Check, Options, Request, Role, Session } from "../../../check/options.js";
import type { InPause, PausedSearch, SearchSize } from "../../../check/running/pauses.js";
import { asUnsupported } from "../../../core/contracts/language/unsupported.js";
import type { Stage, StampVariant } from "../../../core/contracts/language.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { CheckResult, ClaimResult } from "../../../core/contracts/result.js";
import { claimOf } from "../../../core/verdict/claim-outcome.js";
import { listRows, type Renumbered, Trial } from "./trial.js";

type RealSearch = SearchSize & Pick<PausedSearch, "log">;

/** What one attempt may do. */
export type Allowance = Pick<Stage, "budget" | "effort" | "isProofLast"> &
  Pick<Request & Role & Session, "continue" | "seconds" | "signal" | "stepsPerTurn"> & { readonly inPause?: InPause };

/** For each state of a budget. A deep and narrow search has a collection or another number that grows. */
const PER_STATE = { steps: 16, depth: 1 / 4 };

/** The searches that renumbering adds to a check. Checkpoints have their results, but not their states. */
export class Attempts {
  /** The attempt with which a pause has ended the real search. */
  decisive: Renumbered | undefined;
  /** An attempt that has decided some claims. The real search goes on for those that its variant refuses. */
  partial: Renumbered | undefined;
  /** The latest attempt in a pause, and the latest search for the traces that it needs. */
  last: Renumbered | undefined;
  start: CheckResult | undefined;
  /** True if a variant has outgrown a budget, and none has come near its end since. */
  isFar = false;
  /** True once all variants are made for a report. */
  isExamined = false;
  /** The properties that a loop violates in a variant. The search for hangs removes each, and follows it. */
  readonly lassos = new Set<ClaimResult>();
  #trials: readonly Trial[] | undefined;

  constructor(
    readonly model: Outline,
    readonly options: Options,
    readonly clock: Clock,
  ) {}

  get trials(): readonly Trial[] {
    this.#trials ??= listRows(this.model, this.options.request.claims).map((row) => new Trial(row));
    return this.#trials;
  }

  get isStopped(): boolean {
    return this.options.session.signal?.aborted === true || this.clock.secondsLeft() === 0;
  }

  /** Returns undefined unless the spec is shown to be endless. `size`: that of the real search. */
  async searchVariant(trial: Trial, size: RealSearch, allowance: Allowance): Promise<Renumbered | undefined> {
    return this.refine(trial, await this.search(trial, trial.variant, size, allowance), size, allowance);
  }

  /** Searches the finer variant if the coarse one fails. */
  async refine(trial: Trial, coarse: Renumbered | undefined, size: RealSearch, allowance: Allowance) {
    if (coarse?.found.status !== "fails" || trial.isFiner) return coarse;
    // The failure may come from a gap that counts as wide, although the real one stays small.
    const spent = coarse.found.seconds;
    const seconds = allowance.seconds && Math.max(0, allowance.seconds - spent);
    const variant = { ...coarse.variant, model: coarse.variant.finerModel() };
    trial.isFiner = variant.model === coarse.variant.model;
    if (trial.isFiner) return coarse;
    const finer = await this.search(trial, variant, size, { ...allowance, seconds });
    const isStopped = this.isStopped || allowance.signal?.aborted;
    if (finer === undefined) return isStopped ? undefined : coarse;
    const found = { ...finer.found, seconds: spent + finer.found.seconds };
    if (allowance.continue && !isComplete(found) && !isStopped) return { ...coarse, finer: found };
    trial.made = variant;
    trial.isFiner = true;
    return { ...finer, found };
  }

  /** The shortest lasso of the last attempt may let a number catch up for ever, and hide a real one. */
  async seekExactLassos(trial: Trial, size: SearchSize, allowance: Allowance): Promise<void> {
    const { last } = trial;
    if (!this.options.request.maySeekBugs || !last?.found.claims.some(({ trace }) => trace?.loop)) return;
    const model = last.variant.withoutGuesses?.();
    const unlogged = { engine: size.engine, counts: size.counts };
    if (model) await this.search(trial, { ...last.variant, model }, unlogged, { ...allowance, continue: true });
  }

  async search(
    trial: Trial,
    variant: StampVariant | undefined,
    size: RealSearch,
    { budget, effort, isProofLast, inPause, signal, stepsPerTurn, ...own }: Allowance,
  ): Promise<Renumbered | undefined> {
    const { model, options } = this;
    const { name } = trial.row;
    try {
      if (variant === undefined || this.isStopped) return undefined;
      if (!isProofLast && variant.proveEndless(effort) === undefined) return undefined;
      const maxSteps = PER_STATE.steps * budget;
      // The gaps count when the verdicts are joined.
      const searched = variant.model.misreadings ? { ...variant.model, misreadings: [] } : variant.model;
      const check: Check = (each, all) => searchToEnd(each, all, inPause);
      const deadline = options.session.deadline && { ...options.session.deadline, counts: size.counts };
      const search = () =>
        searchBeside(check, searched, this.#besideOf(size), {
          request: {
            engine: size.engine.name,
            claims: variant.claims.map((claim) => claimOf(claim, model).name),
            ...own,
            reduce: false,
            maxStates: budget,
            maxSteps,
            maxDepth: Math.ceil(PER_STATE.depth * budget),
            // Only a complete graph can show that a property holds.
            isTemporalOnlyIfComplete: true,
            isTemporalAtEnd: true,
          },
          role: { isVariant: true, examinesFairness: true, stepsPerTurn },
          session: { workers: 1, deadline, ...(signal && { signal }) },
        }).then((found) => withCutAtSteps(found, maxSteps));
      const isFiner = trial.isFiner || variant !== trial.variant;
      const logged = `${isFiner ? "finer " : ""}${name} within ${budget}`;
      const found = await (size.log?.runInPause(logged, search, own.seconds) ?? search());
      if (!found.exact) options.session.collectGarbage?.();
      for (const claim of found.claims) if (claim.trace?.loop) this.lassos.add(claim);
      const growing = isProofLast && !isComplete(found) ? undefined : variant.proveEndless(effort);
      return growing && { name, budget, variant, found, growing };
    } catch (error) {
      if (asUnsupported(error) === undefined) throw error;
      trial.giveUp();
      return undefined;
    }
  }

  /** Searches the first states of the spec itself. */
  searchStart(size: SearchSize, maxStates: number, needsTraces: boolean): Promise<CheckResult> {
    const { engine, why } = this.options.request;
    return searchBeside(searchToEnd, this.model, this.#besideOf(size), {
      request: { engine, why, maxStates, isTemporalOnlyIfComplete: !needsTraces },
      role: { isVariant: true, needsTrial: size.engine.refused !== undefined },
      session: { workers: 1 },
    });
  }

  #besideOf(size: SearchSize): Beside {
    return { options: this.options, clock: this.clock, size, activity: "checking with renumbering", isInPause: true };
  }
}

/** Too many steps stop a search as a time limit does. But more time would not help. */
function withCutAtSteps(found: CheckResult, maxSteps: number): CheckResult {
  const { cut, exact, counts } = found;
  const isAtSteps = cut !== undefined && cut.kind !== "memory" && !exact && counts.steps > maxSteps;
  return isAtSteps ? { ...found, cut: { kind: "max-states", limit: counts.states } } : found;
}

export function isComplete({ exact, cut, faults, constraints }: CheckResult): boolean {
  return exact && cut === undefined && faults.length + constraints.length === 0;
}
