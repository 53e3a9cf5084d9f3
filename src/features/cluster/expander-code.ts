import { type CompiledModel, type EmittedFunctions, TRUE } from "../../speed/abi/abi.js";
import { importEvaluate } from "../../speed/abi/hosted.js";
import { CELLS_END } from "../../speed/search/runtime/barrier.js";
import { addressAfter, type Loadable } from "../../speed/search/runtime/instance.js";
import {
  differ,
  highestOf,
  inLocals,
  inMemory,
  type Load,
  loadPacked,
  mixOf,
  storeWords,
} from "../../speed/search/visited/hash.js";
import { load, store } from "../../speed/search/visited/memory-map.js";
import type { Callee, Code, Local } from "../../speed/wasm/function-builder.js";
import { Module } from "../../speed/wasm/module-builder.js";

/** Addresses of 32-bit cells. */
export const cell = {
  /** The index of the state in its batch, the number of its branches so far, and the first branch that is wanted. */
  index: CELLS_END,
  branch: CELLS_END + 4,
  firstBranch: CELLS_END + 8,
  /** The address of the next record. */
  write: CELLS_END + 12,
  /** The front cache has the states that were emitted with this number. 0 switches it off. */
  turn: CELLS_END + 16,
  /** Not 0 to return after this state. */
  isPaused: CELLS_END + 20,
  /** Counts: states inside the constraints, and branches (64 bits). */
  inside: CELLS_END + 24,
  branches: CELLS_END + 32,
} as const;

const BATCH_BYTES = 1 << 16;
const RECORDS_BYTES = 1 << 14;
/** The states of a partition are no neighbours, so a larger cache finds little more than repeats of one state. */
const FRONT_BYTES = 1 << 12;

export type ExpanderPlan = Readonly<ReturnType<typeof planOf>>;

export interface ExpanderCode extends Loadable {
  readonly plan: ExpanderPlan;
  readonly code: Uint8Array<ArrayBuffer>;
  readonly emitted: Pick<
    EmittedFunctions,
    "tried" | "evaluated" | "witnessed" | "arms" | "undecided" | "excluded" | "moved"
  >;
}

function planOf({ words, keyWords64 = 0, transitions }: CompiledModel) {
  const words64 = Math.max(1, Math.ceil(words / 2));
  const state = 8 * words64;
  const batch = Math.ceil(BATCH_BYTES / Math.max(state, 16));
  const frontBits = Math.max(1, Math.floor(Math.log2(FRONT_BYTES / (state + 8))));
  const states = addressAfter(CELLS_END + 64);
  const records = addressAfter(states + batch * state);
  const recordsEnd = records + Math.ceil(RECORDS_BYTES / (state + 8)) * (state + 8);
  const front = addressAfter(recordsEnd);
  const isTaken = front + 2 ** frontBits * (state + 8);

  return {
    words,
    words64,
    /** The words of a key, which the states of a batch leave unset. */
    keyWords64,
    /** Bytes of a state, and the most states of a batch. */
    state,
    batch,
    /** Addresses: of the batch, of the records of successors and their end, and of the front cache. */
    states,
    records,
    recordsEnd,
    front,
    frontBits,
    /** Addresses of a byte for each transition, after one for the initial states. */
    isTaken,
    isChanged: isTaken + transitions + 1,
  };
}

/**
 * Writes a module that checks and expands batches. It exports `initial`, and `search(first, end, isExpanded)`,
 * which returns the index at which it stopped. A record is a successor, the index of its predecessor and its branch.
 *
 * Besides `fault` and `verdict` of speed/abi/abi.ts, it imports `drain() → stop`, which has to take the records. A
 * state without branches that may not terminate is a verdict of the kind `STUCK`.
 *
 * @throws Unsupported
 */
export function expanderCode(model: CompiledModel): ExpanderCode {
  const plan = planOf(model);
  const module = new Module();
  const signature = { parameters: ["i32", "i32"], results: ["i32"] } as const;
  const drain = module.import("env", "drain", { parameters: [], results: ["i32"] });
  const fault = module.import("env", "fault", signature);
  const verdict = module.import("env", "verdict", { parameters: ["i32", "i32", "i32", "i32"], results: [] });
  const evaluate = importEvaluate(module, model);
  const emit = module.function(signature);
  writeEmit(emit.code, plan, drain);
  const base = addressAfter(plan.isChanged + model.transitions + 1);
  const emitted = model.write({ module, host: { emit, fault, verdict, evaluate }, base });
  const search = module.function({ parameters: ["i32", "i32", "i32"], results: ["i32"] }, "search");
  writeSearch(search.code, plan, emitted, verdict);
  const { initial, end, heap, hosted } = emitted;
  module.exportAll({ initial, ...heap });
  return { plan, emitted, code: module.encode(), end, hasHeap: heap !== undefined, hosted };
}

export const STUCK = -1;

function writeEmit(code: Code<["i32", "i32"]>, plan: ExpanderPlan, drain: Callee): void {
  const [state, transition] = code.parameters;
  const [branch, at, turn] = code.locals("i32", "i32", "i32");
  const { words64, keyWords64 } = plan;
  const afterKey =
    (all: Load): Load =>
    (word) =>
      all(keyWords64 + word);

  store(code, cell.branch, () => load(code, cell.branch).tee(branch).i32(1).op("i32.add"));
  load(code.get(branch), cell.firstBranch).op("i32.lt_u").returnIf(0);
  const successor = inLocals(code, words64, loadPacked(code, state, plan));
  code.add(transition, 1).get(transition).memory("i32.load8_u", plan.isChanged).op("i32.eqz");
  code.if("none", () => {
    code.get(transition).i32(1).memory("i32.store8", plan.isTaken);
    load(code, cell.index).elementAddress(plan.state, plan.states).set(at).get(transition);
    differ(code, afterKey(successor), afterKey(inMemory(code, at)), words64 - keyWords64);
    code.memory("i32.store8", plan.isChanged);
  });
  load(code, cell.turn).tee(turn);
  code.if("none", () => {
    mixOf(code, successor, words64);
    highestOf(code, plan.frontBits)
      .elementAddress(plan.state + 8, plan.front)
      .set(at);
    differ(code, successor, inMemory(code, at), words64);
    code.get(at).memory("i32.load", plan.state).get(turn).op("i32.ne", "i32.or", "i32.eqz").returnIf(0);
    storeWords(code, at, successor, words64).get(at).get(turn).memory("i32.store", plan.state);
  });
  load(code, cell.write).set(at);
  storeWords(code, at, successor, words64);
  load(code.get(at), cell.index).memory("i32.store", plan.state);
  code
    .get(at)
    .get(branch)
    .memory("i32.store", plan.state + 4);
  store(code, cell.write, () => code.add(at, plan.state + 8).get(at));
  code.get(at).i32(plan.recordsEnd).op("i32.lt_u").returnIf(0);
  code.call(drain);
}

function writeSearch(
  code: Code<["i32", "i32", "i32"]>,
  plan: ExpanderPlan,
  { checkState, expand, mayTerminate, hasCrashes }: EmittedFunctions,
  verdict: Callee,
): void {
  const [index, end, isExpanded] = code.parameters;
  const [state, truth]: readonly [Local, Local] = code.locals("i32", "i32");
  code.for(index, index, end, (exit) => {
    load(code, cell.isPaused).brIf(exit);
    store(code, cell.index, () => code.get(index));
    code.get(index).elementAddress(plan.state, plan.states).tee(state).get(index).call(checkState);
    code.if("none", (next) => {
      store(code, cell.inside, () => load(code, cell.inside).i32(1).op("i32.add"));
      code.get(isExpanded).op("i32.eqz").brIf(next);
      store(code, cell.branch, () => code.i32(0));
      code.get(state).call(expand);
      code.i32(0).i32(0).memory("i64.load", cell.branches);
      load(code, cell.branch).op("i64.extend_i32_u", "i64.add").memory("i64.store", cell.branches);
      if (!hasCrashes) load(code, cell.branch).brIf(next);
      code.get(state).call(mayTerminate).tee(truth).i32(TRUE).op("i32.eq").brIf(next);
      code.i32(STUCK).i32(0).get(truth).get(index).call(verdict);
    });
  });
  code.get(index);
}
