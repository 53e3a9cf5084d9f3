import { heap, whileRunning } from "../../abi/heap-layout.js";
import { MemoryViews } from "../../wasm/memory.js";
import { CACHE_BYTES } from "../caches/transition-cache.js";
import type { LoadedCode } from "../packed/retained-states.js";
import { createMemory } from "../runtime/instance.js";
import { type MoreThreads, Team } from "../runtime/team.js";
import type { GraphBlock } from "./batch.js";
import { BLOCK, type GraphCode } from "./batch-code.js";
import type { StateIndex } from "./state-index.js";
import { EdgeBuffer, type GraphWorkerSetup, graphPhases, partOf, phaseCell } from "./worker.js";

/** The most blocks per worker in a phase, and the least number of phases. */
const MAX_BLOCKS = 16;
const MIN_PHASES = 4;

/** Milliseconds that a phase should take, at least and at most. The search can be stopped only between phases. */
const MIN_DURATION = 25;
const MAX_DURATION = 100;

/** Approximate bytes per worker: for its steps, as many for its block, and its cache. */
export const BYTES_PER_WORKER = 2 * EdgeBuffer.bytes(MAX_BLOCKS) + CACHE_BYTES;

/** The other workers on a graph, as the first one uses them. They take part as soon as all are ready. */
export class GraphWorkers {
  readonly #team: Team;
  readonly #numbers: StateIndex;
  readonly #views: MemoryViews;
  /** The blocks of the other workers, and the steps they have found. */
  readonly #others: readonly { readonly code: GraphCode; readonly views: MemoryViews; readonly edges: EdgeBuffer }[];
  /** Undefined if each worker has a heap of its own. */
  readonly #sharedHeap: MemoryViews | undefined;
  readonly #maxBlocks: number;
  /** Blocks per worker in the next phase. */
  #blocks = 1;

  /** @throws RangeError if there is no memory */
  constructor(
    helpers: MoreThreads,
    loadBlock: () => LoadedCode<GraphCode>,
    numbers: StateIndex,
    shared: Pick<GraphWorkerSetup, "outside" | "predicates">,
  ) {
    const memory = createMemory({ end: phaseCell.bytes, hasHeap: false }, true);
    const loaded = Array.from({ length: helpers.count }, loadBlock);
    const { shape, memory: table } = numbers;
    this.#numbers = numbers;
    this.#views = new MemoryViews(memory);
    const states = shape.ends.at(-1) ?? 0;
    const blocks = Math.max(1, Math.min(MAX_BLOCKS, Math.floor(states / (MIN_PHASES * shape.workers * BLOCK))));
    this.#maxBlocks = blocks;
    const setups = loaded.map((block, at): GraphWorkerSetup => {
      const edges = new SharedArrayBuffer(EdgeBuffer.bytes(blocks, shared.predicates));
      return {
        ...shared,
        kind: "graph",
        index: at + 1,
        memory,
        block,
        numbers: { shape, memory: table },
        blocks,
        edges,
      };
    });
    this.#others = setups.map(({ block, edges }) => {
      const buffer = new EdgeBuffer(edges, blocks, shared.predicates);
      return { code: block.code, views: new MemoryViews(block.memory), edges: buffer };
    });
    this.#sharedHeap = loaded[0]?.isSeparate ? undefined : this.#others[0]?.views;
    this.#team = new Team(helpers.threads, memory, setups);
  }

  /** @throws Error if a thread has failed */
  get isReady(): boolean {
    return this.#team.isReady;
  }

  /** The most states per worker in the next phase. */
  get states(): number {
    return this.#blocks * BLOCK;
  }

  /** True if another worker had no room for more interned values. */
  get isFull(): boolean {
    return this.#others.some(({ views }) => views.get(heap.full) !== 0);
  }

  /** Inserts states into the index, with all workers. The states must be in their places. */
  insert(first: number, end: number): void {
    const workers = this.#others.length + 1;
    this.#run(graphPhases.insert, first, end, () => this.#numbers.insert(...partOf(first, end, 0, workers), true));
  }

  /**
   * Expands states with all workers. This worker expands the first `states` states by calling `own`, and the others
   * expand the parts that follow. Returns their steps in order. A buffer holds fewer states if the first worker has to
   * expand the rest.
   */
  expand(first: number, end: number, own: () => void): readonly EdgeBuffer[] {
    this.#views.put(phaseCell.blocks, this.#blocks);
    const began = performance.now();
    const shared = this.#sharedHeap;
    for (const { views } of this.#others) views.put(heap.running, shared ? 1 + this.#others.length : 1);
    this.#run(graphPhases.expand, first, end, shared ? () => whileRunning(shared, own) : own);
    const took = performance.now() - began;
    if (took < MIN_DURATION) this.#blocks = Math.min(this.#maxBlocks, 2 * this.#blocks);
    else if (took > MAX_DURATION) this.#blocks = Math.max(1, this.#blocks >>> 1);
    return this.#others.map(({ edges }) => edges);
  }

  /** Copies the known actors of a block to all workers. */
  copyActors(from: GraphBlock): void {
    const known = from.known;
    for (const { code, views } of this.#others) views.words.set(known, code.known >>> 2);
  }

  end(): void {
    this.#team.end();
  }

  #run(phase: number, first: number, end: number, own: () => void): void {
    this.#views.put(phaseCell.first, first);
    this.#views.put(phaseCell.end, end);
    for (const { views } of this.#others) views.put(heap.isContended, 1);
    try {
      this.#team.run(phase, own);
    } finally {
      for (const { views } of this.#others) views.put(heap.isContended, 0);
    }
  }
}
