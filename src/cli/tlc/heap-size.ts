import { graphClaims } from "../../check/temporal/graph-claims.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { reclaimMemory } from "../../node/heap-watch.js";
import type { Job } from "./load.js";

/** The process itself needs memory that Java does not count as heap. */
const BESIDE_HEAP = 128 * 2 ** 20;
/** Less leaves a search hardly any room. */
const LEAST = 200 * 2 ** 20;

export function withRoomBesideHeap(memory: number): number {
  return memory + BESIDE_HEAP;
}

/** Runs a check within `-Xmx`. That bounds the whole process, unless compiled code needs memory beside the heap. */
export async function withinHeapSize(
  { flags: { memory }, model, out }: Job,
  check: (memory: number | undefined, interpreterMemory?: number) => Promise<CheckResult>,
): Promise<CheckResult> {
  if (memory === undefined) return check(undefined);
  const [tight, wide] = [Math.max(memory, LEAST), withRoomBesideHeap(memory)];
  if (tight >= wide || graphClaims(model, selectClaims(model, undefined)).length > 0)
    return check(wide, Math.min(tight, wide));
  const result = await check(tight);
  if (result.status !== "incomplete" || result.cut?.kind !== "memory" || result.cut.limit === undefined) return result;
  if (result.engine.name === "reference") return result;
  out.caution("The process does not fit -Xmx. The search starts again with 128 MiB beside that size.");
  await reclaimMemory(wide);
  return check(wide);
}
