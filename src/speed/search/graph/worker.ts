import { whileRunning } from "../../abi/heap-layout.js";
import { type Memory, MemoryViews } from "../../wasm/memory.js";
import type { LoadedCode } from "../packed/retained-states.js";
import type { RunPhase, TaggedSetup } from "../runtime/team.js";
import { GraphBlock } from "./batch.js";
import { BLOCK, BRANCHES, type GraphCode, TRUTH_AREAS } from "./batch-code.js";
import type { StateIndexShape } from "./index-code.js";
import { StateIndex } from "./state-index.js";

/*
 * A worker that builds the graph of a search together with others, each in its own thread. All workers share one state
 * index, and each has its own block. In a phase, each worker either inserts a part of the states into the index, or
 * computes the steps of some consecutive blocks. The first worker (workers.ts) collects these steps in order.
 */

export const graphPhases = { insert: 0, expand: 1 } as const;

/** Addresses in the memory that all workers share, in addition to those of speed/search/runtime/barrier.ts. */
export const phaseCell = {
  /** The first state of a phase, and the end. */
  first: 32768,
  end: 32772,
  /** Blocks per worker in an `expand` phase. */
  blocks: 32776,
  bytes: 32780,
} as const;

/** The data from which a worker is created. It can be cloned. */
export interface GraphWorkerSetup extends TaggedSetup<"graph"> {
  readonly block: LoadedCode<GraphCode>;
  readonly numbers: { readonly shape: StateIndexShape; readonly memory: Memory };
  /** A byte per state if the spec has constraints: nonzero outside. */
  readonly outside: Uint8Array;
  /** Number of predicates that are evaluated together with the steps. */
  readonly predicates: number;
  /** The most blocks per worker in a phase, and the memory for their steps. */
  readonly blocks: number;
  readonly edges: SharedArrayBuffer;
}

/** Returns the part of a range of states that a worker inserts. */
export function partOf(first: number, end: number, index: number, workers: number): readonly [number, number] {
  const from = (worker: number): number => first + Math.floor(((end - first) * worker) / workers);
  return [from(index), from(index + 1)];
}

/** Returns the worker of a thread. */
export function graphThread(setup: GraphWorkerSetup): RunPhase {
  const { index, outside, predicates } = setup;
  const { shape, memory: table } = setup.numbers;
  const numbers = new StateIndex(shape, index, table);
  const size = 8 * shape.words64;
  const states = {
    read: (row: number, into: Uint8Array): void =>
      numbers.eachArea(row, row + into.length / size, (first, area) => into.set(area, (first - row) * size)),
  };
  const marks = { read: (row: number, into: Uint8Array): void => into.set(outside.subarray(row, row + into.length)) };
  const views = new MemoryViews(setup.memory);
  const heapViews = new MemoryViews(setup.block.memory, { isPrefix: true });
  const block = new GraphBlock({ states, excluded: outside.length > 0 ? marks : undefined }, setup.block);
  const edges = new EdgeBuffer(setup.edges, setup.blocks, predicates);

  /** Computes the steps of all `count` states, or returns false. */
  const expand = (first: number, count: number): boolean => {
    block.load(first, count);
    if (block.expand(count) < count) return false;
    const { targets } = block;
    if (!block.makeSteps(first, count, numbers.find(targets.states, targets.count), () => undefined)) return false;
    for (let predicate = 0; predicate < predicates; predicate++) block.truths(predicate, count);
    return true;
  };

  /** Expands the worker's blocks. Stops at a block that only the first worker can expand. */
  const expandAll = (begin: number, end: number, place: number): void => {
    const blocks = views.get(phaseCell.blocks);
    const first = begin + place * blocks * BLOCK;
    edges.clear();
    block.readActors();
    for (let more = blocks, from = first; more > 0 && from < end; more--, from += BLOCK) {
      const count = Math.min(BLOCK, end - from);
      if (!expand(from, count)) return;
      edges.add(block, count);
      if (block.hasOwnHeap) block.makeRoom();
    }
  };

  return (phase, place, workers) => {
    const [first, end] = [views.get(phaseCell.first) >>> 0, views.get(phaseCell.end) >>> 0];
    if (phase === graphPhases.insert) numbers.insert(...partOf(first, end, place, workers), true);
    else whileRunning(heapViews, () => expandAll(first, end, place));
  };
}

export type StepSource = Pick<GraphBlock, "ends" | "stepTargets" | "actors" | "latestTruths">;

/** The steps that a worker found in some blocks, in memory that other workers can read. */
export class EdgeBuffer implements StepSource {
  /** The numbers of states and steps. */
  readonly #counts: Int32Array;
  readonly #ends: Int32Array;
  readonly #targets: Int32Array;
  readonly #actors: Int32Array;
  readonly #actorBytes: Uint8Array;
  readonly #truths: readonly Uint8Array[];

  static bytes(blocks: number, predicates = TRUTH_AREAS): number {
    return 8 + blocks * (BLOCK * (4 + predicates) + BRANCHES * 9);
  }

  /** @param buffer has `EdgeBuffer.bytes(blocks, predicates)` bytes */
  constructor(buffer: SharedArrayBuffer, blocks: number, predicates: number) {
    const [states, steps] = [blocks * BLOCK, blocks * BRANCHES];
    let free = 0;
    const words = (length: number): Int32Array => {
      free += 4 * length;
      return new Int32Array(buffer, free - 4 * length, length);
    };
    const bytes = (length: number): Uint8Array => {
      free += length;
      return new Uint8Array(buffer, free - length, length);
    };
    this.#counts = words(2);
    this.#ends = words(states);
    this.#targets = words(steps);
    this.#actors = words(steps);
    this.#actorBytes = bytes(steps);
    this.#truths = Array.from({ length: predicates }, () => bytes(states));
  }

  get states(): number {
    return this.#counts[0] ?? 0;
  }

  clear(): void {
    this.#counts.fill(0);
  }

  /** Appends the steps of `count` states of a block, and the truths of its predicates. */
  add(block: GraphBlock, count: number): void {
    const [states = 0, before = 0] = this.#counts;
    const ends = block.ends(count);
    const steps = ends[count - 1] ?? 0;
    for (let at = 0; at < count; at++) this.#ends[states + at] = before + (ends[at] ?? 0);
    this.#targets.set(block.stepTargets(steps), before);
    this.#actors.set(block.actors(steps, false), before);
    this.#actorBytes.set(block.actors(steps, true), before);
    for (const [predicate, truths] of this.#truths.entries()) truths.set(block.latestTruths(predicate, count), states);
    this.#counts.set([states + count, before + steps]);
  }

  ends(count: number): Int32Array {
    return this.#ends.subarray(0, count);
  }

  stepTargets(steps: number): Int32Array {
    return this.#targets.subarray(0, steps);
  }

  actors(steps: number, isInBytes: boolean): Uint8Array | Int32Array {
    return (isInBytes ? this.#actorBytes : this.#actors).subarray(0, steps);
  }

  latestTruths(predicate: number, count: number): Uint8Array {
    const truths = this.#truths[predicate];
    if (truths === undefined) throw new Error("internal error: no such predicate");
    return truths.subarray(0, count);
  }
}
