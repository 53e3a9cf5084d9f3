import { MIN_KEYED_WORDS } from "../../../engine/abi/abi.js";
import type { Nodes } from "../../../engine/abi/stored-layout.js";
import { Unsupported } from "../../../engine/abi/unsupported.js";
import type { Layout } from "../../../typed/compiler/layout/state-layout.js";
import type { Machine } from "../../engine/machine.js";
import type { Orbits } from "../../engine/orbits.js";
import { leavesOf, mayListViews } from "../../engine/view.js";
import type { Term } from "../../evaluate/index.js";
import { fromInteger, tupleOf, UNSET, type Value } from "../../values/index.js";
import { decode } from "./constants.js";
import { Frame, type Unit } from "./frame.js";
import { tupleOf as tupleOfWords } from "./runtime/functions.js";
import { atomOf, halt } from "./runtime/nodes.js";
import { all, either, inTurn, load, not, SKIP, same, store, type Word, when } from "./runtime/words.js";
import { toLeastImage } from "./symmetry.js";

/*
 * The keys of engine/identity.ts, in interned code. Two states have equal keys here just if they have equal keys in the
 * evaluator. A key is the first words of a state: the leaves of its view, or their least image. With the variables
 * `x, y, z, log` and `VIEW <<x, <<y, z % 2>>>>`:
 *
 *   inside the constraints    x       y                           z % 2     x  y  z  log
 *   outside                   FILLER  <<x, y, z, log, dropped>>   FILLER    x  y  z  log
 *
 * Each half of a key is a chunk, so the first 64 bits of a packed state identify it. Checkpoints hold this form.
 */

const CHUNKS = 2;
/** Differs from all values. */
const FILLER = atomOf(7, 1 << 25);
/** The word of the integer 0. */
const ZERO = 1;

export class StateKeys {
  readonly words: number;
  /** The words that follow a key: the variables, `Identity.dropped`, and zeros up to the least size. */
  readonly rest: number;
  readonly #machine: Machine;
  readonly #orbits: Orbits | undefined;
  /** Undefined without a `VIEW`. */
  readonly #leaves: readonly Term[] | undefined;

  /** @param orbits defined if a key stands for its orbit */
  constructor(machine: Machine, orbits: Orbits | undefined) {
    const { view, variables, actionConstraints } = machine.spec;
    if (orbits !== undefined && mayListViews(machine))
      throw new Unsupported("a `VIEW` that names or orders the values of its `SYMMETRY`", view?.expr.span);
    this.#machine = machine;
    this.#orbits = orbits;
    this.#leaves = view && leavesOf(machine.evaluator, view);
    this.words = Math.max(CHUNKS, (this.#leaves ?? variables).length);
    this.rest = Math.max(MIN_KEYED_WORDS - CHUNKS, variables.length + Math.min(1, actionConstraints.length));
  }

  /** The rest has no chunks: they would stay in the heap for each successor that the search discards. */
  inLayout(layout: Layout): Layout {
    const half = this.words >> 1;
    const chunks = [
      { first: 0, words: half },
      { first: half, words: this.words - half },
    ];
    return { ...layout, chunks, packed: CHUNKS + this.rest };
  }

  /** Completes the state whose variables are at an address. */
  write(unit: Unit, address: number): Word {
    const { spec, evaluator } = this.#machine;
    const frame = new Frame(unit, address, undefined);
    const key = address - 4 * this.words;
    const variables = spec.variables.map((_, at) => load(address + 4 * at));
    const dropped = spec.actionConstraints.length > 0 ? [load(address + 4 * variables.length)] : [];
    const used = variables.length + dropped.length;
    const padding = storeAll(address + 4 * used, new Array(this.rest - used).fill(ZERO));
    const storeLeast = (to: number, words: readonly Word[]): Word =>
      inTurn(storeAll(to, words), this.#orbits ? when(not(halt.value), toLeastImage(to, words.length)) : SKIP);

    const leaves = this.#leaves?.map((leaf) => frame.value(leaf)) ?? variables;
    const ofInside = inTurn(leaves.length < CHUNKS ? store(key + 4, FILLER) : SKIP, storeLeast(key, leaves));
    const tests = [
      ...dropped.map((word) => same(word, ZERO)),
      ...spec.constraints.map(({ expr }) => frame.truth(evaluator.term(expr))),
    ];
    if (tests.length === 0) return inTurn(padding, ofInside);

    const copy = unit.procedures.cell(variables.length).address;
    const whole = tupleOfWords([...variables.map((_, at) => load(copy + 4 * at)), dropped[0] ?? ZERO]);
    const ofOutside = inTurn(storeLeast(copy, variables), storeAll(key, this.#marked<Word>(whole, FILLER)));
    return inTurn(padding, either(all(tests), ofInside, ofOutside));
  }

  /** Returns `StateStorage.hasRightKey`. The evaluator computes the key from the rest of the packed state. */
  compileTest(): (packed: Uint32Array, nodes: Nodes) => boolean {
    const machine = this.#machine;
    const { heap, spec, evaluator, now } = machine;
    const tokens = [...heap.ranks.keys()];
    const constraints = machine.constraints();
    const leaves = this.#leaves?.map((leaf) => evaluator.value(leaf));
    const least = (values: Int32Array): Value[] => [...(this.#orbits?.least(values, values) ?? values)];
    return (packed, nodes) => {
      const decoded = (word: number): Value => (word === FILLER ? UNSET : decode(heap, tokens, nodes, word));
      const key = [...packed.subarray(0, CHUNKS)].flatMap((chunk) => [...nodes.words(chunk)].map(decoded));
      const rest = [...packed.subarray(CHUNKS, CHUNKS + this.rest)].map(decoded);
      const dropped = rest[spec.variables.length] ?? fromInteger(heap, 0);
      const values = Int32Array.from(rest.slice(0, spec.variables.length));
      now.set(values);
      const isInside = dropped === fromInteger(heap, 0) && constraints.every((constraint) => constraint());
      const expected = isInside
        ? least(leaves ? Int32Array.from(leaves, (leaf) => leaf()) : values)
        : this.#marked(tupleOf(heap, [...least(values), dropped]), UNSET);
      return key.every((value, at) => value === (expected[at] ?? UNSET));
    };
  }

  /** The key of a state outside the constraints, which must not hide one inside. */
  #marked<T>(whole: T, filler: T): readonly T[] {
    return Array.from({ length: this.words }, (_, at) => (at === 1 ? whole : filler));
  }
}

function storeAll(address: number, words: readonly Word[]): Word {
  return inTurn(...words.map((word, at) => store(address + 4 * at, word)));
}
