import {
  type CompiledModel,
  claimKinds,
  type EmitTarget,
  type EmittedFunctions,
  FALSE,
  type HostFunctions,
  TRUE,
} from "../../compiler/abi/abi.js";
import { HEAP_BYTES, heap, initializeHeap } from "../../compiler/abi/heap-layout.js";
import type { Code } from "../../compiler/wasm/function-builder.js";
import { MemoryViews } from "../../compiler/wasm/memory.js";
import { Module } from "../../compiler/wasm/module-builder.js";
import { MAX_PAGES } from "../runtime/instance.js";
import { copyWords } from "../visited/hash.js";

export interface RandomChoices {
  /** Returns a random integer from 0 to `bound - 1`. */
  below(bound: number): number;
}

/** The end of a random walk, as in src/search/random-walk.ts. */
export interface WalkResult {
  readonly ending: "length" | "deadlock" | "done" | "constraint" | "violation";
  readonly steps: number;
  /** Violations and errors in the last state. Equal texts mean the same claim, or an error at the same location. */
  readonly violations: readonly string[];
}

const PAGE = 65536;

/** Takes random walks with compiled code. Choices and results equal those of the reference interpreter. */
export class CompiledWalk {
  readonly #plan: WalkPlan;
  readonly #views: MemoryViews;
  readonly #call: (name: "initial" | "expand" | "checkState" | "mayTerminate", ...numbers: number[]) => number;
  #violations: string[] = [];

  /** @throws Unsupported; RangeError if there is not enough memory */
  constructor(model: CompiledModel) {
    const { plan, code, end, hasHeap } = walkCode(model);
    const initial = Math.ceil((end + (hasHeap ? HEAP_BYTES : 0)) / PAGE);
    const memory = new WebAssembly.Memory({ initial, maximum: hasHeap ? MAX_PAGES : initial });
    this.#plan = plan;
    this.#views = new MemoryViews(memory);
    if (hasHeap) initializeHeap(this.#views.words, Math.ceil(end / 8) * 8);
    const fault = (_: number, location: number): number => {
      this.#violations.push(`error ${location}`);
      return 0;
    };
    const verdict = (kind: number, index: number, truth: number): void => {
      this.#violations.push(`${claimKinds[kind]} ${index} ${truth}`);
    };
    const env = { memory, fault, verdict };
    const { exports } = new WebAssembly.Instance(new WebAssembly.Module(code), { env });
    this.#call = (name, ...numbers) => {
      const called = exports[name];
      if (typeof called !== "function") throw new Error(`internal error: the module has no ${name}`);
      return Number(called(...numbers));
    };
  }

  /** True if there was no room for more interned values. A call has trapped then. */
  get isFull(): boolean {
    return this.#views.get(heap.full) !== 0;
  }

  /** Takes a random walk of at most `length` steps. */
  walk(choices: RandomChoices, length: number): WalkResult {
    this.#violations = [];
    const { current } = this.#plan;
    let branches = this.#expand(undefined, 0);
    for (let steps = -1; ; ) {
      if (this.#violations.length > 0) return this.#resultOf("violation", steps);
      if (branches === 0) return this.#resultOf(steps < 0 ? "done" : this.#endingWithoutSuccessor(), steps);
      this.#choose(choices.below(branches), steps < 0 ? undefined : current);
      steps += 1;
      const inside = this.#call("checkState", current, 0);
      if (this.#violations.length > 0) return this.#resultOf("violation", steps);
      if (inside === 0) return this.#resultOf("constraint", steps);
      branches = this.#expand(current, 0);
      if (steps >= length && branches > 0 && this.#violations.length === 0) return this.#resultOf("length", steps);
    }
  }

  #resultOf(ending: WalkResult["ending"], steps: number): WalkResult {
    return { ending, steps: Math.max(0, steps), violations: this.#violations };
  }

  /** Expands a state, or computes the initial ones. Returns the branch count. Stores successors from `first` on. */
  #expand(state: number | undefined, first: number): number {
    const { branches, firstStored } = this.#plan;
    this.#views.put(branches, 0);
    this.#views.put(firstStored, first);
    if (state === undefined) this.#call("initial");
    else this.#call("expand", state);
    return this.#views.get(branches);
  }

  /** Moves to the successor of a branch. */
  #choose(branch: number, from: number | undefined): void {
    const { current, successors, state } = this.#plan;
    let at = branch;
    if (branch >= STORED_BRANCHES) {
      this.#expand(from, branch);
      at = 0;
    }
    this.#views.bytes.copyWithin(current, successors + at * state, successors + (at + 1) * state);
  }

  #endingWithoutSuccessor(): WalkResult["ending"] {
    const truth = this.#call("mayTerminate", this.#plan.current);
    if (truth === TRUE) return "done";
    this.#violations.push(`end ${truth}`);
    return truth === FALSE ? "deadlock" : "violation";
  }
}

/** Successors of a state that are stored at once. */
export const STORED_BRANCHES = 1 << 10;

export interface WalkPlan {
  readonly words64: number;
  /** Bytes of a state. */
  readonly state: number;
  /** The address of the number of branches, without those that end in an error. */
  readonly branches: number;
  /** The address of the index of the first successor that is stored. */
  readonly firstStored: number;
  /** The addresses of the current state, and of the stored successors. */
  readonly current: number;
  readonly successors: number;
}

export interface WalkCode {
  readonly plan: WalkPlan;
  readonly code: Uint8Array<ArrayBuffer>;
  /** The first address after its memory. If `hasHeap` is true, a heap of interned values follows. */
  readonly end: number;
  readonly hasHeap: boolean;
}

const BASE = 1024;

/**
 * Writes a module that counts the branches of a state, and stores some of the successors.
 *
 * It imports `env.memory`, `env.fault(transition, location)` and `env.verdict`, and exports `initial`, `expand`,
 * `checkState` and `mayTerminate` of compiler/abi/abi.ts.
 *
 * @throws Unsupported
 */
export function walkCode(model: CompiledModel): WalkCode {
  const words64 = Math.ceil(model.words / 2);
  const state = 8 * words64;
  const current = BASE + 64;
  const plan: WalkPlan = {
    words64,
    state,
    branches: BASE,
    firstStored: BASE + 4,
    current,
    successors: current + state,
  };
  const module = new Module();
  const signature = { parameters: ["i32", "i32"], results: ["i32"] } as const;
  const fault = module.import("env", "fault", signature);
  const verdict = module.import("env", "verdict", { parameters: ["i32", "i32", "i32", "i32"], results: [] });
  const emit = module.function(signature);
  writeEmit(emit.code, model.words, plan);
  const host: HostFunctions = { emit, fault, verdict };
  const target: EmitTarget = { module, host, base: plan.successors + STORED_BRANCHES * state };
  const { initial, expand, checkState, mayTerminate, end, heap }: EmittedFunctions = model.write(target);
  for (const [name, callee] of Object.entries({ initial, expand, checkState, mayTerminate }))
    module.export(name, callee);
  return { plan, code: module.encode(), end, hasHeap: heap !== undefined };
}

function writeEmit(code: Code<["i32", "i32"]>, words: number, plan: WalkPlan): void {
  const [state] = code.parameters;
  const [branch, at] = code.locals("i32", "i32");
  if (words % 2 === 1)
    code
      .get(state)
      .i32(0)
      .memory("i32.store", 4 * words);
  code.i32(0).memory("i32.load", plan.branches).tee(branch);
  code.i32(0).memory("i32.load", plan.firstStored).op("i32.sub").tee(at).i32(STORED_BRANCHES).op("i32.lt_u");
  code.if("none", () => {
    code.get(at).elementAddress(plan.state, plan.successors).set(at);
    copyWords(code, at, state, plan.words64);
  });
  code.i32(0).get(branch).i32(1).op("i32.add").memory("i32.store", plan.branches);
  code.i32(0);
}
