import type { Engine } from "../core/contracts/engine.js";
import { BlockedBranches } from "../core/contracts/nearest-first.js";
import type { Wait } from "../core/contracts/result.js";
import type { BlockedBranch } from "../core/contracts/step-code.js";

/*
 * Says which conditions disable an action in a state, in either language:
 *
 *   whyDisabled(engine, state, ({ step }) => step.name === "Win")   // line 6: Cardinality(votes[n]) >= 2
 */

/**
 * Returns the first false condition of each wanted branch, once for each place in the text. `nearestFirst` orders them.
 * It looks at some thousand branches. A process has only those of the label at which it is.
 */
export function whyDisabled<S>(
  engine: Engine<S>,
  state: S,
  isWanted: (branch: BlockedBranch) => boolean,
): readonly Wait[] {
  const waits = new BlockedBranches();
  (engine.code ?? engine.actions)?.eachBlocked(state, (branch) => {
    if (isWanted(branch)) waits.add(`${branch.point} ${JSON.stringify(branch.step.process)}`, branch);
  });
  return waits.list();
}
