import { present } from "../../../../core/base/present.js";
import { BRANCH_KINDS, type BranchKind, type SplitModel } from "../../../../core/contracts/split-model.js";
import { type CompiledModel, claimKinds, type EmittedFunctions } from "../../../../speed/abi/abi.js";
import { type Nodes, noNodes, type StoredLayout } from "../../../../speed/abi/stored-layout.js";
import { CELLS_END } from "../../../../speed/search/runtime/barrier.js";
import {
  addressAfter,
  createMemory,
  type ExportedFunction,
  Instance,
  type Loadable,
} from "../../../../speed/search/runtime/instance.js";
import { Module } from "../../../../speed/wasm/module-builder.js";

/* Runs the parts of a `SplitModel`. All searches share one module, and each has its own memory. */

/** The word at which a packed state is passed to compiled code. */
const CURRENT = (CELLS_END + 64) / 4;

/** The words of a node follow its header, whose second word is their count. */
export const NODE = { count: 1, words: 2 } as const;

/** The words that `intern` can take. */
export const MAX_INTERNED = 1 << 10;

const REACHABLE = claimKinds.indexOf("reachable");

export interface EventModule
  extends Loadable,
    Pick<EmittedFunctions, "undecided" | "excluded" | "evaluated" | "witnessed"> {
  readonly split: SplitModel;
  readonly compiled: CompiledModel;
  readonly layout: StoredLayout;
  readonly code: Uint8Array<ArrayBuffer>;
  /** The words at which `unpack` writes a state, and at which `intern` reads. */
  readonly whole: number;
  readonly scratch: number;
}

/** @throws Unsupported */
export function writeEventModule(split: SplitModel, compiled: CompiledModel): EventModule {
  const module = new Module();
  const signature = { parameters: ["i32", "i32"], results: ["i32"] } as const;
  const host = {
    emit: module.import("env", "emit", signature),
    fault: module.import("env", "fault", signature),
    verdict: module.import("env", "verdict", { parameters: ["i32", "i32", "i32", "i32"], results: [] }),
  };
  const scratch = addressAfter(4 * (CURRENT + compiled.words) + 16);
  const emitted = compiled.write({ module, host, base: addressAfter(scratch + 4 * MAX_INTERNED + 16) });
  const { initial, checkState, heap, end, undecided, excluded, evaluated, witnessed } = emitted;
  const { expand, unpack, pack, whole } = present(emitted.parts);
  const parts = Object.fromEntries(BRANCH_KINDS.map((part, at) => [part, present(expand[at])]));
  for (const [name, callee] of Object.entries({ initial, checkState, unpack, pack, ...parts, ...heap }))
    module.export(name, callee);
  const { layout } = present(compiled.storage?.());
  const addresses = { end, undecided, excluded, evaluated, witnessed, whole: whole / 4, scratch: scratch / 4 };
  return { split, compiled, layout, code: module.encode(), hasHeap: heap !== undefined, ...addresses };
}

/** Thrown if a state is too much for a search. What it has covered stays true. */
export class TooWide extends Error {}

type Call = BranchKind | "initial" | "checkState" | "unpack";

export class EventCode {
  /** Set by a violation or an error. */
  hasFailed = false;
  /** The indices of the `reachable` claims that `checkState` has found true, or without a value. */
  readonly witnessed: number[] = [];
  readonly #instance: Instance;
  readonly #functions: Record<Call | "pack", ExportedFunction>;
  readonly #intern: ExportedFunction | undefined;

  /**
   * @param onBranch gets the word of a packed successor, and returns true to end the call
   * @throws RangeError if there is no memory
   */
  constructor(
    readonly module: EventModule,
    onBranch: (at: number, transition: number) => boolean,
  ) {
    const fault = (): number => {
      this.hasFailed = true;
      return 1;
    };
    const verdict = (kind: number, index: number): void => {
      if (kind === REACHABLE) this.witnessed.push(index);
      else this.hasFailed = true;
    };
    const emit = (state: number, transition: number): number => Number(onBranch(state >>> 2, transition));
    const imports = { emit, fault, verdict };
    this.#instance = new Instance(module.code, createMemory(module), imports);
    this.#functions = this.#instance.functions("initial", "checkState", "unpack", "pack", ...BRANCH_KINDS);
    this.#intern = module.hasHeap ? this.#instance.function("intern") : undefined;
  }

  /** The memory. Each call may replace it. */
  get words(): Int32Array {
    return this.#instance.views.words;
  }

  /** Calls a function with the packed state at this word of `from`. It traps if the stack or the heap is full. */
  call(name: Call, from: Int32Array, at: number): number {
    const { words } = this;
    for (let word = 0; word < this.module.layout.packed; word++) words[CURRENT + word] = from[at + word] as number;
    return this.#functions[name](4 * CURRENT, 0);
  }

  /** Returns the word of the packed representative of the unpacked state. */
  pack(): number {
    return this.#functions.pack() >>> 2;
  }

  /** Returns the node of this many words at `EventModule.scratch`. */
  intern(count: number): number {
    return count === 0 ? 0 : present(this.#intern)(4 * this.module.scratch, count);
  }

  rehash(): void {
    this.#instance.rehash();
  }

  /** Ends the evaluation of a `reachable`. */
  decide(reachable: number): void {
    const { undecided, compiled } = this.module;
    new Uint8Array(this.words.buffer)[undecided + compiled.invariants + reachable] = 0;
  }

  /** Returns the indices of the constraints that have excluded a state. */
  listCutting(): readonly number[] {
    const { excluded, compiled } = this.module;
    const all = Array.from({ length: compiled.constraints }, (_, index) => index);
    return all.filter((index) => this.words[excluded / 4 + 2 * index] !== 0);
  }

  /** Returns a counter of each of `Outline.sites`. */
  counters(which: "evaluated" | "witnessed"): Int32Array {
    const first = this.module[which] / 4;
    return this.words.slice(first, first + this.module.split.model.sites.length);
  }

  /** The heap, to read values from. */
  get nodes(): Nodes {
    const words = (node: number): Uint32Array => {
      const count = present(this.words[node + NODE.count]);
      return Uint32Array.from(this.words.subarray(node + NODE.words, node + NODE.words + count));
    };
    return { ...noNodes, words };
  }
}
