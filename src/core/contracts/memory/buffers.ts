import type { Datum } from "../datum.js";
import { keyText } from "../datum-text.js";
import type { BufferedWrite, TraceStep } from "../trace-step.js";

/** The constraint that bounds `memory tso` and `memory safe`. */
export const MEMORY = "memory";

/** A waiting write is a variant whose arguments are its keys and its value. Its name is the place: `node[].next`. */
export const KEY_GAP = "[]";

/** True if a write reaches memory in the step, or a cell flickers. The spec has no text for such a step. */
export function isOfMemory(step: TraceStep | undefined): boolean {
  return step?.buffered?.some(({ phase }) => phase === "arrives" || phase === "flickers") === true;
}

/** No spec can give such a step fairness. */
export function isFlicker(step: TraceStep | undefined): boolean {
  return step?.buffered?.[0]?.phase === "flickers";
}

/** Returns the writes in the queue of one process, the oldest first. */
export function waitingWritesIn(queue: Datum): BufferedWrite[] {
  const writes = typeof queue === "object" && queue !== null && "seq" in queue ? queue.seq : [];
  return writes.flatMap((write): BufferedWrite[] => {
    if (typeof write !== "object" || write === null || !("variant" in write)) return [];
    const parts = [...(write.arguments ?? [])];
    const place = write.variant.replaceAll(KEY_GAP, () => `[${keyText(parts.shift() ?? null)}]`);
    return [{ phase: "waits", place, value: parts.shift() ?? null }];
  });
}
