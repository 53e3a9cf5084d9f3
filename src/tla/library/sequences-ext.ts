import {
  brief,
  equal,
  FALSE,
  force,
  fromBoolean,
  fromInteger,
  fromString,
  functionSet,
  type Heap,
  kindOf,
  sortedSetOf,
  TRUE,
  toBoolean,
  toInteger,
  toText,
  tupleDomain,
  tupleOf,
  union,
  type Value,
  ValueError,
  valueAt,
} from "../values/index.js";
import { type LibraryModule, type Native, native } from "./native.js";
import { arrangements, itemsOf, lengthOf, membersOf, requireRoom } from "./operands.js";
import { concatenate, requireIndices, subSequence } from "./sequences.js";

/** Returns the items of a sequence, or the characters of a string as strings. */
function unitsOf(h: Heap, s: Value): Value[] {
  if (kindOf(h, s) !== "string") return itemsOf(h, s);
  const characters = toText(h, s).split("");
  return characters.map((character) => fromString(h, character));
}

function occursAt(h: Heap, pattern: readonly Value[], units: readonly Value[], at: number): boolean {
  return at + pattern.length <= units.length && pattern.every((unit, i) => equal(h, unit, units[at + i] as Value));
}

/** Returns the first index from `start` on, counted from 0, at which the pattern occurs, or -1. */
function find(h: Heap, pattern: readonly Value[], units: readonly Value[], start: number): number {
  for (let at = start; at + pattern.length <= units.length; at++) if (occursAt(h, pattern, units, at)) return at;
  return -1;
}

/** Replaces occurrences from the left. The empty pattern occurs before each item. */
function replace(h: Heap, replacement: Value, pattern: Value, whole: Value, isOnce: boolean): Value {
  if (pattern === whole) return replacement;
  const [sought, units] = [unitsOf(h, pattern), unitsOf(h, whole)];
  let result = subSequence(h, whole, 1, 0);
  let done = 0;
  for (let at = find(h, sought, units, 0); at >= 0 && at < units.length;) {
    result = concatenate(h, concatenate(h, result, subSequence(h, whole, done + 1, at)), replacement);
    done = at + sought.length;
    at = isOnce ? -1 : find(h, sought, units, Math.max(done, at + 1));
  }
  return concatenate(h, result, subSequence(h, whole, done + 1, units.length));
}

/** Returns the first or last index in a range whose item passes a test, or 0. */
function selectIndex(isLast: boolean): Native {
  return native(["value", "value", "value", "operator"], ({ heap: h }, s, first, last, test) => {
    const [from, to] = [toInteger(h, first), toInteger(h, last)];
    lengthOf(h, s);
    requireIndices(h, s, from, to);
    for (let i = 0; i <= to - from; i++) {
      const index = isLast ? to - i : from + i;
      if (toBoolean(h, test(valueAt(h, s, index - 1)))) return fromInteger(h, index);
    }
    return fromInteger(h, 0);
  });
}

export const foldLeft = native(["operator", "value", "value"], ({ heap: h }, op, base, s) =>
  itemsOf(h, s).reduce((result, item) => force(h, op(result, item)), base),
);

const body = String.raw`
EXTENDS Sequences, Naturals, FiniteSets, FiniteSetsExt, Folds, Functions, Bags, TLC
ToSet(s) == Range(s)
ToBag(s) == BagOfAll(LAMBDA i : s[i], SetToBag(DOMAIN s))
SetToSeq(S) == NATIVE
SetToSeqs(S) == NATIVE
SetToSortSeq(S, op(_, _)) == SortSeq(SetToSeq(S), op)
SetToAllKPermutations(S) == FlattenSet({SetToSeqs(part) : part \in SUBSET S})
TupleOf(set, n) == [1..n -> set]
SeqOf(set, n) == NATIVE
BoundedSeq(S, n) == SeqOf(S, n)
Contains(s, e) == NATIVE
IsSorted(s, op(_, _)) == \A i \in 1..Len(s) : \A j \in (i + 1)..Len(s) : op(s[i], s[j])
Reverse(s) == [i \in 1..Len(s) |-> s[1 + Len(s) - i]]
Remove(s, e) == SelectSeq(s, LAMBDA item : ~(item = e))
ReplaceAll(s, old, new) == [i \in 1..Len(s) |-> IF s[i] # old THEN s[i] ELSE new]

SelectInSubSeq(seq, from, to, Test(_)) == NATIVE
SelectLastInSubSeq(seq, from, to, Test(_)) == NATIVE
SelectInSeq(seq, Test(_)) == SelectInSubSeq(seq, 1, Len(seq), Test)
SelectLastInSeq(seq, Test(_)) == SelectLastInSubSeq(seq, 1, Len(seq), Test)

LOCAL Take(s, n) == SubSeq(s, 1, n)
LOCAL Drop(s, n) == SubSeq(s, n + 1, Len(s))
InsertAt(s, i, e) == Append(Take(s, i - 1), e) \o Drop(s, i - 1)
ReplaceAt(s, i, e) == [s EXCEPT ![i] = e]
RemoveAt(s, i) == Take(s, i - 1) \o Drop(s, i)
RemoveFirstMatch(s, Test(_)) == LET i == SelectInSeq(s, Test) IN IF i = 0 THEN s ELSE RemoveAt(s, i)
RemoveFirst(s, e) == RemoveFirstMatch(s, LAMBDA item : item = e)
Cons(elt, seq) == <<elt>> \o seq
Snoc(elt, seq) == Append(seq, elt)
Front(s) == Take(s, Len(s) - 1)
Last(s) == s[Len(s)]

IsPrefix(s, t) == NATIVE
IsStrictPrefix(s, t) == Len(s) < Len(t) /\ IsPrefix(s, t)
IsSuffix(s, t) == Len(s) <= Len(t) /\ s = Drop(t, Len(t) - Len(s))
IsStrictSuffix(s, t) == Len(s) < Len(t) /\ IsSuffix(s, t)
Prefixes(s) == {Take(s, n) : n \in 0..Len(s)}
Suffixes(s) == {Drop(s, n) : n \in 0..Len(s)}
LongestCommonPrefix(S) == NATIVE
CommonPrefixes(S) == IF S = {} THEN {} ELSE Prefixes(LongestCommonPrefix(S))

SeqMod(a, b) == LET rest == a % b IN IF rest > 0 THEN rest ELSE b
FoldSeq(op(_, _), base, seq) == FoldFunction(op, base, seq)
FoldLeft(op(_, _), base, seq) == NATIVE
FoldRight(op(_, _), seq, base) == NATIVE
LOCAL Indices(s) == [i \in 1..Len(s) |-> i]
FoldLeftDomain(op(_, _), base, seq) == FoldLeft(op, base, Indices(seq))
FoldRightDomain(op(_, _), seq, base) == FoldRight(op, Indices(seq), base)

FlattenSeq(seqs) == IF Len(seqs) = 0 THEN seqs ELSE FoldLeft(LAMBDA s, t : s \o t, Head(seqs), Tail(seqs))
Zip(s, t) == [i \in 1..Min({Len(s), Len(t)}) |-> <<s[i], t[i]>>]
Interleave(s, t) ==
  CASE Len(s) = Len(t) ->
    IF Len(s) = 0 THEN << <<>>, <<>> >> ELSE FlattenSeq([i \in 1..Len(s) |-> << <<s[i]>>, <<t[i]>> >>])
SubSeqs(s) == UNION {Prefixes(Drop(s, n)) : n \in 0..Len(s)}
AllSubSeqs(s) == FoldLeft(LAMBDA found, item : found \cup {Append(t, item) : t \in found}, {<<>>}, s)
IndexFirstSubSeq(s, t) == NATIVE
ReplaceSubSeqAt(i, r, s, t) == Take(t, i - 1) \o r \o Drop(t, i - 1 + Len(s))
ReplaceFirstSubSeq(r, s, t) == NATIVE
ReplaceAllSubSeqs(r, s, t) == NATIVE
`;

export const SequencesExt: LibraryModule = {
  body,
  natives: {
    SetToSeq: native(["value"], ({ heap: h }, set) => tupleOf(h, membersOf(h, set))),
    SetToSeqs: native(["value"], ({ heap: h }, set) => {
      const all = arrangements("SetToSeqs", membersOf(h, set), (order) => tupleOf(h, order));
      return sortedSetOf(h, all);
    }),
    SeqOf: native(["lazy", "value"], ({ heap: h }, set, bound) => {
      const longest = toInteger(h, bound);
      requireRoom("SeqOf", (longest * Math.max(0, longest)) / 2);
      let result = h.emptySet;
      for (let n = 0; n <= longest; n++) result = union(h, result, functionSet(h, tupleDomain(h, n), set));
      return result;
    }),
    Contains: native(["value", "value"], ({ heap: h }, s, sought) => {
      for (let i = 0, length = lengthOf(h, s); i < length; i++) if (equal(h, valueAt(h, s, i), sought)) return TRUE;
      return FALSE;
    }),
    SelectInSubSeq: selectIndex(false),
    SelectLastInSubSeq: selectIndex(true),
    IsPrefix: native(["value", "value"], ({ heap: h }, s, t) =>
      fromBoolean(occursAt(h, unitsOf(h, s), unitsOf(h, t), 0)),
    ),
    LongestCommonPrefix: native(["value"], ({ heap: h }, set) => {
      const [first, ...others] = membersOf(h, set);
      if (first === undefined) throw new ValueError("empty", "`LongestCommonPrefix` is applied to the empty set");
      const prefix = unitsOf(h, first);
      for (const units of others.map((other) => unitsOf(h, other))) {
        const end = prefix.findIndex((unit, i) => i >= units.length || !equal(h, unit, units[i] as Value));
        if (end >= 0) prefix.length = end;
      }
      return subSequence(h, first, 1, prefix.length);
    }),
    FoldLeft: foldLeft,
    FoldRight: native(["operator", "value", "value"], ({ heap: h }, op, s, base) =>
      itemsOf(h, s).reduceRight((result, item) => force(h, op(item, result)), base),
    ),
    IndexFirstSubSeq: native(["value", "value"], ({ heap: h }, s, t) => {
      const at = find(h, unitsOf(h, s), unitsOf(h, t), 0);
      if (at < 0) throw new ValueError("the", `${brief(h, s)} does not occur in ${brief(h, t)}`);
      return fromInteger(h, at + 1);
    }),
    ReplaceFirstSubSeq: native(["value", "value", "value"], ({ heap }, r, s, t) => replace(heap, r, s, t, true)),
    ReplaceAllSubSeqs: native(["value", "value", "value"], ({ heap }, r, s, t) => replace(heap, r, s, t, false)),
  },
};
