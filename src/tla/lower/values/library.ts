import type { Arithmetic } from "../../../core/model/expressions.js";
import {
  ALWAYS,
  all,
  and,
  arithmetic,
  atMost,
  equals,
  implies,
  less,
  literal,
  type Node,
  not,
  some,
} from "../terms/index.js";
import { boundsOf, elementsIn, functionOf, guardedItems, itemsOf, membersOf, numberOf } from "./access.js";
import { bagDifference, bagSize, bagSum, isBag } from "./bags.js";
import { earliest } from "./cases.js";
import { interval, sequences } from "./described.js";
import { clash, equal, same } from "./equality.js";
import { combine, singleton } from "./functions.js";
import { sizeOf } from "./items.js";
import type { Run } from "./run.js";
import { compacted, concatenation, subSequence, tail } from "./sequences.js";
import { setOf } from "./sets.js";
import { boolean, integer, NOTHING, optionsOf, type Symbolic } from "./symbolic.js";

/* The native operators that take only values. Each follows its code in library/. */

/** Returns undefined to have the operator tabulated. */
type Operation = (run: Run, ...values: Symbolic[]) => Symbolic | undefined;

function calculation(operator: Arithmetic): Operation {
  return (run, a, b) => integer(run, arithmetic(operator, numberOf(run, a), numberOf(run, b)));
}

function division(operator: Arithmetic): Operation {
  return (run, a, b) => {
    if (operator === "div" && boundsOf(run, b).low < 0) return undefined;
    run.fail(less(numberOf(run, b), literal(1)));
    return calculation(operator)(run, a, b);
  };
}

function comparison(test: (a: Node, b: Node) => Node): Operation {
  return (run, a, b) => boolean(run, test(numberOf(run, a), numberOf(run, b)));
}

/** Strings are tabulated. Where a value that can be a sequence is a string, the operation fails. */
function onSequences(operation: Operation): Operation {
  return (run, s, ...others) =>
    optionsOf(s).some(({ value }) => value.kind === "function") ? operation(run, s, ...others) : undefined;
}

function extreme(isLast: boolean): Operation {
  return (run, set) => {
    const elements = elementsIn(run, set);
    run.map(elements, (element) => numberOf(run, element));
    run.fail(not(some(elements.map(({ guard }) => guard))));
    const integers = elements.filter(({ value }) => value.kind === "integer");
    return earliest(run, isLast ? integers.reverse() : integers);
  };
}

function head(run: Run, s: Symbolic): Symbolic {
  const { length, items } = itemsOf(run, s);
  run.fail(equals(length, literal(0)));
  return items[0] ?? run.failed();
}

function isPrefix(run: Run, s: Symbolic, t: Symbolic): Symbolic {
  const [short, long] = [itemsOf(run, s), itemsOf(run, t)];
  const indices = guardedItems(short).map(({ guard }, value) => ({ guard, value }));
  const agrees = (at: number): Node => equal(run, short.items[at] ?? NOTHING, long.items[at] ?? NOTHING);
  return boolean(
    run,
    run.andThen(atMost(short.length, long.length), () => run.every(indices, agrees)),
  );
}

function isInjective(run: Run, f: Symbolic): Symbolic {
  const entries = [...functionOf(run, f).entries.values()];
  const pairs = entries.flatMap((a, at) => entries.slice(0, at).map((b) => ({ guard: and(a.guard, b.guard), a, b })));
  for (const { guard, a, b } of pairs) run.fail(and(guard, clash(run, a.value, b.value)));
  return boolean(run, all(pairs.map(({ guard, a, b }) => implies(guard, not(same(run, a.value, b.value))))));
}

export const OPERATIONS: Readonly<Record<string, Operation>> = {
  "Naturals!+": calculation("+"),
  "Naturals!-": calculation("-"),
  "Naturals!*": calculation("*"),
  "Naturals!%": division("mod"),
  "Naturals!\\div": division("div"),
  "Naturals!<": comparison(less),
  "Naturals!<=": comparison(atMost),
  "Naturals!>": comparison((a, b) => less(b, a)),
  "Naturals!>=": comparison((a, b) => atMost(b, a)),
  "Naturals!..": (run, a, b) => interval(run, numberOf(run, a), numberOf(run, b)),
  "Integers!-.": (run, a) => integer(run, arithmetic("-", literal(0), numberOf(run, a))),
  "FiniteSets!Cardinality": (run, set) => integer(run, sizeOf(run, set)),
  "FiniteSets!IsFiniteSet": (run, set) => {
    membersOf(run, set);
    return boolean(run, ALWAYS);
  },
  "FiniteSetsExt!Max": extreme(true),
  "FiniteSetsExt!Min": extreme(false),
  "Sequences!Seq": sequences,
  "Sequences!Len": onSequences((run, s) => {
    const { length, items } = itemsOf(run, s);
    return integer(run, length, 0, items.length);
  }),
  "Sequences!Head": head,
  "Sequences!Tail": onSequences((run, s) => tail(run, itemsOf(run, s))),
  "Sequences!Append": (run, s, item) => concatenation(run, itemsOf(run, s), { length: literal(1), items: [item] }),
  "Sequences!\\o": onSequences((run, s, t) => concatenation(run, itemsOf(run, s), itemsOf(run, t))),
  "Sequences!SubSeq": onSequences((run, s, from, to) =>
    subSequence(run, itemsOf(run, s), numberOf(run, from), numberOf(run, to)),
  ),
  "SequencesExt!SetToSeq": (run, set) => compacted(run, elementsIn(run, set)),
  "SequencesExt!Contains": (run, s, sought) =>
    boolean(
      run,
      run.exists(guardedItems(itemsOf(run, s)), (item) => equal(run, item, sought)),
    ),
  "SequencesExt!IsPrefix": onSequences(isPrefix),
  "Functions!Range": (run, f) => setOf(run, [...functionOf(run, f).entries.values()]),
  "Functions!IsInjective": isInjective,
  "TLC!:>": singleton,
  "TLC!@@": combine,
  "TLC!TLCEval": (_, value) => value,
  "Bags!IsABag": (run, value) => boolean(run, isBag(run, value)),
  "Bags!\\oplus": bagSum,
  "Bags!\\ominus": bagDifference,
  "Bags!BagCardinality": bagSize,
};
