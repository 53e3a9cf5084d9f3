import { HangSearch, hangClaims } from "../check/hangs/hang-search.js";
import { isLimited } from "../check/options.js";
import type { CheckResult, ClaimResult } from "../engine/result.js";
import { pacer } from "../engine/time-slices.js";
import { languageOf } from "../languages.js";
import type { Agenda } from "./agenda.js";
import { HANGS } from "./hang-task.js";
import type { Task, Turn } from "./task.js";

/*
 * Gives the search for hangs single turns for rising loops, also while the searches for bugs have no share. For
 * example, most random runs of Raft elect a leader and end, so nothing shows that its terms can grow for ever. See
 * docs/internals/rising-loops.md.
 */

/** In work of the check, for each worker. A further look is due whenever that has grown by the factor. */
const LOOKS = { first: 3_000_000, growth: 2 };

/** These follow at once if a look shows that the spec is endless, and no other task has. */
const SPARE_LOOKS = 6;

/** For each property, after a search that constraints have made finite. */
const WORK_PAST_CONSTRAINTS = 1_500_000;

export class RisingLooks implements Task {
  /** @param lassos see `RisingOptions` */
  constructor(
    readonly agenda: Agenda,
    readonly lassos: Set<ClaimResult>,
  ) {}

  async run(turn: Turn): Promise<undefined> {
    let due = LOOKS.first * (this.agenda.options.workers ?? 1);
    let spare = SPARE_LOOKS;
    let search: HangSearch | undefined;
    const isDue = (): boolean => (this.lassos.size > 0 || turn.work >= due) && !turn.facts.isDeciding && this.#isWanted;
    while (await turn.until(isDue)) {
      search ??= this.#start(() => true);
      if (search === undefined || search.claims.length === 0) return;
      const isGuided = this.lassos.size > 0;
      const work = await this.#look(search);
      const isRepeated = isGuided || (search.rising.hasEndlessRun && !turn.facts.isEndless && spare-- > 0);
      if (!isRepeated) due = LOOKS.growth * turn.work;
      await turn.spend(work);
    }
  }

  /** A constraint such as `ballot <= 3` can end the first search before any look. */
  async lookPastConstraints({ exact, counts, status, claims }: CheckResult): Promise<void> {
    if (!exact || counts.outside === 0 || (status === "fails" && !this.agenda.options.continue)) return;
    const search = this.#start((claim) => claims[claim + 1]?.status === "undecided");
    if (search === undefined) return;
    const [budget, pace] = [WORK_PAST_CONSTRAINTS * search.claims.length, pacer()];
    while (this.#isWanted && !search.isOver && search.work < budget) {
      await this.#look(search);
      await pace();
    }
  }

  get #isWanted(): boolean {
    const { options, clock, facts } = this.agenda;
    return (options.continue === true || !facts.hasFailure) && !options.signal?.aborted && clock.secondsLeft() !== 0;
  }

  #start(isOpen: (claim: number) => boolean): HangSearch | undefined {
    const { model, options } = this.agenda;
    const { bounding } = languageOf(model);
    if (bounding === undefined || !options.maySeekBugs || options.induct || isLimited(options)) return undefined;
    const claims = hangClaims(model, options.claims).filter((at) => isOpen(at) && bounding.risingRule(model, [at]));
    const { seed = 0, signal, onDecided: onFailure } = options;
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
