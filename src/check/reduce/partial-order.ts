import { isFaultOf } from "../../core/base/claims.js";
import { isRequested } from "../../core/contracts/cut.js";
import type { Outline } from "../../core/contracts/outline.js";
import { replaceRemarks } from "../../core/contracts/remark.js";
import type { CheckResult, ClaimResult, FaultResult } from "../../core/contracts/result.js";
import { locationOf } from "../../core/search/verdicts.js";
import { isGranted } from "../../core/verdict/grant-holds.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { onlyFailures } from "../../core/verdict/untraced.js";
import { languageOf } from "../../speed/language.js";
import { withTimeLimit } from "../clock.js";
import { type Options, type Progress, type Request, type Session, startClockOf, withChanges } from "../options.js";
import { withoutRemarksOn, withoutRemarksOnAllStates } from "../outcome/carry-remarks.js";
import type { Profile } from "../outcome/profile.js";
import { reduceModel } from "./reduce.js";

/*
 * A check that leaves out orders of steps takes several searches. A result is dropped if its cycle proviso fails. Its
 * traces can be longer than they need be, so a search of all orders then looks for the shortest ones.
 *
 * This file only plans. It yields the options of each search, and gets its result: `const found = yield options`.
 */

/** The most states of a search of all orders, by engine. Either takes a second or two. */
const MAX_STATES = { generated: 500_000, reference: 10_000 };

type Plan<Result = CheckResult> = Generator<Options, Result, CheckResult>;

/** Requests a search with some other options. */
type Check = (limits: Pick<Request, "maxStates" | "maxDepth">, reduced?: Outline) => Plan;

/** Returns the results of `Rewriting.partialOrders`, if the options request and allow them. */
export function partialOrdersOf(model: Outline, request: Request, session: Session): readonly Outline[] {
  const { keeper, from, remote } = session;
  const { rewriting } = languageOf(model);
  // These need the real depths, all branches of a state, or a single search.
  const isExcluded = request.why || (request.maxDepth ?? request.induct ?? keeper ?? from ?? remote) !== undefined;
  if (rewriting === undefined || isExcluded) return [];
  const { model: searched, used } = reduceModel(model, request);
  return used ? rewriting.partialOrders(searched, selectClaims(model, request.claims), request.symmetry !== false) : [];
}

/** Plans the searches of a model. Without partial orders, that is a single one. */
export function* planSearches(model: Outline, options: Options): Plan {
  const { request, session } = options;
  const models = partialOrdersOf(model, request, session);
  if (models.length === 0) return yield options;
  const clock = startClockOf(options);
  const profiles = new WeakMap<CheckResult["counts"], Profile>();
  const checkNext: Check = function* (limits, reduced) {
    const seconds = clock.secondsLeft();
    const measured: Profile[] = [];
    const onProfile = session.onProfile && ((profile: Profile) => measured.push(profile));
    const extra = limits.maxStates !== undefined && { activity: "looking for short traces in all orders of steps" };
    const onProgress = (now: Progress) => session.onProgress?.({ ...now, ...extra, seconds: clock.elapsed() });
    const onDecided = onlyFailures(session.onDecided);
    const own = { request: { seconds, ...limits }, role: { reduced }, session: { onProfile, onProgress, onDecided } };
    const result = yield withChanges(options, own);
    for (const profile of measured) profiles.set(result.counts, profile);
    return result;
  };
  const result = yield* firstValid(models, options, checkNext);
  const profile = profiles.get(result.counts);
  if (profile !== undefined) session.onProfile?.(profile);
  return { ...withTimeLimit(result, request.seconds), seconds: clock.elapsed() };
}

/** Checks the first of the models whose proviso holds, or else all orders. */
function* firstValid(models: readonly Outline[], { request, session }: Options, check: Check): Plan {
  for (const reduced of models) {
    const found = yield* check({}, reduced);
    const result = reduced.claims.at(-1)?.isProviso ? withoutProviso(found) : found;
    session.collectGarbage?.();
    if (result === undefined) continue;
    const postponed = yield* findPostponedViolation(result, request, check);
    return postponed ?? (yield* withShortestTraces(result, request, check));
  }
  return yield* check({});
}

/** Returns undefined if the search may have ignored a process. */
function withoutProviso(found: CheckResult): CheckResult | undefined {
  const proviso = found.claims.at(-1);
  if (proviso === undefined || proviso.status === "fails") return undefined;
  if (found.faults.some((fault) => isFaultOf(fault, proviso))) return undefined;
  const result = { ...withoutRemarksOn(proviso.name, found), claims: found.claims.slice(0, -1) };
  if (isGranted(proviso) || !found.exact) return result;
  return found.cut?.kind === "time" || isRequested(found.cut) ? withOnlyTraces(result) : undefined;
}

/** Keeps only the verdicts that a trace proves. */
function withOnlyTraces(result: CheckResult): CheckResult {
  const undecided = {
    status: "undecided",
    reason: "the partial-order reduction was not verified",
    within: [],
  } as const;
  const claims = result.claims.map((each) =>
    each.trace !== undefined || each.status === "not selected" ? each : { ...each, ...undecided },
  );
  const hasFailed = result.faults.length > 0 || claims.some(({ status }) => status === "fails");
  return {
    ...replaceRemarks("assumption", withoutRemarksOnAllStates(result), []),
    claims,
    exact: false,
    status: hasFailed ? "fails" : "incomplete",
  };
}

function maxStatesAfter({ engine }: CheckResult, request: Request): number {
  return Math.min(MAX_STATES[engine.name], request.maxStates ?? Number.POSITIVE_INFINITY);
}

/** A search that ran out of room may never have turned to a process whose first step is a violation. */
function* findPostponedViolation(result: CheckResult, request: Request, check: Check): Plan<CheckResult | undefined> {
  const { status, cut } = result;
  if (status === "fails" || cut === undefined || cut.kind === "time" || isRequested(cut)) return undefined;
  const full = yield* check({ maxStates: maxStatesAfter(result, request) });
  return full.status === "fails" ? full : undefined;
}

function* withShortestTraces(result: CheckResult, request: Request, check: Check): Plan {
  const traced = [...result.claims, ...result.faults].filter(({ trace }) => (trace?.states.length ?? 0) > 1);
  if (traced.length === 0) return result;
  const maxDepth = 1 + Math.max(...traced.map(({ trace }) => trace?.states.length ?? 0));
  const full = yield* check({ maxDepth, maxStates: maxStatesAfter(result, request) });
  // The nearest violation may be one of another claim.
  if (!result.exact && full.cut === undefined) return full;
  const claims = result.claims.map(
    (each, at): ClaimResult => (each.trace && full.claims[at]?.trace ? full.claims[at] : each),
  );
  const faults = result.faults.map(
    (each): FaultResult => full.faults.find(({ fault }) => locationOf(fault) === locationOf(each.fault)) ?? each,
  );
  const mayBeLonger = [...claims, ...faults].some((each) => traced.includes(each));
  const reduction = result.reduction && { ...result.reduction, ...(mayBeLonger && { mayHaveLongTraces: true }) };
  return { ...result, claims, faults, reduction };
}
