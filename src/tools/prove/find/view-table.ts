import { countBits } from "../../../speed/search/walk/likeness/columns.js";
import { spend } from "../work.js";

/** The truth of each atom of a scope, for one state and one value of each binder. Atom `a` is bit `a`. */
export type View = Int32Array;

/** True in a view if one of the atoms has the value `is`. Several atoms are members of one group. */
export interface Literal {
  readonly atoms: readonly number[];
  readonly is: boolean;
}

/** A conjunction. A lemma says that it is false. */
export type Cube = readonly Literal[];

export function hasBit(bits: Int32Array, index: number): boolean {
  return (((bits[index >> 5] as number) >> index) & 1) === 1;
}

function distanceBetween(first: View, second: View): number {
  let distance = 0;
  for (let word = 0; word < first.length; word++) {
    distance += countBits((first[word] as number) ^ (second[word] as number));
  }
  return distance;
}

/** The views that every lemma of a scope has to allow. Columns of bits test a cube on 32 views at a time. */
export class ViewTable {
  readonly #views: View[] = [];
  readonly #keys = new Set<string>();
  readonly #columns = new Map<number, { readonly words: number[]; filled: number }>();

  /** `maxCompared`: the most views among which `nearest` chooses. */
  constructor(private readonly maxCompared = Infinity) {}

  has(view: View): boolean {
    return this.#keys.has(view.join());
  }

  add(view: View): void {
    if (this.#keys.add(view.join()).size > this.#views.length) this.#views.push(view);
  }

  /** Returns the first `limit` views that satisfy the cube. */
  select(cube: Cube, limit = Infinity): View[] {
    const literals = cube.map(({ atoms, is }) => ({ columns: atoms.map((atom) => this.#column(atom)), is }));
    spend("comparedView", (cube.length * this.#views.length) / 32);
    const selected: View[] = [];
    for (let word = 0; word * 32 < this.#views.length; word++) {
      let rows = -1 >>> Math.max(0, word * 32 + 32 - this.#views.length);
      for (const { columns, is } of literals) {
        let union = 0;
        for (const column of columns) union |= is ? (column[word] as number) : ~(column[word] as number);
        rows &= union;
      }
      for (; rows !== 0; rows &= rows - 1) {
        if (selected.push(this.#views[word * 32 + 31 - Math.clz32(rows & -rows)] as View) >= limit) return selected;
      }
    }
    return selected;
  }

  /** Returns the view that satisfies the cube and differs from `target` in the fewest atoms. */
  nearest(cube: Cube, target: View): View | undefined {
    let nearest: View | undefined;
    let least = Infinity;
    const views = this.select(cube, this.maxCompared);
    spend("comparedView", views.length * target.length);
    for (const view of views) {
      const distance = distanceBetween(view, target);
      if (distance < least) [nearest, least] = [view, distance];
    }
    return nearest;
  }

  #column(atom: number): readonly number[] {
    const column = this.#columns.getOrInsert(atom, { words: [], filled: 0 });
    for (let row = column.filled; row < this.#views.length; row++) {
      const bit = hasBit(this.#views[row] as View, atom) ? 1 << row : 0;
      column.words[row >> 5] = (column.words[row >> 5] ?? 0) | bit;
    }
    column.filled = this.#views.length;
    return column.words;
  }
}
