import { isLeftOut } from "../../base/shortcuts.js";
import { isLimited } from "../../check/options.js";
import { listFinders } from "../../check/outcome/trace.js";
import type { CheckResult } from "../../engine/result.js";
import { pacer } from "../../engine/time-slices.js";
import { languageOf } from "../../languages.js";
import type { Agenda } from "../agenda.js";
import type { Task, Turn } from "../task.js";
import { TURN } from "../work.js";
import { EventSearch } from "./event-search.js";

const FINDER = "a run of the search by events";

/** It reports its progress whenever its work has grown by this factor. */
const NEWS_GROWTH = 3;

/** Searches by events beside the first search. */
export function searchByEvents(agenda: Agenda): Task | undefined {
  const { model, options } = agenda;
  if (!options.maySeekBugs || isLimited(options) || !languageOf(model).bounding?.hasChannels(model)) return undefined;
  if (isLeftOut("events")) return undefined;
  let search: EventSearch | undefined;

  const run = async (turn: Turn): Promise<undefined> => {
    search = new EventSearch(model, options);
    const pace = pacer();
    for (let counted = 0, reported = 0; !search.isOver && !turn.signal.aborted && agenda.hasSpareMemory;) {
      const { failures } = search;
      await search.advance();
      if (search.failures !== failures) turn.found(search.failures, FINDER);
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
    const witnessed = search.withWitnesses(result);
    const { byEvents, ...named } = search.bounded;
    if (result.status !== "fails") return { ...witnessed, bounded: { ...result.bounded, ...named, byEvents } };
    return listFinders(result).includes(FINDER) ? { ...witnessed, bounded: named } : witnessed;
  };
  return { run, amend, release: () => search?.release() };
}
