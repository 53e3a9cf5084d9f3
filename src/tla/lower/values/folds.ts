import {
  ALWAYS,
  and,
  atMost,
  firstOf,
  type Guarded,
  less,
  literal,
  NEVER,
  type Node,
  not,
  or,
  some,
} from "../terms/index.js";
import { elementsIn, functionOf, guardedItems, itemsOf, membersOf, numberOf, only, truthOf } from "./access.js";
import { isBag } from "./bags.js";
import { numbers } from "./cases.js";
import { contains } from "./described.js";
import { apply } from "./functions.js";
import { choice } from "./merge.js";
import type { Run } from "./run.js";
import { compacted } from "./sequences.js";
import { difference, setOf } from "./sets.js";
import { integer, type Symbolic, sequence } from "./symbolic.js";

/* The native operators that take operators. Each follows its code in library/. */

export type Operator = (...values: Symbolic[]) => Symbolic;

/** Receives the operators and the values among the arguments, each in their order. */
type Fold = (run: Run, operators: readonly [Operator, Operator, Operator], ...values: Symbolic[]) => Symbolic;

/** @param step receives the result so far and an item */
function fold(run: Run, items: readonly Guarded<Symbolic>[], base: Symbolic, step: Operator): Symbolic {
  let result = base;
  for (const { guard, value } of items)
    if (guard !== NEVER)
      result = choice(
        run,
        guard,
        run.under(guard, () => step(result, value)),
        result,
      );
  return result;
}

const foldLeft: Fold = (run, [step], base, s) => fold(run, guardedItems(itemsOf(run, s)), base, step);

const mapThenFold: Fold = (run, [step, map, choose], base, set) => {
  const chosen: Guarded<Symbolic>[] = [];
  let rest = set;
  for (let left = membersOf(run, set).size; left > 0; left--) {
    const guard = some([...membersOf(run, rest).values()]);
    if (guard === NEVER) break;
    rest = run.under(guard, () => {
      const value = choose(rest);
      run.fail(not(contains(run, rest, value)));
      chosen.unshift({ guard, value });
      return difference(run, rest, setOf(run, [{ guard: ALWAYS, value }]));
    });
  }
  return fold(run, chosen, base, (result, element) => step(map(element), result));
};

const foldBag: Fold = (run, [step], base, bag) => {
  run.fail(not(isBag(run, bag)));
  const copies = [...functionOf(run, bag).entries].flatMap(([element, { guard, value }]) => {
    const total = run.under(guard, () => numberOf(run, value));
    return numbers(1, total.high).map((copy) => ({
      guard: and(guard, atMost(literal(copy), total)),
      value: run.constant(element),
    }));
  });
  return fold(run, copies, base, step);
};

function selectIndex(isLast: boolean): Fold {
  return (run, [test], s, first, last) => {
    const { length, items } = itemsOf(run, s);
    const [from, to] = [numberOf(run, first), numberOf(run, last)];
    run.fail(and(atMost(from, to), or(less(from, literal(1)), less(length, to))));
    const indexed = items.map((item, at) => ({ item, index: literal(at + 1) }));
    const found: Guarded<Node>[] = [];
    run.inTurn(isLast ? indexed.reverse() : indexed, ({ item, index }) => {
      const guard = run.andThen(and(atMost(from, index), atMost(index, to)), () => truthOf(run, test(item)));
      found.push({ guard, value: index });
      return not(guard);
    });
    return integer(run, firstOf([...found, { guard: ALWAYS, value: literal(0) }]));
  };
}

const insertionSort: Fold = (run, [precedes], s) => {
  const given = itemsOf(run, s);
  const sorted: Symbolic[] = [];
  for (const { guard, value: item } of guardedItems(given)) {
    let isMoving = guard;
    for (let at = sorted.push(item) - 1; at > 0; at--) {
      const before = sorted[at - 1] as Symbolic;
      isMoving = run.andThen(isMoving, () => truthOf(run, precedes(item, before)));
      sorted[at] = choice(run, isMoving, before, sorted[at] as Symbolic);
      sorted[at - 1] = choice(run, isMoving, item, before);
    }
  }
  return sequence(run, sorted, given.length);
};

export const FOLDS: Readonly<Record<string, Fold>> = {
  "Sequences!SelectSeq": (run, [test], s) => {
    const selected = run.filter(guardedItems(itemsOf(run, s)), (item) => truthOf(run, test(item)));
    return compacted(run, selected);
  },
  "SequencesExt!SelectInSubSeq": selectIndex(false),
  "SequencesExt!SelectLastInSubSeq": selectIndex(true),
  "SequencesExt!FoldLeft": foldLeft,
  "SequencesExt!FoldRight": (run, [step], s, base) =>
    fold(run, guardedItems(itemsOf(run, s)).reverse(), base, (result, item) => step(item, result)),
  "FiniteSetsExt!FoldSet": (run, [step], base, set) =>
    fold(run, elementsIn(run, set), base, (result, element) => step(element, result)),
  "Functions!FoldFunctionOnSet": (run, [step], base, f, keys) => {
    only(run, f, "function");
    return fold(run, elementsIn(run, keys), base, (result, key) => step(apply(run, f, key), result));
  },
  "Folds!MapThenFoldSet": mapThenFold,
  "BagsExt!FoldBag": foldBag,
  "TLC!SortSeq": insertionSort,
  "Apalache!ApaFoldSet": (run, [step], base, set) => fold(run, elementsIn(run, set), base, step),
  "Apalache!ApaFoldSeqLeft": foldLeft,
};
