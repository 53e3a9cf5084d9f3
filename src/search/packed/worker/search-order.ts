import type { Code, Local } from "../../../wasm/function-builder.js";
import type { DefinedFunction } from "../../../wasm/module-builder.js";
import { branchIndexOf } from "./emit.js";
import { block, type Plan } from "./memory-map.js";

/*
 * Brings new states back into the order of the search, after they were looked up shard by shard. Each branch of a batch
 * has a position in that order: the position of its state's first branch, plus its branch index. For each new record,
 * the shard stores the address at that position and sets a bit. Reading the bits in order finds the records in order.
 * Each shard has its own bits, so that two workers never write to the same word.
 */

/** Writes `put(record, end, shard)`. It gives positions to a shard's new records, from `record` up to `end`. */
export function writePutRecords({ code }: DefinedFunction<["i32", "i32", "i32"]>, plan: Plan): void {
  const [record, end, shard] = code.parameters;
  const position = code.local("i32");
  const bits = code.local("i32");
  code
    .get(shard)
    .elementAddress(plan.positions / 8, plan.bits)
    .set(bits);
  code.forStep(record, record, end, plan.record, () => {
    code
      .get(record)
      .memory("i32.load", plan.state + 4)
      .i32(2)
      .op("i32.shl")
      .memory("i32.load", plan.starts);
    branchIndexOf(code, record, plan).op("i32.add").set(position);
    putAt(code, { position, record, bits }, plan);
  });
}

interface PositionedRecord {
  readonly position: Local;
  readonly record: Local;
  /** The address of the shard's bits. */
  readonly bits: Local;
}

function putAt(code: Code, { position, record, bits }: PositionedRecord, plan: Plan): void {
  const byte = code.local("i32");
  code.get(position).i32(2).op("i32.shl").get(record).memory("i32.store", plan.recordAt);
  code.get(position).i32(3).op("i32.shr_u").get(bits).op("i32.add").tee(byte).get(byte).memory("i32.load8_u");
  code.i32(1).get(position).i32(7).op("i32.and", "i32.shl", "i32.or").memory("i32.store8");
  code.release(byte);
}

/**
 * Writes `merge(lists)`. It gives the records of all shards positions from 0 on, in the order of their keys, and
 * returns their number. At `lists` are two words for each shard: the start and the end of its records, in order.
 */
export function writeMerge({ code }: DefinedFunction<["i32"]>, plan: Plan): void {
  const [lists] = code.parameters;
  const [list, end, best] = code.locals("i32", "i32", "i32");
  const [position, record, bits] = code.locals("i32", "i32", "i32");
  const [key, least] = code.locals("i64", "i64");
  code
    .get(lists)
    .i32(8 * plan.shards)
    .op("i32.add")
    .set(end);
  code.i32(0).set(position).i32(plan.bits).set(bits);
  code.repeat((exit) => {
    code.i64(NO_KEY).set(least);
    code.forStep(list, lists, end, 8, () => {
      code.get(list).memory("i32.load").get(list).memory("i32.load", 4).op("i32.lt_u");
      code.if("none", () => {
        code.get(list).memory("i32.load").memory("i64.load", plan.state).tee(key).get(least).op("i64.lt_u");
        code.if("none", () => code.get(key).set(least).get(list).set(best));
      });
    });
    code.get(least).i64(NO_KEY).op("i64.eq").brIf(exit);
    code.get(best).get(best).memory("i32.load").tee(record).i32(plan.record).op("i32.add").memory("i32.store");
    putAt(code, { position, record, bits }, plan);
    code.add(position, 1);
  });
  code.get(position);
}

/** Greater than the key of any state. */
const NO_KEY = (1n << 64n) - 1n;

/** Writes `count(entry)`. It returns the number of new states in a block. */
export function writeCount({ code }: DefinedFunction<["i32"]>, plan: Plan): void {
  const [entry] = code.parameters;
  const sum = code.local("i64");
  code.i64(0).set(sum);
  eachWord(code, entry, (at) => bitsAt(code, at, plan).op("i64.popcnt").get(sum).op("i64.add").set(sum));
  code.get(sum).op("i32.wrap_i64");
}

/** Writes a loop over the new records of a block, in order. It clears their bits. */
export function eachNewRecord(code: Code, entry: Local, record: Local, plan: Plan, body: () => void): void {
  const bits = code.local("i64");
  eachWord(code, entry, (at) => {
    bitsAt(code, at, plan).set(bits);
    for (let shard = 0; shard < plan.shards; shard++) code.get(at).i64(0).memory("i64.store", bitsOf(shard, plan));
    code.repeat((done) => {
      code.get(bits).op("i64.eqz").brIf(done);
      code.get(at).i32(3).op("i32.shl").get(bits).op("i64.ctz", "i32.wrap_i64", "i32.add").i32(2).op("i32.shl");
      code.memory("i32.load", plan.recordAt).set(record);
      code.get(bits).get(bits).i64(1).op("i64.sub", "i64.and").set(bits);
      body();
    });
  });
}

/** Writes a loop over a block's positions, 64 at a time. `at` is a position divided by 8, and a multiple of 8. */
function eachWord(code: Code, entry: Local, body: (at: Local) => unknown): void {
  const at = code.local("i32");
  const end = code.local("i32");
  code
    .get(entry)
    .memory("i32.load", 4 * block.start)
    .i32(3)
    .op("i32.shr_u")
    .set(at);
  code
    .get(entry)
    .memory("i32.load", 4 * block.end)
    .i32(7)
    .op("i32.add")
    .i32(3)
    .op("i32.shr_u")
    .set(end);
  code.forStep(at, at, end, 8, () => body(at));
}

/** Pushes the bits of 64 positions, combined over all shards. */
function bitsAt(code: Code, at: Local, plan: Plan): Code {
  for (let shard = 0; shard < plan.shards; shard++) {
    code.get(at).memory("i64.load", bitsOf(shard, plan));
    if (shard > 0) code.op("i64.or");
  }
  return code;
}

function bitsOf(shard: number, plan: Plan): number {
  return plan.bits + shard * (plan.positions / 8);
}
