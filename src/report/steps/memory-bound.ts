import type { CheckResult } from "../../engine/result.js";
import { sanitize } from "../printable-text.js";

/** Explains the verdict "Holds within memory". */
export function formatMemoryBoundLines({ constraints }: Pick<CheckResult, "constraints">): string[] {
  return constraints.flatMap(({ bound }) => {
    if (bound === undefined) return [];
    const excess = bound.includes("tso") ? "more waiting writes in one process" : "greater numbers";
    return `The bound \`${sanitize(bound)}\` cut off the states with ${excess}.`;
  });
}
