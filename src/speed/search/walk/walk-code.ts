import { ORIGIN_BYTES, originCells } from "../../../core/contracts/branch-origin.js";
import type { Outline } from "../../../core/contracts/outline.js";
import {
  type CompiledModel,
  type EmitTarget,
  type EmittedFunctions,
  FALSE,
  FAULT,
  type HostFunctions,
} from "../../abi/abi.js";
import { importEvaluate } from "../../abi/hosted.js";
import type { StoredLayout } from "../../abi/stored-layout.js";
import type { Callee, Code } from "../../wasm/function-builder.js";
import { Module } from "../../wasm/module-builder.js";
import { CELLS_END } from "../runtime/barrier.js";
import type { Loadable } from "../runtime/instance.js";
import { copyWords } from "../visited/hash.js";

/** Successors of a state that are stored at once. */
export const STORED_BRANCHES = 1 << 10;

export type WalkPlan = Readonly<ReturnType<typeof planOf>>;

function planOf(words: number, maxIterations: number) {
  const words64 = Math.ceil(words / 2);
  const state = 8 * words64;
  const current = CELLS_END + 64;
  return {
    words64,
    /** Bytes of a state. */
    state,
    /** The address of the number of branches, without those that end in an error. */
    branches: CELLS_END,
    /** The address of the index of the first successor that is stored. */
    firstStored: CELLS_END + 4,
    /** The address of the number of iterations of all loops, if they are counted. */
    iterations: CELLS_END + 8,
    maxIterations,
    /** The addresses of the current state, and of the stored successors. */
    current,
    successors: current + state,
    /** The address of the `BranchOrigin` of the current branch. */
    origin: CELLS_END + 12,
    /** The address of a `BranchOrigin` for each stored successor, with its transition. */
    transitions: current + (1 + STORED_BRANCHES) * state,
  };
}

export interface WalkCode extends Loadable, Pick<EmittedFunctions, "hasCrashes">, Pick<CompiledModel, "reachables"> {
  readonly plan: WalkPlan;
  readonly code: Uint8Array<ArrayBuffer>;
  readonly layout: StoredLayout;
  readonly isCalm: boolean;
  /** False if `layout` does not show all nodes of a state. */
  readonly hasFlatForm: boolean;
  /** The names of the exports for `EmittedFunctions.atoms`. */
  readonly atoms: readonly string[];
  /** `Outline.passed`, as the truths of speed/abi/abi.ts. `FALSE` stands for a deadlock. */
  readonly passed: readonly number[];
  /** See `LoweredModel`. */
  readonly groups?: readonly number[] | undefined;
  /** The code to which the walks of hosted code have moved: see `TieredWalker`. */
  readonly lowered?: WalkCode | undefined;
}

/**
 * Writes a module that counts the branches of a state, and stores some of the successors.
 *
 * It imports `env.memory`, `env.fault(transition, location)` and `env.verdict`, and exports `initial`, `expand`,
 * `checkState` and `mayTerminate` of speed/abi/abi.ts. If it has a heap, it exports `intern` and `rehash`, too.
 * It calls `env.drain` when it has stored the last successor for which there is room.
 *
 * @param isDrawing true to draw from wide ranges, with imports for the `DrawFunctions`
 * @param isCounting true to count the iterations of loops, as a measure of work
 * @param maxIterations the code traps when the count exceeds it
 * @param isCalm true to compute the transfers of branches, and to skip those that `env.isWanted` refuses
 * @throws Unsupported
 */
export function walkCode(
  model: CompiledModel & Pick<Outline, "passed">,
  isDrawing = true,
  isCounting = false,
  maxIterations = Infinity,
  isCalm = false,
): WalkCode {
  if (model.storage === undefined) throw new Error("internal error: the model has no layout");
  const { layout, hasHiddenNodes } = model.storage();
  const plan = planOf(model.words, maxIterations);
  const module = new Module();
  if (isCounting) module.inEachIteration = (code) => countIteration(code, plan);
  const signature = { parameters: ["i32", "i32"], results: ["i32"] } as const;
  const fault = module.import("env", "fault", signature);
  const verdict = module.import("env", "verdict", { parameters: ["i32", "i32", "i32", "i32"], results: [] });
  const evaluate = importEvaluate(module, model);
  const draws = isDrawing
    ? {
        open: module.import("env", "openDraw", { parameters: ["i64", "i32"], results: [] }),
        next: module.import("env", "nextDraw", { parameters: [], results: ["i64"] }),
        takeRun: module.import("env", "takeRun", { parameters: [], results: ["i32"] }),
        successors: plan.branches,
      }
    : undefined;
  const isWanted = isCalm ? module.import("env", "isWanted", { parameters: ["i32"], results: ["i32"] }) : undefined;
  const drain = module.import("env", "drain", { parameters: [], results: ["i32"] });
  const emit = module.function(signature);
  writeEmit(emit.code, model.words, plan, drain);
  const host: HostFunctions = { emit, fault, verdict, evaluate, draws, isWanted, origin: plan.origin };
  const target: EmitTarget = { module, host, base: plan.transitions + ORIGIN_BYTES * STORED_BRANCHES };
  const emitted = model.write(target);
  const { initial, expand, checkState, mayTerminate, hasCrashes, end, heap, hosted, errorLocation } = emitted;
  const truths = Object.fromEntries(emitted.atoms?.map((truth, at) => [`atom${at}`, truth]) ?? []);
  module.exportAll({ initial, expand, checkState, mayTerminate, ...heap, ...truths });
  const hasHeap = heap !== undefined;
  const { reachables } = model;
  const hasFlatForm = !hasHiddenNodes;
  const passed = model.passed?.errors.flatMap((span) => (errorLocation ? FAULT + errorLocation(span) : [])) ?? [];
  if (model.passed?.claims.includes("deadlock")) passed.push(FALSE);
  const code = module.encode();
  const atoms = Object.keys(truths);
  return { plan, layout, code, atoms, end, hasHeap, hosted, hasCrashes, isCalm, hasFlatForm, reachables, passed };
}

function countIteration(code: Code, { iterations, maxIterations }: WalkPlan): void {
  code.i32(0).i32(0).memory("i32.load", iterations).i32(1).op("i32.add").memory("i32.store", iterations);
  if (maxIterations === Infinity) return;
  code.i32(0).memory("i32.load", iterations).i32(maxIterations).op("i32.gt_u");
  code.if("none", () => code.op("unreachable"));
}

function writeEmit(code: Code<["i32", "i32"]>, words: number, plan: WalkPlan, drain: Callee): void {
  const [state, transition] = code.parameters;
  const [branch, at] = code.locals("i32", "i32");
  if (words % 2 === 1)
    code
      .get(state)
      .i32(0)
      .memory("i32.store", 4 * words);
  code.i32(0).memory("i32.load", plan.branches).set(branch);
  code.i32(0).get(branch).i32(1).op("i32.add").memory("i32.store", plan.branches);
  code.get(branch);
  code.i32(0).memory("i32.load", plan.firstStored).op("i32.sub").tee(at).i32(STORED_BRANCHES).op("i32.lt_u");
  code.if("none", () => {
    code.i32(plan.origin).get(transition).memory("i32.store", originCells.transition);
    for (const cell of Object.values(originCells)) {
      code.get(at).elementAddress(ORIGIN_BYTES, plan.transitions);
      code.i32(plan.origin).memory("i32.load", cell).memory("i32.store", cell);
    }
    code.get(at).elementAddress(plan.state, plan.successors).set(at);
    copyWords(code, at, state, plan.words64);
    code
      .get(at)
      .i32(plan.successors + (STORED_BRANCHES - 1) * plan.state)
      .op("i32.eq");
    code.if("none", () => code.call(drain).op("drop"));
  });
  code.i32(0);
}
