import { present } from "../../../core/base/present.js";
import type { Layout } from "../../../speed/compiler/layout/state-layout.js";
import type { Code } from "../../../speed/wasm/function-builder.js";
import type { Orbits } from "../../engine/orbits.js";
import type { Value } from "../../values/index.js";
import type { Cell, Place, PlaceEntry } from "../shapes/places.js";

/* Unpacked states at fixed addresses. A cell is stored as its distance from `Cell.low`, within one word. */

export function widthOf({ low, high }: Cell): number {
  return 32 - Math.clz32(high - low);
}

export function bitOf({ slots }: Layout, { slot }: Cell): number {
  return present(slots[slot]).bit;
}

export function cellsOf({ tag, length, entries, bits }: Place): readonly Cell[] {
  const inner = [...entries.values()].flatMap(({ flag, place }) => [flag, ...cellsOf(place)]);
  return [tag, length, ...inner, ...bits.values()].flatMap((cell) => (cell && cell.slot >= 0 ? [cell] : []));
}

/** Returns the bits of stored cells, by word. */
export function masksOf(layout: Layout, cells: Iterable<Cell>): ReadonlyMap<number, number> {
  const masks = new Map<number, number>();
  for (const cell of cells) {
    const bit = bitOf(layout, cell);
    masks.set(bit >> 5, (masks.get(bit >> 5) ?? 0) | ((2 ** widthOf(cell) - 1) << bit));
  }
  return masks;
}

/** False if no permutation changes any value of the place. */
export function mayMove(orbits: Orbits, { shape, entries, bits }: Place): boolean {
  return (
    [...shape.atoms, ...entries.keys(), ...bits.keys()].some((value) => orbits.isMoved(value)) ||
    [...entries.values()].some(({ place }) => mayMove(orbits, place))
  );
}

/** Writes code that reads one state. */
export class StateAt {
  constructor(
    readonly layout: Layout,
    readonly address: number,
  ) {}

  pushWord(code: Code, word: number): Code {
    return code.i32(this.address).memory("i32.load", 4 * word);
  }

  /** Pushes the number in a cell, minus `origin`. */
  push(code: Code, cell: Cell, origin = 0): Code {
    if (cell.slot < 0) return code.i32(cell.low - origin);
    const [bit, mask] = [bitOf(this.layout, cell), 2 ** widthOf(cell) - 1];
    this.pushWord(code, bit >> 5);
    code.i32(bit).op("i32.shr_u").i32(mask).op("i32.and");
    return cell.low === origin ? code : code.i32(cell.low - origin).op("i32.add");
  }

  /** Pushes the number of bits that are set in some cells. */
  pushCount(code: Code, cells: Iterable<Cell>): Code {
    code.i32(0);
    for (const [word, mask] of masksOf(this.layout, cells))
      this.pushWord(code, word).i32(mask).op("i32.and", "i32.popcnt", "i32.add");
    return code;
  }

  /** Runs the body if the place has a tag. */
  ifTag(code: Code, place: Place, tag: number | undefined, body: () => void): void {
    if (tag !== undefined) this.push(code, place.tag, tag).op("i32.eqz").if("none", body);
  }

  /** Runs the body for each key of the function in a place. */
  forEachEntry(code: Code, { entries, length }: Place, body: (key: Value, entry: PlaceEntry) => void): void {
    for (const [at, [key, entry]] of [...entries].entries()) {
      const write = (): void => body(key, entry);
      if (length !== undefined) this.push(code, length).i32(at).op("i32.gt_u").if("none", write);
      else if (entry.flag !== undefined) this.push(code, entry.flag).if("none", write);
      else write();
    }
  }

  /** Copies some words of another state to this one. */
  copy(code: Code, from: StateAt, words: Iterable<number> = new Array(this.layout.words).keys()): void {
    for (const word of words) from.pushWord(code.i32(this.address), word).memory("i32.store", 4 * word);
  }
}

/** Runs the body for each bit that is set in the word on the stack, with the index of the bit on the stack. */
export function forEachBit(code: Code, body: () => void): void {
  const rest = code.local("i32");
  code.set(rest).repeat((exit) => {
    code.get(rest).op("i32.eqz").brIf(exit);
    code.get(rest).op("i32.ctz");
    body();
    code.get(rest).get(rest).i32(1).op("i32.sub", "i32.and").set(rest);
  });
  code.release(rest);
}
