import type { CompiledModel, EmittedFunctions } from "../../../abi/abi.js";
import { importEvaluate } from "../../../abi/hosted.js";
import type { Callee, Code, Label, Local } from "../../../wasm/function-builder.js";
import { type DefinedFunction, importedMemory, Module } from "../../../wasm/module-builder.js";
import { MaskedCache } from "../../caches/masked-cache.js";
import { CACHE_BYTES, type Expansion, TransitionCache } from "../../caches/transition-cache.js";
import { MAX_PAGES } from "../../runtime/instance.js";
import { STEP, WIDE } from "../../storage/predecessors.js";
import { copyWords, inMemory, mixOf, partOf } from "../../visited/hash.js";
import { stopAtCeiling } from "./ceiling.js";
import { branchIndexOf, HOST_SIGNATURE, sleepSetCells, writeHostFunctions } from "./emit.js";
import { type Area, areaOf, cell, own, type Plan, STAGE_BYTES } from "./memory-map.js";
import { eachNewRecord, predecessorOf, writePutRecords } from "./search-order.js";
import { StandstillWatch } from "./standstills.js";

/** The module of one worker: compiled code, and the functions that run it on a batch. It can be sent to a thread. */
export interface WorkerCode extends Addresses {
  readonly code: Uint8Array<ArrayBuffer>;
  readonly area: Area;
  /** True if it interns values. It then exports `rehash` and `intern`, too. */
  readonly hasHeap: boolean;
}

type Addresses = Omit<
  EmittedFunctions,
  "initial" | "expand" | "members" | "checkState" | "checkedBits" | "mayTerminate" | "errorLocation" | "heap"
>;

function writeShardOf({ code }: DefinedFunction<["i32"]>, { keyWords64, shards }: Plan): void {
  const [state] = code.parameters;
  const mix = code.local("i64");
  mixOf(code, inMemory(code, state), keyWords64);
  partOf(code.set(mix), mix, shards);
}

/**
 * Writes the module of the worker whose area begins at the address `start`.
 *
 * It imports `env.memory`, `env.verdict`, and `env.now` if the model is profiled. It exports `initial`, `expand`,
 * `checkState` and `mayTerminate` (speed/abi/abi.ts), `expandBlock`, `acceptBlock`, `shardOf(state)`, and `put`
 * (search-order.ts).
 */
export function workerCode(model: CompiledModel, plan: Plan, start: number): WorkerCode {
  const module = new Module(importedMemory(plan.workers > 1 ? MAX_PAGES : undefined));
  const area = areaOf(plan, start);
  const verdict = module.import("env", "verdict", { parameters: ["i32", "i32", "i32", "i32"], results: [] });
  const now = model.isProfiled ? module.import("env", "now", { parameters: [], results: ["f64"] }) : undefined;
  const evaluate = importEvaluate(module, model);
  const needsStoreEnd = plan.hasCeiling && model.isHosted;
  const storeEnd = needsStoreEnd ? module.import("env", "storeEnd", { parameters: [], results: ["i32"] }) : undefined;
  const [emit, fault] = [module.function(HOST_SIGNATURE), module.function(HOST_SIGNATURE)];
  const host = { emit, fault, verdict, now, evaluate, sleepSets: plan.hasSleepSets ? sleepSetCells(area) : undefined };
  const emitted = model.write({ module, host, base: area.base, recordedAtoms: plan.recordedAtoms });
  const { initial, expand, members, checkState, checkedBits, mayTerminate, errorLocation, heap, ...addresses } =
    emitted;
  const expansion = { ...expansionOf(plan, area), watchesStandstills: model.watchesStandstills };
  const transitions = members && new TransitionCache(module, members, expansion, emitted.end);
  transitions?.intercept(emit.code, fault.code);
  const watch = model.watchesStandstills ? new StandstillWatch(module, plan, area) : undefined;
  watch?.intercept(emit.code);
  const shape = { words64: plan.words64, bits: checkedBits === undefined ? 0 : CHECKED_BITS, bytes: plan.state };
  const checked = new MaskedCache(module, (transitions ?? emitted).end, shape);
  // A profile counts and times each step. A cache that is not used takes only addresses.
  const isCached = !model.isProfiled && (plan.memory ?? Infinity) * MAX_CACHE_SHARE >= plan.workers * CACHE_BYTES;
  // Hosted code has its values elsewhere. Its heap holds only the code that is loaded later (heap-gaps.ts).
  const hasHeap = heap !== undefined || emitted.hosted !== undefined;
  const observeCeiling = (code: Code): void => {
    if (plan.hasCeiling && hasHeap) stopAtCeiling(code, area, storeEnd);
  };
  const route = writeHostFunctions(module, { emit, fault, observeCeiling }, plan, area);
  const written = {
    ...emitted,
    route,
    checked,
    watch,
    observeCeiling,
    transitions: isCached ? transitions : undefined,
  };
  const three = { parameters: ["i32", "i32", "i32"], results: [] } as const;
  const two = { parameters: ["i32", "i32"], results: [] } as const;
  const counted = { parameters: ["i32"], results: ["i32"] } as const;
  writeExpandBlock(module.function(two, "expandBlock"), plan, area, written);
  writePutRecords(module.function(three, "put"), plan);
  writeAcceptBlock(module.function(two, "acceptBlock"), plan, area, written);
  writeShardOf(module.function(counted, "shardOf"), plan);
  module.exportAll({ initial, expand, checkState, mayTerminate, rehash: heap?.rehash, intern: heap?.intern });
  return { ...addresses, end: checked.end, code: module.encode(), area, hasHeap };
}

/** The binary logarithm of the entries in `checked`. */
const CHECKED_BITS = 14;

/** The share of limited memory that transition caches may take. */
const MAX_CACHE_SHARE = 1 / 128;

interface WorkerFunctions extends EmittedFunctions {
  readonly route: Callee;
  readonly watch: StandstillWatch | undefined;
  readonly observeCeiling: (code: Code) => void;
  readonly transitions: TransitionCache | undefined;
  /** The `checkedBits` of recent states that have no verdict and satisfy all constraints. */
  readonly checked: MaskedCache;
}

function expansionOf(plan: Plan, area: Area): Expansion {
  return {
    ...plan,
    excluded: plan.constraints > 0 ? plan.excluded : undefined,
    sleepSets: plan.hasSleepSets ? plan.sleepSets : undefined,
    next: area.start + own.staged,
    limit: area.stage + STAGE_BYTES,
  };
}

/**
 * Writes `expandBlock(first, end)`. It expands the states of the batch from index `first` up to `end`, and
 * stores the number of branches of each.
 *
 * It returns early if the fast path cannot continue: at an error, at a deadlock, if an out-buffer is full, if there
 * are more branches than positions, or at the ceiling of the values.
 */
function writeExpandBlock(
  { code }: DefinedFunction<["i32", "i32"]>,
  plan: Plan,
  area: Area,
  written: WorkerFunctions,
): void {
  const { expand, mayTerminate, hasCrashes, transitions, route, watch, observeCeiling } = written;
  const [first, end] = code.parameters;
  const [at, steps] = code.locals("i32", "i64");
  const branches = code.local("i32");
  const state = (): Code => code.get(at).elementAddress(plan.state, plan.states);

  const expandState = (): void => {
    code.i32(0).set(branches);
    code.block("none", (done) => {
      skipExcluded(code, at, plan, done);
      observeCeiling(code);
      code.i32(area.start).get(at).op("i64.extend_i32_u").i64(32).op("i64.shl").memory("i64.store", own.key);
      code.i32(area.start);
      state().memory("i32.store", own.state);
      if (plan.hasSleepSets)
        code.i32(area.start).get(at).memory("i32.load8_u", plan.sleepSets).memory("i32.store", own.sleepSet);
      watch?.beginState(code);
      state().call(expand);
      code.i32(area.start).memory("i64.load", own.hasEvent).i64(0).op("i64.ne").returnIf();
      code.i32(area.start).memory("i32.load", own.key).set(branches);
      watch?.endState(code, written);
      if (!hasCrashes) code.get(branches).brIf(done);
      state().call(mayTerminate).i32(1).op("i32.eq").brIf(done);
      code.i32(area.start).i32(1).memory("i32.store", own.hasEvent).op("return");
    });
    code.get(at).i32(2).op("i32.shl").get(branches).memory("i32.store", plan.branches);
  };
  const emptyStage = (): Code => code.call(route).returnIf();
  code.get(first).set(at);
  if (transitions === undefined) code.for(at, at, end, expandState);
  else transitions.forEachState(code, at, end, expandState, emptyStage);
  code.i64(0).set(steps);
  code.for(at, first, end, () => {
    code.get(at).i32(2).op("i32.shl").memory("i32.load", plan.branches);
    code.op("i64.extend_i32_u").get(steps).op("i64.add").set(steps);
  });
  code.get(steps).i32(0).memory("i32.load", cell.blockPositions).op("i64.extend_i32_u", "i64.gt_u");
  code.if("none", () => code.i32(area.start).i32(1).memory("i32.store", own.isFull).op("return"));
  code.i32(area.start).i32(area.start).memory("i64.load", own.steps).get(steps);
  code.op("i64.add").memory("i64.store", own.steps);
}

function skipExcluded(code: Code, at: Local, { constraints, excluded }: Plan, done: Label): void {
  if (constraints > 0) code.get(at).memory("i32.load8_u", excluded).brIf(done);
}

/**
 * Writes `acceptBlock(block, before)`. It numbers the new states of a block in the order of the search, and evaluates
 * their predicates. `before` accepted states precede those of the first block.
 */
function writeAcceptBlock(
  { code }: DefinedFunction<["i32", "i32"]>,
  plan: Plan,
  area: Area,
  written: WorkerFunctions,
): void {
  const [block, at] = code.parameters;
  const [record, numbers] = code.locals("i32", "i32");
  code.i32(0).memory("i32.load", cell.found).set(numbers);
  eachNewRecord(code, { block, record, at }, plan, () => {
    acceptRecord(code, { record, at, numbers }, plan, area, written);
    code.add(at, 1);
  });
}

interface AcceptedRecord {
  readonly record: Local;
  /** The number of new states in the batch before this one, and the state number of the first. */
  readonly at: Local;
  readonly numbers: Local;
}

function acceptRecord(
  code: Code,
  { record, at, numbers }: AcceptedRecord,
  plan: Plan,
  area: Area,
  written: WorkerFunctions,
): void {
  const row = code.local("i32");
  const branch = code.local("i32");
  code.get(at).elementAddress(plan.state, plan.newStates).set(row);
  copyWords(code, row, record, plan.words64);
  code.get(at).i32(STEP).op("i32.mul");
  predecessorOf(code, record, plan).i32(0).memory("i32.load", cell.first).op("i32.add");
  code.memory("i32.store", plan.predecessors);
  branchIndexOf(code, record, plan).set(branch);
  if (plan.hasSleepSets)
    code.get(at).get(record).memory("i32.load8_u", plan.state).memory("i32.store8", plan.newSleepSets);
  code.get(at).i32(STEP).op("i32.mul").min(branch, WIDE);
  code.memory("i32.store8", plan.predecessors + 4);
  code
    .get(branch)
    .i32(WIDE)
    .op("i32.ge_u")
    .if("none", () => {
      code.get(at).i32(2).op("i32.shl").get(branch).memory("i32.store", plan.branchIndices);
      code.i32(area.start).i32(1).memory("i32.store", own.hasWideBranch);
    });
  if (plan.hasPredicates) writeCheckState(code, row, { at, numbers }, plan, area, written);
  code.release(row, branch);
}

function writeCheckState(
  code: Code,
  row: Local,
  { at, numbers }: Omit<AcceptedRecord, "record">,
  plan: Plan,
  area: Area,
  written: WorkerFunctions,
): void {
  const inside = code.local("i32");
  written.observeCeiling(code);
  const { checkState, checkedBits, checked } = written;
  const check = (): Code => code.get(row).get(at).get(numbers).op("i32.add").call(checkState).set(inside);
  if (checkedBits === undefined) check();
  else {
    const mask = (word: number): Code => code.i64(checkedBits >> BigInt(64 * word));
    const { isMiss, storeKey } = checked.lookUp(code, inMemory(code, row), mask);
    code.i32(1).set(inside);
    isMiss().if("none", () => {
      check().i32(area.start).memory("i32.load", own.hasEvent).op("i32.eqz");
      code.get(inside).op("i32.and").if("none", storeKey);
    });
  }
  if (plan.constraints > 0) {
    code.get(at).get(inside).op("i32.eqz").memory("i32.store8", plan.newExcluded);
    code.i32(area.start).i32(area.start).memory("i32.load", own.inside).get(inside).op("i32.add");
    code.memory("i32.store", own.inside);
  }
  code.release(inside);
}
