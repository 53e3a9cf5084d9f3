import type { ActionCount, ActionCounts } from "../../core/contracts/search-counters.js";
import type { Job } from "./load.js";
import { codes, formatLocation, formatNow } from "./messages.js";

/* `-coverage`: what a search or a simulation has counted for each action, as in `<Send line 7 …>: 450:2029`. */

/** Prints for each action the states that it has found first, and its steps. In a simulation, each state is new. */
export function printCoverage({ out, view, model }: Job, counts: ActionCounts, initial: ActionCount): void {
  const rows = new Map<string, { states: number; steps: number }>();
  for (const [at, { name, head }] of view.actions().entries()) {
    const row = rows.getOrInsert(`<${name} ${formatLocation(model.source, head)}>`, { states: 0, steps: 0 });
    const { states, steps } = at === 0 ? initial : counts.of(at - 1);
    row.states += states;
    row.steps += steps;
  }
  out.note(codes.coverageStart, `The coverage statistics at ${formatNow()}`);
  for (const [at, [action, { states, steps }]] of [...rows].entries())
    out.note(at === 0 ? codes.initialCoverage : codes.actionCoverage, `${action}: ${states}:${steps}`);
  out.note(codes.coverageEnd, "End of statistics.");
}
