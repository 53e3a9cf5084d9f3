import { type Gap, gapsOf } from "../../core/contracts/remarks/gap.js";
import type { SimulationResult } from "../../core/contracts/simulation-result.js";
import { listErrors } from "./checks.js";
import type { Way } from "./way.js";

const STATUSES = { "no violation found": "holds", undecided: "incomplete", fails: "fails" } as const;

/** The way of random runs. */
export const SIMULATIONS: Way<SimulationResult> = {
  statusOf: ({ status }) => STATUSES[status],
  withhold,
  versions: {
    mayGoOn: ({ status, stopped }) => status !== "fails" && stopped !== "interrupted",
    listErrors,
    join: (worse) => worse,
  },
};

function withhold(result: SimulationResult, gaps: readonly Gap[]): SimulationResult {
  const open = new Set([undefined, ...result.checked].flatMap((claim) => gapsOf(claim?.name, gaps)));
  if (result.status === "fails" || open.size === 0) return result;
  return { ...result, status: "undecided", gaps: [...(result.gaps ?? []), ...open] };
}
