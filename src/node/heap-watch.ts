import { constants, type PerformanceEntry, PerformanceObserver } from "node:perf_hooks";
import { setTimeout } from "node:timers/promises";
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/** Aborts a signal if another one is aborted, or with the reason `"memory"` while enough is left to report that. */
export class HeapWatch {
  readonly signal: AbortSignal;
  readonly #controller = new AbortController();
  /** The most bytes that a semi-space has had. It grows to its limit while a search fills the heap. */
  #semiSpace = 0;
  readonly #collections = new PerformanceObserver((list) => {
    this.#semiSpace = Math.max(this.#semiSpace, measureSemiSpace());
    if (list.getEntries().some(isFullCollection) && isLow(this.#semiSpace)) this.#controller.abort("memory");
  });

  constructor(other: AbortSignal | undefined) {
    this.signal = other === undefined ? this.#controller.signal : AbortSignal.any([other, this.#controller.signal]);
    this.#collections.observe({ entryTypes: ["gc"] });
  }

  [Symbol.dispose](): void {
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
  await reclaimUntil(() => process.memoryUsage.rss() <= limit / 2);
}

/** Collects garbage a few times. Returns whether that was enough. */
export async function reclaimUntil(isEnough: () => boolean): Promise<boolean> {
  for (const delay of COLLECTION_DELAYS_MS) {
    if (isEnough()) return true;
    await setTimeout(delay);
    collectGarbage();
  }
  return isEnough();
}

/*
 * V8 ends the process if full collections leave more than 80 percent of the old generation in use and take most of the
 * time. The search therefore has to stop a little earlier. The limit that V8 returns includes the young generation,
 * whose size depends on the release, the machine and the flags.
 */
const MAX_USED = 0.78;
/** The young generation is two semi-spaces, and a space of the same size for large objects. */
const YOUNG_SPACES = 3;

const MAJOR = constants.NODE_PERFORMANCE_GC_MAJOR;

/** True if even a collection leaves the heap so full that V8 may end the process. */
export function isHeapExhausted(): boolean {
  if (!isLow(measureSemiSpace())) return false;
  collectGarbage();
  return isLow(measureSemiSpace());
}

function isLow(semiSpace: number): boolean {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  return used > MAX_USED * Math.min(readOldSpaceFlag(), limit - YOUNG_SPACES * semiSpace);
}

function measureSemiSpace(): number {
  const space = getHeapSpaceStatistics().find(({ space_name: name }) => name === "new_space");
  return space === undefined ? 0 : space.space_used_size + space.space_available_size;
}

/** Returns the bytes of `--max-old-space-size`, or infinity. A small heap is full before its semi-spaces have grown. */
export function readOldSpaceFlag(): number {
  const flags = [process.env.NODE_OPTIONS, ...process.execArgv].join(" ");
  const last = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1);
  return Number(last?.[1]) * 2 ** 20 || Number.POSITIVE_INFINITY;
}

/** The entry's `detail` is missing in its type. */
function isFullCollection(entry: PerformanceEntry & { readonly detail?: unknown }): boolean {
  const { detail } = entry;
  return typeof detail === "object" && detail !== null && "kind" in detail && detail.kind === MAJOR;
}
