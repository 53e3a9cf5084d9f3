import { Turns } from "../../../check/agenda/turns.js";
import { COSTS, TURN, WEIGHTS, workOf } from "../../../check/agenda/work.js";
import { searchToEnd } from "../../../check/check-claims.js";
import type { Clock } from "../../../check/clock.js";
import { searchBeside } from "../../../check/further/search-beside.js";
import {
  type Changes,
  type Check,
  type Options,
  type Progress,
  type Request,
  withChanges,
} from "../../../check/options.js";
import type { InPause } from "../../../check/running/pauses.js";
import type { Axis, Bounds } from "../../../core/base/bounds.js";
import { present } from "../../../core/base/present.js";
import type { Cutting, RisingBounds, RungModel, Rungs, Scout, StampVariant } from "../../../core/contracts/language.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { listRemarks, needsAllStates, subjectOf } from "../../../core/contracts/remark.js";
import type { CheckResult, ClaimResult, Rung } from "../../../core/contracts/result.js";
import { isGranted, isUnrefutedInside } from "../../../core/verdict/grant-holds.js";
import { selectClaims } from "../../../core/verdict/select-claims.js";
import { onlyFailures } from "../../../core/verdict/untraced.js";

/** A rung runs in the interpreter, which needs no compilation, until it has this many states. */
const TINY = 60;

/** What all climbs of a check share. */
export interface Ground {
  readonly model: Outline;
  readonly rungs: Rungs;
  readonly options: Options;
  readonly clock: Clock;
  /** True if the progress is that of another search. */
  readonly isBeside: boolean;
  /** The bounds that never rise. */
  readonly fixed?: readonly Axis[];
  onRung(): void;
  /** Returns the bounds within which a renumbered rung has checked all claims. */
  covered(): Bounds | undefined;
}

/** A search within the `given` bounds, and those of them that have cut it. */
export interface RungSearch extends Cutting {
  readonly given: Bounds;
  readonly found: CheckResult;
  readonly written: RungModel;
}

/**
 * Searches a spec, or its renumbered variant, within rising bounds. It ends as:
 *
 * - `top`: no bound that may rise has cut a state.
 * - `failed`: a rung has a violation. In a variant, that may be false.
 * - `stopped`: by a limit, or after its only rung.
 */
export class Climb {
  readonly turns = new Turns((pause) => this.#climb(pause));
  end: "top" | "failed" | "stopped" | undefined;
  /** The highest complete rung, unless that has only initial states. */
  rung: Rung | undefined;
  latest: RungSearch | undefined;
  /** The latest search that is complete, and has no violation. */
  complete: RungSearch | undefined;
  /** The first trace that any of its searches has found for each `reachable`. A variant has no real traces. */
  readonly witnesses = new Map<string, ClaimResult>();
  /** In the unit of check/agenda/work.ts. */
  work = 0;
  readonly #rising: RisingBounds;
  readonly #claims: readonly string[];
  /** The steps that have never ended inside a rung, and the claims whose probes have spoken. */
  #watched: readonly string[];
  #tested: readonly string[] = [];

  constructor(
    readonly ground: Ground,
    bounds: Bounds,
    readonly isSingle: boolean,
    readonly variant?: StampVariant,
  ) {
    const { model, options, rungs } = ground;
    const selected = variant?.claims ?? selectClaims(model, options.request.claims);
    const claims = selected.map((at) => present(model.claims[at]));
    // Within bounds, a state may only seem to be a point of no return.
    this.#claims = claims.flatMap(({ kind, name }) => (kind === "always possible" ? [] : name));
    this.#rising = rungs.risingFrom(bounds);
    this.#watched = rungs.steps;
  }

  async #climb(pause: () => Promise<void>): Promise<void> {
    const { model, rungs, onRung, covered, isBeside, fixed = [] } = this.ground;
    let scout: Scout | undefined;
    while (this.end === undefined) {
      const { bounds } = scout ?? this.#rising;
      const probed = this.#claims.filter((name) => !this.#tested.includes(name));
      const written = rungs.within(bounds, { base: this.variant?.model ?? model, watched: this.#watched, probed });
      const found = await this.#search(written, pause, scout?.maxStates);
      const cut = found.constraints.flatMap(({ name, outside }) => (outside > 0 ? name : []));
      const cutting = written.cuttingOf(cut);
      const { conditions } = cutting;
      const axes = cutting.axes.filter((axis) => !fixed.includes(axis));
      const within = cut.filter((name) => !written.limits.includes(name));
      const own = model.constraints.map(({ name }) => name).filter((name) => cut.includes(name));
      this.latest = { given: bounds, found, written, ...cutting };
      const claims = found.claims.slice(0, 1 + model.claims.length);
      for (const claim of this.variant ? [] : claims.filter(isWitnessed))
        if (!this.witnesses.has(claim.name)) this.witnesses.set(claim.name, { ...claim, within: [] });
      if (found.faults.length > 0 || claims.some(isViolated)) this.end = "failed";
      else if (
        scout &&
        (found.cut === undefined || found.cut.kind === "max-states" || found.cut.kind === "max-depth")
      ) {
        scout = undefined;
        await pause();
        continue;
      }
      // The size limit of a variant, or the bound of a monitor, may have cut states too.
      else if (!found.exact || found.cut || (this.variant && own.length < within.length)) this.end = "stopped";
      else if (axes.length === 0) this.end = "top";
      if (this.end === undefined || this.end === "top") this.complete = this.latest;
      const isComplete = found.exact && found.cut === undefined && axes.length > 0;
      if (!isComplete || (this.end !== undefined && (this.variant || !this.isSingle))) return;
      const rung = this.#describe(found, written, cutting.bounds);
      if (found.counts.depth > 1) {
        this.rung = { ...rung, conditions, ...(within.length > 0 && { within }) };
        if (this.end === undefined) onRung();
      }
      const blocking = written.blockingOf(new Set(this.#watched));
      if (this.isSingle) this.end ??= "stopped";
      else this.#rising.raise(axes, found.counts.states, this.variant ? undefined : covered(), blocking);
      // Beside a plain check, random runs reach high counters sooner.
      scout = isBeside ? undefined : this.#rising.scout;
      if (this.end === undefined) await pause();
    }
  }

  async #search(written: RungModel, pause: () => Promise<void>, maxStates = Infinity): Promise<CheckResult> {
    const { options, clock, isBeside } = this.ground;
    const weight = this.variant ? WEIGHTS.renumbered : WEIGHTS.rung;
    let before = this.work;
    const takeTurns: InPause = async ({ counts }) => {
      this.work = before + workOf(counts, weight);
      await pause();
      return undefined;
    };
    const request: Request = {
      claims: [...this.#claims, ...written.probes.values()],
      // Partial orders change how many messages are in flight.
      reduce: false,
      isTemporalAtEnd: true,
      isTemporalOnlyIfComplete: true,
      why: options.request.why,
      ...(maxStates < (options.request.maxStates ?? Infinity) && { maxStates, continue: false }),
    };
    const { onProgress, onDecided } = options.session;
    // A checkpoint belongs to the search of the spec itself.
    const session = { workers: 1, log: undefined, onDecided: this.variant ? undefined : onlyFailures(onDecided) };
    const beside = { options: withChanges(options, { session: { onProgress: undefined } }), clock, isInPause: true };
    const checkInTurns: Check = (model, all) => searchToEnd(model, all, takeTurns);
    const search = (own: Changes): Promise<CheckResult> => searchBeside(checkInTurns, written.model, beside, own);
    const mayBeTiny = !this.isSingle && (this.latest?.found.counts.states ?? 0) < TINY / 3;
    const ofTiny: Request = { ...request, engine: "reference", maxStates: TINY };
    const tiny = mayBeTiny ? await search({ request: ofTiny, role: { isVariant: true }, session }) : undefined;
    if (tiny !== undefined) this.work += workOf(tiny.counts, weight * WEIGHTS.interpreted);
    if (tiny !== undefined && tiny.cut?.kind !== "max-states") return tiny;
    before = this.work + COSTS.compiling;
    const showProgress = (now: Progress) => onProgress?.({ ...now, seconds: clock.totalSeconds() });
    const role = { isVariant: true, stepsPerTurn: TURN / weight };
    const shown = isBeside ? session : { ...session, onProgress: showProgress };
    const found = await search({ request, role, session: shown });
    this.work = before + workOf(found.counts, weight);
    return found;
  }

  #describe(found: CheckResult, { probes }: RungModel, bounds: Bounds): Omit<Rung, "conditions"> {
    const { model, rungs } = this.ground;
    const hasTrace = (probe: string): boolean => found.claims.some(({ name, trace }) => name === probe && trace);
    const claims = found.claims.slice(0, 1 + model.claims.length);
    const namesOf = (isSought: (claim: ClaimResult) => boolean): string[] =>
      claims.filter(isSought).map(({ name }) => name);
    const tested = [...probes].flatMap(([name, probe]) => (hasTrace(probe) ? name : []));
    this.#tested = [...this.#tested, ...tested];
    this.#watched = listRemarks("finding", found).flatMap((each) =>
      each.code === "step never taken" || each.code === "label never reached" || each.code === "procedure never called"
        ? subjectOf(each)
        : [],
    );
    const isLive = ({ kind, name }: ClaimResult): boolean =>
      kind === "refines" || (kind === "property" && (probes.has(name) || this.#tested.includes(name)));
    const witnessed = namesOf(isWitnessed);
    const reachedOutside = witnessed.filter((name) => !this.#tested.includes(name));
    return {
      bounds,
      counts: found.counts,
      ...(this.variant && { renumbered: this.variant.variables }),
      claims: namesOf((claim) => isGranted(claim) && claim.kind !== "reachable" && !isLive(claim)),
      loops: namesOf((claim) => isLive(claim) && isUnrefutedInside(claim) && this.#tested.includes(claim.name)),
      ...rungs.lacksOf([...new Set(this.#watched)]),
      branches: listRemarks("note", found)
        .filter(needsAllStates)
        .map(({ details, message }) => details?.unscoped ?? message),
      reached: witnessed.filter((name) => this.#tested.includes(name)),
      ...(reachedOutside.length > 0 && { reachedOutside }),
      unreached: namesOf(({ kind, status }) => kind === "reachable" && status === "fails"),
    };
  }
}

function isWitnessed({ kind, trace }: ClaimResult): boolean {
  return kind === "reachable" && trace !== undefined;
}

/** A `reachable` fails if the rung has no witness, but one may lie beyond it. */
export function isViolated({ kind, status }: ClaimResult): boolean {
  return status === "fails" && kind !== "reachable";
}
