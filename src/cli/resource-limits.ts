import { availableParallelism } from "node:os";
import { graphClaims, selectClaims } from "../check/select-claims.js";
import {
  type CheckOptions,
  type Checkpoint,
  type CheckResult,
  type ClaimResult,
  check,
  type Model,
  type Progress,
} from "../index.js";
import { readAddressLimit } from "./address-space.js";
import { unsupported } from "./compile-file.js";
import { unsupportedOption } from "./errors.js";
import { refuseUnwritableFolder } from "./files.js";
import { type FreeMemory, measureFreeMemory } from "./free-memory.js";
import { type EngineName, MAX_WORKERS, MIN_MEMORY } from "./options.js";
import { NodeThreads } from "./search-threads.js";
import { SpillFiles } from "./spill-files.js";
import { send, type Termination, termination } from "./supervisor-messages.js";

export interface Resources {
  /** Number of threads. Undefined means one for each core. */
  readonly workers: number | undefined;
  /** Maximum resident bytes of the process. Undefined means three quarters of the free memory. */
  readonly memory?: number | undefined;
  /**
   * The folder for data that exceeds memory. Undefined means the system's folder for temporary files, false means none.
   */
  readonly spill?: string | false | undefined;
}

/** Bytes for everything but the workers. */
const BASE_MEMORY = 96 * 2 ** 20;
const GRAPH_MEMORY = 32 * 2 ** 20;
const MEMORY_PER_WORKER = 16 * 2 ** 20;

/** Addresses for each worker under a limit: V8 reserves 4 GiB for a part of the visited set, and more for a thread. */
const ADDRESSES_PER_WORKER = 10e9;

/**
 * Checks the resource options of a command.
 *
 * @throws CallError E0701, E0703, E0710, E0766
 */
export function checkResources(engine: EngineName | undefined, { workers, memory, spill }: Resources): void {
  const flags = {
    "--workers": workers,
    "--memory": memory,
    "--no-spill": spill === false || undefined,
    "--spill": spill,
  };
  for (const [option, value] of Object.entries(flags)) {
    if (engine === "reference" && value !== undefined) throw unsupportedOption(option);
  }
  if (typeof spill === "string") refuseUnwritableFolder(spill);
}

/** Returns the number of workers that fit into memory, at most `wanted`. It does not affect the result. */
function workersWithin(memory: number, wanted: number): number {
  const max = Math.min(
    MAX_WORKERS,
    Math.floor((memory - BASE_MEMORY) / MEMORY_PER_WORKER),
    Math.floor(readAddressLimit() / ADDRESSES_PER_WORKER),
  );
  return Math.max(1, Math.min(wanted, max));
}

/** Returns the number of workers for a command without `--memory`. */
export function affordableWorkers(wanted = availableParallelism()): number {
  return workersWithin(defaultMemory().bytes, wanted);
}

/** Returns the default of `--memory` and its source. */
function defaultMemory(): FreeMemory {
  const { bytes, origin } = measureFreeMemory();
  const free = { bytes: 0.75 * bytes + process.memoryUsage.rss(), origin: `3/4 of ${origin}` };
  const reachable = { bytes: readAddressLimit() / 4, origin: "1/4 of the address space (`ulimit -v`)" };
  const least = free.bytes < reachable.bytes ? free : reachable;
  return { ...least, bytes: Math.max(MIN_MEMORY, least.bytes) };
}

/**
 * Runs `check` within the given resources.
 *
 * @throws CallError E0750 if the engine does not support the spec
 */
export async function checkWithin(
  model: Model,
  options: CheckOptions,
  { workers, memory, spill }: Resources,
): Promise<CheckResult> {
  const ended = termination();
  if (ended !== undefined) return undecidedResult(model, options, ended);
  send({ kind: "begun", seconds: options.seconds, isResumed: options.from !== undefined });
  if (options.from !== undefined) send({ kind: "progress", progress: savedProgress(options.from) });
  const disk = spill === false ? undefined : new SpillFiles(spill);
  const threads = new NodeThreads();
  const limit = memory ?? defaultMemory().bytes;
  const resident = (): number => process.memoryUsage.rss() + (disk?.resident ?? 0);
  // Another search may have started at the same time. Each takes half of the free memory, so that both can grow. An
  // eighth stays free for JavaScript heaps, which vary.
  const heaps = measureFreeMemory().bytes / 8;
  const available = memory === undefined ? () => Math.max(0, measureFreeMemory().bytes - heaps) / 2 : undefined;
  try {
    const hasGraph = graphClaims(model, selectClaims(model, options.claims)).length > 0;
    return await check(model, {
      ...options,
      onProgress(progress) {
        send({ kind: "progress", progress });
        options.onProgress?.(progress);
      },
      workers: workersWithin(hasGraph ? limit - GRAPH_MEMORY : limit, workers ?? availableParallelism()),
      threads,
      memory: limit,
      resident,
      available,
      disk,
    });
  } catch (error) {
    throw unsupported(error, model.source);
  } finally {
    threads.end();
    disk?.close();
  }
}

/** Returns the progress of a saved search, to be shown while its checkpoint is read. */
function savedProgress({ head, seconds }: Checkpoint): Progress {
  const { counts, shards, next } = head.search;
  const found = shards.reduce((sum, size) => sum + size, 0);
  return { states: counts.states, steps: counts.steps, depth: counts.depth, queue: found - next, seconds };
}

/** Explains the default limit that ended a search; undefined if no default limit did. */
export function explainDefaultLimit({ cut }: CheckResult, { memory }: Resources): string | undefined {
  if (memory !== undefined || cut?.kind !== "memory" || cut.limit === undefined) return undefined;
  return `The limit is ${defaultMemory().origin}.`;
}

/** Returns more memory for a search that ran out of it, if the system now has more free than the default. */
export function memoryForRetry(result: CheckResult, resources: Resources): number | undefined {
  const { cut } = result;
  if (explainDefaultLimit(result, resources) === undefined || cut?.kind !== "memory") return undefined;
  const all = Math.min(0.95 * measureFreeMemory().bytes + process.memoryUsage.rss(), readAddressLimit() / 4);
  return all > 1.1 * (cut.limit ?? all) ? all : undefined;
}

/** Returns the result of a check that was terminated. */
function undecidedResult(
  model: Model,
  { claims, seconds }: CheckOptions,
  { cut, progress, seconds: taken }: Termination,
): CheckResult {
  const selected = selectClaims(model, claims);
  const open = { within: [], reason: undefined, trace: undefined, why: undefined };
  const deadlock = { ...open, kind: "deadlock", name: "deadlock", doc: undefined, span: undefined } as const;
  const { states = 0, steps = 0, depth = 0, queue = 0 } = progress ?? {};
  return {
    spec: model.name,
    file: model.source.name,
    model: model.chosen?.name || undefined,
    constants: [],
    status: "incomplete",
    exact: false,
    counts: { states, initial: 0, steps, depth, outside: 0 },
    cut: cut === "time" ? { kind: cut, seconds: seconds ?? 0 } : { kind: cut },
    unexplored: queue,
    seconds: taken,
    claims: [
      { ...deadlock, status: "undecided" },
      ...model.claims.map(({ kind, name, doc, span }, index): ClaimResult => {
        return { ...open, kind, name, doc, span, status: selected.includes(index) ? "undecided" : "not selected" };
      }),
    ],
    faults: [],
    findings: [],
    constraints: [],
    engine: { name: "generated", refused: undefined },
    spilled: 0,
    symmetry: undefined,
  };
}
