import type { Account } from "../../../../check/agenda/account.js";
import { present } from "../../../../core/base/present.js";
import { Columns, type ColumnValue, doubled } from "../../../../speed/search/walk/likeness/columns.js";
import { drawAt, type Ground, hashOfState, type Stop } from "../../../../speed/search/walk/likeness/ground.js";
import { Random } from "../../../../speed/search/walk/random-walk.js";
import { STORED_BRANCHES } from "../../../../speed/search/walk/walk-code.js";
import { BIT, Rating, type Style } from "./rating.js";

/*
 * The search by rarity: a best-first search that starts afresh in *rounds*, each with another style and more work. It
 * knows a state by a hash, so it only refutes. See docs/internals/rarity.md.
 */

const FOCUSES = [
  { rarity: 0.1, hasPairs: true },
  { rarity: 0.4, hasPairs: false },
  { rarity: 0.25, hasPairs: true },
];

const SIZES = [
  { number: 0.25, length: 0.75, freeLength: Infinity },
  { number: 0.15, length: 0, freeLength: 1 },
  { number: 0.6, length: 0.5, freeLength: Infinity },
  { number: 0.15, length: 0.25, freeLength: 2 },
];

/** The `Ground.work` of the first round, the factor for each further one, and what its tables cost. */
const WORK = { first: 40_000, growth: 1.15, most: 1_000_000, start: 1000 };

/** A round also ends if its states and their interned values take this much. */
const MAX_BYTES = 40 * 2 ** 20;

/** The queue has a bucket for each quarter of a bit, around the key 0. A key gets up to half a bit of noise. */
const QUEUE = { buckets: 1024, zero: 150, grain: BIT / 4, noise: BIT / 2 };

/** The words of a row before its packed state and its record. */
const ROW = { parent: 0, depth: 1, state: 2 };

/** The parent of an initial state. */
const ROOT = -1;

/** `found`: see `Round.run`. `spent`: the next round is due. `empty`: no round would find another state. */
export type RoundEnd = "found" | "spent" | "empty";

export class Round {
  listener: Pick<Account, "onStep" | "onState" | "onFeature"> | undefined;
  /** After a find: the states up to the violation. */
  run: readonly Stop[] = [];
  /** True if it has expanded only some branches of a state. */
  isSampling = false;
  readonly #ground: Ground;
  readonly #style: Style;
  readonly #seed: number;
  readonly #random: Random;
  readonly #maxWork: number;
  readonly #maxDepth: number;
  #tables: { readonly columns: Columns; readonly rating: Rating } | undefined;
  #rows = new Int32Array(1 << 16);
  #rowWidth = 0;
  #count = 0;
  /** Fingerprints, by open addressing. It is never full, because a state adds at most `STORED_BRANCHES`. */
  readonly #seen: Int32Array;
  readonly #buckets: number[][] = Array.from({ length: QUEUE.buckets }, () => []);
  #lowest = 0;
  #next = ROOT;
  /** The expanded state and a successor, and their columns. */
  readonly #words: Uint32Array;
  readonly #successor: Uint32Array;
  readonly #ids: Int32Array;
  readonly #before: ColumnValue[] = [];
  readonly #after: ColumnValue[] = [];

  /** @param maxDepth the most states in a run */
  constructor(ground: Ground, seed: number, number: number, maxDepth: number) {
    const work = Math.min(WORK.most, WORK.first * WORK.growth ** number);
    ground.clear();
    ground.work += WORK.start;
    this.#ground = ground;
    this.#style = { ...present(FOCUSES[number % FOCUSES.length]), ...present(SIZES[number % SIZES.length]) };
    this.#seed = seed;
    this.#random = new Random(seed);
    this.#maxWork = ground.work + work;
    this.#maxDepth = maxDepth;
    this.#seen = new Int32Array(2 ** Math.ceil(Math.log2(1.2 * (work + STORED_BRANCHES))));
    this.#words = new Uint32Array(ground.width);
    this.#successor = new Uint32Array(ground.width);
    this.#ids = new Int32Array(ground.ids.length);
  }

  /** Expands one state, and checks its successors. */
  advance(): RoundEnd | undefined {
    const [ground, state, successor] = [this.#ground, this.#next, this.#successor];
    const { walker } = ground;
    const branches = ground.expand({ words: state === ROOT ? undefined : this.#words, draw: this.#drawOf(state) });
    if (walker.violations.length > 0) return this.#find(state);
    // The walker stores one block of successors at a time.
    const start = STORED_BRANCHES * this.#random.below(Math.ceil(branches / STORED_BRANCHES) || 1);
    const count = Math.min(STORED_BRANCHES, branches - start);
    this.isSampling ||= count < branches || walker.draws.hasAlternatives || walker.draws.cuts > 0;
    const offset = this.#random.below(count || 1);
    if (state !== ROOT) this.#readParent(this.#words);
    for (let at = 0; at < count; at++) {
      const branch = start + ((at + offset) % count);
      walker.copyTo(branch, successor);
      if (state !== ROOT) this.listener?.onStep(walker.originOf(branch).transition);
      const isNew = this.#isNew(successor);
      const isInside = (isNew || ground.hasStepClaims) && walker.check(branch);
      if (walker.violations.length > 0) return this.#find(state, successor);
      if (isNew && isInside) this.#add(state, state === ROOT ? 0 : walker.originOf(branch).transition);
    }
    const bytes = 4 * this.#count * this.#rowWidth + walker.internedBytes;
    if (ground.work >= this.#maxWork || bytes > MAX_BYTES) return "spent";
    if (!this.#take()) return this.isSampling ? "spent" : "empty";
    return undefined;
  }

  #drawOf(state: number): Stop["draw"] {
    return drawAt(this.#seed, state + 1);
  }

  /** The packed states from an initial one to the one that is expanded next. */
  get path(): Uint32Array[] {
    return this.#runTo(this.#next).flatMap(({ words }) => (words ? [words] : []));
  }

  #find(last: number, successor?: Uint32Array): RoundEnd {
    const end = successor ? [{ words: successor.slice(), draw: this.#drawOf(this.#count) }] : [];
    this.run = [...this.#runTo(last), ...end];
    this.listener?.onState(this.run.length - 1);
    return "found";
  }

  #runTo(last: number): Stop[] {
    const run: Stop[] = [];
    for (let state = last; state !== ROOT; state = this.#rows[state * this.#rowWidth + ROW.parent] as number) {
      const start = state * this.#rowWidth + ROW.state;
      run.push({
        words: Uint32Array.from(this.#rows.subarray(start, start + this.#ground.width)),
        draw: this.#drawOf(state),
      });
    }
    return [{ words: undefined, draw: this.#drawOf(ROOT) }, ...run.reverse()];
  }

  #isNew(words: Uint32Array): boolean {
    const seen = this.#seen;
    const fingerprint = hashOfState(words, 1) | 1;
    let slot = hashOfState(words, 2) & (seen.length - 1);
    for (; seen[slot] !== 0; slot = (slot + 1) & (seen.length - 1)) if (seen[slot] === fingerprint) return false;
    seen[slot] = fingerprint;
    return true;
  }

  #readParent(words: Uint32Array): void {
    const ground = this.#ground;
    ground.read(words);
    if (this.#tables === undefined) {
      const columns = new Columns(ground);
      this.#tables = { columns, rating: new Rating(columns, this.#style) };
      this.#rowWidth = ROW.state + ground.width + this.#tables.rating.width;
    }
    this.#ids.set(ground.ids);
    for (let variable = 0; variable < ground.variables; variable++)
      this.#tables.columns.read(variable, ground.ids[variable] as number, this.#before);
  }

  /** Adds `#successor`. */
  #add(parent: number, transition: number): void {
    const [ground, before, after] = [this.#ground, this.#before, this.#after];
    if (this.#tables === undefined) this.#readParent(this.#successor);
    const { columns, rating } = present(this.#tables);
    const depth = 1 + (parent === ROOT ? 0 : (this.#rows[parent * this.#rowWidth + ROW.depth] as number));
    this.listener?.onState(depth);
    if (depth >= this.#maxDepth) return;
    const state = this.#count++;
    while (this.#count * this.#rowWidth > this.#rows.length) this.#rows = doubled(this.#rows);
    const row = state * this.#rowWidth;
    this.#rows[row + ROW.parent] = parent;
    this.#rows[row + ROW.depth] = depth;
    this.#rows.set(this.#successor, row + ROW.state);
    ground.read(this.#successor);
    for (let column = 0; column < before.length; column++) after[column] = before[column] as ColumnValue;
    for (let variable = 0; variable < ground.variables; variable++) {
      const id = ground.ids[variable] as number;
      if (id !== this.#ids[variable]) columns.read(variable, id, after);
    }
    rating.describe(transition, before, after, this.#rows, this.#recordOf(state));
    this.#enqueue(state, rating.keyOf(this.#rows, this.#recordOf(state)));
  }

  #recordOf(state: number): number {
    return state * this.#rowWidth + ROW.state + this.#ground.width;
  }

  #enqueue(state: number, key: number): void {
    const bucket = bucketOf(key + this.#random.below(QUEUE.noise + 1));
    this.#buckets[bucket]?.push(state);
    this.#lowest = Math.min(this.#lowest, bucket);
  }

  /** Chooses the next state. Its key may have risen, so that is computed again. Returns false if none is left. */
  #take(): boolean {
    while (this.#lowest < QUEUE.buckets) {
      const bucket = this.#buckets[this.#lowest] as number[];
      if (bucket.length === 0) {
        this.#lowest += 1;
        continue;
      }
      const at = this.#random.below(bucket.length);
      const state = bucket[at] as number;
      bucket[at] = bucket.at(-1) as number;
      bucket.pop();
      const { rating } = present(this.#tables);
      const key = rating.keyOf(this.#rows, this.#recordOf(state));
      if (bucketOf(key) > this.#lowest) {
        this.#enqueue(state, key);
        continue;
      }
      rating.count(this.#rows, this.#recordOf(state), this.listener);
      const start = state * this.#rowWidth + ROW.state;
      this.#words.set(this.#rows.subarray(start, start + this.#ground.width));
      this.#next = state;
      return true;
    }
    return false;
  }
}

function bucketOf(key: number): number {
  return Math.max(0, Math.min(QUEUE.buckets - 1, QUEUE.zero + Math.floor(key / QUEUE.grain)));
}
