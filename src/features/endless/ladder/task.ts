import type { Agenda } from "../../../check/agenda/agenda.js";
import type { Task, Turn } from "../../../check/agenda/task.js";
import { isLimited } from "../../../check/options.js";
import { isLeftOut } from "../../../core/base/shortcuts.js";
import { languageOf } from "../../../speed/language.js";
import { Ladder, RUN_IN_BOUNDS } from "./ladder.js";

/** Climbs the ladder of bounds beside the first search. */
export function climbLadder(agenda: Agenda): Task | undefined {
  const { model, options, request, clock } = agenda;
  if (!request.maySeekBugs || isLimited(request) || !languageOf(model).bounding || isLeftOut("ladder"))
    return undefined;
  const ladder = new Ladder(model, options, clock);
  const run = async (turn: Turn): Promise<undefined> => {
    ladder.beginBeside();
    while (!ladder.isOver) {
      const { work } = ladder;
      // With `continue`, a rung has its violation only when it ends.
      await (turn.signal.aborted || !agenda.hasSpareMemory ? ladder.close() : ladder.takeTurn());
      const { failure } = ladder;
      if (failure) turn.found(failure, RUN_IN_BOUNDS);
      await turn.spend(ladder.work - work);
    }
    await ladder.close();
  };
  return { run, amend: (result) => ladder.withRungs(result) };
}
