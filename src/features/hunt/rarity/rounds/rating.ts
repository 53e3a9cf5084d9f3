import { combine } from "../../../../speed/abi/value-tree.js";
import {
  type Column,
  type Columns,
  type ColumnValue,
  MAX_COLUMNS,
} from "../../../../speed/search/walk/likeness/columns.js";

/*
 * Rates states. The least key is expanded next. docs/internals/rarity.md has the formula.
 *
 * The *kind* of a step is its transition, with the columns that it changes. A *feature* of a state is the kind of the
 * step to it with the value of one column, the value of a changed column, or that with the value of another. The
 * columns of a feature are its *projection*. A state is as rare as its least expanded feature.
 */

/** Keys count sixteenths of a bit. */
export const BIT = 16;

export interface Style {
  /** The weight of how often the value of a column was expanded. */
  readonly rarity: number;
  readonly hasPairs: boolean;
  /** The bits for each rise of the largest number, and for each further element of the longest list. */
  readonly number: number;
  readonly length: number;
  /** A list that has gained more elements is `overlong`. */
  readonly freeLength: number;
}

/** The bits for: each doubling of a projection's values, and of its changes; a structure in a set; an element. */
const PRICE = { diversity: 0.25, slowness: 0.2, bulk: 0.025, overlong: 4 };

/** A column is *muted*, and has no features, while it has more values than this, plus one for so many expansions. */
const MUTING = 32;

/** The words of a state's record. `changed` has a bit for each column, and `places` a place in `Columns.table`. */
const RECORD = { size: 0, kind: 1, actor: 2, changed: 3, places: 5 };

/** A projection is 64 times a column, or `STEP`, plus a column. */
const STEP = MAX_COLUMNS + 1;
const PROJECTIONS = 64 * 64;

/** The top bits of a hash that index `#counts` and `#population`. */
const [FEATURE_SHIFT, VALUE_SHIFT] = [11, 16];

export const FEATURES = 2 ** (32 - FEATURE_SHIFT);

const MAX_COUNT = 0xffff;
const LOG = Int16Array.from({ length: MAX_COUNT + 1 }, (_, count) => Math.round(BIT * Math.log2(count + 1)));

function log(count: number): number {
  return LOG[Math.min(count, MAX_COUNT)] as number;
}

export class Rating {
  /** The words of a record. */
  readonly width: number;
  readonly #columns: Columns;
  readonly #style: Style;
  #described = 0;
  #expanded = 0;
  /** How many expanded states have each feature, and each value of a column. */
  readonly #counts = new Uint8Array(FEATURES);
  readonly #population = new Uint16Array(2 ** (32 - VALUE_SHIFT));
  /** By projection. */
  readonly #distinct = new Int32Array(PROJECTIONS);
  readonly #bias = new Int32Array(PROJECTIONS);
  /** By column. */
  readonly #changes = new Int32Array(64);
  readonly #slowness = new Int32Array(64);
  readonly #weights = new Int32Array(64);
  readonly #isMuted = new Uint8Array(64);
  /** The features of the state that was rated last. */
  readonly #features = new Int32Array(PROJECTIONS);
  readonly #projections = new Int32Array(PROJECTIONS);
  #featureCount = 0;

  constructor(columns: Columns, style: Style) {
    this.#columns = columns;
    this.#style = style;
    this.width = RECORD.places + columns.all.length;
  }

  /** Writes the record of a new state into words that are 0. */
  describe(
    transition: number,
    before: readonly ColumnValue[],
    after: readonly ColumnValue[],
    to: Int32Array,
    at: number,
  ): void {
    const columns = this.#columns;
    let [kind, actor, risen, grown, bulk] = [transition, -1, 0, 0, 0];
    for (let index = 0; index < after.length; index++) {
      const [old, value] = [before[index] as ColumnValue, after[index] as ColumnValue];
      risen = Math.max(risen, value.risen);
      grown = Math.max(grown, value.grown);
      bulk += value.bulk;
      if (!this.#isMuted[index]) to[at + RECORD.places + index] = value.place || columns.blur(index, value);
      if (value.exact === old.exact) continue;
      (this.#changes[index] as number) += 1;
      (to[at + RECORD.changed + (index >> 5)] as number) |= 1 << index;
      // The difference of shapes says which sorts of messages have come and gone.
      kind = combine(kind, combine(index, value.bulk === 0 ? 0 : (value.shape - old.shape) | 0));
      // The actor is the first cell that changes.
      const { keySet } = columns.all[index] as Column;
      if (actor < 0 && keySet >= 0)
        actor = (keySet << 8) | value.cells.findIndex((cell, key) => cell.exact !== old.cells[key]?.exact);
    }
    const { number, length, freeLength } = this.#style;
    const ofLists = length * grown + PRICE.overlong * Math.max(0, grown - freeLength);
    to[at + RECORD.size] = BIT * (number * risen + ofLists + PRICE.bulk * bulk);
    to[at + RECORD.kind] = kind;
    to[at + RECORD.actor] = actor;
    this.#described += 1;
  }

  /** The key of a state mostly rises as others are expanded. */
  keyOf(records: Int32Array, at: number): number {
    const { all, table } = this.#columns;
    const [kind, actor] = [records[at + RECORD.kind] as number, records[at + RECORD.actor] as number];
    const ofAll = log(this.#expanded);
    let rarity = 0;
    this.#featureCount = 0;
    for (let index = 0; index < all.length; index++) {
      const place = records[at + RECORD.places + index] as number;
      const hash = table[place] as number;
      const share = place === 0 ? -4 * BIT : log(this.#population[hash >>> VALUE_SHIFT] as number) - ofAll;
      rarity += (this.#weights[index] as number) * share;
      if (place === 0) continue;
      const ofActor = actor >= 0 && all[index]?.keySet === actor >> 8 ? table[place + 1 + (actor & 0xff)] : 0;
      this.#addFeature(64 * STEP + index, combine((kind + hash) | 0, ofActor as number));
      if (!hasChanged(records, at, index)) continue;
      this.#addFeature(65 * index, hash);
      if (this.#style.hasPairs) this.#addPairs(records, at, index);
    }
    let novelty = 25 * BIT;
    for (let feature = 0; feature < this.#featureCount; feature++) {
      const count = this.#counts[this.#features[feature] as number] as number;
      novelty = Math.min(
        novelty,
        (LOG[count] as number) + (this.#bias[this.#projections[feature] as number] as number),
      );
    }
    return novelty + (rarity >> 8) + (records[at + RECORD.size] as number);
  }

  /** Counts the state that was rated last as expanded. A state that is never expanded uses up no feature. */
  count(records: Int32Array, at: number, listener?: { onFeature(feature: number): void }): void {
    for (let each = 0; each < this.#featureCount; each++) {
      const [feature, projection] = [this.#features[each] as number, this.#projections[each] as number];
      const count = this.#counts[feature] as number;
      this.#counts[feature] = Math.min(0xff, count + 1);
      if (count > 0) continue;
      listener?.onFeature(feature);
      (this.#distinct[projection] as number) += 1;
      this.#setBias(projection);
    }
    const { all, table } = this.#columns;
    for (let index = 0; index < all.length; index++) {
      const value = (table[records[at + RECORD.places + index] as number] as number) >>> VALUE_SHIFT;
      this.#population[value] = Math.min(MAX_COUNT, (this.#population[value] as number) + 1);
      this.#isMuted[index] = Number((this.#distinct[65 * index] as number) > MUTING + this.#expanded / MUTING);
    }
    if ((this.#expanded & (this.#expanded - 1)) === 0) this.#reweigh();
    this.#expanded += 1;
  }

  #addFeature(projection: number, hash: number): void {
    this.#projections[this.#featureCount] = projection;
    this.#features[this.#featureCount++] = hash >>> FEATURE_SHIFT;
  }

  /** Columns with the same keys are joined cell by cell. */
  #addPairs(records: Int32Array, at: number, changed: number): void {
    const { all, table } = this.#columns;
    const { keySet, cells } = all[changed] as Column;
    const own = records[at + RECORD.places + changed] as number;
    for (let index = 0; index < all.length; index++) {
      const other = records[at + RECORD.places + index] as number;
      if (index === changed || other === 0 || (index < changed && hasChanged(records, at, index))) continue;
      const isJoined = keySet >= 0 && keySet === all[index]?.keySet;
      let hash = isJoined ? 0 : (table[own] as number) + (table[other] as number);
      for (let cell = 1; isJoined && cell <= cells; cell++) {
        const both = ((table[own + cell] as number) + (table[other + cell] as number)) | 0;
        hash = (hash + Math.imul(both, (both >>> 15) | 1)) | 0;
      }
      this.#addFeature(64 * Math.min(index, changed) + Math.max(index, changed), Math.imul(hash, 0x9e3779b1));
    }
  }

  #setBias(projection: number): void {
    const [one, other] = [projection >> 6, projection & 63];
    const slowness = Math.min(this.#slowness[one === STEP ? other : one] as number, this.#slowness[other] as number);
    this.#bias[projection] = PRICE.diversity * log(this.#distinct[projection] as number) + slowness;
  }

  /** Columns that seldom change weigh more. */
  #reweigh(): void {
    const changesOf = (index: number): number => this.#changes[index] as number;
    const indices = [...this.#columns.all.keys()];
    const live = indices
      .filter((index) => changesOf(index) > 0)
      .sort((one, other) => changesOf(one) - changesOf(other));
    for (const [rank, index] of live.entries())
      this.#weights[index] = 256 * this.#style.rarity * (2 - (2 * rank + 1) / live.length);
    for (const index of indices) {
      const share = (changesOf(index) + 1) / (this.#described + 1);
      this.#slowness[index] = PRICE.slowness * BIT * Math.log2(share + 1 / 64);
    }
    for (let projection = 0; projection < PROJECTIONS; projection++) this.#setBias(projection);
  }
}

function hasChanged(records: Int32Array, at: number, column: number): boolean {
  return (((records[at + RECORD.changed + (column >> 5)] as number) >>> column) & 1) === 1;
}
