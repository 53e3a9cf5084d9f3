import { isForced, isSwitchedOff } from "../../../../core/base/shortcuts.js";
import type { Local } from "../../../../speed/wasm/function-builder.js";
import { addedWords, built, eachItem, failed, halt, markOf, nothing, push } from "./nodes.js";
import { closeNursery, isNurseryOpen, isOverfull, isYoung, openNursery } from "./nursery.js";
import {
  all,
  bitAnd,
  choice,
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
  routine,
  same,
  store,
  type Word,
  when,
  write,
} from "./words.js";

/*
 * Decides which evaluations use the nursery. That loses the kept results with young parts, so it is for those that keep
 * building new values. Each procedure has a *debt*: the words that it has added to the heap, less an allowance for each
 * call that adds any. One whose values recur stops adding, and so stays out of debt.
 */

const ALLOWANCE = 128;
const MAX_DEBT = 1 << 16;
/** An evaluation that is too large for the nursery runs again. Its procedure then stays outside for this many words. */
const CREDIT = 1 << 24;
/** In place of `addedWords`: the evaluation has opened the nursery. */
const IS_OWNER = -1;

/** Copies a value to the heap. The link of a young node is young or 0, until it holds the copy. */
const promoted: (value: Word) => Word = routine((value: Local) => {
  const copy = built(promoted(markOf(value)), () => eachItem(value, (item) => push(promoted(item))));
  return inTurn(
    when(not(isYoung(value)), exit(value)),
    when(isYoung(load(value)), store(value, 0)),
    when(not(load(value)), store(value, copy)),
    load(value),
  );
});

const charge = routine(
  (debt: Local, words: Local) =>
    named(minus(plus(load(debt), words), ALLOWANCE), (sum) =>
      when(choice(less(words, ALLOWANCE), less(0, sum), 1), store(debt, sum)),
    ),
  0,
);

const maxDebt = later(onceInModule(() => (isForced("nursery") ? -1 : MAX_DEBT)));
const wordsSoFar = bitAnd(addedWords.value, 0x7fff_ffff);

/** Returns what `leave` needs. */
const enter = routine((debt: Local) =>
  choice(
    all([less(maxDebt, load(debt)), not(isNurseryOpen), not(halt.value)]),
    inTurn(openNursery, IS_OWNER),
    wordsSoFar,
  ),
);

/** Returns the result, or 0 to evaluate again. */
const leave = routine((result: Local, debt: Local, before: Local) =>
  inTurn(
    when(
      not(same(before, IS_OWNER)),
      named(bitAnd(minus(wordsSoFar, before), 0x7fff_ffff), (words) => when(words, charge(debt, words))),
      exit(choice(result, result, failed)),
    ),
    closeNursery,
    when(isOverfull.value, halt.set(0), store(debt, -CREDIT), exit(0)),
    charge(debt, 0),
    choice(halt.value, nothing.value, promoted(result)),
  ),
);

const isOff = onceInModule(() => isSwitchedOff("nursery"));

/** Evaluates a value that emits no state. `value` must not `exit`. */
export function withTemporaries(value: Word): Word {
  return (output) => {
    if (isOff(output.context)) return write(output, value);
    const debt = output.context.allocate(4);
    output.code.loop("i32", (again) => {
      const result = named(enter(debt), (before) => leave(value, debt, before));
      write(
        output,
        named(result, (found) =>
          inTurn(
            when(not(found), ({ code }) => code.br(again)),
            found,
          ),
        ),
      );
    });
  };
}
