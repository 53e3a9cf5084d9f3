import { isSwitchedOff } from "../../../../core/base/shortcuts.js";
import { NODE_HEADER } from "../../../../speed/abi/heap-layout.js";
import type { Local } from "../../../../speed/wasm/function-builder.js";
import { slotOf } from "./caches.js";
import { failed, isFunction, isNode, itemOf, markOf, sizeOf, smallInteger, TUPLE_MARK } from "./nodes.js";
import { forgetWithYoung } from "./nursery.js";
import { precedes } from "./sets.js";
import {
  all,
  allNamed,
  assign,
  bitAnd,
  count,
  either,
  exit,
  inTurn,
  later,
  less,
  lessUnsigned,
  load,
  minus,
  mostly,
  named,
  not,
  onceInModule,
  plus,
  repeatWhile,
  rotateRight,
  routine,
  same,
  shiftLeft,
  shiftRight,
  store,
  type Word,
  when,
  wordAt,
} from "./words.js";

/*
 * Finds the value of a function at a key.
 *
 * A function is a *row* if its keys are consecutive integers or atoms, like `1..3`, `0..2` or `{n1, n2, n3}`. The words
 * of such integers differ by 2, and those of atoms by 4. So the index of a key is its distance from the first, rotated
 * by 1 or 2 bits. That of any other word is beyond the row. Each place in the code has a *note* of the last row that it
 * has met. A function with another domain replaces the note, or is searched.
 */

/** The offsets in a note. */
const NOTE = { mark: 0, firstKey: 4, rotation: 8, bytes: 12 };

/** Up to this number of keys, a scan is faster than a binary search. */
const MAX_SCANNED_KEYS = 128;

const rotationOf = (key: Word): Word => minus(2, bitAnd(key, 1));

/** Returns the index in a set from which a scan soon meets an element. */
const startOfScan = routine((keys: Local, key: Local) =>
  allNamed([0, sizeOf(keys)], (low, high) => {
    const halve = named(shiftRight(plus(low, high), 1), (middle) =>
      either(precedes(key, itemOf(keys, middle)), assign(high, middle), assign(low, middle)),
    );
    return inTurn(repeatWhile(less(MAX_SCANNED_KEYS, minus(high, low)), halve), low);
  }),
);

/** A key mostly has the index at which it was last found, in any function. */
const HINT_BITS = 10;
const hints = later(onceInModule((context) => context.allocate(4 << HINT_BITS)));
const hintOf = (key: Local): Word => wordAt(hints, slotOf([key], HINT_BITS));

/** Runs `found` with the index of a key in a function, and goes on if there is none. */
function findKey(f: Local, key: Local, found: (index: Local) => Word): Word {
  const inTuple = named(rotateRight(minus(key, smallInteger(1)), 1), (at) =>
    when(lessUnsigned(at, sizeOf(f)), found(at)),
  );
  const inDomain = (keys: Local, hint: Local): Word =>
    inTurn(
      named(load(hint), (at) => when(all([lessUnsigned(at, sizeOf(f)), same(itemOf(keys, at), key)]), found(at))),
      allNamed([0, sizeOf(keys)], (start, end) =>
        inTurn(
          when(
            less(MAX_SCANNED_KEYS, end),
            assign(start, startOfScan(keys, key)),
            when(less(plus(start, MAX_SCANNED_KEYS), end), assign(end, plus(start, MAX_SCANNED_KEYS))),
          ),
          count(start, end, (at) => when(same(itemOf(keys, at), key), store(hint, at), found(at))),
        ),
      ),
    );
  return named(markOf(f), (keys) =>
    either(
      same(keys, TUPLE_MARK),
      inTuple,
      named(hintOf(key), (hint) => inDomain(keys, hint)),
    ),
  );
}

/** Returns the index of a key in a function, or -1. */
export const indexOfKey = routine((f: Local, key: Local) => inTurn(findKey(f, key, exit), -1));

/** Takes a function. The keys between two of one kind are of that kind, because they are sorted. */
function noteIfRow(f: Local, note: Local): Word {
  const keep = (first: Word): Word =>
    inTurn(
      store(note, markOf(f), NOTE.mark),
      store(note, first, NOTE.firstKey),
      store(note, rotationOf(first), NOTE.rotation),
      forgetWithYoung(note, 1),
    );
  const ofDomain = allNamed([itemOf(markOf(f), 0), minus(sizeOf(f), 1)], (first, last) => {
    const isRow = same(itemOf(markOf(f), last), plus(first, shiftLeft(last, rotationOf(first))));
    return when(all([not(isNode(first)), isRow]), keep(first));
  });
  return either(same(markOf(f), TUPLE_MARK), keep(smallInteger(1)), ofDomain);
}

/** Like `findKey`, for any value. */
function findAndNote(f: Local, key: Local, note: Local, found: (index: Local) => Word): Word {
  return when(isFunction(f), when(not(isNode(key)), noteIfRow(f, note)), findKey(f, key, found));
}

const indexAndNote = routine((f: Local, key: Local, note: Local) => inTurn(findAndNote(f, key, note, exit), -1));

const applyAndNote = routine((f: Local, key: Local, note: Local) =>
  inTurn(
    findAndNote(f, key, note, (at) => exit(itemOf(f, at))),
    failed,
  ),
);

const isOff = onceInModule(() => isSwitchedOff("interned-rows"));

function inRow(f: Local, key: Local, found: (at: Local) => Word, search: typeof indexAndNote): Word {
  return later((context) => {
    const note = context.allocate(NOTE.bytes);
    if (isOff(context)) return search(f, key, note);
    return named(rotateRight(minus(key, load(note + NOTE.firstKey)), load(note + NOTE.rotation)), (at) =>
      mostly(
        [isNode(f), same(markOf(f), load(note + NOTE.mark)), lessUnsigned(at, sizeOf(f))],
        found(at),
        search(f, key, note),
      ),
    );
  });
}

/** `f[key]` */
export function apply(whole: Word, given: Word): Word {
  return allNamed([whole, given], (f, key) => inRow(f, key, (at) => itemOf(f, at), applyAndNote));
}

/** Returns the index of a key, or -1 if there is none or `f` is no function. */
export function placeOfKey(f: Local, key: Local): Word {
  return inRow(f, key, (at) => at, indexAndNote);
}

/* A field has a table for all its uses. An entry has a domain, and the offset of the field in its records. */

const FIELD_TABLE_BYTES = 1 << 10;
const fieldTables = onceInModule(() => new Map<string, number>());

const entryOf = (record: Local): Word => bitAnd(markOf(record), FIELD_TABLE_BYTES - 8);

const fieldAndNote = routine((f: Local, key: Local, table: Local) => {
  const keep = (at: Local): Word =>
    named(plus(table, entryOf(f)), (entry) =>
      inTurn(store(entry, markOf(f)), store(entry, shiftLeft(at, 2), 4), forgetWithYoung(entry, 1)),
    );
  const found = (at: Local): Word => inTurn(when(isNode(markOf(f)), keep(at)), exit(itemOf(f, at)));
  return inTurn(when(isFunction(f), findKey(f, key, found)), failed);
});

/** `record.name`. `key` is the value of that name. */
export function fieldOf(record: Word, name: string, key: Word): Word {
  return later((context) => {
    const table = fieldTables(context).getOrInsertComputed(name, () => context.allocate(FIELD_TABLE_BYTES));
    return named(record, (f) => {
      const noted = load(plus(f, load(entryOf(f), table + 4)), NODE_HEADER + 4);
      const search = fieldAndNote(f, key, table);
      return isOff(context) ? search : mostly([isNode(f), same(markOf(f), load(entryOf(f), table))], noted, search);
    });
  });
}
