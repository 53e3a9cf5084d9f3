import { present } from "../../../core/base/present.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import type { Callee, Local } from "../../../speed/wasm/function-builder.js";
import type { Orbits } from "../../engine/orbits.js";
import { fromString, type Heap, modelValue } from "../../values/index.js";
import * as Tag from "../../values/nodes.js";
import { scalarOf } from "./constants.js";
import { keptRoutine, remembered, slotOf } from "./runtime/caches.js";
import {
  boolean,
  built,
  eachItem,
  halt,
  isNode,
  isSet,
  itemOf,
  markOf,
  push,
  pushItems,
  setSlot,
  sizeOf,
  slot,
  someItem,
  TAG_SHIFT,
  TRUE,
  TUPLE_MARK,
  tagOf,
  top,
} from "./runtime/nodes.js";
import { domainOf, order, setOf } from "./runtime/sets.js";
import {
  all,
  allNamed,
  any,
  assign,
  bitAnd,
  bitXor,
  choice,
  count,
  declare,
  differs,
  drop,
  exit,
  inPlace,
  instruction,
  inTurn,
  later,
  less,
  load,
  named,
  not,
  plus,
  rare,
  routine,
  SKIP,
  same,
  shiftRight,
  some,
  store,
  times,
  type Word,
  when,
  wordAt,
} from "./runtime/words.js";

/* Selects the representatives of engine/orbits.ts, by the hashes of engine/image-hashes.ts. */

/** The addresses of tables with a word for each token. */
interface Group {
  readonly size: number;
  readonly stringHashes: number;
  readonly modelHashes: number;
  /** For a model value that is permuted, the address of its images. Else 0. */
  readonly images: number;
}

const groups = new WeakMap<ModuleContext, Group>();
const CACHE_BITS = 15;

export function provideGroup(module: ModuleContext, orbits: Orbits, heap: Heap): void {
  const tokens = [...heap.ranks.keys()];
  const table = (words: readonly number[]): number => module.storeWords(Uint32Array.from(words));
  const models = tokens.map((token) => modelValue(heap, token));
  const imagesOf = (model: number): number => {
    const images = orbits.group.map((permutation) => permutation.imageOf(model));
    return images.every((image) => image === model) ? 0 : table(images.map((image) => scalarOf(heap, image)));
  };
  groups.set(module, {
    size: orbits.group.length,
    stringHashes: table(tokens.map((token) => orbits.hashes.hashOf(fromString(heap, token)))),
    modelHashes: table(models.map((model) => orbits.hashes.hashOf(model))),
    images: table(models.map(imagesOf)),
  });
}

const ofGroup = (member: keyof Group): Word => later((module) => present(groups.get(module))[member]);
export const groupSize = ofGroup("size");
/** The rank of an atom, times four, is in its low bits. */
const ofAtom = (table: keyof Group, atom: Word): Word => load(plus(ofGroup(table), bitAnd(atom, (1 << TAG_SHIFT) - 4)));

/** Like `pair`. */
const paired = inPlace((first: Local, second: Local) => {
  const mixed = (word: Word, shift: number): Word => named(word, (each) => bitXor(each, shiftRight(each, shift)));
  const sum = plus(plus(times(first, 0x9e37_79b1), second), 0x632b_e5ab);
  return mixed(times(mixed(times(mixed(sum, 16), 0x85eb_ca6b), 13), 0xc2b2_ae35), 16);
});

export const hasModelValues: (value: Word) => Word = routine((value: Local) => {
  const ofNode = boolean(any([hasModelValues(markOf(value)), someItem(value, (item) => hasModelValues(item))]));
  return choice(isNode(value), same(remembered([value], CACHE_BITS, ofNode), TRUE), same(tagOf(value), Tag.MODEL));
});

/** The evaluator has two code units in a word. */
const hashOfText = routine((text: Local) =>
  named(paired(paired(Tag.STRING, Tag.UNRANKED), sizeOf(text)), (hash) => {
    const unitAt = (at: Word): Word => choice(less(at, sizeOf(text)), shiftRight(itemOf(text, at), 1), 0);
    const add = (at: Local): Word =>
      assign(hash, paired(hash, plus(unitAt(times(at, 2)), times(unitAt(plus(times(at, 2), 1)), 1 << 16))));
    return inTurn(count(0, shiftRight(plus(sizeOf(text), 1), 1), add), hash);
  }),
);

const hashOf: (value: Word) => Word = routine((value: Local) =>
  named(tagOf(value), (hash) => {
    const add = (part: Word): Word => assign(hash, paired(hash, hashOf(part)));
    const ofNode = inTurn(when(not(isSet(value)), add(domainOf(value))), eachItem(value, add), hash);
    return inTurn(
      when(bitAnd(value, 1), exit(value)),
      when(same(hash, Tag.BOOLEAN), exit(choice(same(value, TRUE), Tag.TRUE, Tag.FALSE))),
      when(same(hash, Tag.STRING), exit(choice(isNode(value), hashOfText(value), ofAtom("stringHashes", value)))),
      when(same(hash, Tag.MODEL), exit(ofAtom("modelHashes", value))),
      remembered([value], CACHE_BITS, ofNode),
    );
  }),
);

/** What an item adds to the hash of the image of a set or function. Its key in a set is 0. */
function hashOfItem(key: Local, item: Local, permutation: Local): Word {
  const ofPart = (part: Word): Word => choice(hasModelValues(part), imageHash(part, permutation), hashOf(part));
  const ofEntry = choice(
    hasModelValues(key),
    choice(
      hasModelValues(item),
      paired(imageHash(key, permutation), imageHash(item, permutation)),
      paired(hashOf(item), imageHash(key, permutation)),
    ),
    paired(hashOf(key), ofPart(item)),
  );
  return choice(key, ofEntry, paired(Tag.TRUE, ofPart(item)));
}

function eachEntry(node: Local, body: (key: Local, item: Local) => Word): Word {
  return named(choice(isSet(node), 0, domainOf(node)), (keys) =>
    eachItem(node, (item, at) => named(choice(keys, itemOf(keys, at), 0), (key) => body(key, item))),
  );
}

/** The hash of the image of a value that has model values. A new set or function has mostly old items. */
const imageHash: (value: Word, permutation: Word) => Word = routine((value: Local, permutation: Local) => {
  const ofItem = (key: Local, item: Local): Word =>
    remembered([key, item, permutation], CACHE_BITS, hashOfItem(key, item, permutation));
  const ofNode = named(tagOf(value), (sum) =>
    inTurn(
      eachEntry(value, (key, item) => assign(sum, plus(sum, ofItem(key, item)))),
      sum,
    ),
  );
  return choice(isNode(value), remembered([value, permutation], CACHE_BITS, ofNode), hashOf(image(value, permutation)));
});

/** The words for rows of hashes, and the largest group that has rows. */
const ROWS = { words: 1 << 18, group: 1 << 10 };

/** Returns the address of `hashOfItem` for each permutation. A row follows its key and item. Neither is young. */
const rowOfItem = routine((key: Local, item: Local) =>
  later((module) => {
    const words = 2 + present(groups.get(module)).size;
    const bits = Math.floor(Math.log2(ROWS.words / words));
    // The last vector of a row may end in the next.
    const table = module.allocate(((4 * words) << bits) + 16);
    return named(wordAt(table, times(slotOf([key, item], bits), words)), (entry) => {
      const fill = count(0, groupSize, (by) => store(wordAt(entry, by), hashOfItem(key, item, by), 8));
      const renew = rare(fill, store(entry, key), store(entry, choice(halt.value, 0, item), 4));
      return inTurn(when(any([differs(load(entry), key), differs(load(entry, 4), item)]), renew), plus(entry, 8));
    });
  }),
);

/** Returns the address of `imageHash` of a node for each permutation. */
const rowOfNode = routine((node: Local) =>
  later((module) => {
    const vectors = Math.ceil(present(groups.get(module)).size / 4);
    const sums = module.allocate(16 * vectors);
    const addVector = (to: Local, from: Word): Word =>
      inTurn(to, from, ({ code }) => code.vectorLoad().get(to).vectorLoad().vector("i32x4.add").vectorStore());
    const add = (row: Local): Word =>
      count(0, vectors, (at) => named(plus(sums, times(at, 16)), (to) => addVector(to, plus(row, times(at, 16)))));
    return inTurn(
      named(tagOf(node), (tag) => count(0, groupSize, (by) => store(wordAt(sums, by), tag))),
      eachEntry(node, (key, item) => named(rowOfItem(key, item), add)),
      sums,
    );
  }),
);

/** Returns a row if many permutations need the hash of a value, or else 0. */
function rowIfMany(list: Local, value: Local): Word {
  return later((module) => {
    const { size } = present(groups.get(module));
    if (size > ROWS.group || isSwitchedOff("interned-hash-rows")) return 0;
    return choice(all([isNode(value), less(size, times(sizeOf(list), 4))]), rowOfNode(value), 0);
  });
}

/** Takes any permutation but the identity. */
const keptImage = keptRoutine(CACHE_BITS, (value, permutation) => {
  const of = (part: Word): Word => image(part, permutation);
  const ofModel = named(ofAtom("images", value), (row) => choice(row, load(plus(row, times(permutation, 4))), value));
  const ofSet = setOf(eachItem(value, (element) => push(of(element))));
  const ofFunction = named(of(markOf(value)), (mark) => {
    const placeOf = (at: Local): Word =>
      choice(
        isNode(mark),
        named(of(itemOf(markOf(value), at)), (key) => indexIn(mark, key)),
        at,
      );
    const fill = (start: Local): Word => eachItem(value, (item, at) => setSlot(plus(start, placeOf(at)), of(item)));
    return built(mark, (start) => inTurn(pushItems(value, 0, sizeOf(value)), when(not(halt.value), fill(start))));
  });
  return choice(hasModelValues(value), choice(isNode(value), choice(isSet(value), ofSet, ofFunction), ofModel), value);
});

export function image(given: Word, permutation: Word): Word {
  return allNamed([given, permutation], (value, by) =>
    choice(any([bitAnd(value, 1), not(by)]), value, keptImage(value, by)),
  );
}

const indexIn = routine((set: Local, key: Local) =>
  inTurn(
    eachItem(set, (element, at) => when(same(element, key), exit(at))),
    0,
  ),
);

/** True if some permutation changes the value. */
export const isMoved = routine((value: Local) =>
  all([hasModelValues(value), some(1, groupSize, (permutation) => differs(image(value, permutation), value))]),
);

/** Keeps those permutations on the stack, from an index on, whose measure is least. */
function keepLeast(base: Local, measure: (permutation: Local) => Word, compare: (a: Local, b: Local) => Word): Word {
  return allNamed([base, 0], (end, least) => {
    const consider = (permutation: Local): Word =>
      named(measure(permutation), (own) =>
        inTurn(
          when(
            any([same(end, base), all([differs(own, least), compare(own, least)])]),
            assign(end, base),
            assign(least, own),
          ),
          when(same(own, least), setSlot(end, permutation), assign(end, plus(end, 1))),
        ),
      );
    return inTurn(
      count(base, top.value, (at) => named(slot(at), consider)),
      top.set(end),
    );
  });
}

/*
 * As in `Candidates`, each value narrows a list of permutations. The lists are cosets, and few. So each is a node, and
 * what a value leaves of one is looked up.
 */

const allPermutations = routine(() => {
  const list = built(TUPLE_MARK, () => count(0, groupSize, (permutation) => push(permutation)));
  return remembered([], 0, list);
});

/** Keeps those permutations of a list that have the least measure. */
function narrowed(list: Local, measure: (permutation: Local) => Word, compare: (a: Local, b: Local) => Word): Word {
  return built(TUPLE_MARK, (start) => inTurn(pushItems(list, 0, sizeOf(list)), keepLeast(start, measure, compare)));
}

const byHashes = keptRoutine(CACHE_BITS, (list, value) => {
  const rest = named(rowIfMany(list, value), (row) =>
    narrowed(list, (by) => choice(row, load(wordAt(row, by)), imageHash(value, by)), less),
  );
  return choice(hasModelValues(value), rest, list);
});

const byImages = keptRoutine(CACHE_BITS, (list, value) => {
  const rest = narrowed(
    list,
    (by) => image(value, by),
    (a, b) => less(order(a, b), 0),
  );
  return choice(hasModelValues(value), rest, list);
});

/** Replaces some values at an address by their images. */
export const toImage = routine(
  (address: Local, length: Local, permutation: Local) =>
    count(0, length, (at) => store(wordAt(address, at), image(load(wordAt(address, at)), permutation))),
  0,
);

/** Replaces some values at an address by their least image. It follows `Candidates.least`. */
export const toLeastImage = routine((address: Local, length: Local) => {
  return named(allPermutations(), (list) => {
    const narrowBy = (narrow: typeof byHashes): Word => {
      const byValue = (value: Local): Word => when(not(bitAnd(value, 1)), assign(list, narrow(list, value)));
      const isDone = less(sizeOf(list), 2);
      return drop(some(0, length, (at) => any([isDone, inTurn(named(load(wordAt(address, at)), byValue), 0)])));
    };
    const permute = (best: Local): Word => when(best, toImage(address, length, best));
    return inTurn(narrowBy(byHashes), narrowBy(byImages), when(not(halt.value), named(itemOf(list, 0), permute)));
  });
}, 0);

/** Returns a writer of `representative(frame)`, which compares the variables with these indices in this order. */
export function internedRepresentative(order: readonly number[]): (module: ModuleContext) => Callee {
  return (module) => {
    const { defined, define } = declare(module, 1, 0);
    const trap = when(halt.value, instruction("unreachable")());
    const row = module.allocate(4 * order.length);
    const reduce = (frame: Local): Word =>
      inTurn(
        ...order.map((variable, at) => store(row + 4 * at, load(frame, 4 * variable))),
        toLeastImage(row, order.length),
        ...order.map((variable, at) => store(frame, load(row + 4 * at), 4 * variable)),
        trap,
      );
    define((frame) => (order.length === 0 ? SKIP : reduce(frame)));
    return defined;
  };
}
