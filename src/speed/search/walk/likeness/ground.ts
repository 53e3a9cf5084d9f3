import { type Draw, PLAIN_DRAW } from "../../../../core/contracts/draws.js";
import type { StateStorage } from "../../../abi/abi.js";
import { type Nodes, noNodes } from "../../../abi/stored-layout.js";
import { combine, type Tree, type TreeReader } from "../../../abi/value-tree.js";
import type { CompiledWalker } from "../compiled-walker.js";

/** A state of a run, and the draw with which it is expanded. The first has no words, and precedes the initial state. */
export interface Stop {
  readonly words: Uint32Array | undefined;
  readonly draw: Draw;
}

/** So many iterations of loops cost about as much as a successor. */
export const ITERATIONS_PER_WORK = 1024;

/** Expands packed states in any order, and reads their variables. All stay valid until `clear`. */
export class Ground {
  /** Counts expansions, successors and long loops. */
  work = 0;
  /** The words of a packed state. */
  readonly width: number;
  /** For the state of `read`, a hash of each variable. */
  readonly ids: Int32Array;
  readonly #nodes: Nodes;
  /** The state of `read`, unpacked. */
  readonly #whole: Uint32Array;
  #readers: readonly TreeReader[] = [];

  /** @param hasStepClaims true if a step can fail although it leads to a known state */
  constructor(
    readonly walker: CompiledWalker,
    readonly storage: StateStorage,
    readonly hasStepClaims: boolean,
  ) {
    this.width = walker.code.plan.state / 4;
    this.ids = new Int32Array(storage.layout.variables.length);
    this.#nodes = { ...noNodes, words: (node) => walker.viewOfNode(node) };
    this.#whole = new Uint32Array(storage.layout.words + 1);
  }

  /** Is 0 until the first `read`, which has to be of an initial state. */
  get variables(): number {
    return this.#readers.length;
  }

  clear(): void {
    this.walker.restart();
    this.walker.collectGarbage();
    this.#readers = [];
  }

  /** Returns the number of branches. An error or a deadlock is then in `walker.violations`. */
  expand({ words, draw }: Stop): number {
    const { walker } = this;
    const { draws } = walker;
    if (walker.violations.length > 0) walker.violations = [];
    draws.set(draw);
    let branches = walker.expandAt(words);
    // A sample of a wide choice may have missed the only successor.
    while (branches === 0 && draws.cuts > 0 && walker.violations.length === 0) {
      draws.beginRound(draws.round + 1);
      branches = walker.expandAt(words);
    }
    const mayBeStuck = words !== undefined && (branches === 0 || walker.hasCrashes);
    if (mayBeStuck && walker.violations.length === 0) walker.checkDeadlock();
    this.work += 1 + branches + walker.takeIterations() / ITERATIONS_PER_WORK;
    return branches;
  }

  /** Prepares `ids` and `treeOf` for a packed state. */
  read(words: Uint32Array): void {
    const { chunks, packed, words: size, variables } = this.storage.layout;
    const whole = this.#whole;
    for (let at = 0; at < chunks.length; at++) whole.set(this.#nodes.words(words[at] as number), chunks[at]?.[0]);
    for (let at = chunks.length; at < packed; at++) whole[size - packed + at] = words[at] as number;
    if (this.#readers.length === 0) this.#readers = this.storage.trees(this.#nodes, whole);
    for (let at = 0; at < variables.length; at++) {
      const { bit, form } = variables[at] as (typeof variables)[number];
      this.ids[at] = hashOfBits(whole, bit, bit + form.width);
    }
  }

  treeOf(variable: number): Tree {
    return (this.#readers[variable] as TreeReader)(this.#whole);
  }

  valuesOf(words: Uint32Array): ReturnType<StateStorage["values"]> {
    return this.storage.values(words, this.#nodes);
  }
}

/** Differs for any two values within one word. */
function hashOfBits(words: Uint32Array, start: number, end: number): number {
  let hash = 0;
  for (let bit = start; bit < end; bit = (bit | 31) + 1) {
    const part = ((words[bit >>> 5] as number) >>> (bit & 31)) & (-1 >>> Math.max(0, 32 - (end - bit)));
    hash = bit === start ? part : combine(hash, part);
  }
  return hash;
}

/** Returns 32 bits. Two salts give nearly independent hashes. */
export function hashOfState(words: Uint32Array, salt: number): number {
  let hash = salt;
  for (let at = 0; at < words.length; at++) hash = combine(hash, words[at] as number);
  return hash;
}

/** Returns 52 bits. */
export function keyOfState(words: Uint32Array): number {
  return hashOfState(words, 1) * 2 ** 20 + (hashOfState(words, 2) >>> 12);
}

export function drawAt(seed: number, position: number): Draw {
  return { ...PLAIN_DRAW, seed, position };
}
