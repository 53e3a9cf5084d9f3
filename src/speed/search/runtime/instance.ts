import { reservablePages } from "../../../core/base/shortcuts.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { HEAP_BYTES, heap, initializeHeap, MAX_ADDRESS } from "../../abi/heap-layout.js";
import { factoryOf, type HostEvaluator, type HostedCode } from "../../abi/hosted.js";
import { bytesIn, createStore, endOf, type NodeStore, rehash, reopen } from "../../abi/node-store.js";
import { type Memory, MemoryViews } from "../../wasm/memory.js";

export const PAGE = 65536;

/** Pages that a 32-bit address can reach. */
export const MAX_PAGES = 65536;

export type ExportedFunction = (...numbers: number[]) => number;

/** The functions that a module may import besides the clock: see `HostFunctions` in speed/abi/abi.ts. */
export interface HostImports {
  readonly verdict?: (kind: number, index: number, truth: number, number: number) => void;
  readonly fault?: (transition: number, location: number) => number;
  /** See speed/search/packed/initial-code.ts. */
  readonly drain?: () => number;
  /** For code without `hosted`. */
  readonly evaluate?: ExportedFunction | undefined;
  /** The data of the evaluator behind `evaluate`. */
  readonly hosted?: HostedCode | undefined;
}

const modules = new WeakMap<Uint8Array, WebAssembly.Module>();

function neverCalled(): never {
  throw new Error("internal error: compiled code has called an evaluator that it lacks");
}

/** A WebAssembly module in a memory. The module uses the memory's heap of interned values if it exports `rehash`. */
export class Instance {
  readonly views: MemoryViews;
  /** Undefined unless the code is hosted. */
  evaluator: HostEvaluator | undefined;
  readonly store: NodeStore | undefined;
  readonly #memory: Memory;
  readonly #module: WebAssembly.Module;
  readonly #imports: HostImports;
  #exports: Readonly<Record<string, unknown>> = {};
  #rehash: ExportedFunction | undefined;

  /** @param code is compiled once for all its instances */
  constructor(code: Uint8Array<ArrayBuffer>, memory: Memory, imports: HostImports = {}) {
    const { hosted } = imports;
    this.#module = modules.getOrInsertComputed(code, () => new WebAssembly.Module(code));
    this.#imports = imports;
    const isHosted = hosted !== undefined && !hosted.isAsking;
    this.store = isHosted ? (hosted.store === undefined ? createStore() : reopen(hosted.store)) : undefined;
    this.#memory = memory;
    this.views = new MemoryViews(memory);
    this.restart();
  }

  /** Writes the data of the code again, and replaces its functions and its evaluator. */
  restart(): void {
    const { hosted, ...host } = this.#imports;
    const [memory, store] = [this.#memory, this.store];
    const own = { memory, function: (name: string) => this.function(name) };
    const evaluator = hosted && store && factoryOf(hosted)(hosted.data, { ...own, store });
    // Code that may ask imports the function even if it has no question.
    const evaluate = hosted?.isAsking ? factoryOf(hosted).answer(hosted.data, own) : (host.evaluate ?? neverCalled);
    const ofHosted = evaluator && store && { evaluate: evaluator.evaluate, storeEnd: () => endOf(store) };
    const env = { ...host, evaluate, memory, now: () => performance.now(), ...ofHosted };
    this.evaluator = evaluator;
    this.#exports = new WebAssembly.Instance(this.#module, { env }).exports;
    this.#rehash = "rehash" in this.#exports ? this.function("rehash") : undefined;
  }

  function(name: string): ExportedFunction {
    const found = this.#exports[name];
    if (typeof found !== "function") throw new Error(`internal error: the module has no ${name}`);
    return found as ExportedFunction;
  }

  functions<Name extends string>(...names: Name[]): Record<Name, ExportedFunction> {
    return Object.fromEntries(names.map((name) => [name, this.function(name)])) as Record<Name, ExportedFunction>;
  }

  call(name: string, ...numbers: number[]): number {
    return this.function(name)(...numbers);
  }

  /** True if there was no room for more interned values. A call has trapped then. */
  get isFull(): boolean {
    return this.views.get(heap.full) !== 0;
  }

  /** The first free address of the heap, or 0 if there is no heap. */
  get heapEnd(): number {
    return this.views.get(heap.next) >>> 0;
  }

  /** Bytes of the values of hosted code, which are outside the memory. */
  get storeBytes(): number {
    return this.store === undefined ? 0 : bytesIn(this.store);
  }

  /** Gives the heap a bucket for each node. Traps if there is no room. No other thread may use the heap meanwhile. */
  rehash(): void {
    if (this.store !== undefined) rehash(this.store);
    if (this.#rehash === undefined) return;
    while (this.views.get(heap.count) > this.views.get(heap.mask) + 1) this.#rehash();
  }

  /** Allocates the heap up to the address `end`. Returns false if there is no room. No other thread may use it. */
  extendHeap(end: number): boolean {
    if (!this.#growTo(end)) return false;
    this.views.put(heap.end, Math.min(this.#memory.buffer.byteLength, MAX_ADDRESS));
    // Little of such a part becomes resident.
    const limit = this.views.get(heap.limit) >>> 0;
    if (limit !== 0) this.views.put(heap.limit, Math.min(MAX_ADDRESS, limit + end - this.heapEnd));
    this.views.put(heap.next, end);
    return true;
  }

  /** Runs the body with a heap that is full once compiled code has added this many bytes. */
  withHeapRoom(bytes: number, body: () => void): void {
    const { views, heapEnd } = this;
    const [limit, crowded] = [views.get(heap.limit), views.get(heap.crowded)];
    const room = Math.floor(Math.min(bytes, MAX_ADDRESS - heapEnd));
    views.put(heap.limit, heapEnd + room);
    views.put(heap.crowded, heapEnd + Math.floor(room / 2));
    try {
      body();
    } finally {
      views.put(heap.limit, limit);
      views.put(heap.crowded, crowded);
    }
  }

  /**
   * Returns the address of new bytes of the heap, which other threads may use meanwhile.
   *
   * @throws RangeError
   */
  allocate(bytes: number): number {
    const address = Atomics.add(this.views.words, heap.next >>> 2, bytes) >>> 0;
    if (!this.#growTo(address + bytes)) throw new RangeError("no memory for a node");
    return address;
  }

  /** Makes `views` cover the whole heap. A thread does not learn at once that another has enlarged the memory. */
  seeGrowth(): void {
    if (this.heapEnd > this.#memory.buffer.byteLength) this.#memory.grow(0);
  }

  #growTo(end: number): boolean {
    if (end > MAX_ADDRESS) return false;
    const missing = Math.ceil((end - this.#memory.buffer.byteLength) / PAGE);
    if (missing > 0 && unlessThrown([RangeError], () => this.#memory.grow(missing)) === undefined) return false;
    return true;
  }
}

/** Code that uses memory up to the address `end`, and a heap of interned values behind it if `hasHeap` is true. */
export interface Loadable {
  readonly end: number;
  readonly hasHeap: boolean;
  readonly hosted?: HostedCode | undefined;
}

/** Rounds an address up to a cache line. */
export function addressAfter(end: number): number {
  return Math.ceil(end / 64) * 64;
}

/** Returns a function that allocates memory from an address on. Each allocation starts at a cache line. */
export function addresses(from: number): (bytes: number) => number {
  let next = from;
  return (bytes) => {
    const address = addressAfter(next);
    next = address + bytes;
    return address;
  };
}

/**
 * Creates the memory of code. Its heap is empty, starts at `addressAfter(end)`, and can grow.
 *
 * @throws RangeError if there is no memory
 */
export function createMemory({ end, hasHeap }: Loadable, isShared = false): Memory {
  const initial = Math.ceil((addressAfter(end) + 64 + (hasHeap ? HEAP_BYTES : 0)) / PAGE);
  const maximum = hasHeap ? Math.min(MAX_PAGES, Math.max(initial, reservablePages())) : initial;
  const memory = new WebAssembly.Memory({ initial, maximum, shared: isShared });
  if (hasHeap) initializeHeap(new Int32Array(memory.buffer), addressAfter(end));
  return memory;
}

/** Makes a memory of `createMemory` empty again. This overwrites the data of its code, which needs a new instance. */
export function clearMemory(memory: Memory, { end, hasHeap }: Loadable): void {
  const words = new Uint32Array(memory.buffer);
  words.fill(0, 0, hasHeap && words[heap.full / 4] === 0 ? (words[heap.next / 4] ?? 0) / 4 : undefined);
  if (hasHeap) initializeHeap(words, addressAfter(end));
}

/**
 * Creates a memory without a heap that can grow to `maxPages`, or less far if the address space is limited.
 *
 * @throws RangeError if there is no memory
 */
export function createTableMemory(pages: number, maxPages: number, isShared: boolean): Memory {
  for (let maximum = Math.min(maxPages, Math.max(pages, reservablePages())); ; maximum >>>= 1) {
    try {
      return new WebAssembly.Memory({ initial: pages, maximum, shared: isShared });
    } catch (error) {
      if (!(error instanceof RangeError) || maximum < 2 * pages) throw error;
    }
  }
}
