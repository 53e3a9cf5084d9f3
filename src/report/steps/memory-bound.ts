import { MEMORY } from "../../engine/memory/buffers.js";
import type { CheckResult, TraceStep } from "../../engine/result.js";

/** Explains the verdict "Holds within memory". */
export function formatMemoryBoundLines({ status, constraints }: CheckResult): string[] {
  const example = constraints.find(({ name }) => name === MEMORY)?.example;
  if (status !== "holds" || !example?.variables.some(({ isBuffer }) => isBuffer)) return [];
  const waiting = countWaitingWrites(example.states.flatMap(({ step }) => step ?? []));
  // A safe register has one waiting write.
  const excess = waiting > 1 ? `${waiting} waiting writes in one process exceed \`max\`` : "a number exceeds `up to`";
  return [`The search reached the bound of the line \`memory\`: ${excess}.`];
}

/** Counts those of the process that takes the last step. Returns 0 after a step of a buffer. */
function countWaitingWrites(steps: readonly TraceStep[]): number {
  const last = steps.at(-1);
  const isOwn = (step: TraceStep): boolean =>
    (step.name === last?.name || step.lane?.name === last?.name) &&
    JSON.stringify(step.arguments) === JSON.stringify(last?.arguments);
  const writes = steps.filter(isOwn).flatMap(({ buffered = [] }) => buffered);
  const arrived = writes.filter(({ phase }) => phase === "arrives");
  return writes.filter(({ phase }) => phase === "waits").length - arrived.length;
}
