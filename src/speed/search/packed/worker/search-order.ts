import type { Code, Local } from "../../../wasm/function-builder.js";
import type { DefinedFunction } from "../../../wasm/module-builder.js";
import { load } from "../../visited/memory-map.js";
import { branchIndexOf } from "./emit.js";
import { cell, type Plan } from "./memory-map.js";

/*
 * Brings new states back into the order of the search, after they were looked up shard by shard. The new records of one
 * shard are in that order already, so those of a block are consecutive. The shard stores how many come before each
 * block: its *bounds*. Their sum over all shards is the number of new states before the block.
 *
 * Each branch of a block has a position: that of its state's first branch, plus its branch index. The worker that
 * accepts the block stores the address of each new record at its position, and sets a bit. Reading the bits in order
 * finds the records in order. So no two workers write to the same word, and no work is left for one of them alone.
 */

/** Writes `put(record, end, shard)`. It stores the bounds of all new records of a shard, from `record` up to `end`. */
export function writePutRecords({ code }: DefinedFunction<["i32", "i32", "i32"]>, plan: Plan): void {
  const [first, end, shard] = code.parameters;
  const [record, bound, state] = code.locals("i32", "i32", "i32");
  const storeBound = (at: Local): void => {
    code.get(bound).get(at).get(first).op("i32.sub").i32(plan.record).op("i32.div_u").memory("i32.store");
    code.add(bound, 4);
  };
  code.get(shard).elementAddress(boundsBytes(plan), plan.bounds).set(bound);
  code.get(first).set(record).i32(0).set(state);
  code.loop("none", (nextBlock) => {
    code.forStep(record, record, end, plan.record, (exit) => {
      predecessorOf(code, record, plan).get(state).op("i32.ge_u").brIf(exit);
    });
    storeBound(record);
    load(code, cell.block).get(state).op("i32.add").tee(state);
    load(code, cell.count).op("i32.lt_u").brIf(nextBlock);
  });
  storeBound(end);
}

export interface BlockLoop {
  /** The index of the block. */
  readonly block: Local;
  readonly record: Local;
  /** Before the loop, the number of new states in earlier blocks is added to it. */
  readonly at: Local;
}

/** Writes a loop over the new records of a block, in order. */
export function eachNewRecord(code: Code, loop: BlockLoop, plan: Plan, body: () => void): void {
  if (plan.shards === 1) {
    eachByShard(code, loop, plan, body);
    return;
  }
  const { block, record } = loop;
  const [start, end, position, bits] = code.locals("i32", "i32", "i32", "i64");
  const wordOfBits = (): Code => code.get(position).i32(3).op("i32.shr_u");
  load(code, cell.blockPositions).get(block).op("i32.mul").tee(start).set(end);
  storeStarts(code, block, end, plan);
  code.forStep(position, start, end, 64, () => wordOfBits().i64(0).memory("i64.store", plan.bits));
  eachByShard(code, loop, plan, () => putAtPosition(code, record, plan));
  code.forStep(position, start, end, 64, () => {
    wordOfBits().memory("i64.load", plan.bits).set(bits);
    code.repeat((done) => {
      code.get(bits).op("i64.eqz").brIf(done);
      code.get(position).get(bits).op("i64.ctz", "i32.wrap_i64", "i32.add").i32(2).op("i32.shl");
      code.memory("i32.load", plan.recordAt).set(record);
      code.get(bits).get(bits).i64(1).op("i64.sub", "i64.and").set(bits);
      body();
    });
  });
}

/** Writes a loop over the new records of a block, shard after shard. */
function eachByShard(code: Code, { block, record, at }: BlockLoop, plan: Plan, body: () => void): void {
  const [shard, bound, records, end] = code.locals("i32", "i32", "i32", "i32");
  const shardBytes = plan.shardRecords * plan.record;
  code.get(block).elementAddress(4, plan.bounds).set(bound);
  code.for(shard, 0, plan.shards, () => {
    code.get(shard).elementAddress(shardBytes, plan.newRecords).set(records);
    code.get(bound).memory("i32.load").get(at).op("i32.add").set(at);
    code.get(bound).memory("i32.load").elementAddress(plan.record, records).set(record);
    code.get(bound).memory("i32.load", 4).elementAddress(plan.record, records).set(end);
    code.forStep(record, record, end, plan.record, body);
    code.add(bound, boundsBytes(plan));
  });
}

/** Stores the position of the first branch of each state of a block. `position` advances over all their branches. */
function storeStarts(code: Code, block: Local, position: Local, plan: Plan): void {
  const [state, end, count] = code.locals("i32", "i32", "i32");
  const word = (): Code => code.get(state).i32(2).op("i32.shl");
  load(code, cell.count).set(count);
  load(code, cell.block).get(block).op("i32.mul").set(state);
  load(code, cell.block).get(state).op("i32.add").set(end);
  code.min(end, count).set(end);
  code.for(state, state, end, () => {
    word().get(position).memory("i32.store", plan.starts);
    word().memory("i32.load", plan.branches).get(position).op("i32.add").set(position);
  });
}

function putAtPosition(code: Code, record: Local, plan: Plan): void {
  const [position, byte] = code.locals("i32", "i32");
  predecessorOf(code, record, plan).i32(2).op("i32.shl").memory("i32.load", plan.starts);
  branchIndexOf(code, record, plan).op("i32.add").set(position);
  code.get(position).i32(2).op("i32.shl").get(record).memory("i32.store", plan.recordAt);
  code.get(position).i32(3).op("i32.shr_u").tee(byte).get(byte).memory("i32.load8_u", plan.bits);
  code.i32(1).get(position).i32(7).op("i32.and", "i32.shl", "i32.or").memory("i32.store8", plan.bits);
}

/** Pushes the index in the batch of a record's predecessor. */
export function predecessorOf(code: Code, record: Local, plan: Plan): Code {
  return code.get(record).memory("i32.load", plan.state + 4);
}

function boundsBytes(plan: Plan): number {
  return 4 * (plan.blocks + 1);
}
