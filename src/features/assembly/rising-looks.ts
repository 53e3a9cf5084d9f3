import type { Agenda } from "../../check/agenda/agenda.js";
import type { Task, Turn } from "../../check/agenda/task.js";
import { PAST_CONSTRAINTS } from "../../check/further/budgets.js";
import { isLimited, withChanges } from "../../check/options.js";
import { undecidedResult } from "../../check/undecided-result.js";
import { type Bounds, hasNumbers } from "../../core/base/bounds.js";
import { present } from "../../core/base/present.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult, ClaimResult } from "../../core/contracts/result.js";
import { pacer } from "../../core/contracts/time-slices.js";
import { claimOf } from "../../core/verdict/claim-outcome.js";
import { isUnrefutedInside } from "../../core/verdict/grant-holds.js";
import { languageOf } from "../../speed/language.js";
import { Attempts } from "../endless/renumbering/attempts.js";
import { type Renumbered, stampVariantOf } from "../endless/renumbering/trial.js";
import { HangSearch, hangClaims } from "../hunt/hangs/hang-search.js";
import { HANGS } from "../hunt/hangs/hang-task.js";
import { cutOf } from "./hunt.js";

/*
 * Gives the search for hangs single turns for rising loops, also while the searches for bugs have no share. For
 * example, most random runs of Raft elect a leader and end, so nothing shows that its terms can grow for ever. See
 * docs/internals/rising-loops.md.
 */

/** In work of the check, for each worker. A further look is due whenever that has grown by the factor. */
const LOOKS = { first: 3_000_000, growth: 2 };

/** These follow at once if a look shows that the spec is endless, and no other task has. */
const SPARE_LOOKS = 6;

/** For each property, after a search that constraints or bounds have made finite. */
const WORK_PAST_CONSTRAINTS = 1_500_000;

export class RisingLooks implements Task {
  /** @param lassos see `RisingOptions` */
  constructor(
    readonly agenda: Agenda,
    readonly lassos: Set<ClaimResult>,
  ) {}

  async run(turn: Turn): Promise<undefined> {
    if (!this.#isAllowed) return;
    let due = LOOKS.first * (this.agenda.session.workers ?? 1);
    let spare = SPARE_LOOKS;
    let search: HangSearch | undefined;
    const isDue = (): boolean => (this.lassos.size > 0 || turn.work >= due) && !turn.facts.isDeciding && this.#isWanted;
    while (await turn.until(isDue)) {
      search ??= this.#start(this.agenda.model, () => true);
      if (search === undefined || search.claims.length === 0) return;
      const isGuided = this.lassos.size > 0;
      const work = await this.#look(search);
      const isRepeated = isGuided || (search.rising.hasEndlessRun && !turn.facts.isEndless && spare-- > 0);
      if (!isRepeated) due = LOOKS.growth * turn.work;
      await turn.spend(work);
    }
  }

  /** A constraint such as `ballot <= 3` can end the first search before any look. */
  async lookPastConstraints(result: CheckResult): Promise<void> {
    if (this.#isAllowed && result.exact && result.counts.outside > 0) await this.#lookPast(this.agenda.model, result);
  }

  /** A model with bounds passes on its rung. So this needs no `maySeekBugs`, and a limit that ends it is reported. */
  async lookPastRung(result: CheckResult, bounds: Bounds): Promise<CheckResult> {
    const { bounded, cut } = result;
    if (bounded?.rung === undefined || cut) return result;
    // A rising loop has ever new states, so only a bound on numbers or a constraint can end a rung that has one.
    if (!hasNumbers(bounded.rung.bounds) && bounded.rung.within === undefined) return result;
    if (await this.#lookWithGuides(result, bounds)) return result;
    const { options, clock } = this.agenda;
    return { ...result, cut: cutOf(options, clock), bounded: { ...bounded, rung: { ...bounded.rung, loops: [] } } };
  }

  /** Returns a result if a rising loop violates a property inside the bounds. Their rung would never end. */
  async lookBeforeRung(bounds: Bounds): Promise<CheckResult | undefined> {
    const { model, request, clock, facts } = this.agenda;
    const open = undecidedResult(model, request.claims, { kind: "max-states", limit: 0 }, 0);
    await this.#lookPast(this.#within(bounds), open);
    return facts.isEndless ? { ...open, seconds: clock.totalSeconds() } : undefined;
  }

  /** Returns the model with the limits of a rung as constraints. */
  #within(bounds: Bounds): Outline {
    const { model } = this.agenda;
    const rungs = present(languageOf(model).bounding).rungs(model);
    return rungs.within(bounds, { base: model, watched: [], probed: [] }).model;
  }

  async #lookPast(model: Outline, result: CheckResult): Promise<void> {
    const search = this.#startAfter(model, result);
    if (search !== undefined) await this.#sample(search);
  }

  /** Returns false if it was stopped before it had done its work. */
  async #lookWithGuides(result: CheckResult, bounds: Bounds): Promise<boolean> {
    const { options, clock } = this.agenda;
    const model = this.#within(bounds);
    const search = this.#startAfter(model, result);
    if (search === undefined) return true;
    // The variant of a large rung takes far longer than the first sample, which finds most loops.
    if (result.counts.states > PAST_CONSTRAINTS.large.budget && this.#isWanted) await this.#look(search);
    if (search.isOver || !this.#isWanted) return search.isOver;
    const claims = search.claims.map((claim) => claimOf(claim, model).name);
    // A variant drops each limit that follows one on numbers, so those stay only if some numbers keep their values.
    const unlimited = this.#within({ messages: bounds.messages, lists: bounds.lists });
    const hasAllNumbers = stampVariantOf(unlimited, claims)?.kept.length === 0;
    const own = withChanges(options, { request: { claims, maySeekBugs: true } });
    const attempts = new Attempts(hasAllNumbers ? unlimited : model, own, clock);
    const { budget, effort } = PAST_CONSTRAINTS.small;
    const allowance = { budget: budget + result.counts.states, effort, continue: true };
    const trial = present(attempts.trials[0]);
    const coarse = await attempts.search(trial, trial.make(effort), result, allowance);
    if (hasAllNumbers && coarse) search.claims = search.claims.filter((claim) => !hasNoLasso(coarse, claim));

    // The samples come before the guides, because they give shorter traces.
    await this.#sample(search);
    if (search.claims.length > 0 && attempts.lassos.size > 0 && this.#isWanted) {
      trial.last = await attempts.refine(trial, coarse, result, allowance);
      await attempts.seekExactLassos(trial, result, allowance);
      for (const lasso of attempts.lassos) this.lassos.add(lasso);
    }
    while (this.lassos.size > 0 && search.claims.length > 0 && this.#isWanted) await this.#look(search);
    return search.claims.length === 0 || this.#isWanted;
  }

  #startAfter(model: Outline, { status, claims }: CheckResult): HangSearch | undefined {
    if (status === "fails" && !this.agenda.request.continue) return undefined;
    return this.#start(model, (claim) => claims[claim + 1]?.status === "undecided");
  }

  async #sample(search: HangSearch): Promise<void> {
    const [budget, pace] = [WORK_PAST_CONSTRAINTS * search.claims.length, pacer()];
    while (!search.isOver && search.work < budget && this.#isWanted) {
      await this.#look(search);
      await pace();
    }
  }

  get #isAllowed(): boolean {
    const { request } = this.agenda;
    return request.maySeekBugs === true && !isLimited(request);
  }

  get #isWanted(): boolean {
    const { request, session, clock, facts } = this.agenda;
    return (request.continue === true || !facts.hasFailure) && !session.signal?.aborted && clock.secondsLeft() !== 0;
  }

  #start(model: Outline, isOpen: (claim: number) => boolean): HangSearch | undefined {
    const { request, session } = this.agenda;
    const { bounding } = languageOf(model);
    if (bounding === undefined) return undefined;
    const claims = hangClaims(model, request.claims).filter((at) => isOpen(at) && bounding.risingRule(model, [at]));
    const { seed = 0 } = request;
    const { signal, onDecided: onFailure } = session;
    const own = { seed, signal, onFailure, lassos: this.lassos, isRisingOnly: true };
    return claims.length > 0 ? new HangSearch(model, claims, own) : undefined;
  }

  /** Returns its work. */
  async #look(search: HangSearch): Promise<number> {
    const { work } = search;
    const found = await search.advance(this.agenda.clock.secondsLeft());
    if (found !== undefined) this.agenda.found({ ...found, remarks: [] }, HANGS);
    return search.work - work;
  }
}

/** True if no fair loop of the variant violates the property, and only the constraints of its spec have cut it. */
function hasNoLasso({ found, variant }: Renumbered, claim: number): boolean {
  const isReal = ({ name }: { name: string }): boolean => variant.real.constraints.some((each) => each.name === name);
  const isComplete = found.exact && found.faults.length === 0 && found.constraints.every(isReal);
  return isComplete && isUnrefutedInside(present(found.claims[claim + 1]));
}
