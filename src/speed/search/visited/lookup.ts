import type { Callee, Code, Local } from "../../wasm/function-builder.js";
import type { Module } from "../../wasm/module-builder.js";
import { copyWords, highHashOf } from "./hash.js";
import {
  BUCKET,
  findSlot,
  HIGH_HALF,
  homeBucket,
  isInline,
  isUnmarked,
  type Slots,
  setMark,
  slotBytes,
  slotsOf,
  tableOf,
} from "./hash-table.js";
import { BATCH, CHUNK, cell, load, loadLocal, PROBES, store } from "./memory-map.js";

/*
 * Looks up the states in the batch area, in order. States are taken in chunks. `prefetch` hashes a chunk, then reads
 * the home bucket of each state, so that the waits for memory overlap. Then each state of the chunk is looked up,
 * bucket after bucket, until the state or a free slot is found.
 *
 * Exports:
 *   probe(count)     adds the new states of `count` records, and moves their records to the start of the batch area
 *   add(count)       adds the new states of `count` packed states, and reports nothing
 *   mark(count)      marks those of `count` packed states that are in the table
 *   unmarked(count)  moves the records of unmarked states to the start of the batch area; all `count` states must be in
 *                    the table
 */
export function writeLookUps(module: Module, words64: number, keyWords64: number): void {
  const state = 8 * words64;
  const record = state + 8;
  const prefetch = writePrefetch(module, words64, keyWords64, true);
  // A run has the order of the table, so the processor reads ahead by itself. Marking is a tenth faster so.
  const hashOnly = writePrefetch(module, words64, keyWords64, false);
  const slots = (code: Code): Slots => slotsOf(code, words64, keyWords64);
  const write = (name: string, stride: number, lookUp: LookUp): void =>
    writeBatch(module, name === "mark" ? hashOnly : prefetch, { name, stride, lookUp });
  write("probe", record, (code, wanted) => addStates(code, slots(code), wanted, words64));
  write("add", state, (code, wanted) => addStates(code, slots(code), wanted, undefined));
  write("mark", state, (code, wanted) =>
    findStates(code, slots(code), wanted, {
      known: (slot) => slot !== undefined && setMark(code, slot, words64),
      missing: () => {},
    }),
  );
  write("unmarked", record, (code, wanted) =>
    findStates(code, slots(code), wanted, {
      known(slot) {
        if (slot === undefined) keepRecord(code, wanted, words64);
        else isUnmarked(code, slot, words64).if("none", () => keepRecord(code, wanted, words64));
      },
      missing: () => code.op("unreachable"),
    }),
  );
}

interface Wanted {
  readonly state: Local;
  /** Its entry in `probes` (memory-map.ts). */
  readonly probe: Local;
  /** Address for the next record that is kept. */
  readonly fresh: Local;
}

/** Emits the code before a batch, and returns the emitters of the rest. */
type LookUp = (code: Code, wanted: Wanted) => Each;

interface Each {
  one(): void;
  end(): void;
}

/** Probes that one iteration reads. Those after the last one are of earlier chunks, and harmless to read. */
const UNROLLED = 8;

/** The share of used slots from which many buckets are full. */
const CROWDED_LOAD = 0.5;

/** Emits prefetch(at, end, stride), which writes the probes of the states from `at` up to `end`, at least one. */
function writePrefetch(module: Module, words64: number, keyWords64: number, isReading: boolean): Callee {
  const defined = module.function({ parameters: ["i32", "i32", "i32"], results: [] });
  const { code } = defined;
  const [at, end, stride] = code.parameters;
  const table = tableOf(code);
  const [probe, from, bucket, hashed, sum] = code.locals("i32", "i32", "i32", "i64", "i64");
  code.i32(PROBES).set(probe);
  code.loop("none", (again) => {
    highHashOf(code, at, keyWords64).set(hashed);
    homeBucket(code.get(probe), hashed, table).tee(bucket).op("i64.extend_i32_u");
    if (!isInline(words64)) code.get(hashed).i64(HIGH_HALF).op("i64.and", "i64.or");
    code.memory("i64.store").add(probe, 8);
    code.get(at).get(stride).op("i32.add").tee(at).get(end).op("i32.lt_u").brIf(again);
  });
  if (!isReading) return defined;
  const eachBucket = (read: () => Code): void => {
    code.forStep(from, PROBES, probe, 8 * UNROLLED, () => {
      for (let index = 0; index < UNROLLED; index++) {
        code.get(from).memory("i32.load", 8 * index);
        read().get(sum).op("i64.xor").set(sum);
      }
    });
  };
  // A separate short loop lets the processor run ahead of more reads.
  eachBucket(() => code.memory("i64.load"));
  // If the home bucket is full, the next one is read too.
  load(code, cell.size)
    .i32((CROWDED_LOAD * BUCKET) / slotBytes(words64))
    .op("i32.div_u");
  load(code, cell.buckets).op("i32.gt_u");
  code.if("none", () =>
    eachBucket(() => {
      code.tee(bucket).i32(BUCKET).op("i32.add").get(bucket);
      code
        .get(bucket)
        .memory("i64.load", BUCKET - 8)
        .i64(0)
        .op("i64.ne", "select");
      return code.tee(bucket).i32(0).get(bucket).get(table.end).op("i32.ne", "select").memory("i64.load");
    }),
  );
  // The sum is stored so that the compiler does not remove the loads.
  code.i32(0).get(sum).memory("i64.store", cell.unread);
  return defined;
}

interface Batch {
  readonly name: string;
  /** Distance of two states in bytes. */
  readonly stride: number;
  readonly lookUp: LookUp;
}

function writeBatch(module: Module, prefetch: Callee, { name, stride, lookUp }: Batch): void {
  const { code } = module.function({ parameters: ["i32"], results: [] }, name);
  const [count] = code.parameters;
  const [state, probe, fresh, end, stop, from] = code.locals("i32", "i64", "i32", "i32", "i32", "i32");
  const each = lookUp(code, { state, probe, fresh });
  code.i32(BATCH).tee(state).set(fresh);
  code.get(count).elementAddress(stride, state).set(end);
  code.repeat((out) => {
    code.get(state).get(end).op("i32.ge_u").brIf(out);
    code.get(end).get(state);
    code
      .i32(CHUNK * stride)
      .op("i32.add")
      .tee(stop);
    code.get(end).get(stop).op("i32.lt_u", "select").set(stop);
    code.get(state).get(stop).i32(stride).call(prefetch);
    code.i32(PROBES).set(from);
    code.loop("none", (next) => {
      code.get(from).memory("i64.load").set(probe);
      each.one();
      code.add(from, 8);
      code.get(state).i32(stride).op("i32.add").tee(state).get(stop).op("i32.lt_u").brIf(next);
    });
  });
  each.end();
  store(code, cell.count, () => code.get(fresh).i32(BATCH).op("i32.sub").i32(stride).op("i32.div_u"));
}

/** Adds new states. If the number of their words is given, keeps their records. */
function addStates(code: Code, slots: Slots, wanted: Wanted, words64: number | undefined): Each {
  const isNew = code.local("i32");
  const size = loadLocal(code, cell.size);
  /** Always writes the record, and keeps it only if the state is new: a mispredicted branch would take longer. */
  const addRecord = (): void => {
    if (words64 !== undefined) {
      const record = 8 * words64 + 8;
      copyWords(code, wanted.fresh, wanted.state, words64 + 1);
      code.get(wanted.fresh).get(isNew).i32(record).op("i32.mul", "i32.add").set(wanted.fresh);
    }
    code.add(size, isNew);
  };
  const zero = (): void => {
    load(code, cell.zero).op("i32.eqz").set(isNew);
    addRecord();
    store(code, cell.zero, () => code.i32(1));
  };
  const others = (slot: Local): void => {
    slots.isFree(slot).set(isNew);
    slots.put(slot, size, isNew);
    addRecord();
  };
  return {
    one: () => lookUpOne(code, wanted, slots, zero, others),
    end: () => store(code, cell.size, () => code.get(size)),
  };
}

/** Emitters for known and missing states. `slot` is undefined for the all-zero state, which has no slot. */
interface LookUpCases {
  known(slot: Local | undefined): unknown;
  missing(): unknown;
}

function findStates(code: Code, slots: Slots, wanted: Wanted, { known, missing }: LookUpCases): Each {
  const zero = (): unknown => load(code, cell.zero).if("none", () => known(undefined), missing);
  const others = (slot: Local): unknown => slots.isFree(slot).if("none", missing, () => known(slot));
  return { one: () => lookUpOne(code, wanted, slots, zero, others), end: () => {} };
}

/** `others` receives the slot that holds the state, or the free slot for it. */
function lookUpOne(code: Code, wanted: Wanted, slots: Slots, zero: () => void, others: (slot: Local) => void): void {
  const [bucket, slot] = code.locals("i32", "i32");
  const inTable = (): void => {
    code.get(wanted.probe).op("i32.wrap_i64").set(bucket);
    findSlot(code, slots, { bucket, slot }, "matchSlots");
    others(slot);
  };
  slots.setWanted(wanted.state, wanted.probe);
  if (slots.isZero === undefined) inTable();
  else slots.isZero().op("i32.eqz").if("none", inTable, zero);
}

/** Moves a record to the kept ones. It overwrites only records that were already looked up. */
function keepRecord(code: Code, { state, fresh }: Wanted, words64: number): void {
  copyWords(code, fresh, state, words64 + 1);
  code.add(fresh, 8 * words64 + 8);
}
