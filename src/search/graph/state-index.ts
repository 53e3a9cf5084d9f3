import type { Code, Local } from "../../compiler/wasm/function-builder.js";
import type { Memory } from "../../compiler/wasm/memory.js";
import { Module } from "../../compiler/wasm/module-builder.js";
import { copyWords, hash, inMemory, sameWords } from "../visited/hash.js";

/*
 * Maps packed states to their numbers: a hash table of 32-bit slots with linear probing, in its own WebAssembly memory.
 * The states follow it, by number. The low bits of a slot hold a number plus one, in as many bits as all numbers need;
 * 0 means that the slot is free. The bits above hold a tag from the low half of the state's hash. The high half of the
 * hash determines the home slot. If a tag matches, the state is compared in full.
 *
 *   batch    states to look up, and behind them the numbers found
 *   others   which of them are not the expected next ones (`writeExpected`), and the results of their lookups
 *   homes    for each state of a chunk, its tag and the address of its slot
 *   …        the same for each further worker
 *   slots
 *   states   64-bit words, one state after another
 *
 * States are taken in chunks, and each chunk in several passes. The first pass loads from distant addresses in a row,
 * without a branch, so that the processor does not wait for one load before the next. Later passes find the data in the
 * cache.
 */

/** Slots per state; more slots make shorter probe sequences. */
const SLOTS_PER_STATE = 1.5;
const PAGE = 65536;
const MAX_PAGES = 65535;
/** Lower addresses are unused, except for TOUCHED, which receives the XOR of the prefetched words. */
const FIRST_ADDRESS = 64;
const TOUCHED = 8;
const CHUNK = 256;
/** Bytes per state of a chunk: a tag and the address of a slot. */
const HOME = 8;
const SLOT = 4;

/** Number of states to look up first if the next expected state is not known. */
const FIRST_LOOKUP = 64;

export interface StateIndexShape {
  readonly words64: number;
  /** Number of states that it will hold, all different. */
  readonly states: number;
  /** The most states per lookup. */
  readonly batch: number;
  /** Number of workers that use it. Their indices start at 0. */
  readonly workers: number;
}

interface IndexPlan {
  readonly words64: number;
  readonly shared: boolean;
  readonly slots: number;
  readonly batch: number;
  readonly found: number;
  readonly others: number;
  readonly lookedUp: number;
  readonly homes: number;
  readonly table: number;
  readonly states: number;
  readonly end: number;
  /** Mask of the bits of a slot that hold a number plus one. */
  readonly mask: number;
}

function planOf({ words64, states, batch, workers }: StateIndexShape, worker: number): IndexPlan {
  const slots = Math.ceil(SLOTS_PER_STATE * states) + 64;
  const own = Math.ceil((batch * 8 * words64 + 12 * batch + CHUNK * HOME) / 64) * 64 + 64;
  const wanted = FIRST_ADDRESS + worker * own;
  const found = wanted + batch * 8 * words64;
  const [others, lookedUp] = [found + 4 * batch, found + 8 * batch];
  const homes = Math.ceil((lookedUp + 4 * batch) / 64) * 64;
  const table = FIRST_ADDRESS + workers * own;
  const from = Math.ceil((table + SLOT * slots) / 64) * 64;
  const mask = 2 ** Math.ceil(Math.log2(states + 1)) - 1;
  const end = from + 8 * words64 * states;
  const plan = { found, others, lookedUp, homes, table, states: from, end, mask };
  return { words64: words64, shared: workers > 1, slots, batch: wanted, ...plan };
}

export function bytesOf(shape: StateIndexShape): number {
  return planOf(shape, 0).end;
}

export class StateIndex {
  readonly shape: StateIndexShape;
  readonly memory: Memory;
  readonly #plan: IndexPlan;
  readonly #bytes: Uint8Array;
  readonly #found: Uint32Array;
  readonly #others: Uint32Array;
  readonly #lookedUp: Uint32Array;
  readonly #call: ReturnType<typeof instantiate>;
  #next = 0;

  /**
   * @param memory the memory of the index if another worker has created it
   * @throws RangeError if there is no memory
   */
  constructor(shape: StateIndexShape, worker = 0, memory: Memory = memoryFor(shape)) {
    const { batch } = shape;
    const plan = planOf(shape, worker);
    this.shape = shape;
    this.memory = memory;
    this.#plan = plan;
    this.#bytes = new Uint8Array(memory.buffer);
    const part = (address: number): Uint32Array => new Uint32Array(memory.buffer, address, batch);
    this.#found = part(plan.found);
    this.#others = part(plan.others);
    this.#lookedUp = part(plan.lookedUp);
    this.#call = instantiate(plan, memory);
  }

  /** Returns the area of `count` states from number `first` on. The caller fills it, and then calls `insert`. */
  states(first: number, count: number): Uint8Array {
    const state = 8 * this.#plan.words64;
    const from = this.#plan.states + first * state;
    return this.#bytes.subarray(from, from + count * state);
  }

  copyStates(numbers: Uint32Array, into: Int32Array): void {
    const { words64, states } = this.#plan;
    const words = new Int32Array(this.#bytes.buffer);
    const size = 2 * words64;
    let to = 0;
    for (const number of numbers) {
      const from = (states >>> 2) + number * size;
      for (let word = 0; word < size; word++) into[to++] = words[from + word] ?? 0;
    }
  }

  /** Inserts the states from number `first` up to `end`. All inserts must be finished before the first lookup. */
  insert(first: number, end: number): void {
    if (end > first) this.#call.insert(first, end - first);
  }

  /** Returns the numbers of `count` states that follow those of the previous call. Valid until the next call. */
  find(states: Uint8Array, count: number): Uint32Array {
    if (count > this.#found.length) return this.#findMany(states, count);
    this.#bytes.set(states, this.#plan.batch);
    const others = this.#call.expected(count, this.#next, this.shape.states);
    this.#next += count - others;
    if (this.#call.find(others) !== 0) throw new Error("internal error: a state that was not found before");
    for (let at = 0; at < others; at++) {
      const number = this.#lookedUp[at] ?? 0;
      this.#found[this.#others[at] ?? 0] = number;
      if (number >= this.#next) this.#next = number + 1;
    }
    return this.#found.subarray(0, count);
  }

  /** Like `find`, for states that do not follow those of the previous call. */
  findAfterJump(states: Uint8Array, count: number): Uint32Array {
    const found = new Uint32Array(count);
    if (count === 0) return found;
    const [size, first] = [states.length / count, Math.min(FIRST_LOOKUP, count)];
    this.#next = 0;
    found.set(this.find(states.subarray(0, first * size), first));
    found.set(this.find(states.subarray(first * size), count - first), first);
    return found;
  }

  #findMany(states: Uint8Array, count: number): Uint32Array {
    const found = new Uint32Array(count);
    const size = states.length / count;
    for (let from = 0; from < count; from += this.#found.length) {
      const end = Math.min(count, from + this.#found.length);
      found.set(this.find(states.subarray(from * size, end * size), end - from), from);
    }
    return found;
  }
}

function memoryFor(shape: StateIndexShape): Memory {
  const pages = Math.ceil(planOf(shape, 0).end / PAGE);
  if (pages > MAX_PAGES) throw new RangeError("more memory than an address reaches");
  return new WebAssembly.Memory({ initial: pages, maximum: pages, shared: shape.workers > 1 });
}

function instantiate(plan: IndexPlan, memory: Memory) {
  const { shared } = plan;
  const most = shared ? MAX_PAGES : undefined;
  const module = new Module({ module: "env", name: "memory", minimum: 1, maximum: most, shared });
  writeInsert(module.function({ parameters: ["i32", "i32"], results: [] }, "insert").code, plan);
  writeFind(module.function({ parameters: ["i32"], results: ["i32"] }, "find").code, plan);
  const three = { parameters: ["i32", "i32", "i32"], results: ["i32"] } as const;
  writeExpected(module.function(three, "expected").code, plan);
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(module.encode()), { env: { memory } });
  const { insert, find, expected } = exports;
  if (typeof insert !== "function" || typeof find !== "function" || typeof expected !== "function")
    throw new Error("internal error: no such functions");
  return {
    insert: (first: number, count: number): void => void insert(first, count),
    find: (count: number): number => Number(find(count)),
    expected: (count: number, next: number, end: number): number => Number(expected(count, next, end)),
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
    hash(code, state, words64);
    code.tee(hashed).i64(32).op("i64.shr_u").i64(slots).op("i64.mul").i64(32).op("i64.shr_u", "i32.wrap_i64");
    code.i32(2).op("i32.shl").i32(table).op("i32.add").set(slot);
    code.get(home).get(hashed).op("i32.wrap_i64").i32(~mask).op("i32.and").memory("i32.store");
    code.get(home).get(slot).memory("i32.store", 4);
    code.get(touched).get(slot).memory("i32.load").op("i32.xor").set(touched);
    code.add(state, 8 * words64);
  });
  code.i32(TOUCHED).get(touched).memory("i32.store");
  code.release(hashed, touched, home, end, slot);
}

/** Emits a loop over chunks that runs while `left` is not zero. `count` is the size of the chunk. */
function eachChunk(code: Code, left: Local, count: Local, body: () => void): void {
  code.repeat((out) => {
    code.get(left).op("i32.eqz").brIf(out);
    code.get(left).i32(CHUNK).get(left).i32(CHUNK).op("i32.lt_u", "select").set(count);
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

function writeInsert(code: Code<["i32", "i32"]>, plan: IndexPlan): void {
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
          if (plan.shared) {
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
  const [wanted, to, missing, count, home, end] = code.locals("i32", "i32", "i32", "i32", "i32", "i32");
  const size = 8 * plan.words64;
  code.i32(plan.batch).set(wanted).i32(plan.lookedUp).set(to);
  eachChunk(code, left, count, () => {
    writeHomes(code, wanted, count, plan);
    code.get(count).elementAddress(HOME, plan.homes).set(end);
    writeCandidates(code, home, end, plan);
    code.get(wanted).get(count).i32(size).op("i32.mul", "i32.sub").set(wanted);
    code.forStep(home, plan.homes, end, HOME, () => {
      writeCompare(code, { wanted, home, to, missing }, plan);
      code.add(wanted, size);
      code.add(to, 4);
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
  readonly to: Local;
  readonly missing: Local;
}

/** Emits code that writes the number of the wanted state. The search starts at the candidate. */
function writeCompare(code: Code, { wanted, home, to, missing }: Compared, plan: IndexPlan): void {
  const [slot, state, entry] = code.locals("i32", "i32", "i32");
  code.get(home).memory("i32.load", 4).set(slot);
  code.repeat((done) => {
    writeAdvanceToCandidate(code, slot, entry, home, plan);
    code.get(entry).op("i32.eqz");
    code.if("none", () => code.add(missing, 1).br(done));
    stateOf(code, entry, plan).set(state);
    sameWords(code, inMemory(code, state), inMemory(code, wanted), plan.words64).brIf(done);
    writeNextSlot(code, slot, plan);
  });
  code.get(to).get(entry).i32(plan.mask).op("i32.and").i32(1).op("i32.sub").memory("i32.store");
  code.release(slot, state, entry);
}

/**
 * Emits `expected(count, next, end) → others`. Wanted states that come in the order of their numbers, from `next` on
 * and below `end`, get these numbers. The other states move to the front of the batch, and the function returns how
 * many there are.
 *
 * States are numbered in the order in which branches first lead to them. If all branches are enumerated again in the
 * same order, the next new target is the state with the next number. It need not be looked up: a comparison suffices.
 * Without this, a check of `Served` in the model `bakery_waits` takes 8 % more processor time. The order does not
 * affect the result, because any other state is looked up.
 */
function writeExpected(code: Code<["i32", "i32", "i32"]>, { words64, batch, found, others, states }: IndexPlan): void {
  const [count, next, end] = code.parameters;
  const size = 8 * words64;
  const [at, wanted, to, other, state] = code.locals("i32", "i32", "i32", "i32", "i32");
  code.i32(0).set(at).i32(batch).tee(wanted).set(to).i32(others).set(other);
  code.get(next).elementAddress(size, states).set(state);
  code.for(at, at, count, () => {
    code.block("none", (behind) => {
      code.block("none", (otherwise) => {
        code.get(next).get(end).op("i32.ge_u").brIf(otherwise);
        sameWords(code, inMemory(code, wanted), inMemory(code, state), words64).op("i32.eqz").brIf(otherwise);
        code.get(at).i32(2).op("i32.shl").get(next).memory("i32.store", found);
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
