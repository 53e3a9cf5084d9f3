import { spendUnit } from "../../core/base/meter.js";
import {
  apply,
  brief,
  domainOf,
  elementsOf,
  expected,
  explicit,
  force,
  fromString,
  functionFrom,
  type Heap,
  hasTooLargeDomain,
  isExplicit,
  kindOf,
  MAX_SET_SIZE,
  TooLargeValue,
  tupleLength,
  type Value,
  valuesOf,
} from "../values/index.js";
import { SMALLER_CONSTANTS } from "../values/value-error.js";

/* Checks and conversions of the arguments of native operators. */

export function lengthOf(h: Heap, sequence: Value): number {
  const length = tupleLength(h, sequence);
  if (length < 0 && hasTooLargeDomain(h, sequence))
    throw new TooLargeValue(`${brief(h, sequence)} is too large to build`);
  if (length < 0) throw expected(h, "a sequence", sequence);
  return length;
}

export function itemsOf(h: Heap, sequence: Value): Value[] {
  lengthOf(h, sequence);
  return valuesOf(h, sequence);
}

export function membersOf(h: Heap, set: Value): Value[] {
  return elementsOf(h, explicit(h, set));
}

/** Returns the domain of a finite function. */
export function finiteDomainOf(h: Heap, f: Value): Value {
  if (kindOf(h, f) === "function" && !isExplicit(h, f)) throw expected(h, "a finite function", f);
  return domainOf(h, f);
}

export function keysOf(h: Heap, f: Value): Value[] {
  return elementsOf(h, finiteDomainOf(h, f));
}

export function rangeOf(h: Heap, f: Value): Value[] {
  finiteDomainOf(h, f);
  return valuesOf(h, f);
}

export function fieldOf(h: Heap, record: Value, name: string): Value {
  return force(h, apply(h, record, fromString(h, name)));
}

export function recordOf(h: Heap, fields: Readonly<Record<string, Value>>): Value {
  const names = Object.keys(fields).map((name) => fromString(h, name));
  return functionFrom(h, names, Object.values(fields));
}

/** Throws if an operator is about to build too large a set. */
export function requireRoom(operator: string, size: number): void {
  if (size <= MAX_SET_SIZE) return;
  const most = MAX_SET_SIZE.toLocaleString("en-US");
  throw new TooLargeValue(`\`${operator}\` yields more than ${most} elements, too many to build`, SMALLER_CONSTANTS);
}

/** Returns the results of `build` for all arrangements of the items, in lexicographic order. */
export function arrangements(operator: string, items: readonly Value[], build: (order: Value[]) => Value): Value[] {
  const count = items.reduce((product, _, index) => product * (index + 1), 1);
  requireRoom(operator, count);
  const results: Value[] = [];
  const extend = (order: Value[], rest: readonly Value[]): void => {
    spendUnit();
    if (rest.length === 0) results.push(build(order));
    for (const item of rest) {
      const others = rest.filter((other) => other !== item);
      extend([...order, item], others);
    }
  };
  extend([], items);
  return results;
}
