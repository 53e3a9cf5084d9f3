import type { Outline } from "../../core/contracts/outline.js";
import { listRemarks, subjectOf } from "../../core/contracts/remark.js";
import { type CheckResult, listSelected } from "../../core/contracts/result.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { engineFactoryOf, languageOf } from "../../speed/language.js";
import type { Checkpoint, CheckpointWriter, EarlierSearch } from "../../speed/search/packed/checkpoint.js";
import { specChecksum } from "../../speed/search/packed/snapshot.js";
import { type Clock, startClock } from "../clock.js";
import type { Request } from "../options/request.js";
import type { Role } from "../options/role.js";
import { isResumable } from "../outcome/unfinished.js";
import { migrateResult, type StoredCheck } from "../remarks/migration.js";

/*
 * The results of the searches of one check, by their names. A checkpoint holds them beside the search that runs. A
 * resumed check requests the same searches again: it gets these results, and then continues that search.
 *
 *   log.lookUp(request, role) ?? log.record(request, role, await search(log.savingOf(role)))
 */

interface Entry extends Pick<EarlierSearch, "name" | "isFinal"> {
  readonly result: CheckResult;
}

/** See `Resources`. */
interface Saving {
  readonly keeper?: CheckpointWriter | undefined;
  readonly from?: Checkpoint | undefined;
}

const FIRST = "";

/** An unfinished preview is repeated only with this many times its seconds. */
const PREVIEW_GROWTH = 2;
/** The same for a search in a pause. It has half of a first slice, and a later one less the time of loading. */
const PAUSE_GROWTH = 1.25;

export class SearchLog {
  readonly #model: Outline;
  readonly #request: Request;
  readonly #saving: Saving;
  readonly #clock: Clock;
  readonly #entries = new Map<string, Entry>();
  /** True once a search is unfinished. The checkpoint then has to remain that of this search. */
  #isSuspended = false;
  #identity: string | undefined;
  /** True if a search before the saved one is repeated. Its checkpoints replace the file, so that one starts again. */
  #isRepeating = false;

  /** @throws the error of `from` if its results are those of another check */
  constructor(model: Outline, request: Request, { keeper, from }: Saving) {
    this.#model = model;
    this.#request = request;
    this.#saving = { keeper, from };
    this.#clock = startClock({ seconds: request.seconds, from });
    if (from?.head.log === undefined) return;
    const reason = "it is of another spec, or of other claims or limits";
    if (from.head.log.check !== this.#identify()) throw from.foreign?.(reason) ?? from.damaged(reason);
    for (const { name, result: stored, standstill = "unknown", isFinal } of from.head.log.earlier) {
      const result = { ...migrateResult(stored as StoredCheck), standstill };
      if (trustsView(result, model)) this.#isRepeating = true;
      else this.#entries.set(name, { name, result, isFinal });
    }
  }

  has(name: string): boolean {
    return this.#entries.has(name);
  }

  /** Returns the result of the search `searchName`, unless it has to run. */
  lookUp({ seconds = Infinity }: Request, { searchName = FIRST, isPreview }: Role): CheckResult | undefined {
    const known = this.#entries.get(searchName);
    if (known?.isFinal) return { ...known.result, seconds: this.#clock.totalSeconds() };
    const isUnsaved = isPreview || this.#isSuspended;
    return known && isUnsaved && seconds <= PREVIEW_GROWTH * known.result.seconds ? known.result : undefined;
  }

  /** Returns where that search saves its checkpoints, and the one that it continues. */
  savingOf({ searchName = FIRST, isPreview }: Role): Saving {
    if (isPreview || this.#isSuspended) return {};
    const { keeper, from } = this.#saving;
    const isResumed = from !== undefined && !this.#isRepeating && searchName === (from.head.log?.running ?? FIRST);
    return {
      keeper: keeper && this.#keeperOf(searchName, keeper, isResumed),
      from: isResumed ? withoutLog(from) : undefined,
    };
  }

  /** Keeps the result of that search. Returns it, or that of an earlier attempt which got further. */
  record({ maxSteps = Infinity }: Request, role: Role, result: CheckResult): CheckResult {
    const { searchName: name = FIRST, isPreview } = role;
    const known = this.#entries.get(name);
    // A preview has a smaller budget.
    const isFinal = isPreview
      ? !result.cut && !isResumable(result)
      : !isResumable(result) || result.counts.steps > maxSteps;
    if (!isFinal && !isPreview) this.#isSuspended = true;
    if (!isFinal && known && known.result.counts.states > result.counts.states)
      return { ...known.result, cut: result.cut };
    if (isFinal || isPreview) this.#entries.set(name, { name, result, isFinal });
    return result;
  }

  /** Returns the result of a search that runs in a pause of another. Only more time is a reason to repeat it. */
  async runInPause(name: string, search: () => Promise<CheckResult>, seconds = Infinity): Promise<CheckResult> {
    const known = this.#entries.get(name);
    if (known && (known.isFinal || seconds <= PAUSE_GROWTH * known.result.seconds))
      return { ...known.result, seconds: 0 };
    const result = await search();
    const isFinal = !isResumable(result);
    if (isFinal || result.cut?.kind === "time") this.#entries.set(name, { name, result, isFinal });
    return result;
  }

  #keeperOf(running: string, keeper: CheckpointWriter, isResumed: boolean): CheckpointWriter {
    let hasUnsavedResults = running !== FIRST && !isResumed;
    return {
      due: () => hasUnsavedResults || keeper.due(),
      keep: (snapshot) => {
        hasUnsavedResults = false;
        const earlier = [...this.#entries.values()].map(toEarlierSearch);
        const log = earlier.length > 0 && { log: { check: this.#identify(), running, earlier } };
        keeper.keep({ ...snapshot, head: { ...snapshot.head, ...log } }, this.#clock.totalSeconds());
      },
    };
  }

  #identify(): string {
    const model = this.#model;
    const { claims, maxStates, maxDepth, continue: mayContinue = false } = this.#request;
    this.#identity ??= JSON.stringify([
      specChecksum(engineFactoryOf(model)(model, [])),
      model.chosen?.name,
      model.isDeadlockAllowed === true,
      selectClaims(model, claims),
      [maxStates, maxDepth, mayContinue],
    ]);
    return this.#identity;
  }
}

/**
 * Under a view that is not exact, release 0.13.0 let claims hold, and 0.14.0 reported loops that only the view closes.
 * Such a search is repeated.
 */
function trustsView(result: CheckResult, model: Outline): boolean {
  const hasOpenLoop = result.claims.some(({ trace }) => trace?.loop?.back && trace.loop.back.accesses === undefined);
  if (hasOpenLoop && languageOf(model).evaluating?.inexactView(model, listSelected(result)) !== undefined) return true;
  const view = listRemarks("finding", result).find((each) => each.code === "view assumed");
  if (view === undefined || !result.exact || result.gaps !== undefined) return false;
  return !result.claims.some(({ within }) => within.includes(subjectOf(view)));
}

function toEarlierSearch({ name, result, isFinal }: Entry): EarlierSearch {
  return { name, result, standstill: result.standstill, isFinal };
}

function withoutLog(from: Checkpoint): Checkpoint {
  const { log, ...head } = from.head;
  if (log === undefined) return from;
  return {
    head,
    seconds: from.seconds,
    take: (into) => from.take(into),
    end: () => from.end(),
    damaged: (what) => from.damaged(what),
    foreign: (what) => from.foreign?.(what) ?? from.damaged(what),
  };
}
