import { present } from "../../../base/present.js";
import type { ModuleContext } from "../../../typed/compiler/context/module-context.js";
import type { Callee, Local } from "../../../wasm/function-builder.js";
import type { Orbits } from "../../engine/orbits.js";
import { fromString, type Heap, modelValue } from "../../values/index.js";
import * as Tag from "../../values/nodes.js";
import { scalarOf } from "./constants.js";
import { remembered } from "./runtime/caches.js";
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
  routine,
  SKIP,
  same,
  shiftRight,
  some,
  store,
  times,
  type Word,
  when,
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

/** The hash of the image of a value that has model values. */
const imageHash: (value: Word, permutation: Word) => Word = routine((value: Local, permutation: Local) => {
  const ofPart = (part: Word): Word => choice(hasModelValues(part), imageHash(part, permutation), hashOf(part));
  const ofEntry = (key: Word, part: Word): Word =>
    choice(
      hasModelValues(key),
      choice(
        hasModelValues(part),
        paired(imageHash(key, permutation), imageHash(part, permutation)),
        paired(hashOf(part), imageHash(key, permutation)),
      ),
      paired(hashOf(key), ofPart(part)),
    );
  const ofNode = allNamed([tagOf(value), choice(isSet(value), 0, domainOf(value))], (sum, keys) =>
    inTurn(
      eachItem(value, (item, at) =>
        assign(sum, plus(sum, choice(keys, ofEntry(itemOf(keys, at), item), paired(Tag.TRUE, ofPart(item))))),
      ),
      sum,
    ),
  );
  const inputs = [value, permutation];
  return choice(isNode(value), remembered(inputs, CACHE_BITS + 1, ofNode), hashOf(image(value, permutation)));
});

const image: (value: Word, permutation: Word) => Word = routine((value: Local, permutation: Local) => {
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
  return inTurn(
    when(any([not(permutation), not(hasModelValues(value))]), exit(value)),
    choice(
      isNode(value),
      remembered([value, permutation], CACHE_BITS, choice(isSet(value), ofSet, ofFunction)),
      ofModel,
    ),
  );
});

const indexIn = routine((set: Local, key: Local) =>
  inTurn(
    eachItem(set, (element, at) => when(same(element, key), exit(at))),
    0,
  ),
);

/** True if some permutation changes the value. */
export const isMoved = routine((value: Local) =>
  all([hasModelValues(value), some(1, ofGroup("size"), (permutation) => differs(image(value, permutation), value))]),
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
  const list = built(TUPLE_MARK, () => count(0, ofGroup("size"), (permutation) => push(permutation)));
  return remembered([], 0, list);
});

/** Returns a routine that keeps those permutations of a list under which a value has the least measure. */
function narrowing(measure: typeof image, compare: (a: Local, b: Local) => Word) {
  return routine((list: Local, value: Local) => {
    const rest = built(TUPLE_MARK, (start) =>
      inTurn(
        pushItems(list, 0, sizeOf(list)),
        keepLeast(start, (permutation) => measure(value, permutation), compare),
      ),
    );
    return remembered([list, value], CACHE_BITS, choice(hasModelValues(value), rest, list));
  });
}

const byHashes = narrowing(imageHash, less);
const byImages = narrowing(image, (a, b) => less(order(a, b), 0));

/** Replaces some values at an address by their least image. It follows `Candidates.least`. */
export const toLeastImage = routine((address: Local, length: Local) => {
  const addressOf = (at: Local): Word => plus(address, times(at, 4));
  return named(allPermutations(), (list) => {
    const narrowBy = (narrow: typeof byHashes): Word =>
      drop(
        some(0, length, (at) =>
          any([less(sizeOf(list), 2), inTurn(assign(list, narrow(list, load(addressOf(at)))), 0)]),
        ),
      );
    const permute = (best: Local): Word =>
      count(0, length, (at) => store(addressOf(at), image(load(addressOf(at)), best)));
    return inTurn(narrowBy(byHashes), narrowBy(byImages), when(not(halt.value), named(itemOf(list, 0), permute)));
  });
}, 0);

/** Returns a writer of `representative(frame)`, for states of this many variables. */
export function internedRepresentative(variables: number): (module: ModuleContext) => Callee {
  return (module) => {
    const { defined, define } = declare(module, 1, 0);
    const trap = when(halt.value, instruction("unreachable")());
    define((frame) => (variables === 0 ? SKIP : inTurn(toLeastImage(frame, variables), trap)));
    return defined;
  };
}
