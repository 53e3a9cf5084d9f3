import { present } from "../../../../core/base/present.js";
import type { ModuleContext } from "../../../../speed/compiler/context/module-context.js";
import type { Local } from "../../../../speed/wasm/function-builder.js";
import * as Tag from "../../../values/nodes.js";
import {
  atomOf,
  failed,
  finish,
  halt,
  isNode,
  itemOf,
  numberOf,
  push,
  STRING_MARK,
  sizeOf,
  slot,
  smallInteger,
  TAG_SHIFT,
  tagOf,
  top,
} from "./nodes.js";
import {
  all,
  assign,
  bitAnd,
  choice,
  differs,
  exit,
  instruction,
  inTurn,
  later,
  less,
  load,
  minus,
  named,
  not,
  onceInModule,
  plus,
  repeatWhile,
  routine,
  same,
  some,
  times,
  type Word,
  when,
} from "./words.js";

/*
 * Strings that the code computes. One that equals a token of the spec has to be the atom of that token. So a module has
 * the text of each token, in the form of a node, and chains those with the same length and the same last code unit.
 * The atom stands before that form, whose link leads to the next one of its chain.
 */

const CHAINS = 1 << 10;
const ranksOf = new WeakMap<ModuleContext, ReadonlyMap<string, number>>();

/** @param ranks `Heap.ranks` */
export function provideTokens(module: ModuleContext, ranks: ReadonlyMap<string, number>): void {
  ranksOf.set(module, ranks);
}

/** Returns the items of the node of a text. */
export function unitsOf(text: string): number[] {
  const units: number[] = [];
  for (let at = 0; at < text.length; at++) units.push((text.charCodeAt(at) << 1) | 1);
  return units;
}

/** The addresses of two tables of texts: one by rank, and one with the first of each chain. */
const tablesOf = onceInModule((context) => {
  const ranks = present(ranksOf.get(context));
  const [texts, chains] = [new Uint32Array(ranks.size), new Uint32Array(CHAINS)];
  const words: number[] = [];
  for (const [token, rank] of ranks) {
    const node = [STRING_MARK, ...unitsOf(token)];
    const chain = (31 * present(node.at(-1)) + token.length) & (CHAINS - 1);
    texts[rank] = context.end + 4 * words.push(atomOf(Tag.STRING, rank));
    words.push(present(chains[chain]), node.length);
    for (const word of node) words.push(word);
    chains[chain] = present(texts[rank]);
  }
  context.storeWords(Uint32Array.from(words));
  return { texts: context.storeWords(texts), chains: context.storeWords(chains) };
});

const inTable = (table: "texts" | "chains", offset: Word): Word =>
  later((context) => load(offset, tablesOf(context)[table]));

/** Returns the code units of a string as a node, which is not interned if it is a token. Any other value fails. */
export const textOf = routine((value: Local) => {
  const ofToken = inTable("texts", bitAnd(value, (1 << TAG_SHIFT) - 4));
  return choice(same(tagOf(value), Tag.STRING), choice(isNode(value), value, ofToken), failed);
});

/** Pops a mark and code units, from an index on. */
const finishString = routine((base: Local) =>
  named(minus(minus(top.value, base), 1), (length) => {
    const chain = bitAnd(plus(times(slot(plus(base, length)), 31), length), CHAINS - 1);
    const isSame = (text: Local): Word =>
      all([
        same(sizeOf(text), length),
        not(some(0, length, (at) => differs(itemOf(text, at), slot(plus(plus(base, 1), at))))),
      ]);
    const exitIfToken = (text: Local): Word =>
      repeatWhile(text, when(isSame(text), top.set(base), exit(load(minus(text, 4)))), assign(text, load(text)));
    return inTurn(when(not(halt.value), named(inTable("chains", times(chain, 4)), exitIfToken)), finish(base));
  }),
);

/** Returns the string of the code units that `fill` pushes. */
export function stringOf(fill: Word): Word {
  return named(top.value, (base) => inTurn(push(STRING_MARK), fill, finishString(base)));
}

const [quotient, remainder] = [instruction("i32.div_u"), instruction("i32.rem_u")];
const ZERO = "0".charCodeAt(0);

const pushDigits: (number: Word) => Word = routine(
  (number: Local) =>
    inTurn(
      when(less(9, number), pushDigits(quotient(number, 10))),
      push(smallInteger(plus(remainder(number, 10), ZERO))),
    ),
  0,
);

/** `ToString` of an integer. */
export const decimalOf = routine((value: Local) =>
  named(numberOf(value), (number) => {
    const pushSign = inTurn(push(smallInteger("-".charCodeAt(0))), assign(number, minus(0, number)));
    return stringOf(inTurn(when(less(number, 0), pushSign), pushDigits(number)));
  }),
);
