import { isSwitchedOff } from "../../../../core/base/shortcuts.js";
import type { SleepSetCells } from "../../../abi/abi.js";
import type { Callee, Code, Local } from "../../../wasm/function-builder.js";
import type { DefinedFunction, Module } from "../../../wasm/module-builder.js";
import {
  differ,
  highestOf,
  inLocals,
  inMemory,
  type Load,
  loadPacked,
  mixOf,
  partOf,
  storeWords,
} from "../../visited/hash.js";
import { type Area, cell, own, type Plan, SLEEP_SET_BITS, STAGE_BYTES } from "./memory-map.js";

/*
 * The functions that compiled code calls: `emit` if a branch ends in a state, `fault` if it ends in an error. They are
 * in the same module, so that a call costs next to nothing.
 *
 * On the fast path, `emit` writes a record to the stage, as the transition cache does. From there, `route` moves it to
 * the out-buffer of the successor's shard, unless the state is in the front cache of recent states. Such a state is in
 * the visited set, or has a record that comes earlier in the order. If the fast path cannot continue, `emit` and
 * `fault` return 1, and all records of the batch are dropped.
 *
 * On the slow path, all branches go into the first out-buffer in their order, with errors and duplicates.
 */

/** The bit of a key that marks an error: the branch has no successor. */
const ERROR = 1n << 63n;

export const HOST_SIGNATURE = { parameters: ["i32", "i32"], results: ["i32"] } as const;
type HostFunction = DefinedFunction<typeof HOST_SIGNATURE.parameters>;

interface HostParts {
  readonly emit: HostFunction;
  readonly fault: HostFunction;
  /** See ceiling.ts. */
  readonly observeCeiling: (code: Code) => void;
}

/** Writes the rest of `emit` and `fault`. Returns `route`. */
export function writeHostFunctions(
  module: Module,
  { emit, fault, observeCeiling }: HostParts,
  plan: Plan,
  area: Area,
): Callee {
  const inOrder = { emit: module.function(HOST_SIGNATURE), fault: module.function(HOST_SIGNATURE) };
  const route = module.function({ parameters: [], results: ["i32"] }, "route");
  writeRoute(route.code, plan, area, observeCeiling);
  writeEmit(emit, { inOrder: inOrder.emit, route }, plan, area);
  writeFault(fault, inOrder.fault, area);
  writeEmitInOrder(inOrder.emit, plan, area);
  writeFaultInOrder(inOrder.fault, plan, area);
  return route;
}

export function sleepSetCells({ start }: Area): SleepSetCells {
  return {
    expanded: start + own.sleepSet,
    next: start + own.successorSleepSet,
    countOnly: start + own.isCountOnly,
    branches: start + own.key,
  };
}

function writeEmit({ code }: HostFunction, callees: Record<"inOrder" | "route", Callee>, plan: Plan, area: Area): void {
  const [state, transition] = code.parameters;
  const [branch, write] = code.locals("i32", "i32");
  if (plan.hasSleepSets) returnIfCountOnly(code, branch, area);
  code.i32(area.start).memory("i32.load", own.isOnSlowPath);
  code.if("none", () => code.get(state).get(transition).call(callees.inOrder).op("return"));
  const load = loadPacked(code, state, plan);
  code.i32(area.start).memory("i32.load", own.staged).set(write);
  nextBranch(code, branch, area);
  if (plan.countsActions) storeTransition(code, transition, plan, area);
  storeWords(code, write, load, plan.words64);
  storeKey(code, write, branch, plan, area);
  countBranch(code, { load, transition }, plan, area);
  code.add(write, plan.record).i32(area.start).get(write).memory("i32.store", own.staged);
  code
    .get(write)
    .i32(area.stage + STAGE_BYTES)
    .op("i32.ge_u");
  code.if("none", () => {
    if (plan.hasBranchLimit) {
      code.get(branch).i32(0).memory("i32.load", cell.branchLimit).op("i32.ge_u");
      code.if("none", () => returnFull(code, area));
    }
    code.call(callees.route).op("return");
  });
  code.i32(0);
}

/** If a block has more branches than positions, its batch is dropped. So the surplus may overwrite those of others. */
function storeTransition(code: Code, transition: Local, plan: Plan, { start }: Area): void {
  const position = (): Code => code.i32(start).memory("i32.load", own.position);
  position().i32(plan.positions).op("i32.rem_u").elementAddress(4, plan.branchTransitions);
  code.get(transition).memory("i32.store");
  code.i32(start);
  position().i32(1).op("i32.add").memory("i32.store", own.position);
}

/** Writes `route() → isFull`, which moves the staged records to the out-buffers. */
function writeRoute(code: Code, plan: Plan, area: Area, observeCeiling: HostParts["observeCeiling"]): void {
  const [record, end, mix, room, write] = code.locals("i32", "i32", "i64", "i32", "i32");
  code.i32(area.start).memory("i32.load", own.staged).set(end);
  code.i32(area.start).i32(area.stage).memory("i32.store", own.staged);
  observeCeiling(code);
  code.forStep(record, area.stage, end, plan.record, () => {
    const load = inLocals(code, plan.words64, inMemory(code, record));
    mixOf(code, load, plan.keyWords64);
    code.set(mix);
    outBufferOf(code, mix, plan, area).tee(room).memory("i32.load").tee(write);
    code.get(room).memory("i32.load", 4).op("i32.ge_u");
    code.if("none", () => returnFull(code, area));
    // A recent state is written, too, and the next record overwrites it. That is faster than an unpredictable jump.
    storeWords(code, write, load, plan.words64);
    code.get(write).get(record).memory("i64.load", plan.state).memory("i64.store", plan.state);
    code.get(room).get(write);
    isNotRecent(code, load, mix, plan, area).i32(plan.record).op("i32.mul", "i32.add").memory("i32.store");
  });
  code.i32(0);
}

/**
 * Stores the key of a record. If the branch index and the sleep set do not fit the low half together, the state has
 * more branches than there are positions, and all records of the batch are dropped.
 */
function storeKey(code: Code, record: Local, branch: Local, { hasSleepSets, state }: Plan, { start }: Area): void {
  code.get(record).get(branch);
  if (hasSleepSets)
    code.i32(SLEEP_SET_BITS).op("i32.shl").i32(start).memory("i32.load", own.successorSleepSet).op("i32.add");
  code.memory("i32.store", state);
  code.copyWord(start, own.key + 4, record, state + 4);
}

/** Like `nextKey`, for the low half. Sleep sets store this half alone, and a load of both would wait for the cache. */
function nextBranch(code: Code, branch: Local, { start }: Area): void {
  code.i32(start).i32(start).memory("i32.load", own.key).tee(branch).i32(1).op("i32.add").memory("i32.store", own.key);
}

export function branchIndexOf(code: Code, record: Local, { hasSleepSets, state }: Plan): Code {
  code.get(record).memory("i32.load", state);
  return hasSleepSets === true ? code.i32(SLEEP_SET_BITS).op("i32.shr_u") : code;
}

/** Returns from `emit` if the branch is only to be counted. */
function returnIfCountOnly(code: Code, branch: Local, area: Area): void {
  code.i32(area.start).memory("i32.load", own.isCountOnly);
  code.if("none", () => {
    nextBranch(code, branch, area);
    code.i32(0).op("return");
  });
}

/** Pushes the address of the two `own.outBuffers` words for a state's shard. */
function outBufferOf(code: Code, mix: Local, { shards }: Plan, { start }: Area): Code {
  if (shards === 1) return code.i32(start + own.outBuffers);
  return partOf(code, mix, shards)
    .i32(3)
    .op("i32.shl")
    .i32(start + own.outBuffers)
    .op("i32.add");
}

/** Pushes 0 if the state is in the front cache. Otherwise it pushes 1 and adds the state. */
function isNotRecent(code: Code, load: Load, mix: Local, plan: Plan, area: Area): Code {
  if (isSwitchedOff("front-cache")) return code.i32(1);
  const { words64, keyWords64, state: size } = plan;
  const recent = code.local("i32");
  highestOf(code.get(mix), Math.log2(area.frontStates)).elementAddress(size, area.front).set(recent);
  differ(code, load, inMemory(code, recent), keyWords64);
  storeWords(code, recent, load, words64);
  return code.release(recent);
}

function writeFault({ code }: HostFunction, inOrder: HostFunction, area: Area): void {
  const [transition, location] = code.parameters;
  code.i32(area.start).memory("i32.load", own.isOnSlowPath);
  code.if("none", () => code.get(transition).get(location).call(inOrder).op("return"));
  code.i32(area.start).i32(1).memory("i32.store", own.hasEvent);
  code.i32(1);
}

function writeEmitInOrder({ code }: HostFunction, plan: Plan, area: Area): void {
  const [state, transition] = code.parameters;
  const key = code.local("i64");
  const write = beginRecord(code, key, plan, area);
  const load = loadPacked(code, state, plan);
  countBranch(code, { load, transition }, plan, area);
  storeWords(code, write, load, plan.words64);
  code.get(write).get(key).memory("i64.store", plan.state);
  if (plan.hasBranchLimit) {
    code.get(write).get(transition).i32(1).op("i32.add");
    code.memory("i32.store", plan.state + 4);
  }
  code.i32(0);
}

function writeFaultInOrder({ code }: HostFunction, plan: Plan, area: Area): void {
  const [transition, location] = code.parameters;
  const key = code.local("i64");
  const write = beginRecord(code, key, plan, area);
  code.get(write);
  code.get(transition).op("i64.extend_i32_u").i64(32).op("i64.shl");
  code.get(location).op("i64.extend_i32_u", "i64.or").memory("i64.store");
  code.get(write).get(key).i64(ERROR).op("i64.or").memory("i64.store", plan.state);
  code.i32(0);
}

/** Sets the key, and returns where the record goes. The written code returns if it skips the branch or has no room. */
function beginRecord(code: Code, key: Local, plan: Plan, area: Area): Local {
  const write = code.local("i32");
  code.i32(area.start).memory("i32.load", own.key);
  code.i32(area.start).memory("i32.load", own.skip).op("i32.lt_u");
  code.if("none", () => {
    nextKey(code, key, area);
    code.i32(0).op("return");
  });
  code.i32(area.start).memory("i32.load", own.outBuffers).tee(write);
  code.i32(area.out + area.shardRecords * plan.record).op("i32.ge_u");
  code.if("none", () => returnFull(code, area));
  nextKey(code, key, area);
  code.i32(area.start).get(write).i32(plan.record).op("i32.add").memory("i32.store", own.outBuffers);
  return write;
}

function returnFull(code: Code, area: Area): void {
  code.i32(area.start).i32(1).memory("i32.store", own.isFull).i32(1).op("return");
}

/** Sets a local to the key of this branch, and advances to the next one. */
function nextKey(code: Code, key: Local, { start }: Area): void {
  code.i32(start).i32(start).memory("i64.load", own.key).tee(key).i64(1).op("i64.add").memory("i64.store", own.key);
}

interface BranchEnd {
  /** The successor. */
  readonly load: Load;
  readonly transition: Local;
}

/** Records that the transition was taken, and whether it changed the state. Once it has, nothing is left to record. */
function countBranch(code: Code, { load, transition }: BranchEnd, { words64 }: Plan, area: Area): void {
  const from = code.local("i32");
  const flag = code.local("i32");
  code.get(transition).i32(1).op("i32.add").tee(flag).memory("i32.load8_u", area.isChanged).op("i32.eqz");
  code.if("none", () => {
    code.get(flag).i32(1).memory("i32.store8", area.isTaken);
    code.i32(area.start).memory("i32.load", own.state).set(from);
    code.get(flag);
    differ(code, load, inMemory(code, from), words64).memory("i32.store8", area.isChanged);
  });
  code.release(from, flag);
}
