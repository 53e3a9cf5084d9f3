import { present } from "../../../core/base/present.js";
import { all, and, eq, implies, lt, not, or, some, sortOf, type Term } from "../terms/term.js";
import { equalsBag } from "./bags.js";
import { refuseOrder } from "./errors.js";
import { valueOrNone } from "./functions.js";
import { declaredIndexOf, orderedItems } from "./products.js";
import { cellAt, everyCell, positionsOf } from "./sequences.js";
import { everyElement, isSubset, sizeOfSet, someElement, union } from "./sets.js";
import type { AnySequence, SymbolicFunction, SymbolicSet, SymbolicValue } from "./values.js";
import { asKind, asOption, asSequence, asTerm, isBag, isOption, isTerm, NONE } from "./values.js";

/* Equality and the canonical order, as `same` and `compare` in core/model/values/value.ts define them. */

type Values = readonly SymbolicValue[];

export function equal(left: SymbolicValue, right: SymbolicValue): Term {
  if (left === right) return true;
  if (isOption(left) || isOption(right)) {
    const [one, other] = [asOption(left), asOption(right)];
    const isSame = one.content === undefined || other.content === undefined || equal(one.content, other.content);
    return and(eq(one.isSome, other.isSome), implies(and(one.isSome, other.isSome), isSame));
  }
  if (isTerm(left)) return eq(left, asTerm(right));
  if (isBag(left)) return equalsBag(left, right);
  if (isBag(right)) return equalsBag(right, left);
  switch (left.kind) {
    case "product": {
      const other = asKind(right, "product");
      const hasSameTag = eq(left.tag, other.tag);
      if (hasSameTag === false) return false;
      const tag = typeof other.tag === "number" ? other.tag : left.tag;
      const items = [...left.items].map(([at, own]) => {
        const those = other.items.get(at);
        const pairs = those === undefined ? [] : orderedItems(pairsOf(own, those), at, left.order);
        return implies(eq(tag, at), all(pairs.map(([, pair]) => equal(...pair))));
      });
      return and(hasSameTag, all(items));
    }
    case "list":
      return equalCells(asSequence(right), left);
    case "sequence": {
      const other = asSequence(right);
      if (other.kind === "list") return equalCells(left, other);
      const cells = pairsOf(left.cells, other.cells).map((pair, at) => implies(lt(at, left.length), equal(...pair)));
      return and(eq(left.length, other.length), all(cells));
    }
    case "set":
      return and(isSubset(left, asKind(right, "set")), isSubset(asKind(right, "set"), left));
    case "function":
      return equalFunctions(left, asKind(right, "function"));
  }
}

function equalCells(left: AnySequence, right: AnySequence): Term {
  return and(
    eq(left.length, right.length),
    everyCell(left, (cell, at) => equal(cell, cellAt(right, at) ?? cell)),
  );
}

function pairsOf(left: Values, right: Values): (readonly [SymbolicValue, SymbolicValue])[] {
  return left.slice(0, right.length).map((value, at) => [value, present(right[at])]);
}

/** Compares the positions that both lists have. */
export function equalLists(left: Values, right: Values = []): Term {
  return all(pairsOf(left, right).map((pair) => equal(...pair)));
}

function equalFunctions(left: SymbolicFunction, right: SymbolicFunction): Term {
  if (left.keys === right.keys)
    return everyElement(union(left.support, right.support), (key) => equal(left.at(key), right.at(key)));
  const agrees = (one: SymbolicFunction, other: SymbolicFunction): Term =>
    everyElement(one.support, (key) => equal(one.at(key), valueOrNone(other, key)));
  return and(agrees(left, right), agrees(right, left));
}

export function less(left: SymbolicValue, right: SymbolicValue): Term {
  if (left === right) return false;
  if (isOption(left) || isOption(right)) {
    const [one, other] = [asOption(left), asOption(right)];
    const isLess = one.content !== undefined && other.content !== undefined && less(one.content, other.content);
    return and(other.isSome, implies(one.isSome, isLess));
  }
  if (isTerm(left)) return sortOf(left) === "Bool" ? and(not(left), asTerm(right)) : lt(left, asTerm(right));
  switch (left.kind) {
    case "product": {
      const other = asKind(right, "product");
      const cases = [...left.items].map(([at, own]) =>
        and(eq(left.tag, at), eq(other.tag, at), lessLists(own, other.items.get(at) ?? [])),
      );
      return or(lt(declaredIndexOf(left), declaredIndexOf(other)), some(cases));
    }
    case "list":
    case "sequence": {
      const other = asSequence(right);
      return or(lt(left.length, other.length), and(eq(left.length, other.length), lessCells(left, other)));
    }
    case "bag":
      return refuseOrder();
    case "set": {
      const other = asKind(right, "set");
      const [size, otherSize] = [sizeOfSet(left), sizeOfSet(other)];
      // The least element that only one set has is in the lesser set.
      const isFirst = isLessAtFirstDifference(union(left, other), (key) => [other.has(key), left.has(key)]);
      return or(lt(size, otherSize), and(eq(size, otherSize), isFirst));
    }
    case "function": {
      const other = asKind(right, "function");
      const keys = union(left.support, other.support);
      return isLessAtFirstDifference(keys, (key) => [valueOrNone(left, key), valueOrNone(other, key)]);
    }
  }
}

/** Both have the same length. */
function lessCells(left: AnySequence, right: AnySequence): Term {
  if (left.kind === "sequence" && right.kind === "sequence") return lessLists(left.cells, right.cells, right.length);
  const cell = (whole: AnySequence, at: SymbolicValue) => cellAt(whole, asTerm(at)) ?? NONE;
  return isLessAtFirstDifference(positionsOf(left), (at) => [cell(left, at), cell(right, at)]);
}

function lessLists(left: Values, right: Values, length: Term = left.length): Term {
  return pairsOf(left, right).reduceRight<Term>(
    (rest, pair, at) => and(lt(at, length), or(less(...pair), rest !== false && and(equal(...pair), rest))),
    false,
  );
}

function isLessAtFirstDifference(keys: SymbolicSet, pairAt: (key: SymbolicValue) => [SymbolicValue, SymbolicValue]) {
  const agreesBelow = (key: SymbolicValue): Term =>
    everyElement(keys, (other) => implies(less(other, key), equal(...pairAt(other))));
  return someElement(keys, (key) => and(less(...pairAt(key)), agreesBelow(key)));
}
