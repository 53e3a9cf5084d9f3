/*
 * All decision trees, and the results of actions, in one array. A node is the id of a probe, a shape, and a hash table
 * of its own with linear probing. An entry is an answer, which is compared in full, and a target. The shape has the
 * shift of the hash in its low five bits, and the number of entries above them.
 *
 * A target is 0 for none, the index of a node, or the complement of a result. A negative result is in the second word
 * of a node with the id `BOXED`.
 *
 * The nodes of a new path are adjacent, so a walk reads few cache lines. A node that grows is copied. Old copies and
 * old arrays stay valid for a walk that is in progress.
 */

export const BOXED = 0;
/** The id of a node whose answer comes from no probe. */
export const GIVEN = -1;

const SHAPE = 1;
const ENTRIES = 2;
const ONE_SLOT = 31;
const ONE_ENTRY = 32;
const FIRST_WORDS = 1 << 12;
const MAX_WORDS = 1 << 23;
/** The words before this index stay 0. */
const START = 2;

function slotOf(answer: number, shape: number): number {
  return (Math.imul(answer, 0x9e37_79b1) >>> 1) >> shape;
}

/** Returns the index of the entry for an answer or of a free one. Returns 0 if there is neither. */
function entryOf(words: Int32Array, node: number, answer: number): number {
  const shape = words[node + SHAPE] as number;
  const mask = 0x7fff_ffff >> shape;
  const first = slotOf(answer, shape);
  for (let tried = 0; tried <= mask; tried++) {
    const at = node + ENTRIES + (((first + tried) & mask) << 1);
    if (words[at] === answer || words[at + 1] === 0) return at;
  }
  return 0;
}

export function targetOf(words: Int32Array, node: number, answer: number): number {
  const at = node + ENTRIES + (slotOf(answer, words[node + SHAPE] as number) << 1);
  if (words[at] === answer) return words[at + 1] as number;
  return words[entryOf(words, node, answer) + 1] as number;
}

export class Trees {
  words = new Int32Array(FIRST_WORDS);
  #end = START;
  readonly #maxWords: number;

  constructor(maxBytes: number) {
    this.#maxWords = Math.min(MAX_WORDS, maxBytes / 4);
  }

  get isFull(): boolean {
    return this.#end > 0.9 * this.#maxWords;
  }

  clear(): void {
    this.words = new Int32Array(FIRST_WORDS);
    this.#end = START;
  }

  /** Returns the index of this many zeros. It may replace `words`. */
  allocate(count: number): number {
    const at = this.#end;
    this.#end += count;
    if (this.#end > this.words.length) {
      const larger = new Int32Array(Math.max(this.#end + FIRST_WORDS, Math.min(4 * this.words.length, this.#maxWords)));
      larger.set(this.words.subarray(0, at));
      this.words = larger;
    }
    return at;
  }

  /**
   * Adds a path to a tree, unless the tree has other probes on the way. Returns the root, which may be new.
   *
   * @param path pairs of an id and an answer, in the first `length` numbers
   */
  add(root: number, path: readonly number[], length: number, result: number): number {
    if (root === 0) return this.#chain(path, 0, length, result);
    let link = 0;
    for (let node = root, at = 0; at < length && node > 0 && this.words[node] === path[at]; at += 2) {
      const answer = path[at + 1] as number;
      const next = entryOf(this.words, node, answer) + 1;
      if (this.words[next] === 0) {
        const target = this.#chain(path, at + 2, length, result);
        const roomy = this.#withRoom(node);
        this.#put(roomy, answer, target);
        if (link === 0) return roomy;
        this.words[link] = roomy;
        break;
      }
      link = next;
      node = this.words[next] as number;
    }
    return root;
  }

  #chain(path: readonly number[], start: number, end: number, result: number): number {
    let target = ~result;
    if (result < 0) {
      target = this.allocate(2);
      this.words[target + 1] = result;
    }
    for (let at = end - 2; at >= start; at -= 2) {
      const node = this.allocate(ENTRIES + 2);
      const { words } = this;
      words[node] = path[at] as number;
      words[node + SHAPE] = ONE_ENTRY + ONE_SLOT;
      words[node + ENTRIES] = path[at + 1] as number;
      words[node + ENTRIES + 1] = target;
      target = node;
    }
    return target;
  }

  #put(node: number, answer: number, target: number): void {
    const { words } = this;
    const at = entryOf(words, node, answer);
    words[at] = answer;
    words[at + 1] = target;
    words[node + SHAPE] = (words[node + SHAPE] as number) + ONE_ENTRY;
  }

  #withRoom(node: number): number {
    const shape = this.words[node + SHAPE] as number;
    const slots = (0x7fff_ffff >> shape) + 1;
    if (shape >> 5 < slots >> 1) return node;
    // A collision costs a mispredicted branch, so a node is at most half full.
    const growth = slots === 1 ? 2 : 1;
    const larger = this.allocate(ENTRIES + ((2 * slots) << growth));
    const { words } = this;
    words[larger] = words[node] as number;
    words[larger + SHAPE] = (shape & ONE_SLOT) - growth;
    for (let at = node + ENTRIES; at < node + ENTRIES + 2 * slots; at += 2)
      if (words[at + 1] !== 0) this.#put(larger, words[at] as number, words[at + 1] as number);
    return larger;
  }
}
