import { withFinder, withNewFailures } from "../../../check/agenda/finds.js";
import { COSTS, SHORT } from "../../../check/agenda/work.js";
import type { Clock } from "../../../check/clock.js";
import { type Options, type Session, withChanges } from "../../../check/options.js";
import { acceptsAnyTrace } from "../../../check/test-answer.js";
import { undecidedResult } from "../../../check/undecided-result.js";
import { type Bounds, hasNumbers, listAxes } from "../../../core/base/bounds.js";
import { present } from "../../../core/base/present.js";
import type { StampVariant } from "../../../core/contracts/language.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Bounded, CheckResult, ClaimResult, Cut } from "../../../core/contracts/result.js";
import { isGranted } from "../../../core/verdict/grant-holds.js";
import { listFinders } from "../../../core/verdict/trace.js";
import { languageOf } from "../../../speed/language.js";
import { carryRemarks } from "../renumbering/doubts.js";
import { stampVariantOf } from "../renumbering/trial.js";
import { Climb, type Ground, isViolated } from "./climb.js";
import { listRemarksOfRung, withDoubtsWithin, withoutMarks } from "./findings.js";
import { RealNumbers } from "./real-numbers.js";

/*
 * A *rung* is a complete search within bounds on messages, numbers and lists. The *ladder* raises them until it is
 * stopped. A violation in a rung is real, and without one the claims stay undecided. See docs/internals/ladder.md.
 */

/** The rungs of the spec itself are far cheaper. Those of its variant begin after this much of their work. */
const WORK_BEFORE_VARIANT = 3_000_000;

/** The rungs of a variant say more, and the first search covers the short runs. Beside it, they get this multiple. */
const SHARE_OF_VARIANT = 4;

export const RUN_IN_BOUNDS = "a run within bounds";

const NO_INDUCTION = "a search within bounds checks no inductive step";
const NEEDS_NUMBERS = "it needs the true numbers, so bound `numbers` too";
const WITHIN_BOUNDS = "only states within bounds were visited";

function withWitness(claim: ClaimResult, climb: Climb | undefined): ClaimResult {
  const isOpen = claim.kind === "reachable" && claim.status === "undecided";
  return (isOpen && climb?.witnesses.get(claim.name)) || claim;
}

export class Ladder {
  #ground: Ground | undefined;
  #plain: Climb | undefined;
  #renumbered: Climb | undefined;
  #hasSoughtVariant = false;
  #isClosed = false;

  constructor(
    readonly model: Outline,
    readonly options: Options,
    readonly clock: Clock,
  ) {}

  /**
   * Checks one rung, or climbs until a limit. Returns undefined if the spec needs no bounds.
   *
   * @param beforeEndless may return a result in place of a rung that may be endless, because it has no bound on numbers
   */
  async checkAlone(
    wanted: Bounds | true,
    beforeEndless?: (bounds: Bounds) => Promise<CheckResult | undefined>,
  ): Promise<CheckResult | undefined> {
    const ground = this.#prepare(false);
    if (ground === undefined) return undefined;
    const needsVariant = wanted !== true && !hasNumbers(wanted) && hasNumbers(ground.rungs.lowest);
    const variant = needsVariant ? this.#variant() : undefined;
    if (wanted !== true && variant?.proveEndless()) {
      this.#renumbered = new Climb(ground, wanted, true, variant);
      while (!this.#renumbered.turns.isOver) await this.#renumbered.turns.take();
      if (this.#renumbered.end === "top") return this.#giveWay(this.#renumbered);
      if (this.#renumbered.rung || this.#renumbered.latest?.found.cut)
        return this.#checkedRenumbered(this.#renumbered, variant, wanted);
    }
    const plain = new Climb(ground, wanted === true ? ground.rungs.lowest : wanted, wanted !== true);
    this.#plain = plain;
    const seemsFinite = variant?.kept.length === 0 && this.#renumbered === undefined;
    while (seemsFinite && !plain.turns.isOver && plain.work < SHORT) await this.takeTurn();
    const hasEnded = plain.latest !== undefined && plain.latest.found.cut === undefined;
    const early = needsVariant && !hasEnded ? await beforeEndless?.(wanted) : undefined;
    if (early) {
      this.#isClosed = true;
      await plain.turns.finish();
      return early;
    }
    while (!plain.turns.isOver && !this.#isCovered) await this.takeTurn();
    if (wanted === true) await this.close();
    // After a violation, only the usual check can say that the other claims hold.
    const { found, axes } = present(plain.latest);
    const isUncut = plain.isSingle && this.options.request.continue && found.exact && !found.cut && axes.length === 0;
    if (plain.end === "top" || this.#isCovered || isUncut) return this.#giveWay(plain);
    return wanted === true ? this.#resultOf(plain) : this.#checkedPlain(plain);
  }

  #giveWay({ isSingle, latest }: Climb): undefined {
    if (isSingle && latest && listAxes(latest.idle).length > 0) this.options.session.onRung?.({ idle: latest.idle });
  }

  /** True if renumbering will end the check. A claim that it leaves out can keep the first search going for ever. */
  get hasWholeVariant(): boolean {
    const { variant, latest } = this.#renumbered ?? {};
    const isDecided = latest?.found.claims.every((claim) => isGranted(claim) || claim.status === "not selected");
    return this.#isCovered && variant?.refused.length === 0 && isDecided === true;
  }

  /** True if no bound cuts the variant, and it has each claim that can be violated. */
  get #isCovered(): boolean {
    return this.#renumbered?.end === "top" && this.#coversClaims();
  }

  /** A claim that the variant leaves out may fail at any number. */
  #coversClaims(): boolean {
    const isViolable = (claim: number) =>
      !["reachable", "always possible"].includes(present(this.model.claims[claim]).kind);
    return this.#renumbered?.variant?.refused.some(({ claim }) => isViolable(claim)) === false;
  }

  /** Prepares a climb beside another search, which then takes its turns. */
  beginBeside(): void {
    const ground = this.#prepare(true);
    this.#plain = ground && new Climb(ground, ground.rungs.lowest, false);
  }

  get isOver(): boolean {
    return this.#plain?.turns.isOver !== false;
  }

  /** The result of the rung that has a violation. */
  get failure(): CheckResult | undefined {
    return this.#plain?.end === "failed" ? this.#resultOf(this.#plain) : undefined;
  }

  /** In the unit of check/agenda/work.ts. */
  get work(): number {
    return (this.#plain?.work ?? 0) + (this.#renumbered?.work ?? 0) + (this.#hasSoughtVariant ? COSTS.proof : 0);
  }

  /** Ends the searches that wait for their turn. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const climb of [this.#plain, this.#renumbered]) while (climb?.turns.isOver === false) await climb.turns.take();
  }

  /** Adds what the rungs show to the result of a search that is cut off. */
  withRungs(result: CheckResult): CheckResult {
    const witnessed = { ...result, claims: result.claims.map((claim) => withWitness(claim, this.#plain)) };
    if (result.status === "fails") {
      const isOwn = listFinders(result).includes(RUN_IN_BOUNDS);
      return isOwn ? { ...witnessed, bounded: { ...this.failure?.bounded, isAlone: undefined } } : witnessed;
    }
    const bounded = this.#record();
    return bounded.rung || bounded.renumbered ? { ...witnessed, bounded } : witnessed;
  }

  #prepare(isBeside: boolean): Ground | undefined {
    const { model, options, clock } = this;
    const rungs = languageOf(model).bounding?.rungs(model);
    if (rungs === undefined || Object.keys(rungs.lowest).length === 0) return undefined;
    const isStopped = (): boolean => this.#isClosed || options.session.signal?.aborted === true;
    const signal = Object.defineProperties({} as NonNullable<Session["signal"]>, {
      aborted: { get: isStopped },
      reason: { get: () => options.session.signal?.reason },
    });
    const onRung = (): void => {
      options.session.onRung?.(this.#record());
      const climb = this.#plain ?? present(this.#renumbered);
      if (!isBeside) options.session.onProvisional?.({ ...this.#resultOf(climb), cut: { kind: "interrupted" } });
    };
    const covered = () => (this.#coversClaims() ? this.#renumbered?.rung?.bounds : undefined);
    const own = withChanges(options, { session: { signal } });
    this.#ground = { model, rungs, options: own, clock, isBeside, onRung, covered };
    return this.#ground;
  }

  /** Gives the next turn to the climb that is behind its share. */
  async takeTurn(): Promise<void> {
    const [plain, ground] = [present(this.#plain), present(this.#ground)];
    const { numbers, counters, ...others } = ground.rungs.lowest;
    const cutting = plain.rung?.bounds ?? {};
    const isDue = plain.work >= WORK_BEFORE_VARIANT && hasNumbers(cutting) && cutting.messages !== undefined;
    // A model with the bounds of a renumbered rung would leave the instants between ticks uncovered.
    const isOfUse = !plain.isSingle && !(ground.isBeside && this.model.time);
    if (isDue && !this.#hasSoughtVariant && isOfUse) {
      const variant = this.#variant();
      this.#renumbered = variant && new Climb(ground, others, false, variant);
      return;
    }
    const other = this.#renumbered;
    const share = ground.isBeside ? SHARE_OF_VARIANT : 1;
    const isNeeded = plain.rung === undefined || plain.rung.bounds.numbers !== undefined;
    return (isNeeded && other?.turns.isOver === false && other.work < share * plain.work ? other : plain).turns.take();
  }

  /** The image of a run has mailboxes and lists of the same lengths, unless the variant merges messages. */
  #variant() {
    const { model, options } = this;
    this.#hasSoughtVariant = true;
    const variant =
      stampVariantOf(model, options.request.claims, "owners") ?? stampVariantOf(model, options.request.claims);
    return variant?.real === model && variant.channels.length === 0 && !variant.addsMoves ? variant : undefined;
  }

  #record(): Bounded {
    const [rung, renumbered] = [this.#plain?.rung, this.#renumbered?.rung];
    // A rung that no number has cut covers all numbers too.
    const isCovered = !hasNumbers(rung?.bounds ?? {}) && rung?.bounds.lists === undefined;
    const addsNothing = isCovered && (rung?.bounds.messages ?? -1) >= (renumbered?.bounds.messages ?? Infinity);
    const handlers = this.#ground?.rungs.handlers ?? [];
    return {
      ...(rung && { rung }),
      ...(renumbered && !addsNothing && { renumbered }),
      ...(handlers.length > 0 && { handlers }),
    };
  }

  async #checkedPlain(climb: Climb): Promise<CheckResult> {
    const search = present(climb.latest);
    return this.#resultWithRemarks(
      climb,
      await withDoubtsWithin(withoutMarks(search, this.model), search, climb.ground),
    );
  }

  async #checkedRenumbered(climb: Climb, variant: StampVariant, bounds: Bounds): Promise<CheckResult> {
    const { model } = this;
    const carried = carryRemarks(withoutMarks(present(climb.latest), model), variant);
    if (climb.rung === undefined) return this.#resultWithRemarks(climb, carried);
    const real = new RealNumbers(climb.ground, carried, bounds);
    const result = this.#resultWithRemarks(climb, await real.withDoubts());
    const open = result.claims.filter(({ kind, status }) => kind === "reachable" && status === "undecided");
    await real.seekWitnesses(open.map(({ name }) => name));
    const witnessed = { ...result, claims: result.claims.map((claim) => withWitness(claim, real.climb)) };
    // Greater numbers may allow a shorter trace.
    if (real.climb.end !== "failed" || !acceptsAnyTrace(model.chosen)) return witnessed;
    return withNewFailures(witnessed, withFinder(this.#resultOf(real.climb), RUN_IN_BOUNDS), model);
  }

  #resultWithRemarks(climb: Climb, doubted: CheckResult): CheckResult {
    const [result, search] = [this.#resultOf(climb), present(climb.latest)];
    const { idle } = search;
    const hasIdle = climb.rung !== undefined && listAxes(idle).length > 0;
    const remarks = listRemarksOfRung(doubted, search, this.model);
    const { gaps } = doubted;
    return { ...result, remarks, ...(gaps && { gaps }), ...(hasIdle && { bounded: { ...result.bounded, idle } }) };
  }

  /** Keeps of a rung's result only what is true of the spec: its violations and its witnesses. */
  #resultOf(climb: Climb): CheckResult {
    const { model, options, clock } = this;
    const { found, conditions } = present(climb.latest);
    const cut: Cut | undefined = found.cut;
    const open = undecidedResult(model, options.request.claims, cut ?? { kind: "interrupted" }, clock.totalSeconds());
    const claims = open.claims.map((claim, at): ClaimResult => {
      const own = found.claims[at];
      if (own !== undefined && !climb.variant && isViolated(own)) return { ...own, kind: claim.kind, within: [] };
      const isRefused = climb.variant?.refused.some((each) => each.claim === at - 1);
      const reason = claim.kind === "inductive invariant" ? NO_INDUCTION : isRefused ? NEEDS_NUMBERS : WITHIN_BOUNDS;
      return claim.status === "undecided" ? withWitness({ ...claim, reason }, climb) : claim;
    });
    const hasFailed = climb.end === "failed" && !climb.variant;
    const { constants, counts, unexplored, engine, symmetry } = found;
    return {
      ...open,
      ...{ constants, counts, unexplored, engine, symmetry, cut, claims },
      status: hasFailed ? "fails" : "incomplete",
      faults: hasFailed ? found.faults : [],
      bounded: { ...this.#record(), isAlone: true, ...((hasFailed || cut) && { last: conditions }) },
    };
  }
}
