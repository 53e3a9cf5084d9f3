import { HangSearch, hangClaims } from "../check/hangs/hang-search.js";
import { mix } from "../engine/draws.js";
import { pacer } from "../engine/time-slices.js";
import { languageOf } from "../languages.js";
import type { Agenda } from "./agenda.js";
import type { Task, Turn } from "./task.js";
import { COSTS } from "./work.js";

/*
 * The task that seeks violations of properties, without a state graph. For example, it finds a client that retries for
 * ever among 100 million states, of which the first search would have to store most. See docs/internals/hangs.md.
 */

export const HANGS = "the search for hangs";

/** The interpreter of TLA+ frees no value, so the search starts afresh after this much work, which takes a minute. */
const RENEWAL = 200_000_000;

export function seekHangs(agenda: Agenda): Task | undefined {
  const { model, options, clock } = agenda;
  const hasProperties = model.claims.some(({ kind }) => kind === "property");
  if (!hasProperties || !options.maySeekBugs || options.induct || Number.isFinite(options.maxStates)) return undefined;
  const run = async (turn: Turn): Promise<undefined> => {
    const { facts, signal } = turn;
    const isWanted = (): boolean => !signal.aborted && (options.continue === true || !facts.hasFailure);
    const hasRoom = (): boolean => options.hunt || facts.isEndless || facts.seemsEndless || agenda.hasSpareMemory;
    const isEvaluated = languageOf(model).evaluating !== undefined;
    const pace = pacer();
    let claims = hangClaims(model, options.claims);
    for (let round = 0; claims.length > 0 && isWanted(); round++) {
      // It pays for its code in advance, so that a check which ends soon loses no time.
      await turn.spend(isEvaluated ? COSTS.interning : COSTS.compiling);
      if (!(await turn.until(() => !facts.isDeciding)) || !isWanted()) return;
      // A resumed check has other seeds.
      const seed = mix(options.seed ?? 0, round + (options.from?.head.search.counts.states ?? 0));
      // A step that ends in an error may be enabled, so these runs never drop it.
      const search = new HangSearch({ ...model, passed: undefined }, claims, {
        seed,
        signal: options.signal,
        maxLength: options.maxDepth,
        onFailure: options.onDecided,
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
  return { run };
}
