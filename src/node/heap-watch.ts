import { constants, type PerformanceEntry, PerformanceObserver } from "node:perf_hooks";
import { setTimeout } from "node:timers/promises";
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/** Aborts a signal if another one is aborted, or with the reason `"memory"` while enough is left to report that. */
export class HeapWatch {
  readonly signal: AbortSignal;
  readonly #controller = new AbortController();
  readonly #collections = new PerformanceObserver((list) => {
    if (list.getEntries().some(isFullCollection) && isLow()) this.#controller.abort("memory");
  });

  constructor(other: AbortSignal | undefined) {
    this.signal = other === undefined ? this.#controller.signal : AbortSignal.any([other, this.#controller.signal]);
    this.#collections.observe({ entryTypes: ["gc"] });
  }

  release(): void {
    this.#collections.disconnect();
  }
}

let collect: (() => void) | undefined;

/** Runs a full garbage collection. Node offers that only to contexts that are created with a flag of V8. */
export function collectGarbage(): void {
  if (collect === undefined) {
    const isExposed = runInNewContext("typeof gc") === "function";
    if (!isExposed) setFlagsFromString("--expose-gc");
    collect = runInNewContext("globalThis.gc");
    if (!isExposed) setFlagsFromString("--no-expose-gc");
  }
  collect?.();
}

/** Milliseconds before each collection. The threads of a search end a little after the search. */
const COLLECTION_DELAYS_MS = [0, 20, 100, 200];

/** Frees the memory of earlier searches. Until V8 collects it, it counts against the limit of the next one. */
export async function reclaimMemory(limit = Number.POSITIVE_INFINITY): Promise<void> {
  for (const delay of COLLECTION_DELAYS_MS) {
    if (process.memoryUsage.rss() <= limit / 2) return;
    await setTimeout(delay);
    collectGarbage();
  }
}

/*
 * V8 ends the process if full collections leave more than 80 percent of the old generation in use and take most of the
 * time. The search therefore has to stop a little earlier. The limit that V8 returns includes the young generation,
 * some 48 MB.
 */
const MAX_USED = 0.78;
const YOUNG_GENERATION = 48 << 20;

const MAJOR = constants.NODE_PERFORMANCE_GC_MAJOR;

function isLow(): boolean {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  return used > MAX_USED * (limit - YOUNG_GENERATION);
}

/** The entry's `detail` is missing in its type. */
function isFullCollection(entry: PerformanceEntry & { readonly detail?: unknown }): boolean {
  const { detail } = entry;
  return typeof detail === "object" && detail !== null && "kind" in detail && detail.kind === MAJOR;
}
