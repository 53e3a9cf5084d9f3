import type { HostFunctions, SleepSetCells } from "../../../compiler/abi/abi.js";
import type { Code, Local } from "../../../compiler/wasm/function-builder.js";
import type { DefinedFunction, Module } from "../../../compiler/wasm/module-builder.js";
import { differ, highestOf, inMemory, type Load, mixOf, partOf, storeWords } from "../../visited/hash.js";
import { type Area, own, type Plan, SLEEP_SET_BITS } from "./memory-map.js";

/*
 * The functions that compiled code calls: `emit` if a branch ends in a state, `fault` if it ends in an error. They are
 * in the same module, so that a call costs next to nothing.
 *
 * On the fast path, `emit` writes a record into the out-buffer of the successor's shard. It writes none if the state is
 * in the front cache of recent states. Such a state is in the visited set, or has a record that comes earlier in the
 * order. If the fast path cannot continue, `emit` and `fault` return 1, and all records of the batch are dropped.
 *
 * On the slow path, all branches go into the first out-buffer in their order, with errors and duplicates.
 */

/** The bit of a key that marks an error: the branch has no successor. */
const ERROR = 1n << 63n;

const SIGNATURE = { parameters: ["i32", "i32"], results: ["i32"] } as const;
type HostFunction = DefinedFunction<typeof SIGNATURE.parameters>;

export function hostFunctions(
  module: Module,
  verdict: HostFunctions["verdict"],
  plan: Plan,
  area: Area,
): HostFunctions {
  const inOrder = { emit: module.function(SIGNATURE), fault: module.function(SIGNATURE) };
  const [emit, fault] = [module.function(SIGNATURE), module.function(SIGNATURE)];
  writeEmit(emit, inOrder.emit, plan, area);
  writeFault(fault, inOrder.fault, area);
  writeEmitInOrder(inOrder.emit, plan, area);
  writeFaultInOrder(inOrder.fault, plan, area);
  return { emit, fault, verdict, sleepSets: plan.hasSleepSets ? sleepSetCells(area) : undefined };
}

function sleepSetCells({ start }: Area): SleepSetCells {
  return {
    expanded: start + own.sleepSet,
    next: start + own.successorSleepSet,
    countOnly: start + own.isCountOnly,
    branches: start + own.key,
  };
}

function writeEmit({ code }: HostFunction, inOrder: HostFunction, plan: Plan, area: Area): void {
  const [state, transition] = code.parameters;
  const [branch, mix, room, write] = code.locals("i32", "i64", "i32", "i32");
  if (plan.hasSleepSets) returnIfCountOnly(code, branch, area);
  const load = loadPacked(code, state, plan);
  mixOf(code, load, plan.words64);
  code.set(mix);
  outBufferOf(code, mix, plan, area).tee(room).memory("i32.load").tee(write);
  code.get(room).memory("i32.load", 4).op("i32.ge_u");
  code.if("none", () => {
    code.i32(area.start).memory("i32.load", own.isOnSlowPath).op("i32.eqz");
    code.if("none", () => returnFull(code, area));
    code.get(state).get(transition).call(inOrder).op("return");
  });
  nextBranch(code, branch, area);
  countBranch(code, { load, transition }, plan, area);
  // A recent state is written, too, and the next record overwrites it. That is faster than an unpredictable jump.
  storeWords(code, write, load, plan.words64);
  storeKey(code, write, branch, plan, area);
  code.get(room).get(write);
  isNotRecent(code, load, mix, plan, area).i32(plan.record).op("i32.mul", "i32.add").memory("i32.store");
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
  code
    .get(record)
    .i32(start)
    .memory("i32.load", own.key + 4)
    .memory("i32.store", state + 4);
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
function isNotRecent(code: Code, load: Load, mix: Local, { words64, state: size }: Plan, area: Area): Code {
  const recent = code.local("i32");
  highestOf(code.get(mix), Math.log2(area.frontStates)).elementAddress(size, area.front).set(recent);
  differ(code, load, inMemory(code, recent), words64);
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

/** Clears the unused half of the last 64-bit word if the state has an odd number of 32-bit words. */
export function padWords(code: Code, state: Local, { words }: Pick<Plan, "words">): void {
  if (words % 2 === 1)
    code
      .get(state)
      .i32(0)
      .memory("i32.store", 4 * words);
}

/** States of up to this many 64-bit words are kept in locals. */
const MAX_WORDS_IN_LOCALS = 2;

/**
 * Returns the 64-bit words of a state, combined from its 32-bit words. An unused half of the last one is zero.
 * The 32-bit words have just been stored. A load of the same 32 bits is forwarded from the store, but a load of 64 bits
 * would wait until the store has reached the cache.
 */
export function loadPacked(code: Code, state: Local, { words, words64 }: Pick<Plan, "words" | "words64">): Load {
  const halfWord = (at: number): Code =>
    code
      .get(state)
      .memory("i32.load", 4 * at)
      .op("i64.extend_i32_u");
  if (words64 > MAX_WORDS_IN_LOCALS) {
    padWords(code, state, { words });
    return inMemory(code, state);
  }
  const held = Array.from({ length: words64 }, (_, at) => {
    const local = code.local("i64");
    halfWord(2 * at);
    if (2 * at + 1 < words)
      halfWord(2 * at + 1)
        .i64(32)
        .op("i64.shl", "i64.or");
    code.set(local);
    return local;
  });
  return (word) => code.get(held[word] ?? noSuchWord());
}

function noSuchWord(): never {
  throw new Error("internal error: no such word");
}
