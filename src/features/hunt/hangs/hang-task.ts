import type { Agenda } from "../../../check/agenda/agenda.js";
import type { Task, Turn } from "../../../check/agenda/task.js";
import { COSTS } from "../../../check/agenda/work.js";
import { simulatedClaims } from "../../../check/simulation/simulate.js";
import { mix } from "../../../core/contracts/draws.js";
import { pacer } from "../../../core/contracts/time-slices.js";
import { selectClaims } from "../../../core/verdict/select-claims.js";
import { languageOf } from "../../../speed/language.js";
import { HangSearch, hangClaims } from "./hang-search.js";

/*
 * The task that seeks violations of properties, without a state graph. For example, it finds a client that retries for
 * ever among 100 million states, of which the first search would have to store most. See docs/internals/hangs.md.
 */

export const HANGS = "the search for hangs";

/** The interpreter of TLA+ frees no value, so the search starts afresh after this much work, which takes a minute. */
const RENEWAL = 200_000_000;

/** In a check of TLA+, where only two other searches for bugs take turns, and neither refutes a property. */
const WEIGHT = { beside: 3 / 2, alone: 16 };

/** It is `alone` if the other searches for bugs have no claim or deadlock to find, but only errors. */
export function companyOfHangs({ model, request }: Agenda): "alone" | "beside" {
  const claims = simulatedClaims(model, selectClaims(model, request.claims));
  return model.isDeadlockAllowed && claims.length === 0 ? "alone" : "beside";
}

export function seekHangs(agenda: Agenda): Task | undefined {
  const { model, request, session, clock } = agenda;
  const hasProperties = model.claims.some(({ kind }) => kind === "property");
  if (!hasProperties || !request.maySeekBugs || request.induct || Number.isFinite(request.maxStates)) return undefined;
  const isEvaluated = languageOf(model).evaluating !== undefined;
  const run = async (turn: Turn): Promise<undefined> => {
    const { facts, signal } = turn;
    const isWanted = (): boolean => !signal.aborted && (request.continue === true || !facts.hasFailure);
    const isUrgent = (): boolean => request.hunt || facts.isEndless || facts.seemsEndless;
    const hasRoom = (): boolean => isUrgent() || agenda.hasSpareMemory;
    const pace = pacer();
    let claims = hangClaims(model, request.claims);
    if (isEvaluated && claims.length > 0) await turn.until(() => isUrgent() || agenda.isLasting);
    for (let round = 0; claims.length > 0 && isWanted(); round++) {
      // It pays for its code in advance, so that a check which ends soon loses no time. A lasting one has saved that.
      if (round > 0 || !agenda.isLasting) await turn.spend(isEvaluated ? COSTS.interning : COSTS.compiling);
      if (!(await turn.until(() => !facts.isDeciding)) || !isWanted()) return;
      // A resumed check has other seeds.
      const seed = mix(request.seed ?? 0, round + (session.from?.head.search.counts.states ?? 0));
      // A step that ends in an error may be enabled, so these runs never drop it.
      const search = new HangSearch({ ...model, passed: undefined }, claims, {
        seed,
        signal: session.signal,
        maxLength: request.maxDepth,
        onFailure: session.onDecided,
      });
      while (!isEvaluated || search.work < RENEWAL) {
        if (search.isOver || !isWanted() || !hasRoom()) return;
        const { work } = search;
        const found = await search.advance(clock.secondsLeft());
        if (found !== undefined) turn.found({ ...found, remarks: [] }, HANGS);
        await pace();
        await turn.spend(search.work - work);
      }
      ({ claims } = search);
    }
  };
  return { run, weight: isEvaluated ? WEIGHT[companyOfHangs(agenda)] : 1 };
}
