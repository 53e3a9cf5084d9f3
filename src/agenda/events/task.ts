import { isLimited } from "../../check/options.js";
import type { CheckResult } from "../../engine/result.js";
import { pacer } from "../../engine/time-slices.js";
import { languageOf } from "../../languages.js";
import type { Agenda } from "../agenda.js";
import type { Task, Turn } from "../task.js";
import { TURN } from "../work.js";
import { EventSearch } from "./event-search.js";

/** It reports its progress whenever its work has grown by this factor. */
const NEWS_GROWTH = 3;

/** Searches by events beside the first search. */
export function searchByEvents(agenda: Agenda): Task | undefined {
  const { model, options } = agenda;
  if (!options.hasRandomRuns || isLimited(options) || !languageOf(model).hasChannels?.(model)) return undefined;
  let search: EventSearch | undefined;

  const run = async (turn: Turn): Promise<undefined> => {
    search = new EventSearch(model, options);
    const pace = pacer();
    for (let counted = 0, reported = 0; !search.isOver && !turn.signal.aborted && agenda.hasSpareMemory; ) {
      await search.advance();
      turn.facts.hasFailure ||= search.hasFailed;
      await pace();
      if (search.work < counted + TURN) continue;
      if (!search.hasFailed && search.work >= NEWS_GROWTH * reported) {
        options.onRung?.(search.bounded);
        reported = search.work;
      }
      await turn.spend(search.work - counted);
      counted = search.work;
    }
  };

  const amend = (result: CheckResult): CheckResult => {
    if (search === undefined || search.refusal) return result;
    const traced = search.withTraces(result);
    if (result.status === "fails") return traced;
    const { byEvents, ...named } = search.bounded;
    if (traced.status === "fails") return { ...traced, walks: undefined, bounded: named };
    return { ...traced, bounded: { ...traced.bounded, ...named, byEvents } };
  };
  return { run, amend };
}
