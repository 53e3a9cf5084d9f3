import type { Code, Local } from "../../wasm/function-builder.js";
import type { Memory } from "../../wasm/memory.js";
import { importedMemory, Module } from "../../wasm/module-builder.js";
import { addressAfter, Instance } from "../runtime/instance.js";
import { copyWords, hash, inMemory, sameWords } from "../visited/hash.js";

/*
 * A segment of the state index: a hash table of 32-bit slots with linear probing, followed by its states in the order
 * of their numbers. The low bits of a slot hold the position of a state plus one, in as many bits as all positions
 * need; 0 means that the slot is free. The bits above hold a tag from the low half of the state's hash. The high half
 * of the hash determines the home slot. If a tag matches, the state is compared in full.
 *
 *   batch    states to look up. Those that are still missing move to the front
 *   found    the numbers found
 *   others   for each missing state, its index in `found`
 *   homes    for each state of a chunk, its tag and the address of its slot
 *   next     the greatest number found, plus one
 *   …        the same for each further worker
 *   slots
 *   states   64-bit words, one state after another
 *   …        the same for each further segment
 *
 * States are taken in chunks, and each chunk in several passes. The first pass loads from distant addresses in a row,
 * without a branch, so that the processor does not wait for one load before the next. Later passes find the data in the
 * cache.
 */

/** Slots per state; more slots make shorter probe sequences. */
const SLOTS_PER_STATE = 1.5;
export const MAX_PAGES = 65535;
/** Lower addresses are unused, except for TOUCHED, which receives the XOR of the prefetched words. */
const FIRST_ADDRESS = 64;
const TOUCHED = 8;
const CHUNK = 256;
/** Bytes per state of a chunk: a tag and the address of a slot. */
const HOME = 8;
const SLOT = 4;

export interface StateIndexShape {
  readonly words64: number;
  /** The first words, if only they identify a state. */
  readonly keyWords64?: number | undefined;
  /** For each segment, the number of states up to its last one. All states are different. */
  readonly ends: readonly number[];
  /** The most states per lookup. */
  readonly batch: number;
  /** Number of workers that use it. Their indices start at 0. */
  readonly workers: number;
}

type IndexPlan = Readonly<ReturnType<typeof plansOf>[number]>;

/** Returns the addresses that a worker uses for each segment. */
export function plansOf(shape: StateIndexShape, worker: number) {
  const { words64, keyWords64 = words64, ends, batch, workers } = shape;
  const own = addressAfter(batch * (8 * words64 + 8) + CHUNK * HOME + 4);
  const wanted = FIRST_ADDRESS + worker * own;
  const found = wanted + batch * 8 * words64;
  const [others, homes] = [found + 4 * batch, found + 8 * batch];
  const common = { words64, isShared: workers > 1, batch: wanted, found, others, homes, next: homes + CHUNK * HOME };
  let end = FIRST_ADDRESS + workers * own;
  return ends.map((last, at) => {
    // The number of the first state of the segment, and how many it has.
    const first = ends[at - 1] ?? 0;
    const count = last - first;
    const slots = Math.ceil(SLOTS_PER_STATE * count) + 64;
    const table = end;
    const states = addressAfter(table + SLOT * slots);
    end = addressAfter(states + 8 * words64 * count);
    // The bits of a slot that hold a position plus one.
    const mask = 2 ** Math.ceil(Math.log2(count + 1)) - 1;
    return { ...common, keyWords64, first, count, slots, table, states, end, mask };
  });
}

export function bytesOf(shape: StateIndexShape): number {
  return plansOf(shape, 0).at(-1)?.end ?? 0;
}

/** `first` and `next` are positions in the segment. `find` and `expected` return how many states are still missing. */
export interface Segment {
  readonly plan: IndexPlan;
  insert(first: number, count: number, isParallel: boolean): void;
  find(count: number): number;
  expected(count: number, next: number): number;
}

export function instantiate(plan: IndexPlan, memory: Memory): Segment {
  const isShared = plan.isShared;
  const module = new Module(importedMemory(isShared ? MAX_PAGES : undefined));
  writeInsert(module.function({ parameters: ["i32", "i32"], results: [] }, "insert").code, plan, false);
  writeInsert(module.function({ parameters: ["i32", "i32"], results: [] }, "insertAtomically").code, plan, isShared);
  writeFind(module.function({ parameters: ["i32"], results: ["i32"] }, "find").code, plan);
  writeExpected(module.function({ parameters: ["i32", "i32"], results: ["i32"] }, "expected").code, plan);
  const instance = new Instance(module.encode(), memory);
  return {
    plan,
    insert: (first, count, isParallel) => void instance.call(isParallel ? "insertAtomically" : "insert", first, count),
    find: (count) => count && instance.call("find", count),
    expected: (count, next) => instance.call("expected", count, next),
  };
}

/** Emits code that writes the homes of the `count` states at `state`, advances `state`, and touches their slots. */
function writeHomes(code: Code, state: Local, count: Local, plan: IndexPlan): void {
  const { words64, slots, table, homes, mask } = plan;
  const hashed = code.local("i64");
  const [home, end, slot, touched] = code.locals("i32", "i32", "i32", "i32");
  code.i32(0).set(touched);
  code.get(count).elementAddress(HOME, homes).set(end);
  code.forStep(home, homes, end, HOME, () => {
    hash(code, state, plan.keyWords64);
    code.tee(hashed).i64(32).op("i64.shr_u").i64(slots).op("i64.mul").i64(32).op("i64.shr_u", "i32.wrap_i64");
    code.i32(2).op("i32.shl").i32(table).op("i32.add").set(slot);
    code.get(home).get(hashed).op("i32.wrap_i64").i32(~mask).op("i32.and").memory("i32.store");
    code.get(home).get(slot).memory("i32.store", 4);
    code.add(state, 8 * words64);
  });
  code.forStep(home, homes, end, HOME, () => {
    code.get(touched).get(home).memory("i32.load", 4).memory("i32.load").op("i32.xor").set(touched);
  });
  code.i32(TOUCHED).get(touched).memory("i32.store");
  code.release(hashed, touched, home, end, slot);
}

/** Emits a loop over chunks that runs while `left` is not zero. `count` is the size of the chunk. */
function eachChunk(code: Code, left: Local, count: Local, body: () => void): void {
  code.repeat((out) => {
    code.get(left).op("i32.eqz").brIf(out);
    code.min(left, CHUNK).set(count);
    body();
    code.get(left).get(count).op("i32.sub").set(left);
  });
}

/** Advances to the next slot, and from the last one to the first. */
function writeNextSlot(code: Code, slot: Local, { table, slots }: IndexPlan): void {
  code.get(slot).i32(SLOT).op("i32.add").tee(slot);
  code.i32(table + SLOT * slots).op("i32.eq");
  code.if("none", () => code.i32(table).set(slot));
}

function writeInsert(code: Code<["i32", "i32"]>, plan: IndexPlan, isAtomic: boolean): void {
  const [first, left] = code.parameters;
  const [state, slot, count, home, end] = code.locals("i32", "i32", "i32", "i32", "i32");
  const size = 8 * plan.words64;
  code.get(first).elementAddress(size, plan.states).set(state);
  eachChunk(code, left, count, () => {
    writeHomes(code, state, count, plan);
    code.get(count).elementAddress(HOME, plan.homes).set(end);
    code.forStep(home, plan.homes, end, HOME, () => {
      code.get(home).memory("i32.load", 4).set(slot);
      code.add(first, 1);
      code.repeat((done) => {
        code.get(slot).memory("i32.load").op("i32.eqz");
        code.if("none", () => {
          const entry = (): Code => code.get(home).memory("i32.load").get(first).op("i32.or");
          code.get(slot);
          if (isAtomic) {
            code.i32(0);
            // Another worker may have taken the slot.
            entry().atomic("i32.atomic.rmw.cmpxchg").op("i32.eqz").brIf(done);
          } else entry().memory("i32.store").br(done);
        });
        writeNextSlot(code, slot, plan);
      });
    });
  });
}

/** Emits the lookup of the states at the front of the batch. The function returns how many were not found. */
function writeFind(code: Code<["i32"]>, plan: IndexPlan): void {
  const [left] = code.parameters;
  const [wanted, other, missing, count, home, end] = code.locals("i32", "i32", "i32", "i32", "i32", "i32");
  const size = 8 * plan.words64;
  code.i32(plan.batch).set(wanted).i32(plan.others).set(other);
  eachChunk(code, left, count, () => {
    writeHomes(code, wanted, count, plan);
    code.get(count).elementAddress(HOME, plan.homes).set(end);
    writeCandidates(code, home, end, plan);
    code.get(wanted).get(count).i32(size).op("i32.mul", "i32.sub").set(wanted);
    code.forStep(home, plan.homes, end, HOME, () => {
      writeCompare(code, { wanted, home, other, missing }, plan);
      code.add(wanted, size);
      code.add(other, 4);
    });
  });
  code.get(missing);
}

/** Advances the slot of each home to the first candidate, and touches the state of that candidate. */
function writeCandidates(code: Code, home: Local, end: Local, plan: IndexPlan): void {
  const [slot, entry] = code.locals("i32", "i32");
  const touched = code.local("i64");
  code.i64(0).set(touched);
  code.forStep(home, plan.homes, end, HOME, () => {
    code.get(home).memory("i32.load", 4).set(slot);
    writeAdvanceToCandidate(code, slot, entry, home, plan);
    code.get(home).get(slot).memory("i32.store", 4);
  });
  code.forStep(home, plan.homes, end, HOME, () => {
    code.get(home).memory("i32.load", 4).memory("i32.load").set(entry);
    // A free slot has no state. The load then reads the memory before the first state, which is harmless.
    stateOf(code, entry, plan).memory("i64.load").get(touched).op("i64.xor").set(touched);
  });
  code.i32(TOUCHED).get(touched).memory("i64.store");
  code.release(slot, entry, touched);
}

/** Advances to the first slot that is free or has the tag of a home. `entry` is the content of that slot. */
function writeAdvanceToCandidate(code: Code, slot: Local, entry: Local, home: Local, plan: IndexPlan): void {
  const { mask } = plan;
  code.repeat((done) => {
    code.get(slot).memory("i32.load").tee(entry).op("i32.eqz").brIf(done);
    code.get(entry).get(home).memory("i32.load").op("i32.xor").i32(~mask).op("i32.and", "i32.eqz").brIf(done);
    writeNextSlot(code, slot, plan);
  });
}

/** Emits the address of the state whose number is in an entry. */
function stateOf(code: Code, entry: Local, { words64, states, mask }: IndexPlan): Code {
  const size = 8 * words64;
  code.get(entry).i32(mask).op("i32.and").i32(size).op("i32.mul");
  return code.i32(states - size).op("i32.add");
}

interface Compared {
  readonly wanted: Local;
  readonly home: Local;
  /** The address of its entry in `others`. */
  readonly other: Local;
  readonly missing: Local;
}

/**
 * Emits code that writes the number of the wanted state, or keeps it as missing. The search starts at the candidate.
 */
function writeCompare(code: Code, { wanted, home, other, missing }: Compared, plan: IndexPlan): void {
  const [slot, state, entry] = code.locals("i32", "i32", "i32");
  code.get(home).memory("i32.load", 4).set(slot);
  code.repeat((done) => {
    writeAdvanceToCandidate(code, slot, entry, home, plan);
    code.get(entry).op("i32.eqz");
    code.if("none", () => {
      code
        .get(missing)
        .elementAddress(8 * plan.words64, plan.batch)
        .set(state);
      copyWords(code, state, wanted, plan.words64);
      code.get(missing).elementAddress(4, plan.others).get(other).memory("i32.load").memory("i32.store");
      code.add(missing, 1).br(done);
    });
    stateOf(code, entry, plan).set(state);
    sameWords(code, inMemory(code, state), inMemory(code, wanted), plan.keyWords64);
    code.if("none", () => {
      code.get(entry).i32(plan.mask).op("i32.and").i32(plan.first).op("i32.add").tee(entry);
      code.i32(plan.next).memory("i32.load").op("i32.gt_u");
      code.if("none", () => code.i32(plan.next).get(entry).memory("i32.store"));
      code.get(other).memory("i32.load").elementAddress(4, plan.found);
      code.get(entry).i32(1).op("i32.sub").memory("i32.store").br(done);
    });
    writeNextSlot(code, slot, plan);
  });
  code.release(slot, state, entry);
}

/**
 * Emits `expected(count, next) → others`. Wanted states that come in the order of their numbers, from `next` on
 * in this segment, get these numbers. The other states move to the front of the batch, and the function returns how
 * many there are.
 *
 * States are numbered in the order in which branches first lead to them. If all branches are enumerated again in the
 * same order, the next new target is the state with the next number. It need not be looked up: a comparison suffices.
 * Without this, a check of `Served` in the model `bakery_waits` takes 8 % more processor time. The order does not
 * affect the result, because any other state is looked up.
 */
function writeExpected(code: Code<["i32", "i32"]>, plan: IndexPlan): void {
  const { words64, batch, found, others, states } = plan;
  const [count, next] = code.parameters;
  const size = 8 * words64;
  const [at, wanted, to, other, state] = code.locals("i32", "i32", "i32", "i32", "i32");
  code.i32(0).set(at).i32(batch).tee(wanted).set(to).i32(others).set(other);
  code.get(next).elementAddress(size, states).set(state);
  code.for(at, at, count, () => {
    code.block("none", (behind) => {
      code.block("none", (otherwise) => {
        code.get(next).i32(plan.count).op("i32.ge_u").brIf(otherwise);
        sameWords(code, inMemory(code, wanted), inMemory(code, state), words64).op("i32.eqz").brIf(otherwise);
        code.get(at).i32(2).op("i32.shl").get(next).i32(plan.first).op("i32.add").memory("i32.store", found);
        code.add(next, 1);
        code.add(state, size).br(behind);
      });
      copyWords(code, to, wanted, words64);
      code.add(to, size);
      code.get(other).get(at).memory("i32.store");
      code.add(other, 4);
    });
    code.add(wanted, size);
  });
  code.get(other).i32(others).op("i32.sub").i32(2).op("i32.shr_u");
}
