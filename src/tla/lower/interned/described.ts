import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Local } from "../../../speed/wasm/function-builder.js";
import { elementsOf, type Heap, sizeOf as sizeOfConstant, type Value } from "../../values/index.js";
import { operand } from "../../values/lazy-sets.js";
import * as Tag from "../../values/nodes.js";
import { MAX_EAGER_INTERVAL } from "../../values/set-operations.js";
import { scalarIfAny } from "./constants.js";
import type { Frame } from "./frame.js";
import { functionsOf, tupleOf } from "./runtime/functions.js";
import {
  boolean,
  built,
  fail,
  failed,
  isFunction,
  isSet,
  isTuple,
  itemOf,
  numberOf,
  push,
  sizeOf,
  someItem,
  TRUE,
  TUPLE_MARK,
  tagOf,
} from "./runtime/nodes.js";
import { domainOf, equal, has, interval, isAmong, subsets } from "./runtime/sets.js";
import {
  all,
  any,
  atMost,
  bitAnd,
  choice,
  count,
  differs,
  inTurn,
  later,
  load,
  named,
  not,
  same,
  type Word,
  when,
} from "./runtime/words.js";

/* Sets that are tested by their form. It follows `contains` of values/set-operations.ts. */

export interface Described {
  has(element: Local): Word;
  build(): Word;
  /** True if the evaluator does not build it as an operand of `\cup`. */
  readonly isLazy: boolean;
  readonly isInterval?: true;
}

export function explicit(set: Word): Described {
  return { has: (element) => has(set, element), build: () => set, isLazy: false };
}

function refuseInfinite(): never {
  throw new Unsupported("an infinite set as a value", undefined);
}

/** Of all values of another kind, only a model value can be tested. */
function ofKind(isOfKind: (element: Local) => Word, test: Described["has"], build: () => Word = refuseInfinite) {
  const other = (element: Local): Word => inTurn(when(differs(tagOf(element), Tag.MODEL), fail), 0);
  return { has: (element: Local) => choice(isOfKind(element), test(element), other(element)), build, isLazy: true };
}

function areAllIn(node: Local, set: Described): Word {
  return not(someItem(node, (item) => not(set.has(item))));
}

const isInteger = (element: Local): Word => bitAnd(element, 1);

export function range(low: Word, high: Word): Described {
  const isInside = (element: Local): Word => named(numberOf(element), (n) => all([atMost(low, n), atMost(n, high)]));
  return { ...ofKind(isInteger, isInside, () => interval(low, high)), isLazy: false, isInterval: true };
}

export function powerSet(base: Described): Described {
  const build = (): Word => subsets(base.build());
  return ofKind(isSet, (set) => areAllIn(set, base), build);
}

export function sequences(base: Described): Described {
  return ofKind(isTuple, (items) => areAllIn(items, base));
}

/** `[keys -> values]` */
export function functionSet(keys: Word, values: Described): Described {
  const ranges = (set: Local): Word => built(TUPLE_MARK, () => count(0, sizeOf(keys), () => push(set)));
  const build = (): Word => functionsOf(keys, named(values.build(), ranges));
  return ofKind(isFunction, (f) => all([equal(domainOf(f), keys), areAllIn(f, values)]), build);
}

/** A set of records or tuples. */
export function product(keys: Word, sets: readonly Described[]): Described {
  const test = (f: Local): Word =>
    all([equal(domainOf(f), keys), ...sets.map((set, at) => named(itemOf(f, at), set.has))]);
  return ofKind(isFunction, test, () => functionsOf(keys, tupleOf(sets.map((set) => set.build()))));
}

/** The binary logarithm of the kept results of a constant set. The parts of a new value are mostly old. */
const MEMBER_BITS = 10;

/** A test for up to this many constants is written in place. */
const MAX_COMPARED = 4;

function fewScalarsOf(heap: Heap, set: Value): readonly number[] | undefined {
  if (sizeOfConstant(heap, set) > MAX_COMPARED) return undefined;
  const scalars = elementsOf(heap, set).map((element) => scalarIfAny(heap, element));
  return scalars.every((each) => each !== undefined) ? scalars : undefined;
}

/** @param set undefined after an error */
export function constantSet(set: Value | undefined, frame: Frame): Described {
  if (set === undefined) return explicit(failed);
  const { heap } = frame.context.run;
  const tag = heap.header(set) & Tag.TAG;
  const build = (): Word => later(() => frame.constant(set));
  if (tag === Tag.SET) {
    const scalars = fewScalarsOf(heap, set);
    return { ...explicit(build()), ...(scalars && { has: (item: Local) => isAmong(item, scalars) }) };
  }
  if (tag === Tag.INTERVAL) {
    const [low, high] = [operand(heap, set, 0), operand(heap, set, 1)];
    return { ...range(low, high), build, isLazy: high - low >= MAX_EAGER_INTERVAL };
  }
  const test = (element: Local): Word =>
    frame.unit.procedures.call(`in ${set}`, [element], ([cell]) => {
      const body = boolean(named(load(cell?.address ?? 0), testOf(set, tag, frame)));
      frame.unit.procedures.cost += 1;
      return { body, inputs: [], bits: MEMBER_BITS };
    });
  const isSimple = tag >= Tag.NATURALS && tag <= Tag.STRINGS;
  const isIn = (element: Local): Word => later(() => same(test(element), TRUE));
  return { has: isSimple ? testOf(set, tag, frame) : isIn, build, isLazy: true };
}

/** True if the test of a constant set, by its value alone, would build a filter in it. */
export function hasFilter(heap: Heap, set: Value | undefined): boolean {
  if (set === undefined) return false;
  const tag = heap.header(set) & Tag.TAG;
  const isIn = (at: number): boolean => hasFilter(heap, operand(heap, set, at));
  if (tag === Tag.SUBSETS || tag === Tag.SEQUENCES) return isIn(0);
  if (tag === Tag.FUNCTIONS) return isIn(1);
  if (tag !== Tag.PRODUCT) return tag === Tag.FILTERED;
  return Array.from({ length: sizeOfConstant(heap, operand(heap, set, 0)) }, (_, at) => at + 1).some(isIn);
}

function testOf(set: Value, tag: number, frame: Frame): Described["has"] {
  const { heap } = frame.context.run;
  const of = (at: number): Described => constantSet(operand(heap, set, at), frame);
  const always = (): Word => 1;
  switch (tag) {
    case Tag.NATURALS:
      return ofKind(isInteger, (element) => atMost(0, element)).has;
    case Tag.INTEGERS:
      return ofKind(isInteger, always).has;
    case Tag.STRINGS:
      return ofKind((element) => same(tagOf(element), Tag.STRING), always).has;
    case Tag.SUBSETS:
      return powerSet(of(0)).has;
    case Tag.SEQUENCES:
      return sequences(of(0)).has;
    case Tag.FUNCTIONS:
      return functionSet(of(0).build(), of(1)).has;
    case Tag.PRODUCT: {
      const length = sizeOfConstant(heap, operand(heap, set, 0));
      const sets = Array.from({ length }, (_, at) => of(at + 1));
      return product(of(0).build(), sets).has;
    }
    case Tag.UNION:
      return (element) => any([of(0).has(element), of(1).has(element)]);
    case Tag.INTERSECTION:
      return (element) => all([of(0).has(element), of(1).has(element)]);
    case Tag.DIFFERENCE:
      return (element) => all([of(0).has(element), not(of(1).has(element))]);
    case Tag.ANYTHING:
      return always;
    case Tag.FILTERED:
      return (element) => all([of(0).has(element), has(frame.constant(set), element)]);
    default:
      return () => failed;
  }
}
