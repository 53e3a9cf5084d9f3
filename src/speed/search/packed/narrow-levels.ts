import { copyRange } from "../../wasm/memory.js";
import type { SearchContext, SlowPath } from "./slow-path.js";
import { cell, own } from "./worker/memory-map.js";

/** The most states in a narrow level, and the most steps from it. */
export const MAX_NARROW = 128;
const MAX_STEPS = 1024;

/** The next state to expand, and the first state of the next level. */
export interface Frontier {
  next: number;
  levelEnd: number;
}

/**
 * Searches consecutive narrow levels as one batch, in this thread. Each level passes through the phases of batch.ts.
 * But memory is checked and new states are stored only once for all, which makes the model `narrow` twice as fast.
 */
export class NarrowLevels {
  readonly #context: SearchContext;
  readonly #slowPath: SlowPath;
  /** States that are accepted, but not yet among those found. */
  #accepted = 0;

  constructor(context: SearchContext, slowPath: SlowPath) {
    this.#context = context;
    this.#slowPath = slowPath;
  }

  /**
   * Advances a frontier that is a whole level. It ends before a level with an obstacle, or after one with a verdict.
   *
   * @param end no state from this number on is expanded
   * @param maxDepth this level is not entered
   * @param deadline nor is any level after this time
   */
  search(frontier: Frontier, end: number, maxDepth: number, deadline: number): void {
    const { workers, batch, counters, maxStates } = this.#context;
    const { plan, shards } = workers;
    const spare = shards.map((shard) => (shard.reserve(MAX_STEPS) ? shard.spare : 0));
    const room = Math.min(...spare, plan.records, maxStates - counters.states);
    if (frontier.levelEnd > end || room <= 0) return;
    workers.isParallel = false;
    batch.load(frontier.next, frontier.levelEnd - frontier.next);
    try {
      while (this.#expand(frontier.levelEnd - frontier.next, Math.min(MAX_STEPS, room - this.#accepted))) {
        const first = frontier.next;
        const found = this.#lookUp();
        frontier.next = frontier.levelEnd;
        if (!this.#accept(first, found) || performance.now() > deadline) return;
        if (found === 0 || found > MAX_NARROW || frontier.next + found > end || counters.level + 1 >= maxDepth) return;
        counters.level += 1;
        frontier.levelEnd += found;
        this.#context.onLevel(frontier.next, frontier.levelEnd);
        this.#loadAccepted(frontier.next, found);
      }
    } finally {
      this.#append();
    }
  }

  #expand(count: number, maxSteps: number): boolean {
    const { workers, batch, log } = this.#context;
    const { worker, area } = workers;
    batch.resetOutput();
    log?.beginBatch();
    worker.expandBlock(0, 0, count);
    worker.call.route();
    const isExpanded = !worker.isStopped && worker.views.get(area.start + own.steps) <= maxSteps;
    if (isExpanded) log?.addBatch(count, 1);
    else workers.clearRecentStates();
    return isExpanded;
  }

  #lookUp(): number {
    const { plan, worker, area } = this.#context.workers;
    const { words } = worker.views;
    let sum = 0;
    for (let index = 0; index < plan.shards; index++) {
      const from = area.out + index * area.shardRecords * plan.record;
      const to = worker.newRecordsOf(index);
      const count = ((worker.views.get(area.start + own.outBuffers + 8 * index) - from) | 0) / plan.record;
      const found = count && worker.shardAt(index).probeFew(words, from >>> 2, count, to >>> 2);
      words[(plan.newCounts >>> 2) + index] = found;
      worker.call.put(to, to + found * plan.record, index);
      sum += found;
    }
    return sum;
  }

  /** Returns false if the slow path has accepted the states. */
  #accept(first: number, found: number): boolean {
    const { workers, batch, counters } = this.#context;
    const { plan, worker, area } = workers;
    const excluded = workers.readExcluded();
    worker.call.acceptBlock(0, this.#accepted);
    if (worker.isStopped) {
      workers.restoreExcluded(excluded);
      this.#append();
      this.#slowPath.accept(first);
      return false;
    }
    counters.steps += worker.views.get(area.start + own.steps);
    counters.expanded += batch.expanded;
    counters.addFound(found, plan.constraints === 0 ? found : worker.views.get(area.start + own.inside));
    this.#accepted += found;
    return true;
  }

  /** Makes the `count` states that were accepted last the batch. */
  #loadAccepted(first: number, count: number): void {
    const { plan, worker } = this.#context.workers;
    const { words, bytes } = worker.views;
    const from = this.#accepted - count;
    copyRange(words, (plan.newStates + from * plan.state) >>> 2, words, plan.states >>> 2, (count * plan.state) >>> 2);
    for (let at = 0; at < count; at++) {
      if (plan.constraints > 0) bytes[plan.excluded + at] = bytes[plan.newExcluded + from + at] ?? 0;
      if (plan.hasSleepSets) bytes[plan.sleepSets + at] = bytes[plan.newSleepSets + from + at] ?? 0;
    }
    words[cell.first >>> 2] = first;
    words[cell.count >>> 2] = count;
    words[cell.block >>> 2] = count;
  }

  #append(): void {
    const { workers, foundStates } = this.#context;
    const count = this.#accepted;
    this.#accepted = 0;
    foundStates.append(workers, count, true);
  }
}
