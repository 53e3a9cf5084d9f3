import { isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Value } from "../values/index.js";
import type { Memo } from "./memo.js";
import type { Site } from "./site.js";
import { GIVEN, targetOf } from "./trees.js";

/*
 * Many actions are disabled by the same reads with the same answers: `pc[p]` is "idle", or `messages[m]` is 0. The
 * sites that had no successor on one path form a group, and their leaves lead to it. If one of them reaches that leaf,
 * all are skipped in this state.
 *
 * A site is a whole action, or has one input, such as the body of `\E m \in DOMAIN messages`. It has a bit among those
 * of its kind. A group is a 0, which makes it an empty list of branches, and a linked list of cells. A cell is the
 * index of a word, its bits, and the next cell.
 */

/** Longer paths are rarely shared. */
const MAX_STEPS = 6;

/** A direct-mapped row is the value of an input, the number of a state, and the bits. */
const ROW_BITS = 8;
const ROW_WORDS = 32;
const MAX_BITS = 32 * (ROW_WORDS - 2);
const MAX_STATE = 2 ** 30;

export class SharedGuards {
  readonly #memo: Memo;
  readonly #isOff = isSwitchedOff("shared-guards");
  #actions = new Int32Array(0);
  readonly #rows = new Int32Array(ROW_WORDS << ROW_BITS);
  #state = 1;
  /** The number of bits in a row. */
  #bits = 0;
  /** A tree that leads from the length and the numbers of a path to its group. */
  #root = 0;
  readonly #key: number[] = [];

  constructor(memo: Memo) {
    this.#memo = memo;
    memo.onClear = () => {
      this.#root = 0;
    };
  }

  /** Has to be called before the actions run in a state. */
  beginState(actions: number): void {
    if (32 * this.#actions.length <= actions) this.#actions = new Int32Array((actions >> 5) + 1);
    const mask = this.#actions;
    for (let word = 0; word < mask.length; word++) mask[word] = 0;
    if (++this.#state < MAX_STATE) return;
    this.#state = 1;
    this.#rows.fill(0);
  }

  /** Returns the first action from an index on that may be enabled, or the number of actions. */
  nextAction(from: number): number {
    const mask = this.#actions;
    let word = from >> 5;
    let open = ~(mask[word] as number) & (-1 << from);
    while (open === 0) open = ~(mask[++word] as number);
    return 32 * word + 31 - Math.clz32(open & -open);
  }

  /** True if the site with this bit has no successor for the value of its input. */
  isDisabled(bit: number, input: Value): boolean {
    const rows = this.#rows;
    const row = rowOf(input);
    if (((rows[row + 2 + (bit >> 5)] as number) & (1 << bit)) === 0) return false;
    return rows[row] === input && rows[row + 1] === this.#state;
  }

  /** Disables the group that a site has reached. */
  disable({ input }: Site, group: number): void {
    const { words } = this.#memo.trees;
    const mask = input === undefined ? this.#actions : this.#rows;
    const start = input === undefined ? 0 : this.#takeRow(input.value) + 2;
    for (let cell = group + 1; cell !== 0; cell = words[cell + 2] as number) {
      const at = start + (words[cell] as number);
      mask[at] = (mask[at] as number) | (words[cell + 1] as number);
    }
  }

  #takeRow(input: Value): number {
    const rows = this.#rows;
    const row = rowOf(input);
    if (rows[row] === input && rows[row + 1] === this.#state) return row;
    rows[row] = input;
    rows[row + 1] = this.#state;
    for (let word = 0; 32 * word < this.#bits; word++) rows[row + 2 + word] = 0;
    return row;
  }

  /** Adds a site to the group of `Memo.path`, and returns the group. Returns 0 if there is none. */
  join(site: Site): number {
    const { trees, pathLength } = this.#memo;
    if (this.#isOff || pathLength > 2 * MAX_STEPS) return 0;
    if (site.bit < 0 && site.input !== undefined && this.#bits < MAX_BITS) site.bit = this.#bits++;
    const { bit } = site;
    if (bit < 0) return 0;
    const group = this.#groupOfPath();
    let cell = group + 1;
    while (trees.words[cell + 1] !== 0 && trees.words[cell] !== bit >> 5) {
      const next = trees.words[cell + 2] || trees.allocate(3);
      trees.words[cell + 2] = next;
      cell = next;
    }
    trees.words[cell] = bit >> 5;
    trees.words[cell + 1] = (trees.words[cell + 1] as number) | (1 << bit);
    return group;
  }

  #groupOfPath(): number {
    const { trees, path, pathLength } = this.#memo;
    const key = this.#key;
    let node = this.#root;
    for (let at = 0; at <= pathLength; at++) {
      const number = at === 0 ? pathLength : (path[at - 1] as number);
      key[2 * at] = GIVEN;
      key[2 * at + 1] = number;
      if (node !== 0) node = targetOf(trees.words, node, number);
    }
    if (node !== 0) return ~node;
    const group = trees.allocate(4);
    this.#root = trees.add(this.#root, key, 2 * pathLength + 2, group);
    return group;
  }
}

function rowOf(input: Value): number {
  return (Math.imul(input, 0x9e37_79b1) >>> (32 - ROW_BITS)) * ROW_WORDS;
}
