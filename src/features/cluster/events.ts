import { type CompiledModel, claimKinds, FAULT } from "../../speed/abi/abi.js";
import type { Happening } from "./expander.js";
import type { ClusterEvent } from "./files.js";

const REACHABLE = claimKinds.indexOf("reachable");

/** Of the happenings with one key, a search keeps the first. */
export function keyOf(happening: Happening): string {
  switch (happening.what) {
    case "verdict":
      return `verdict ${happening.kind} ${happening.index} ${happening.truth}`;
    case "step":
      return `step ${happening.index} ${happening.truth}`;
    case "error":
      return `error ${happening.location}`;
    case "stuck":
      return `stuck ${happening.truth}`;
    case "outside":
      return `outside ${happening.index}`;
  }
}

export function isFailure({ happening }: ClusterEvent): boolean {
  if (happening.what !== "verdict") return happening.what !== "outside";
  return happening.kind !== REACHABLE || happening.truth >= FAULT;
}

/** True if it happened when its state was checked. Others happen later, when that is expanded. */
export function isOfState({ happening }: ClusterEvent): boolean {
  return happening.what === "verdict" || happening.what === "outside";
}

/** Returns the claims that need no more evaluation, as indices for `EmittedFunctions.undecided`. */
export function decidedBy(events: readonly ClusterEvent[], { invariants, reachables }: CompiledModel): number[] {
  return events.flatMap(({ happening }) => {
    if ((happening.what !== "verdict" && happening.what !== "step") || happening.truth >= FAULT) return [];
    if (happening.what === "step") return [invariants + reachables + happening.index];
    return [happening.kind === REACHABLE ? invariants + happening.index : happening.index];
  });
}
