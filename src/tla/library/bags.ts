import {
  Draft,
  domainOf,
  elementAt,
  expected,
  force,
  fromBoolean,
  fromInteger,
  functionFrom,
  type Heap,
  indexIn,
  isPlainBag,
  isStorable,
  kindOf,
  Overlap,
  setOf,
  sizeOf,
  toInteger,
  UNSET,
  type Value,
  ValueError,
  valueAt,
} from "../values/index.js";
import { type LibraryModule, native } from "./native.js";
import { keysOf, membersOf, rangeOf, requireRoom } from "./operands.js";

/** The number of copies of each element. */
type Counts = Map<Value, number>;

function isBag(h: Heap, value: Value): boolean {
  return (
    kindOf(h, value) === "function" && rangeOf(h, value).every((n) => kindOf(h, n) === "integer" && toInteger(h, n) > 0)
  );
}

/** Accepts a count of 0 or less, as most of TLC's operators on bags do. */
function countsOf(h: Heap, bag: Value): Counts {
  if (kindOf(h, bag) !== "function" || !isStorable(h, bag)) throw expected(h, "a bag", bag);
  const copies = rangeOf(h, bag);
  return new Map(keysOf(h, bag).map((element, i) => [element, toInteger(h, copies[i] as Value)]));
}

function checked(h: Heap, bag: Value): Value {
  if (!isPlainBag(h, bag) && !isBag(h, bag)) throw expected(h, "a bag, whose values are positive integers", bag);
  return bag;
}

function keysOfBag(h: Heap, bag: Value): Value {
  if (!isStorable(h, checked(h, bag))) throw expected(h, "a bag", bag);
  return domainOf(h, bag);
}

function add(counts: Counts, element: Value, copies: number): Counts {
  return counts.set(element, (counts.get(element) ?? 0) + copies);
}

/** Leaves out the elements without a copy. */
function bagOf(h: Heap, counts: Counts): Value {
  const elements = [...counts.keys()].filter((element) => (counts.get(element) as number) > 0);
  const copies = elements.map((element) => fromInteger(h, counts.get(element) as number));
  return functionFrom(h, elements, copies);
}

function sum(h: Heap, first: Counts, others: readonly Value[], sign: number): Value {
  for (const bag of others) for (const [element, copies] of countsOf(h, bag)) add(first, element, sign * copies);
  return bagOf(h, first);
}

const draft = new Draft();

function plus(h: Heap, a: Value, b: Value): Value {
  try {
    if (isPlainBag(h, a) && isPlainBag(h, b)) return draft.load(h, a).join(h, b, Overlap.add).finish(h);
  } catch (error) {
    // The general code names the elements that cannot be compared.
    if (!(error instanceof ValueError)) throw error;
  }
  return sum(h, countsOf(h, checked(h, a)), [checked(h, b)], 1);
}

function minus(h: Heap, a: Value, b: Value): Value {
  if (!isPlainBag(h, a) || !isPlainBag(h, b)) return sum(h, countsOf(h, a), [b], -1);
  const { domain, values } = draft.load(h, a);
  const keys = domainOf(h, b);
  for (let at = 0; at < sizeOf(h, keys); at++) {
    const index = indexIn(h, domain, elementAt(h, keys, at));
    if (index < 0) continue;
    const left = toInteger(h, values[index] as Value) - toInteger(h, valueAt(h, b, at));
    values[index] = left > 0 ? fromInteger(h, left) : UNSET;
  }
  return draft.prune(h).finish(h);
}

function subBags(h: Heap, bag: Value): Value {
  const entries = [...countsOf(h, checked(h, bag))];
  const size = entries.reduce((product, [, copies]) => product * (copies + 1), 1);
  requireRoom("SubBag", size);
  const bags = Array.from({ length: size }, (_, number) => {
    const counts: Counts = new Map();
    let rest = number;
    for (const [element, copies] of entries) {
      counts.set(element, rest % (copies + 1));
      rest = Math.floor(rest / (copies + 1));
    }
    return bagOf(h, counts);
  });
  return setOf(h, bags);
}

export const Bags: LibraryModule = {
  body: String.raw`
EXTENDS TLC
LOCAL INSTANCE Naturals
IsABag(B) == NATIVE
BagToSet(B) == DOMAIN B
SetToBag(S) == [x \in S |-> 1]
CopiesIn(e, B) == IF e \notin DOMAIN B THEN 0 ELSE B[e]
BagIn(e, B) == CopiesIn(e, B) > 0
EmptyBag == <<>>
B1 \oplus B2 == NATIVE
B1 \ominus B2 == NATIVE
BagUnion(S) == NATIVE
B1 \sqsubseteq B2 == \A e \in DOMAIN B1 : B1[e] <= CopiesIn(e, B2)
SubBag(B) == NATIVE
BagOfAll(F(_), B) == NATIVE
BagCardinality(B) == NATIVE
`,
  natives: {
    IsABag: native(["value"], ({ heap }, value) => fromBoolean(isBag(heap, value))),
    "\\oplus": native(["value", "value"], ({ heap }, a, b) => plus(heap, a, b)),
    "\\ominus": native(["value", "value"], ({ heap }, a, b) => minus(heap, a, b)),
    BagUnion: native(["value"], ({ heap: h }, bags) => sum(h, new Map(), membersOf(h, bags), 1)),
    SubBag: native(["value"], ({ heap }, bag) => subBags(heap, bag)),
    BagOfAll: native(["operator", "value"], ({ heap: h }, map, bag) => {
      const counts: Counts = new Map();
      for (const [element, copies] of countsOf(h, bag)) add(counts, force(h, map(element)), copies);
      return bagOf(h, counts);
    }),
    BagCardinality: native(["value"], ({ heap: h }, bag) => {
      let total = 0;
      for (let at = sizeOf(h, keysOfBag(h, bag)) - 1; at >= 0; at--) total += toInteger(h, valueAt(h, bag, at));
      return fromInteger(h, total);
    }),
  },
};

export const BagsExt: LibraryModule = {
  body: String.raw`
LOCAL INSTANCE Bags
LOCAL INSTANCE Integers
LOCAL INSTANCE Folds
BagAdd(B, x) == (x :> CopiesIn(x, B) + 1) @@ B
BagRemoveAll(B, x) == [y \in (DOMAIN B) \ {x} |-> B[y]]
BagRemove(B, x) ==
  IF x \notin DOMAIN B THEN B ELSE IF B[x] = 1 THEN BagRemoveAll(B, x) ELSE [B EXCEPT ![x] = @ - 1]
FoldBag(op(_, _), base, B) == NATIVE
MapThenFoldBag(op(_, _), base, f(_), choose(_), B) ==
  MapThenFoldSet(op, base, LAMBDA x : FoldBag(op, base, f(x) :> B[x]), LAMBDA S : CHOOSE x \in S : TRUE, DOMAIN B)
SumBag(B) == FoldBag(LAMBDA total, x : total + x, 0, B)
ProductBag(B) == FoldBag(LAMBDA total, x : total * x, 1, B)
`,
  natives: {
    FoldBag: native(["operator", "value", "value"], ({ heap: h }, op, base, bag) => {
      let result = base;
      const keys = keysOfBag(h, bag);
      for (let at = 0; at < sizeOf(h, keys); at++) {
        const element = elementAt(h, keys, at);
        const copies = toInteger(h, valueAt(h, bag, at));
        for (let i = 0; i < copies; i++) result = force(h, op(result, element));
      }
      return result;
    }),
  },
};
