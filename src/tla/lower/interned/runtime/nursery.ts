import { heap, NODE_HEADER, WORD_COUNT } from "../../../../speed/abi/heap-layout.js";
import { branchIfDifferent, pushHashOfWords } from "../../../../speed/compiler/values/intern.js";
import type { Local } from "../../../../speed/wasm/function-builder.js";
import {
  allNamed,
  assign,
  bitAnd,
  bitOr,
  count,
  exit,
  inTurn,
  later,
  less,
  load,
  minus,
  named,
  not,
  onceInModule,
  plus,
  rare,
  register,
  repeatWhile,
  routine,
  some,
  store,
  type Word,
  when,
  wordAt,
} from "./words.js";

/*
 * An evaluation that builds many temporary values has its new nodes in a small area of this thread, the *nursery*,
 * which stays in the processor's cache. They are *young*. At its end, its result is copied to the heap, and the area is
 * empty again.
 *
 * Equal values are still equal words: a node is sought first here, and then in the heap, unless it has a young part.
 * Nodes grow from the start of the area. From its end grows a list of the addresses that must be cleared with it.
 */

const BYTES = 1 << 21;
const BUCKETS = 1 << 14;

const start = later(onceInModule((context) => context.allocate(BYTES + 4 * BUCKETS)));

/** The first free address, or 0 while the nursery is closed. */
const free = register();
const listed = register();
/** Not 0 once the room has run out. Nothing that is computed afterwards is valid. */
export const isOverfull = register();

export const isNurseryOpen = free.value;
export const isYoung = (word: Word): Word => not(bitAnd(minus(word, start), ~(BYTES - 4)));

export const openNursery = inTurn(free.set(start), listed.set(plus(start, BYTES)), isOverfull.set(0));

const clearListed = routine(() => {
  const clearNext = inTurn(store(load(listed.value), 0), listed.set(plus(listed.value, 4)));
  return inTurn(repeatWhile(less(minus(listed.value, start), BYTES), clearNext), free.set(0));
}, 0);

/** The nodes stay readable until it is opened again. */
export const closeNursery = when(isNurseryOpen, rare(clearListed()));

const list = (address: Word): Word => inTurn(listed.set(minus(listed.value, 4)), store(listed.value, address));
const lacks = (bytes: Word): Word => less(minus(listed.value, free.value), bytes);

const listIfYoung = routine(
  (entry: Local, words: Local) =>
    when(
      some(0, words, (at) => isYoung(load(wordAt(entry, at)))),
      when(lacks(4), store(entry, 0), exit()),
      list(entry),
    ),
  0,
);

/** Each new entry of a cache needs this. If one of its words is young, the first is cleared with the nursery. */
export function forgetWithYoung(entry: Word, words: number): Word {
  return when(isNurseryOpen, rare(listIfYoung(entry, words)));
}

/** Returns from the function with the node of a bucket that has these words. */
function exitIfIn(bucket: Word, address: Local, length: Local): Word {
  const linked = (from: Word): Word => inTurn(from, ({ code }) => code.atomic("i32.atomic.load"));
  return named(linked(bucket), (node) =>
    repeatWhile(
      node,
      ({ code }) =>
        code.block("none", (other) => {
          branchIfDifferent(code, node, address, length, other);
          code.get(node).op("return");
        }),
      assign(node, linked(node)),
    ),
  );
}

/** Returns the node with some words, or 0 if there is no room. */
export const internYoung = routine((address: Local, length: Local) =>
  allNamed([({ code }) => pushHashOfWords(code, address, length), free.value, 0], (hash, node, hasYoung) =>
    named(wordAt(plus(start, BYTES), bitAnd(hash, BUCKETS - 1)), (bucket) => {
      const copy = (at: Local): Word =>
        named(load(wordAt(address, at)), (word) =>
          inTurn(store(wordAt(node, at), word, NODE_HEADER), assign(hasYoung, bitOr(hasYoung, isYoung(word)))),
        );
      return inTurn(
        exitIfIn(bucket, address, length),
        when(bitOr(isOverfull.value, lacks(wordAt(NODE_HEADER + 4, length))), isOverfull.set(1), exit(0)),
        count(0, length, copy),
        when(not(hasYoung), exitIfIn(wordAt(load(heap.buckets), bitAnd(hash, load(heap.mask))), address, length)),
        store(node, load(bucket)),
        store(node, length, WORD_COUNT),
        store(bucket, node),
        list(bucket),
        free.set(plus(wordAt(node, length), NODE_HEADER)),
        node,
      );
    }),
  ),
);
