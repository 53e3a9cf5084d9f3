import { present } from "../../core/base/present.js";
import { FEW_ORDERS, PENDING } from "../../core/contracts/history.js";
import type { Monitored } from "../../core/contracts/language.js";
import type { ClaimOutline, Outline } from "../../core/contracts/outline.js";
import { withRemarks } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { LEFT_AT_VIOLATION } from "../../core/verdict/claim-outcome.js";
import { isGranted } from "../../core/verdict/grant-holds.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { onlyFailures } from "../../core/verdict/untraced.js";
import { checkOnce } from "../check-once.js";
import { type Clock, withTimeLimit } from "../clock.js";
import { PREVIEW } from "../further/budgets.js";
import { isCutByCaller, searchBeside } from "../further/search-beside.js";
import { budgetAfter } from "../further/variant-search.js";
import { type Changes, type Check, type Options, type Request, type Session, withChanges } from "../options.js";
import { mapEvidence } from "../outcome/carry-remarks.js";
import { isResumable, listUnrefuted, withUnfinished } from "../outcome/unfinished.js";
import { BEFORE_GRAPH, Pauses, runToEnd, type Searching, type SearchSize } from "../running/pauses.js";
import { withGrowthNotes, withoutLimitOnOrders } from "./growth.js";
import { joinResults, type WhyUndecided, withBoundNoted, withUndecided } from "./join-results.js";
import { keepClaims, monitor, restateFailures, restateTrace, withoutLinearizable } from "./monitored.js";

/*
 * A `linearizable` claim must not change the verdict of another claim. So if the search with the monitors leaves
 * anything open, a search without them follows. For example, a monitor bounds the abandoned calls, and an invariant
 * that holds within that bound is searched again without it. See docs/internals/linearizability.md.
 */

const NOT_ALL_VISITED = { reason: "not every state was visited" };
const LATER_SEARCH = "the search for the other claims";

const checkToEnd: Check = (model, options) => runToEnd(checkOnce(model, options));

export class MonitoredCheck {
  readonly #selected: readonly ClaimOutline[];
  /** True if the model with the monitors lacks a selected claim. */
  readonly #hasLeftOut: boolean;
  readonly #plain: Outline;
  /** The models of the later searches: each of several objects alone, and then the plain one. */
  readonly #others: readonly Outline[];

  constructor(
    model: Outline,
    readonly monitored: Monitored,
    readonly options: Options,
    readonly clock: Clock,
  ) {
    this.#selected = selectClaims(model, options.request.claims).map((index) => present(model.claims[index]));
    this.#hasLeftOut = selectClaims(monitored.model, options.request.claims).length < this.#selected.length;
    this.#plain = withoutLinearizable(model);
    const objects = this.#selected.filter(({ linearizable }) => linearizable);
    const alone = (object: ClaimOutline): Outline => keepClaims(model, (claim) => claim === object);
    this.#others = [...(objects.length > 1 ? objects.map(alone) : []), this.#plain];
  }

  /** Under a time limit, the search with the monitors has to pause for the preview. */
  get optionsOfFirst(): Options {
    const { options } = this;
    const stepsPerTurn = options.role.stepsPerTurn ?? (options.request.seconds === undefined ? undefined : "rising");
    const onDecided = restating(options.session, this.monitored);
    return withChanges(options, { role: { stepsPerTurn }, session: { onDecided } });
  }

  async *searchWithoutMonitors(): Searching {
    const found = yield* checkOnce(this.#plain, withChanges(this.options, { session: { log: undefined } }));
    return withUndecided(found, this.#selected, { reason: "induction does not cover linearizability" });
  }

  /** Passes on the pauses of the search with the monitors. In one of them, the later searches get some of the time. */
  async *withPreview(first: Searching): Searching {
    const { from, to } = PREVIEW[this.#hasLeftOut ? "shared" : "alone"];
    const { seconds: limit } = this.options.request;
    const pauses = new Pauses(first);
    let hasPreviewed = false;
    for await (const pause of pauses) {
      if (pause === BEFORE_GRAPH) {
        yield pause;
        continue;
      }
      yield { ...pause, result: () => this.#restateFirst(pause.result(), NOT_ALL_VISITED) };
      if (limit === undefined || hasPreviewed || this.clock.elapsed() < from * limit) continue;
      hasPreviewed = true;
      await this.#preview(pause, to * limit);
    }
    return present(pauses.result);
  }

  /** Runs the later searches until the clock shows `end`. The log keeps what they find. */
  async #preview(first: SearchSize, end: number): Promise<void> {
    const { options, clock } = this;
    // The first search keeps its threads, and the guard of its memory.
    const session = { threads: options.session.threads?.fork?.(), onMemoryLimit: undefined };
    for (const next of this.#others.toReversed()) {
      const seconds = end - clock.elapsed();
      if (seconds <= 0) break;
      const request = { ...limitsOfLater(next, first, options.request), seconds };
      await this.#searchLater(next, first, { request, role: { isPreview: true }, session });
      await options.session.reclaimMemory?.();
    }
  }

  /** Returns the result of the whole check, given that of the search with the monitors. */
  async searchForOpenClaims(first: CheckResult): Promise<CheckResult> {
    const { options, clock } = this;
    const { request, session } = options;
    const isAtViolation = !first.exact && first.cut === undefined;
    let result = this.#restateFirst(first, isAtViolation ? LEFT_AT_VIOLATION : NOT_ALL_VISITED);
    const finished = (): CheckResult => ({ ...withTimeLimit(result, request.seconds), seconds: clock.totalSeconds() });
    const isBounded = first.constraints.some(({ name }) => name === PENDING || name === FEW_ORDERS);
    const isPartial = !first.exact || first.faults.length > 0 || isBounded;
    if (isAtViolation || !(isPartial || this.#hasLeftOut)) return finished();

    const open = new Set<string>();
    for (const next of isPartial ? this.#others : [this.#plain]) {
      if (session.signal?.aborted && result.cut !== undefined && !session.log?.has(this.#nameOf(next))) continue;
      // Announce what is known. An error may lie beyond the bound, even if all claims are decided.
      const known = withUnfinished(finished(), LATER_SEARCH, first.cut ? [] : listUnrefuted(result));
      const status = known.status === "fails" ? "fails" : "incomplete";
      session.onProvisional?.(isBounded ? { ...known, status, cut: known.cut ?? { kind: "interrupted" } } : known);
      await session.reclaimMemory?.();

      // Search, and join the results.
      const later = limitsOfLater(next, first, request);
      const found = await this.#searchLater(next, first, { request: later });
      if (isOverBudget(found, later, request)) {
        result = withBoundNoted(result);
        continue;
      }
      result = joinResults(result, found);
      if (next === this.#plain && found.exact) result = withGrowthNotes(result, found.counts.states);
      if (first.cut === undefined && isCutByCaller(found.cut, options))
        for (const name of listUnrefuted(found)) open.add(name);
    }
    // An earlier slice of the check may have reported nearly all states of the first search.
    if (isResumable(result) && result.counts.states < first.counts.states)
      result = { ...result, counts: first.counts, standstill: first.standstill };
    return withUnfinished(finished(), LATER_SEARCH, [...open]);
  }

  async #searchLater(next: Outline, size: SearchSize, limits: Changes): Promise<CheckResult> {
    const { options, clock } = this;
    const own = monitor(next, options.request.claims);
    const beside = { options, clock, size, activity: "checking the other claims" };
    const role = { ...limits.role, searchName: this.#nameOf(next) };
    const session = { ...limits.session, onDecided: onlyFailures(restating(options.session, own)) };
    const found = await searchBeside(checkToEnd, own?.model ?? next, beside, { ...limits, role, session });
    return own ? restate(found, own) : found;
  }

  #nameOf(later: Outline): string {
    return `${this.options.role.searchName ?? ""}/monitors ${this.#others.indexOf(later)}`;
  }

  /** @param why the claims that the monitors leave out are undecided */
  #restateFirst(result: CheckResult, why: WhyUndecided): CheckResult {
    return withUndecided(restate(result, this.monitored), this.#selected, why);
  }
}

/** True if a limit that the caller has not set ended the search. */
function isOverBudget({ status, cut, counts }: CheckResult, later: Request, given: Request): boolean {
  if (status !== "incomplete") return false;
  if (cut?.kind === "max-states") return later.maxStates !== given.maxStates;
  return later.maxSteps !== given.maxSteps && counts.steps > present(later.maxSteps);
}

/** The bound may be all that makes the spec finite. So a search only for deadlocks and errors has a budget. */
function limitsOfLater(model: Outline, first: SearchSize, request: Request): Request {
  const { maxStates, maxSteps, maxDepth, why } = request;
  const hasClaims = selectClaims(model, request.claims).length > 0;
  const budget = hasClaims ? { maxStates, maxSteps } : budgetAfter(first, request);
  return { ...budget, maxDepth, continue: request.continue, why };
}

function restating({ onDecided }: Session, monitored: Monitored | undefined): Session["onDecided"] {
  return onDecided && ((found) => onDecided(found && monitored ? restateFailures(found, monitored) : found));
}

function restate(result: CheckResult, monitored: Monitored): CheckResult {
  const constraints = result.constraints.map((each) => ({
    ...each,
    example: each.example && restateTrace(each.example, monitored),
  }));
  const { claims, faults } = restateFailures(result, monitored);
  // An error in an arm removes the step that may have broken the claim.
  const withheld = { status: "undecided", within: [], reason: "a step ends in an error" } as const;
  const judged = claims.map((claim) =>
    faults.length > 0 && claim.linearizable && isGranted(claim) ? { ...claim, ...withheld } : claim,
  );
  const remarked = mapEvidence(result, (evidence) => restateFailures(evidence, monitored));
  const remarks = judged.flatMap((claim) =>
    claim.status === "fails" || isGranted(claim) ? monitored.remarksOn(claim.name, claim.status === "fails") : [],
  );
  return withRemarks(withoutLimitOnOrders({ ...remarked, claims: judged, faults, constraints }), remarks);
}
