import { present } from "../../../core/base/present.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import type { Callee, Code, Local } from "../../../speed/wasm/function-builder.js";
import type { Orbits } from "../../engine/orbits.js";
import type { Value } from "../../values/index.js";
import { FUNCTION, SET } from "../../values/nodes.js";
import type { Place } from "../shapes/places.js";
import { bitOf, cellsOf, forEachBit, masksOf, StateAt } from "./cells.js";
import { Rows, rowBytes, writePair } from "./rows.js";

/*
 * Computes the hashes of engine/image-hashes.ts from cells. A value with model values has a row, with a hash for each
 * permutation. Any other has one hash, and its row is 0. States in a row differ in few cells, so each set and function
 * keeps its result, and computes it again only if its cells have changed.
 */

/** Offsets in a result. */
const ROW = 0;
const HASH = 4;
const IS_KNOWN = 8;

export class PlaceHashes {
  readonly #context: ModuleContext;
  readonly #orbits: Orbits;
  readonly #state: StateAt;
  readonly #rows: Rows;
  /** Addresses. */
  readonly #results = new Map<Place, number>();
  readonly #constantRows = new Map<Value, number>();
  readonly #elementRows = new Map<Value, number>();
  readonly #atomTables = new Map<string, number>();

  constructor(context: ModuleContext, orbits: Orbits, state: StateAt) {
    this.#context = context;
    this.#orbits = orbits;
    this.#state = state;
    this.#rows = new Rows(context, rowBytes(orbits.group.length));
  }

  /** Pushes the row of a variable. Use it once for each. */
  pushRow(code: Code, variable: Place): Code {
    const { layout } = this.#state;
    const previous = new StateAt(layout, this.#context.allocate(4 * layout.words));
    this.#update(code, variable, previous);
    previous.copy(code, this.#state, masksOf(layout, cellsOf(variable)).keys());
    return this.#push(code, variable, ROW);
  }

  #resultOf(place: Place): number {
    return this.#results.getOrInsertComputed(place, () => this.#context.allocate(IS_KNOWN + 4));
  }

  /** Pushes the row or the hash of a place that is up to date. */
  #push(code: Code, place: Place, part: typeof ROW | typeof HASH): Code {
    const { tag, shape } = place;
    const state = this.#state;
    const ofInteger = () =>
      part === ROW ? code.i32(0) : state.push(code, tag).i32(1).op("i32.shl").i32(1).op("i32.or");
    const ofAtom = () =>
      state
        .push(code, tag, shape.high + 1)
        .elementAddress(8, this.#atomTable(shape.atoms))
        .memory("i32.load", part);
    const ofOther = () => code.i32(this.#resultOf(place)).memory("i32.load", part);
    const upTo = (last: number, then: () => Code, otherwise: () => Code): Code => {
      if (tag.high <= last) return then();
      return tag.low > last ? otherwise() : state.push(code, tag).i32(last).op("i32.le_s").if("i32", then, otherwise);
    };
    return upTo(shape.high, ofInteger, () => upTo(shape.high + shape.atoms.length, ofAtom, ofOther));
  }

  #atomTable(atoms: readonly Value[]): number {
    const resultOf = (atom: Value) => [this.#rowOf(atom), this.#orbits.hashes.hashOf(atom)];
    return this.#atomTables.getOrInsertComputed(atoms.join(), () =>
      this.#context.storeWords(Uint32Array.from(atoms.flatMap(resultOf))),
    );
  }

  #rowOf(constant: Value): number {
    const { hashes } = this.#orbits;
    if (!hashes.hasModelValues(constant)) return 0;
    return this.#constantRows.getOrInsertComputed(constant, () => {
      const start = hashes.rowOf(constant);
      return this.#storeRow((row) => row.set(hashes.table.subarray(start, start + row.length)));
    });
  }

  #storeRow(fill: (row: Int32Array) => void): number {
    const buffer = new ArrayBuffer(this.#rows.bytes);
    fill(new Int32Array(buffer, 0, this.#orbits.group.length));
    return this.#context.storeWords(new Uint32Array(buffer));
  }

  #update(code: Code, place: Place, previous: StateAt): void {
    if (place.functionTag === undefined && place.setTag === undefined) return;
    code.i32(this.#resultOf(place)).memory("i32.load", IS_KNOWN).op("i32.eqz");
    for (const [word, mask] of masksOf(previous.layout, cellsOf(place)))
      this.#pushChanges(code, previous, word, mask).op("i32.or");
    code.if("none", () => code.call(this.#defineUpdate(place, previous)));
  }

  #pushChanges(code: Code, previous: StateAt, word: number, mask: number): Code {
    return previous.pushWord(this.#state.pushWord(code, word), word).op("i32.xor").i32(mask).op("i32.and");
  }

  /** Parts that the value does not use are updated too, so that all results are those of `previous`. */
  #defineUpdate(place: Place, previous: StateAt): Callee {
    const defined = this.#context.function([], []);
    const { code } = defined;
    const [row, hash] = code.locals("i32", "i32");
    for (const entry of place.entries.values()) this.#update(code, entry.place, previous);
    const sums = place.setTag === undefined ? 0 : this.#updateSums(code, place, previous);
    this.#state.ifTag(code, place, place.setTag, () => {
      const bits = [...place.bits].flatMap(([element, bit]) =>
        this.#orbits.hashes.hasModelValues(element) ? [bit] : [],
      );
      this.#state.pushCount(code, bits).if(
        "none",
        () => code.i32(sums).set(row),
        () => this.#hashSet(code, place, hash),
      );
    });
    this.#state.ifTag(code, place, place.functionTag, () => {
      this.#state.forEachEntry(code, place, (key, entry) =>
        this.#push(code, entry.place, ROW).i32(this.#rowOf(key)).get(row).op("i32.or", "i32.or").set(row),
      );
      code.get(row).if(
        "none",
        () => this.#sumEntries(code, place).set(row),
        () => this.#hashFunction(code, place, hash),
      );
    });
    code.i32(this.#resultOf(place)).get(row).memory("i32.store", ROW);
    code.i32(this.#resultOf(place)).get(hash).memory("i32.store", HASH);
    if (!isSwitchedOff("place-hashes")) code.i32(this.#resultOf(place)).i32(1).memory("i32.store", IS_KNOWN);
    return defined;
  }

  /** Adds the new elements of a set to its row, and subtracts those that it has lost. Returns the row. */
  #updateSums(code: Code, { bits }: Place, previous: StateAt): number {
    const { layout } = previous;
    const sums = this.#storeRow((row) => row.fill(SET));
    const tables = new Map<number, Uint32Array>();
    for (const [element, cell] of bits) {
      const store = (): number => this.#storeRow((row) => this.#orbits.hashes.addElement(row, element, 1));
      const table = tables.getOrInsertComputed(bitOf(layout, cell) >> 5, () => new Uint32Array(32));
      table[bitOf(layout, cell) & 31] = this.#elementRows.getOrInsertComputed(element, store);
    }
    const bit = code.local("i32");
    for (const [word, mask] of masksOf(layout, bits.values())) {
      const table = this.#context.storeWords(present(tables.get(word)));
      forEachBit(this.#pushChanges(code, previous, word, mask), () => {
        code.set(bit).i32(sums).get(bit).elementAddress(4, table).memory("i32.load").i32(1).i32(-1);
        this.#state.pushWord(code, word).get(bit).op("i32.shr_u").i32(1).op("i32.and", "select");
        code.call(this.#rows.addTimes);
      });
    }
    return sums;
  }

  #hashSet(code: Code, { bits }: Place, hash: Local): void {
    code.i32(SET).set(hash);
    for (const [element, bit] of bits)
      if (!this.#orbits.hashes.hasModelValues(element))
        this.#state.push(code, bit).if("none", () => this.#append(code, hash, element));
  }

  #hashFunction(code: Code, place: Place, hash: Local): void {
    code.i32(SET).set(hash);
    this.#state.forEachEntry(code, place, (key) => this.#append(code, hash, key));
    writePair(code.i32(FUNCTION).get(hash), "i32").set(hash);
    this.#state.forEachEntry(code, place, (_, entry) =>
      writePair(this.#push(code.get(hash), entry.place, HASH), "i32").set(hash),
    );
  }

  #append(code: Code, hash: Local, constant: Value): void {
    writePair(code.get(hash).i32(this.#orbits.hashes.hashOf(constant)), "i32").set(hash);
  }

  /** Pushes the row of a function with model values. */
  #sumEntries(code: Code, place: Place): Code {
    const [rows, { hashes }] = [this.#rows, this.#orbits];
    const sums = this.#context.allocate(rows.bytes);
    const [common, row] = code.locals("i32", "i32");
    code.i32(FUNCTION).set(common);
    this.#state.forEachEntry(code, place, (key, entry) => {
      if (hashes.hasModelValues(key)) return;
      this.#push(code, entry.place, ROW).op("i32.eqz");
      code.if("none", () => {
        this.#push(code.i32(hashes.hashOf(key)), entry.place, HASH);
        writePair(code, "i32").get(common).op("i32.add").set(common);
      });
    });
    code.i32(sums).get(common).call(rows.fill);
    this.#state.forEachEntry(code, place, (key, entry) => {
      const keyRow = this.#rowOf(key);
      this.#push(code, entry.place, ROW).tee(row);
      if (keyRow === 0) code.if("none", () => code.i32(sums).i32(hashes.hashOf(key)).get(row).call(rows.addFixed));
      else
        code.if(
          "none",
          () => code.i32(sums).i32(keyRow).get(row).call(rows.addPairs),
          () => this.#push(code.i32(sums), entry.place, HASH).i32(keyRow).call(rows.addFixed),
        );
    });
    return code.i32(sums);
  }
}
