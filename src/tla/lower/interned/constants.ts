import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Nodes } from "../../../speed/abi/stored-layout.js";
import type { WordValue } from "../../../speed/abi/value-tree.js";
import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import type { Local } from "../../../speed/wasm/function-builder.js";
import {
  domainOf,
  elementsOf,
  fromBoolean,
  fromString,
  functionOf,
  type Heap,
  isStorable,
  modelValue,
  sortedSetOf,
  textFrom,
  textOf,
  tupleLength,
  tupleOf,
  type Value,
  valuesOf,
} from "../../values/index.js";
import * as Tag from "../../values/nodes.js";
import {
  atomOf,
  built,
  FALSE,
  finish,
  isNode,
  nothing,
  push,
  SET_MARK,
  STRING_MARK,
  TAG_SHIFT,
  TRUE,
  TUPLE_MARK,
  top,
} from "./runtime/nodes.js";
import { unitsOf } from "./runtime/strings.js";
import {
  assign,
  call,
  choice,
  count,
  declare,
  inTurn,
  lessUnsigned,
  load,
  named,
  not,
  plus,
  rare,
  register,
  repeatWhile,
  routine,
  SKIP,
  store,
  type Word,
  when,
  wordAt,
} from "./runtime/words.js";

/*
 * Converts between the values of the evaluator and those of interned code. A module describes each constant node by a
 * record: a cell for the node, its length, and its words. There, the address of another record stands for its node.
 */

const isLoaded = register();

export function resolved(word: Word): Word {
  return named(word, (each) => choice(isNode(each), load(each), each));
}

const loadRecords = routine((record: Local, end: Local) => {
  const pushWords = count(0, load(record, 4), (at) => push(resolved(load(wordAt(record, at), 8))));
  return repeatWhile(
    lessUnsigned(record, end),
    named(top.value, (base) => inTurn(pushWords, store(record, finish(base)))),
    assign(record, wordAt(record, plus(load(record, 4), 2))),
  );
}, 0);

export class Constants {
  readonly #records = new Map<Value, number>();
  readonly #loader: ReturnType<typeof declare>;

  constructor(
    private readonly heap: Heap,
    private readonly context: ModuleContext,
  ) {
    this.#loader = declare(context, 0, 0);
    this.#loader.define(() => nothing.set(built(TUPLE_MARK, () => SKIP)));
  }

  /** Interns the constants, at the first call. Until then, a checkpoint may replace the heap. */
  get loading(): Word {
    return when(not(isLoaded.value), rare(call(this.#loader.defined), isLoaded.set(1)));
  }

  of(value: Value): Word {
    const word = present(this.describe([value])[0]);
    return word & 3 ? word : load(word);
  }

  /** Returns the words from which `resolved` gets these values. */
  describe(values: Iterable<Value>): Uint32Array {
    const { heap, context } = this;
    const start = context.end;
    const words: number[] = [];
    const record = (node: readonly number[]): number => {
      const address = start + 4 * words.length;
      words.push(0, node.length);
      for (const word of node) words.push(word);
      return address;
    };
    const described = Uint32Array.from(values, encoder(heap, this.#records, record));
    if (words.length > 0) {
      context.storeWords(Uint32Array.from(words));
      this.#loader.define(() => loadRecords(start, start + 4 * words.length));
    }
    return described;
  }
}

/**
 * Returns a function from a value to its word. It throws `Unsupported` if there is none.
 *
 * @param known the words of the sets and functions so far
 * @param wordOfNode receives the mark and the items of any other
 */
export function encoder(heap: Heap, known: Map<Value, number>, wordOfNode: (node: readonly number[]) => number) {
  const wordOf = (value: Value): number => {
    if (!isStorable(heap, value)) throw new Unsupported("an infinite set or function as a value", undefined);
    const tag = heap.header(value) & Tag.TAG;
    const scalar = scalarIfAny(heap, value);
    if (scalar !== undefined) return scalar;
    return known.getOrInsertComputed(value, () => {
      if (tag === Tag.STRING) return wordOfNode([STRING_MARK, ...unitsOf(textOf(heap, value))]);
      const isTuple = tupleLength(heap, value) >= 0;
      const mark = tag === Tag.SET ? SET_MARK : isTuple ? TUPLE_MARK : wordOf(domainOf(heap, value));
      return wordOfNode([mark, ...(tag === Tag.SET ? elementsOf(heap, value) : valuesOf(heap, value)).map(wordOf)]);
    });
  };
  return wordOf;
}

/** Returns the word of a value, unless that is a node. */
export function scalarIfAny(heap: Heap, value: Value): number | undefined {
  const tag = heap.header(value) & Tag.TAG;
  const isComputed = tag === Tag.STRING && rankOf(heap, value) === Tag.UNRANKED;
  return tag < Tag.FUNCTION && !isComputed ? scalarOf(heap, value) : undefined;
}

export function scalarOf(heap: Heap, value: Value): number {
  if (value & 1) return value;
  if (value <= Tag.TRUE) return value === Tag.TRUE ? TRUE : FALSE;
  const header = heap.header(value);
  if (header === Tag.INTEGER) throw new Unsupported("a number of more than 31 bits", undefined);
  if (header >>> Tag.TYPE_SHIFT !== 0) throw new Unsupported("a model value with a type, like `P_1`", undefined);
  const rank = rankOf(heap, value);
  if (rank === Tag.UNRANKED) throw new Unsupported("a computed model value", undefined);
  return atomOf(header & Tag.TAG, rank);
}

function rankOf(heap: Heap, token: Value): number {
  return heap.word(Tag.nodeAt(token) + Tag.BODY);
}

/**
 * @param tokens the keys of `Heap.ranks`
 * @param known the values of some nodes. With it, a part that a value has many times is decoded once.
 */
export function decode(
  heap: Heap,
  tokens: readonly string[],
  nodes: Pick<Nodes, "words">,
  word: number,
  known?: Map<number, Value>,
): Value {
  if (word & 1) return word | 0;
  if (word === FALSE || word === TRUE) return fromBoolean(word === TRUE);
  if (word & 2) {
    const text = present(tokens[(word & ((1 << TAG_SHIFT) - 1)) >>> 2]);
    return word >>> TAG_SHIFT === Tag.MODEL ? modelValue(heap, text) : fromString(heap, text);
  }
  const [mark = 0, ...items] = nodes.words(word >>> 2);
  if (mark === STRING_MARK)
    return fromString(
      heap,
      textFrom(items.length, (at) => (items[at] ?? 0) >> 1),
    );
  const partOf = (item: number): Value => decode(heap, tokens, nodes, item, known);
  const values = items.map((item) =>
    known === undefined || item & 1 ? partOf(item) : known.getOrInsertComputed(item, () => partOf(item)),
  );
  if (mark === SET_MARK) return sortedSetOf(heap, values);
  return mark === TUPLE_MARK ? tupleOf(heap, values) : functionOf(heap, partOf(mark), values);
}

export function describeWord(word: number, nodes: Nodes): WordValue {
  const tag = word >>> TAG_SHIFT;
  if (word & 1) return word >> 1;
  if (word & 2) return tag === Tag.MODEL ? "token" : tag === Tag.STRING ? "string" : "atom";
  const node = nodes.words(word >>> 2);
  const [mark, items] = [node[0] ?? 0, node.subarray(1)];
  if (mark === STRING_MARK) return "string";
  if (mark === SET_MARK || mark === TUPLE_MARK) return { kind: mark === SET_MARK ? "set" : "list", items };
  return { kind: "function", items, domain: mark };
}
