import type { CandidateBatch } from "./delayed-duplicates.js";
import type { SearchContext, SlowPath } from "./slow-path.js";

/**
 * Resolves the candidates of delayed-duplicates.ts. Each batch goes on where it was delayed: the shards drop the
 * candidates that are on disk, and the others are accepted in the blocks in which they were found.
 *
 * @throws DiskError
 */
export function resolveCandidates(context: SearchContext, slowPath: SlowPath): void {
  const { workers, delayed, counters, relieveMemory } = context;
  try {
    delayed.markDuplicates();
    for (const delayedBatch of delayed.batches) {
      if (counters.end !== undefined) break;
      workers.isParallel = delayedBatch.blockSize < delayedBatch.count;
      delayed.restore(delayedBatch);
      accept(delayedBatch, context, slowPath);
      relieveMemory();
    }
  } finally {
    delayed.clear();
  }
}

function accept(delayedBatch: CandidateBatch, context: SearchContext, slowPath: SlowPath): void {
  const { first, count, blockSize, steps, expanded } = delayedBatch;
  const { batch, counters, maxStates } = context;
  const found = batch.dropDuplicates(first, count, blockSize);
  if (counters.states + found <= maxStates && batch.accept()) {
    counters.addFound(found, batch.append(found));
    return;
  }
  const end = slowPath.acceptCandidates(first);
  if (end === undefined) return;
  // The counters include later states, which a sequential search would not have expanded.
  counters.steps = steps + batch.countBranches(end.at) + end.branch + 1;
  counters.expanded = expanded + batch.countInside(end.at);
}
