import type { Agenda } from "../../../check/agenda/agenda.js";
import type { Task, Turn } from "../../../check/agenda/task.js";
import { SHARES, TURN } from "../../../check/agenda/work.js";
import { hasEffects } from "../../../check/effects.js";
import { withoutLinearizable } from "../../../check/monitor/monitored.js";
import { isLeftOut } from "../../../core/base/shortcuts.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { pacer } from "../../../core/contracts/time-slices.js";
import { selectClaims } from "../../../core/verdict/select-claims.js";
import { languageOf } from "../../../speed/language.js";
import { RaritySearch } from "./rarity-search.js";

const FINDER = "a guided search";

/** Searches by rarity beside the first search, or after it if that has a limit on states. */
export class RarityTask implements Task {
  readonly #agenda: Agenda;
  readonly #isAllowed: boolean;
  #searches: readonly RaritySearch[] | undefined;

  constructor(agenda: Agenda) {
    const { request } = agenda;
    this.#agenda = agenda;
    this.#isAllowed = request.maySeekBugs === true && request.induct === undefined && !isLeftOut("rarity");
  }

  async run(turn: Turn): Promise<undefined> {
    const { facts, signal } = turn;
    const agenda = this.#agenda;
    const { maxStates, continue: mayContinue, hunt } = agenda.request;
    if (!this.#isAllowed || Number.isFinite(maxStates)) return;
    // Its code is costly to start, so a finite search of a few seconds goes without.
    if (!(await turn.until(() => hunt || facts.isEndless || facts.seemsEndless || agenda.isLasting))) return;
    const isWanted = (): boolean => !signal.aborted && agenda.hasSpareMemory && (mayContinue || !facts.hasFailure);
    while (isWanted()) {
      const work = await this.#search(TURN, isWanted);
      if (work === 0) break;
      await turn.spend(work);
    }
    this.#searches = [];
  }

  /** Gives the search its share of a first search that `maxStates` has cut off. */
  async searchAfterCut({ cut, status, exact }: CheckResult): Promise<void> {
    const { request, session, clock, work, listing, isLasting, facts } = this.#agenda;
    const isCut = Number.isFinite(request.maxStates) && cut?.kind === "max-states" && !exact;
    if (!this.#isAllowed || !isCut || status !== "incomplete" || !isLasting || facts.hasFailure) return;
    const share = SHARES.lasting * work.first - listing;
    await this.#search(share, () => !session.signal?.aborted && clock.secondsLeft() !== 0);
  }

  /** Does about this much work, and returns how much. */
  async #search(most: number, isWanted: () => boolean): Promise<number> {
    const agenda = this.#agenda;
    const { model, options, request } = agenda;
    this.#searches ??= listModels(model, request.claims).map((each) => new RaritySearch(each, options, agenda.account));
    const pace = pacer();
    let done = 0;
    while (done < most && isWanted()) {
      const [search] = this.#searches.filter(({ isOver }) => !isOver).sort((one, other) => one.work - other.work);
      if (search === undefined) break;
      const { work } = search;
      const find = await search.advance(agenda.clock.secondsLeft());
      if (find !== undefined) agenda.found(find, FINDER);
      done += search.work - work;
      await pace();
    }
    return done;
  }
}

/** The bounds of a monitor end runs early, so other claims get a search without it. */
function listModels(model: Outline, names: readonly string[] | undefined): readonly Outline[] {
  if (hasEffects(model)) return [];
  const apart = languageOf(model).evaluating?.apart(model) ?? model;
  const claims = selectClaims(model, names).map((claim) => model.claims[claim]?.linearizable !== undefined);
  return claims.includes(true) && claims.includes(false) ? [apart, withoutLinearizable(apart)] : [apart];
}
