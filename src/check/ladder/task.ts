import { languageOf } from "../../languages.js";
import type { Agenda } from "../agenda/agenda.js";
import type { Task, Turn } from "../agenda/task.js";
import { isLimited } from "../options.js";
import { Ladder } from "./ladder.js";

/** The ladder gives way to the first search once the process has used this share of its memory. */
const SHARE_OF_MEMORY = 1 / 2;

/** Climbs the ladder of bounds beside the first search. */
export function climbLadder({ model, options, clock }: Agenda): Task | undefined {
  if (!options.hasRandomRuns || isLimited(options) || !languageOf(model).rungs) return undefined;
  const { resident, memory = Infinity } = options;
  const ladder = new Ladder(model, options, clock);
  const run = async (turn: Turn): Promise<undefined> => {
    ladder.beginBeside();
    while (!ladder.isOver && !turn.signal.aborted && (resident?.() ?? 0) <= SHARE_OF_MEMORY * memory) {
      const { work } = ladder;
      await ladder.takeTurn();
      turn.facts.hasFailure ||= ladder.hasFailed;
      await turn.spend(ladder.work - work);
    }
    await ladder.close();
  };
  return { run, amend: (result) => ladder.withRungs(result) };
}
