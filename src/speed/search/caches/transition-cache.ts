import { type CacheableMember, MAX_ASLEEP, MAX_CACHED_MEMBERS } from "../../abi/abi.js";
import type { Callee, Code, Global, Label, Local } from "../../wasm/function-builder.js";
import type { Module } from "../../wasm/module-builder.js";
import { inLocals, inMemory, type Load, loadPacked } from "../visited/hash.js";
import { type Lookup, MaskedCache } from "./masked-cache.js";

/*
 * Transition caching (S. Blom, J. van de Pol and M. Weber, "LTSmin: Distributed and symbolic reachability", CAV 2010).
 * The step of a process reads and writes few bits of a state: its footprint. States that agree in these bits have the
 * same branches, and each branch flips the same bits. So each member of a process has a cache from footprints to
 * flipped bits. A lookup needs no jump that depends on the label, and mispredicting such jumps is the main cost of a
 * small step.
 *
 * If a member misses, or its step has an error or too many branches, compiled code expands the whole state as usual.
 * The missing entries are filled afterwards. So each step has run at least once, and has set its flags.
 */

/** A block of states, and a buffer for the records of their successors: a state, a tag, and its source's index. */
export interface Expansion {
  readonly words: number;
  readonly words64: number;
  /** Addresses: the states, and a word for the number of branches of each. */
  readonly states: number;
  readonly branches: number;
  /** Addresses of a byte for each state. */
  readonly excluded: number | undefined;
  readonly sleepSets?: number | undefined;
  /** The address of the pointer to the next record. */
  readonly next: number;
  /** The buffer is full from this address on. It must have room for `MAX_CACHED_RECORDS` more. */
  readonly limit: number;
  /** The address of the actor, which is the tag. Otherwise the tag is the branch index, above any sleep set. */
  readonly actor?: number | undefined;
  /** If true, a state is expanded without the cache unless the first branch of some member changes it. */
  readonly watchesStandstills?: boolean | undefined;
}

const MAX_BRANCHES = 5;
export const MAX_CACHED_RECORDS = MAX_CACHED_MEMBERS * MAX_BRANCHES;

/** The most bytes of the entries of all members. */
export const CACHE_BYTES = 1 << 20;

/**
 * Offsets after the key of an entry. `shift` and `keep` select the column of the successor's sleep set. A label's row
 * has its mask in place of the key, a count of 0, and no flips.
 */
const field = { pattern: 0, shift: 8, keep: 9, actor: 8, count: 12, flips: 16 } as const;
const ROW_WORDS = 4;

/** A miss adds to a debt, and each state pays off one. The cache rests while the debt is too high. */
const MISS_DEBT = 16;
const MAX_DEBT = 1 << 18;

interface CachedMember extends CacheableMember {
  readonly cache: MaskedCache;
  /** The address of a row for each label. */
  readonly rows: number;
}

/** The state that is being expanded. */
interface Source {
  readonly state: Load;
  readonly at: Local;
  readonly sleepSet: Local;
  /** The sleep sets of successors, by column. */
  readonly after: Local;
  readonly branch: Local;
  readonly write: Local;
}

export class TransitionCache {
  readonly end: number;
  readonly #plan: Expansion;
  readonly #members: readonly CachedMember[];
  /** Bytes of a state. */
  readonly #size: number;
  /** The entry that is being filled, or 0, and the address of its state. */
  readonly #filled: Global;
  readonly #source: Global;
  readonly #debt: Global;
  readonly #expandHits: Callee;
  readonly #fill: Callee;

  /** @param base the first free address, with zeros from there on */
  constructor(module: Module, members: readonly CacheableMember[], plan: Expansion, base: number) {
    const { words64 } = plan;
    this.#plan = plan;
    this.#size = 8 * words64;
    const bytes = 64 * words64;
    const bits = Math.floor(Math.log2(CACHE_BYTES / bytes / members.length));
    let end = base;
    this.#members = members.map((member) => {
      const cache = new MaskedCache(module, end, { words64, bits, bytes });
      const rows = rowsOf(member, words64);
      module.data(cache.end, rows);
      end = cache.end + rows.length;
      return { ...member, cache, rows: cache.end };
    });
    this.end = end;
    [this.#filled, this.#source, this.#debt] = [module.global("i32"), module.global("i32"), module.global("i32")];
    const expandHits = module.function({ parameters: ["i32", "i32"], results: ["i32"] });
    const fill = module.function({ parameters: ["i32"], results: [] });
    this.#writeExpandHits(expandHits.code);
    this.#writeFill(fill.code);
    [this.#expandHits, this.#fill] = [expandHits, fill];
  }

  /**
   * Writes a loop that expands the states from index `at` up to `end`.
   *
   * @param expand expands the state at `at` without the cache. All states without a branch are left to it
   * @param onFull empties the buffer, or exits
   */
  forEachState(code: Code, at: Local, end: Local, expand: (exit: Label) => void, onFull: (exit: Label) => void): void {
    const { next, limit, states } = this.#plan;
    const debt = code.local("i32");
    const isInUse = (): Code => code.get(debt).i32(MAX_DEBT).op("i32.lt_s");
    code.getGlobal(this.#debt).set(debt);
    code.repeat((exit, again) => {
      isInUse().if("none", () => {
        code.get(debt).get(at).op("i32.add").get(at).get(end).call(this.#expandHits).tee(at).op("i32.sub");
        code.tee(debt).i32(0).get(debt).i32(0).op("i32.gt_s", "select").set(debt);
      });
      code.get(at).get(end).op("i32.ge_u").brIf(exit);
      code.i32(next).memory("i32.load").i32(limit).op("i32.ge_u");
      code.if("none", () => {
        onFull(exit);
        code.br(again);
      });
      expand(exit);
      isInUse().if("none", () => code.get(at).elementAddress(this.#size, states).call(this.#fill).add(debt, MISS_DEBT));
      code.add(debt, -1).add(at, 1);
    });
    code.get(debt).setGlobal(this.#debt);
  }

  /** Writes the beginning of `emit`, and of a `fault` that reports errors. They only add to an entry being filled. */
  intercept(emit: Code<["i32", "i32"]>, fault?: Code): void {
    const size = this.#size;
    fault?.getGlobal(this.#filled).if("none", () => {
      fault.getGlobal(this.#filled).i32(MAX_BRANCHES + 1);
      fault.memory("i32.store", size + field.count);
      fault.i32(1).op("return");
    });
    const [entry, count, source] = emit.locals("i32", "i32", "i32");
    emit.getGlobal(this.#filled).tee(entry);
    emit.if("none", () => {
      emit.get(entry).get(entry);
      emit.memory("i32.load", size + field.count).tee(count);
      emit.i32(1).op("i32.add");
      emit.memory("i32.store", size + field.count);
      emit.get(count).i32(MAX_BRANCHES).op("i32.ge_u").returnIf(1);
      const successor = loadPacked(emit, emit.parameters[0], this.#plan);
      emit.getGlobal(this.#source).set(source);
      for (let word = 0; word < this.#plan.words64; word++) {
        emit.get(count).elementAddress(size, entry);
        successor(word);
        inMemory(emit, source)(word).op("i64.xor");
        emit.memory("i64.store", size + field.flips + 8 * word);
      }
      emit.i32(0).op("return");
    });
  }

  /** The offsets of the flips of an entry's first branch, if they are watched. */
  get #watchedFlips(): number[] {
    const length = this.#plan.watchesStandstills ? this.#plan.words64 : 0;
    return Array.from({ length }, (_, word) => this.#size + field.flips + 8 * word);
  }

  /** `fill(state)` fills the entries that a state misses. */
  #writeFill(code: Code<["i32"]>): void {
    const [address] = code.parameters;
    const { actor } = this.#plan;
    const size = this.#size;
    code.get(address).setGlobal(this.#source);
    for (const member of this.#members) {
      const { entry, row, isMiss, storeKey } = this.#lookUp(code, member, address, inMemory(code, address));
      isMiss().if("none", () => {
        const copy = (offset: number): Code =>
          code
            .get(entry)
            .get(row)
            .memory("i64.load", member.rows + offset)
            .memory("i64.store", offset);
        storeKey();
        code
          .get(entry)
          .i64(0)
          .memory("i64.store", size + field.pattern);
        copy(size + field.shift);
        for (const offset of this.#watchedFlips) code.get(entry).i64(0).memory("i64.store", offset);
        code.get(entry).setGlobal(this.#filled).get(address).call(member.expand);
        code.get(entry).memory("i32.load", size + field.count);
        code.if("none", () => copy(size + field.pattern));
        if (actor === undefined) return;
        code.get(entry).i32(actor).memory("i32.load");
        code.memory("i32.store", size + field.actor);
      });
    }
    code.i32(0).setGlobal(this.#filled);
  }

  /** Looks up the footprint of a member's label. `row` is the offset of that label among the member's rows. */
  #lookUp(code: Code, { label, rows, cache }: CachedMember, address: Local, state: Load): Lookup & { row: Local } {
    const row = code.local("i32");
    code.get(address).memory("i32.load", label.bit >> 3);
    code.i32(label.bit & 7).op("i32.shr_u");
    code.i32(2 ** label.width - 1).op("i32.and");
    code.elementAddress(8 * ROW_WORDS, 0).set(row);
    return { row, ...cache.lookUp(code, state, (word) => code.get(row).memory("i64.load", rows + 8 * word)) };
  }

  /** `expandHits(at, end) → at` expands states from the cache, as long as it can. It calls nothing. */
  #writeExpandHits(code: Code<["i32", "i32"]>): void {
    const { words64, states, branches, excluded, sleepSets, next, limit } = this.#plan;
    const [at, end] = code.parameters;
    const [address, sleepSet, after, branch, write] = code.locals("i32", "i32", "i64", "i32", "i32");
    const flips = this.#plan.watchesStandstills ? code.local("i64") : undefined;
    code.i32(next).memory("i32.load").set(write);
    code.for(at, at, end, (exit) => {
      code.get(write).i32(limit).op("i32.ge_u").brIf(exit);
      code.i32(0).set(branch).i64(0).set(after);
      if (flips !== undefined) code.i64(0).set(flips);
      code.block("none", (skipped) => {
        if (excluded !== undefined) code.get(at).memory("i32.load8_u", excluded).brIf(skipped);
        if (sleepSets !== undefined) code.get(at).memory("i32.load8_u", sleepSets).set(sleepSet);
        code.get(at).elementAddress(this.#size, states).set(address);
        const state = inLocals(code, words64, inMemory(code, address));
        for (const [bit, member] of this.#members.entries()) {
          const { entry, isMiss } = this.#lookUp(code, member, address, state);
          isMiss().brIf(exit);
          if (flips !== undefined)
            for (const offset of this.#watchedFlips)
              code.get(entry).memory("i64.load", offset).get(flips).op("i64.or").set(flips);
          this.#writeRecords(code, entry, bit, { state, at, sleepSet, after, branch, write }, exit);
        }
        if (flips === undefined) code.get(branch).op("i32.eqz").brIf(exit);
        else code.get(flips).op("i64.eqz").brIf(exit);
        code.i32(next).get(write).memory("i32.store");
      });
      code.get(at).i32(2).op("i32.shl").get(branch).memory("i32.store", branches);
    });
    code.get(at);
  }

  /** The first record is always written. The next one overwrites it if the member is blocked or asleep. */
  #writeRecords(code: Code, entry: Local, bit: number, source: Source, exit: Label): void {
    const { state, at, sleepSet, after, branch, write } = source;
    const { words64, sleepSets, actor } = this.#plan;
    const size = this.#size;
    const [count, tag] = code.locals("i32", "i32");
    const shift = sleepSets === undefined ? 0 : MAX_ASLEEP;
    const writeRecord = (index: number): void => {
      const offset = index * (size + 8);
      for (let word = 0; word < words64; word++) {
        code.get(write).get(entry);
        code.memory("i64.load", size + field.flips + index * size + 8 * word);
        state(word).op("i64.xor");
        code.memory("i64.store", offset + 8 * word);
      }
      code.get(write).get(tag);
      if (actor === undefined) code.i32(index << shift).op("i32.add");
      code.memory("i32.store", offset + size);
      code.get(write).get(at);
      code.memory("i32.store", offset + size + 4);
    };
    const read = (access: "i32.load" | "i32.load8_u" | "i64.load", offset: number): Code =>
      code.get(entry).memory(access, size + offset);
    if (actor !== undefined) read("i32.load", field.actor);
    else code.get(branch).i32(shift).op("i32.shl");
    if (sleepSets !== undefined) {
      code.get(after);
      read("i64.load", field.shift).op("i64.shr_u", "i32.wrap_i64");
      read("i32.load8_u", field.keep).op("i32.and", "i32.or");
      read("i64.load", field.pattern).get(after).op("i64.or").set(after);
    }
    code.set(tag);
    writeRecord(0);
    read("i32.load", field.count).tee(count).i32(1).op("i32.gt_u");
    code.if("none", () => {
      code.get(count).i32(MAX_BRANCHES).op("i32.gt_u").brIf(exit);
      for (let index = 1; index < MAX_BRANCHES; index++) writeRecord(index);
    });
    code.add(branch, count).i32(0).get(count).get(sleepSet);
    code.i32(1 << bit).op("i32.and", "select");
    code.elementAddress(size + 8, write).set(write);
  }
}

function rowsOf({ labels }: CacheableMember, words64: number): Uint8Array {
  const rows = new BigUint64Array(ROW_WORDS * labels.length);
  for (const [label, { mask, pattern, column }] of labels.entries()) {
    const masks = Array.from({ length: words64 }, (_, word) => mask >> BigInt(64 * word));
    rows.set([...masks, pattern, column === undefined ? 0n : BigInt(0xff00 + MAX_ASLEEP * column)], ROW_WORDS * label);
  }
  return new Uint8Array(rows.buffer);
}
