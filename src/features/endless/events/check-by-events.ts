import type { Agenda } from "../../../check/agenda/agenda.js";
import { withNewFailures } from "../../../check/agenda/finds.js";
import { headOf } from "../../../check/build-result.js";
import { undecidedResult } from "../../../check/undecided-result.js";
import { type Bounds, INVALID_BOUNDS } from "../../../core/base/bounds.js";
import { callError } from "../../../core/base/call-error.js";
import { withRemarks } from "../../../core/contracts/remark.js";
import type { CheckResult, Cut } from "../../../core/contracts/result.js";
import { pacer } from "../../../core/contracts/time-slices.js";
import { fitsWithoutGarbage } from "../../../speed/search/storage/garbage.js";
import { EventSearch } from "./event-search.js";
import { listIdle } from "./findings.js";

/** Runs one complete search by events, in place of all others. Returns undefined if its bounds cut nothing. */
export async function checkByEvents(agenda: Agenda, bounds: Bounds): Promise<CheckResult | undefined> {
  const { model, options, request, session, clock } = agenda;
  const { late = Infinity, events = Infinity, deliveries = Infinity } = bounds;
  if (request.engine === "reference") throw refusal("it needs the compiled engine");
  if (Number.isFinite(request.maxDepth)) throw refusal("it has no limit on the depth");
  const search = new EventSearch(model, options, { late, events, deliveries });
  if (search.refusal) throw refusal(search.refusal);
  const pace = pacer();
  let cut: Cut | undefined;
  while (!search.isOver && cut === undefined) {
    await search.advance();
    const { states, steps, depth } = search.running.search.counts;
    session.onProgress?.({ states, steps, depth, queue: 0, seconds: clock.totalSeconds() });
    await pace();
    cut = search.isOver ? undefined : cutOf(agenda, states);
  }
  const { prepared, search: levels } = search.running;
  if (search.isExhausted) cut = { kind: "memory" };
  const { byEvents = [], ...named } = search.bounded;
  const [rung] = byEvents;
  const isComplete = cut === undefined && rung !== undefined && (!search.hasFailed || request.continue === true);
  if (isComplete && Object.keys(rung.bounds).length === 0) {
    session.onRung?.({ idle: bounds });
    return undefined;
  }
  const open = undecidedResult(model, request.claims, { kind: "interrupted" }, clock.totalSeconds());
  const reason = "only runs within bounds were searched";
  const witnessed = search.withWitnesses({
    ...open,
    ...headOf(prepared.engine),
    cut,
    counts: levels.counts,
    claims: open.claims.map((claim) => (claim.status === "undecided" ? { ...claim, reason } : claim)),
    symmetry: prepared.reduction.describe(),
  });
  const result = withNewFailures(witnessed, search.failures, model);
  const hasRung = result.faults.length === 0 && (isComplete || !search.hasFailed);
  const idle = isComplete && hasRung ? listIdle(result, rung, prepared, levels.code) : [];
  return { ...withRemarks(result, idle), bounded: { ...named, ...(hasRung && { byEvents }), isAlone: true } };
}

function refusal(reason: string): Error {
  return callError(INVALID_BOUNDS, `this check cannot search by events: ${reason}`);
}

function cutOf({ request, session, clock }: Agenda, states: number): Cut | undefined {
  const { signal, resident, memory = Infinity, collectGarbage } = session;
  const { seconds = 0, maxStates = Infinity } = request;
  if (signal?.aborted) return { kind: signal.reason === "memory" ? "memory" : "interrupted" };
  if (clock.secondsLeft() === 0) return { kind: "time", seconds };
  if (states >= maxStates) return { kind: "max-states", limit: maxStates };
  return fitsWithoutGarbage(() => (resident?.() ?? 0) <= memory, collectGarbage) ? undefined : { kind: "memory" };
}
