import type { CheckResult } from "../../../core/contracts/result.js";
import { sanitize } from "../../../core/report/printable-text.js";

/** Explains the verdict "Holds within memory". */
export function formatMemoryBoundLines({ constraints }: Pick<CheckResult, "constraints">): string[] {
  return constraints.flatMap(({ bound }) => {
    if (bound === undefined) return [];
    const excess = bound.includes("tso") ? "more waiting writes in one process" : "greater numbers";
    return `The bound \`${sanitize(bound)}\` cut off the states with ${excess}.`;
  });
}
