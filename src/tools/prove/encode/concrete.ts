import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import { present } from "../../../core/base/present.js";
import { mapComponents, type Type } from "../../../core/contracts/types.js";
import { hasSymbolicBound } from "../../../core/model/symbolic-bounds.js";
import { functionFrom, isSparse } from "../../../core/model/values/domain.js";
import {
  compare,
  elementsOf,
  FunctionValue,
  itemTypes,
  keysOf,
  Product,
  product,
  SparseMap,
  typeOfProduct,
  type Value,
} from "../../../core/model/values/value.js";
import { isNode, nodesOf, type Scalar, substitute, type Term, type Variable, variablesOf } from "../terms/term.js";
import { copiesOf, messagesIn } from "./bags.js";
import { functionOn, heldKeys, tableOn, valueOrNone } from "./functions.js";
import { asVariable, conjunctsOf, times } from "./logic.js";
import { compareByTags, indexOfTag, productOf } from "./products.js";
import { firstCells, sequenceOf } from "./sequences.js";
import { setOfValues } from "./sets.js";
import type { Valuation } from "./system.js";
import type { Universe } from "./types.js";
import {
  asKind,
  asOption,
  asSequence,
  isBag,
  isTerm,
  NONE,
  type SymbolicBag,
  type SymbolicSet,
  type SymbolicValue,
} from "./values.js";

/* Converts between the values of the interpreter and symbolic ones. */

export function lift(value: Value, universe: Universe): SymbolicValue {
  const liftAll = (values: Iterable<Value>) => Array.from(values, (each) => lift(each, universe));
  if (value === null) return NONE;
  if (typeof value !== "object") return value;
  if (value instanceof Product)
    return productOf(typeOfProduct(value), value.shape.index, value.items, universe, (item) => lift(item, universe));
  if (List.isList(value)) return sequenceOf(liftAll(value));
  if (!(value instanceof FunctionValue)) return setOfValues(liftAll(elementsOf(value)).sort(compareByTags));
  const entries = keysOf(value.entries)
    .map((key) => ({ key: lift(key, universe), item: present(value.entries.get(key)) }))
    .sort((one, other) => compareByTags(one.key, other.key));
  const table = tableOn(setOfValues(entries.map(({ key }) => key)), liftAll(entries.map(({ item }) => item)));
  if (!(value instanceof SparseMap)) return table;
  return functionOn(universe.domainOf(value.keys.type), (key) => valueOrNone(table, key), table.keys);
}

/** All values of a variable are tried if it has fewer than this. */
const MAX_RANGE = 5000;
const MAX_TRIES = 200_000;

export class Decoder {
  #tries = 0;

  constructor(
    readonly universe: Universe,
    readonly valuation: Valuation,
  ) {}

  decode(value: SymbolicValue, type: Type): Value {
    return this.#decode(value, this.#concreteType(type), new Map());
  }

  #concreteType(type: Type): Type {
    if (!hasSymbolicBound(type)) return type;
    const number = (term: Term): number => Number(this.#scalar(term, new Map()));
    if (type.kind === "symmetric") {
      const size = number(this.universe.bound(type.sizeBound ?? type.size));
      if (size > MAX_RANGE) throw new RangeError("a symmetric type is too large");
      return { ...type, size };
    }
    if (type.kind !== "range") return mapComponents(type, (part) => this.#concreteType(part));
    const [low = type.low, high = type.high] = this.universe.boundsOf(type);
    return { ...type, low: number(low), high: number(high) };
  }

  #scalar(term: Term, chosen: Chosen): number | boolean {
    const closed = chosen.size === 0 ? term : substitute(term, chosen);
    return isNode(closed) ? safe(this.valuation.evaluate(closed)) : closed;
  }

  #decode(value: SymbolicValue, type: Type, chosen: Chosen): Value {
    const { isSome, content } = asOption(value);
    if (content === undefined || !this.#scalar(isSome, chosen)) return null;
    if (isTerm(content)) return this.#scalar(content, chosen);
    switch (type.kind) {
      case "option":
        return this.#decode(content, type.of, chosen);
      case "set": {
        const elements = this.#elements(asKind(content, "set"), chosen);
        return ImmutableSet(elements.map(([element, inner]) => this.#decode(element, type.of, inner)));
      }
      case "seq": {
        if (isBag(content)) return this.#decodeBag(content, type.of, chosen);
        const whole = asSequence(content);
        const length = Number(this.#scalar(whole.length, chosen));
        if (length > MAX_RANGE && whole.kind === "list") throw new RangeError("a sequence is too long");
        return List(firstCells(whole, length).cells.map((cell) => this.#decode(cell, type.of, chosen)));
      }
      case "function": {
        const map = asKind(content, "function");
        const keys = isSparse(type) ? this.#elements(heldKeys(map), chosen) : this.#elements(map.keys, chosen);
        const entries = keys.map(([key, inner]): [Value, Value] => [
          this.#decode(key, type.key, inner),
          this.#decode(map.at(key), type.value, inner),
        ]);
        return functionFrom(type, entries);
      }
      default: {
        const { tag, items, order } = asKind(content, "product");
        const number = Number(this.#scalar(tag, chosen));
        const index = indexOfTag(number, order);
        const values = itemTypes(type, index).map((of, at) =>
          this.#decode(present(items.get(number)?.[at]), of, chosen),
        );
        return product(type, index, values);
      }
    }
  }

  #decodeBag(bag: SymbolicBag, type: Type, chosen: Chosen): Value {
    const entries = this.#elements(messagesIn(bag), chosen).map(([message, inner]): [Value, number] => [
      this.#decode(message, type, inner),
      Number(this.#scalar(copiesOf(message, bag), inner)),
    ]);
    if (entries.some(([, copies]) => copies > MAX_RANGE)) throw new RangeError("a mailbox is too large");
    return List([...ImmutableMap(entries)].flatMap(([message, copies]) => times(copies, () => message)).sort(compare));
  }

  #elements(set: SymbolicSet, chosen: Chosen): (readonly [SymbolicValue, Chosen])[] {
    return set.members().flatMap(({ unknowns, guard, value }) => {
      const solutions = this.#solve(unknowns.map(asVariable), substitute(guard, chosen), chosen);
      return solutions.map((solution) => [value, solution] as const);
    });
  }

  /** Finds values of the variables that make the guard true. */
  #solve(variables: readonly Variable[], guard: Term, chosen: Chosen): Chosen[] {
    if (this.#tries++ > MAX_TRIES) throw new RangeError("a set is too large");
    const [first, ...others] = variables;
    if (first === undefined || guard === false) return this.#scalar(guard, new Map()) ? [chosen] : [];
    const isInBounds = (value: number | boolean) =>
      typeof value !== "number" || (first.low <= value && value <= first.high);
    const values = first.sort === "Bool" ? [false, true] : this.#candidates(first, variables, guard).map(safe);
    return [...new Set(values)].filter(isInBounds).flatMap((value) => {
      return this.#solve(others, substitute(guard, new Map([[first, value]])), new Map(chosen).set(first, value));
    });
  }

  #candidates(variable: Variable, open: readonly Variable[], guard: Term): readonly Scalar[] {
    const known = (term: Term): number[] =>
      variablesOf([term]).some((each) => open.includes(each)) ? [] : [Number(this.#scalar(term, new Map()))];
    const [low, high] = rangeOf(variable, [...conjunctsOf(guard)], known);
    if (high - low < MAX_RANGE) return times(high - low + 1, (at) => low + at);
    const nodes = nodesOf([guard]);
    if (!nodes.some(({ operator }) => operator === "apply" || operator === "="))
      throw new RangeError("a set is too large");
    const equations = nodes.filter(({ operator, operands }) => operator === "=" && operands.includes(variable));
    const found = equations.flatMap(({ operands }) => operands.flatMap(known));
    return [...found, ...(this.valuation.integers ?? []), Math.max(low, Math.min(high, 0))];
  }
}

/** The values of the unknowns of the members around a value. */
type Chosen = ReadonlyMap<Variable, Term>;

function rangeOf(variable: Variable, conjuncts: readonly Term[], known: (term: Term) => number[]): [number, number] {
  let { low, high } = variable;
  for (const conjunct of conjuncts) {
    const isNegated = isNode(conjunct) && conjunct.operator === "not";
    const atom = isNegated ? present(conjunct.operands[0]) : conjunct;
    if (!isNode(atom) || atom.operator !== "<=") continue;
    const [lesser, greater] = isNegated ? atom.operands.toReversed() : atom.operands;
    if (greater === variable) low = Math.max(low, ...known(present(lesser)));
    if (lesser === variable) high = Math.min(high, ...known(present(greater)));
  }
  return [low, high];
}

function safe(scalar: Scalar): number | boolean {
  if (typeof scalar === "boolean") return scalar;
  if (!Number.isSafeInteger(Number(scalar))) throw new RangeError(`the number ${scalar} is too large`);
  return Number(scalar);
}
