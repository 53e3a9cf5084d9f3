import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { MIN_KEYED_WORDS } from "../../../speed/abi/abi.js";
import type { Nodes } from "../../../speed/abi/stored-layout.js";
import type { Machine } from "../../engine/machine.js";
import type { Orbits } from "../../engine/orbits.js";
import { type Leaf, leavesOf, mayListViews } from "../../engine/view.js";
import { sortedSetOf, tupleOf, type Value } from "../../values/index.js";
import { decode } from "./constants.js";
import { Frame, type Unit } from "./frame.js";
import { halt, nodeAt, TUPLE_MARK } from "./runtime/nodes.js";
import { all, either, inTurn, load, not, SKIP, same, store, type Word, when } from "./runtime/words.js";
import { toLeastImage } from "./symmetry.js";

/*
 * The keys of engine/identity.ts, in interned code. Two states have equal keys here just if they have equal keys in the
 * evaluator. A key is the two words before the variables. They hold the leaves of the view, or their least image. With
 * the variables `sent, x, y, log` and `VIEW <<sent, <<x, y % 2>>>>`:
 *
 *   inside the constraints    <<-1, x, y % 2>>     sent
 *   outside                   <<dropped, x, y>>    <<sent, log>>
 *
 * Variables that are empty at first, such as a set of messages, come last. They take the most values, so the first word
 * recurs, and the others mostly select the least image before these are hashed. Checkpoints hold this form.
 */

export const KEY_WORDS = 2;
/** The integers -1 and 0, as words and as values. */
const INSIDE = -1;
const ZERO = 1;

/** The leaves of a key. Those from `cut` on are in its second word. A single value needs no node. */
interface Form {
  readonly leaves: readonly Leaf[];
  readonly cut: number;
}

export class StateKeys {
  /** The words of a state. Zeros fill it up to the least size. */
  readonly words: number;
  readonly #machine: Machine;
  readonly #orbits: Orbits | undefined;
  readonly #inside: Form;
  readonly #outside: Form;

  /**
   * @param orbits defined if a key stands for its orbit
   * @param initial starts with the values of the first initial state
   */
  constructor(machine: Machine, orbits: Orbits | undefined, initial: Int32Array) {
    const { heap, evaluator, spec } = machine;
    const { view, variables, actionConstraints } = spec;
    if (orbits !== undefined && mayListViews(machine))
      throw new Unsupported("a `VIEW` that names or orders the values of its `SYMMETRY`", view?.expr.span);
    const empty = [tupleOf(heap, []), sortedSetOf(heap, [])];
    const isLate = (leaf: Leaf): boolean => typeof leaf === "number" && empty.includes(initial[leaf] as Value);
    const formOf = (leaves: readonly Leaf[]): Form => {
      const [early, late] = [leaves.filter((leaf) => !isLate(leaf)), leaves.filter(isLate)];
      return { leaves: [...early, ...late], cut: early.length && late.length ? early.length : leaves.length >> 1 };
    };
    this.#machine = machine;
    this.#orbits = orbits;
    this.#outside = formOf([...variables.keys()]);
    this.#inside = view === undefined ? this.#outside : formOf(leavesOf(evaluator, view));
    this.words = Math.max(MIN_KEYED_WORDS, KEY_WORDS + variables.length + Math.min(1, actionConstraints.length));
  }

  /** Completes the state whose variables are at an address. */
  write(unit: Unit, address: number): Word {
    const { spec, evaluator } = this.#machine;
    const frame = new Frame(unit, address, undefined);
    const state = address - 4 * KEY_WORDS;
    const storeKey = (mark: Word, { leaves, cut }: Form): Word => {
      const values = leaves.map((leaf) => (typeof leaf === "number" ? load(address + 4 * leaf) : frame.value(leaf)));
      // The words of both nodes lie in a row. Their marks are integers, which no permutation changes.
      const words = [TUPLE_MARK, mark, ...values.slice(0, cut), TUPLE_MARK, ...values.slice(cut)];
      const copy = unit.procedures.cell(words.length).address;
      const reduce = this.#orbits ? when(not(halt.value), toLeastImage(copy, words.length)) : SKIP;
      const partAt = (at: number, items: number): Word =>
        items === 1 ? load(copy + 4 * (at + 1)) : nodeAt(copy + 4 * at, items + 1);
      const key = [partAt(0, cut + 1), partAt(cut + 2, leaves.length - cut)];
      return inTurn(storeAll(copy, words), reduce, storeAll(state, key));
    };

    const hasDropped = spec.actionConstraints.length > 0;
    const dropped = hasDropped ? load(address + 4 * spec.variables.length) : ZERO;
    const used = KEY_WORDS + spec.variables.length + Number(hasDropped);
    const padding = storeAll(state + 4 * used, new Array(this.words - used).fill(ZERO));
    const ofInside = storeKey(INSIDE, this.#inside);
    if (!hasDropped && spec.constraints.length === 0) return inTurn(padding, ofInside);
    const constraints = spec.constraints.map(({ expr }) => frame.truth(evaluator.term(expr)));
    const isInside = all([same(dropped, ZERO), ...constraints]);
    return inTurn(padding, either(isInside, ofInside, storeKey(dropped, this.#outside)));
  }

  /** Like `write`, for a successor of the state whose variables are at `source`. Many steps change nothing. */
  writeAfter(source: number, unit: Unit, address: number): Word {
    const { variables, actionConstraints } = this.#machine.spec;
    const offsets = Array.from({ length: this.words }, (_, at) => 4 * (at - KEY_WORDS));
    const own = offsets.slice(KEY_WORDS, KEY_WORDS + variables.length + Math.min(1, actionConstraints.length));
    const isSame = all(own.map((at) => same(load(address + at), load(source + at))));
    const copy = offsets.filter((at) => !own.includes(at)).map((at) => store(address + at, load(source + at)));
    return either(isSame, inTurn(...copy), this.write(unit, address));
  }

  /** Returns `StateStorage.hasRightKey`. The evaluator computes the key from the rest of the state. */
  compileTest(): (state: Uint32Array, nodes: Nodes) => boolean {
    const machine = this.#machine;
    const { heap, evaluator, now } = machine;
    const tokens = [...heap.ranks.keys()];
    const constraints = machine.constraints();
    const compileKey = ({ leaves, cut }: Form) => {
      const codes = leaves.map((leaf) => (typeof leaf === "number" ? () => now[leaf] as Value : evaluator.value(leaf)));
      return (mark: Value): readonly Value[] => {
        const values = Int32Array.from(codes, (code) => code());
        this.#orbits?.least(values, values);
        return [[mark, ...values.subarray(0, cut)], [...values.subarray(cut)]].map((items) =>
          items.length === 1 ? (items[0] as Value) : tupleOf(heap, items),
        );
      };
    };
    const [ofInside, ofOutside] = [compileKey(this.#inside), compileKey(this.#outside)];
    return (state, nodes) => {
      const values = Int32Array.from(state.subarray(0, this.words), (word) => decode(heap, tokens, nodes, word));
      now.set(values.subarray(KEY_WORDS, KEY_WORDS + now.length));
      const dropped = values[KEY_WORDS + now.length] ?? ZERO;
      const isInside = dropped === ZERO && constraints.every((constraint) => constraint());
      return (isInside ? ofInside(INSIDE) : ofOutside(dropped)).every((expected, at) => values[at] === expected);
    };
  }
}

function storeAll(address: number, words: readonly Word[]): Word {
  return inTurn(...words.map((word, at) => store(address + 4 * at, word)));
}
