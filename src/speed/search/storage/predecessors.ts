import { leastEnough } from "../../../core/base/bounds.js";
import { type Chunks, Rows } from "./row-file.js";

/*
 * How each state was first reached, by state number: the predecessor, and the branch index there. A row has five bytes:
 * the predecessor in 32 bits, low byte first, and the branch index. If the index does not fit the last byte, that byte
 * is WIDE, and a second list has the pair (state, branch index). Its states ascend. It is short for nearly all specs.
 */

/** The predecessor of an initial state. */
export const NOWHERE = 0xffffffff;

/** Bytes of a row. */
export const STEP = 5;

/** The last byte of a row whose branch index is in the second list. */
export const WIDE = 255;

export class Predecessors {
  readonly rows: Rows;
  /** The second list. Each row that ends in WIDE needs a pair of 32-bit numbers here. */
  readonly wide: Rows;
  readonly #row = new Uint8Array(STEP);

  constructor(chunks: Chunks) {
    this.rows = new Rows(STEP, { chunks, name: "predecessors" });
    this.wide = new Rows(8, { chunks, name: "branches" });
  }

  get lists(): readonly Rows[] {
    return [this.rows, this.wide];
  }

  get length(): number {
    return this.rows.length;
  }

  push(predecessor: number, branch: number): void {
    const row = this.#row;
    for (let at = 0; at < 4; at++) row[at] = predecessor >>> (8 * at);
    row[4] = Math.min(branch, WIDE);
    if (branch >= WIDE) this.wide.append(new Uint8Array(Uint32Array.of(this.length, branch).buffer));
    this.rows.append(row);
  }

  /**
   * Returns the branch indices on the path to a state. The first one is an index among the initial states.
   *
   * @throws DiskError
   */
  path(state: number): readonly number[] {
    const branches: number[] = [];
    for (let at: number | undefined = state; at !== undefined;) {
      const { from, branch } = this.arrival(at);
      branches.push(branch);
      at = from;
    }
    return branches.reverse();
  }

  /**
   * Returns how a state was first reached: the predecessor `from` and the branch index there. For an initial state,
   * `from` is undefined.
   *
   * @throws DiskError
   */
  arrival(state: number): { readonly from: number | undefined; readonly branch: number } {
    const row = this.#row;
    this.rows.read(state, row);
    const [first = 0, second = 0, third = 0, fourth = 0, branch = 0] = row;
    const from = (first | (second << 8) | (third << 16) | (fourth << 24)) >>> 0;
    return {
      from: from === NOWHERE ? undefined : from,
      branch: branch === WIDE ? this.#wideOf(state) : branch,
    };
  }

  #wideOf(state: number): number {
    const pair = new Uint32Array(2);
    const bytes = new Uint8Array(pair.buffer);
    const later = leastEnough(0, this.wide.length, (at) => {
      this.wide.read(at, bytes);
      return (pair[0] ?? 0) > state;
    });
    this.wide.read(later - 1, bytes);
    if (pair[0] !== state) throw new Error(`internal error: no branch index for state ${state}`);
    return pair[1] ?? 0;
  }
}
