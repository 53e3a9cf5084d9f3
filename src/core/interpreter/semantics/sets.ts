import { present } from "../../base/present.js";
import type { Call } from "../../model/analysis/call-graph.js";
import type { Binder, Expr, ExprNode, Type } from "../../model/ir.js";
import {
  domainOf,
  eachInteger,
  eachSubset,
  eachValue,
  hasCollections,
  isEnumerable,
  MAX_SET_SIZE,
  sizeOf,
  valuesOf,
} from "../../model/values/domain.js";
import { isEvaluatedOnce, isLazy } from "../../model/values/evaluation-rules.js";
import { valueInType } from "../../model/values/maps.js";
import { asInteger, asSet, elementsOf, type SetValue, setOfSorted, type Value } from "../../model/values/value.js";
import { matches } from "./binders.js";
import { tooLarge } from "./errors.js";
import { evaluate, holds } from "./expressions.js";
import type { Frame } from "./frame.js";
import { recordWitness } from "./witnesses.js";
import { countingCollections, countWork, evaluateLoop } from "./work.js";

/*
 * Evaluates sets, if possible without building them. A quantifier takes the elements one after another in canonical
 * order, so `exists f in (K -> V): p` over 2^40 functions stops at the first witness. `x in S` tests the set expression
 * without enumerating it.
 *
 * An error in the predicate of a filter is observable. If the set is built, the whole filter is evaluated before its
 * first element is used. If it is lazy, the filter is evaluated along with the use of its elements. The text decides
 * which sets are lazy: powersets, types whose values contain sets, sequences or functions, and filters of these.
 */

/** Elements in canonical order, either in an array or produced one by one. */
export type Elements = readonly Value[] | LazyElements;

interface LazyElements {
  /** Undefined if the elements must be enumerated to count them. */
  readonly size: number | undefined;
  each(): Iterable<Value>;
}

/** The elements of a lazy set must be visited before names of the frame are bound again. */
export function elementsIn(set: Expr, frame: Frame): Elements {
  const { model } = frame.program;
  if (isEvaluatedOnce(set, model) && !isLazy(set, model)) return elementsOf(asSet(evaluate(set, frame)));
  return enumerateSet(set, frame);
}

function enumerateSet(set: Expr, frame: Frame): Elements {
  switch (set.kind) {
    case "interval": {
      const [low, high] = evaluateBounds(set, frame);
      return { size: high - low + 1, each: () => eachInteger(low, high) };
    }
    case "domain": {
      const elements = valuesIn(set.of);
      if (elements === undefined) throw tooLarge(set.span, frame);
      return elements;
    }
    case "builtin": {
      if (set.name !== "powerset") break;
      const elements = elementsOf(asSet(evaluate(present(set.arguments[0]), frame)));
      return { size: 2 ** elements.length, each: () => countingCollections(eachSubset(elements)) };
    }
    case "filter": {
      if (isLazy(set, frame.program.model)) return filterLazily(set, frame);
      const found = evaluateLoop(set, frame, () => collect(filterLazily(set, frame), set, frame));
      return Array.isArray(found) ? found : elementsOf(asSet(found as Value));
    }
    case "call":
      if (!isLazy(set, frame.program.model)) break;
      return elementsIn(
        present(frame.program.model.definitions[set.definition]).body,
        bindArguments(set, frame.copy()),
      );
  }
  return elementsOf(asSet(evaluate(set, frame)));
}

const domains = new WeakMap<Type, { readonly elements: Elements | undefined }>();

/** Returns the values of a type; undefined if they cannot be enumerated. */
export function valuesIn(type: Type): Elements | undefined {
  return domains.getOrInsertComputed(type, () => {
    if (!isEnumerable(type)) return { elements: undefined };
    if (!hasCollections(type) && sizeOf(type) <= MAX_SET_SIZE) return { elements: valuesOf(type) };
    return { elements: { size: sizeOf(type), each: () => countingCollections(eachValue(type)) } };
  }).elements;
}

export function bindArguments(call: Call, frame: Frame): Frame {
  const { parameters } = present(frame.program.model.definitions[call.definition]);
  const values = call.arguments.map((argument) => evaluate(argument, frame));
  parameters.forEach((parameter, at) => {
    frame.bind(parameter, present(values[at]));
  });
  return frame;
}

export function iterate(elements: Elements): Iterable<Value> {
  return "each" in elements ? elements.each() : elements;
}

function filterLazily(set: ExprNode<"filter">, frame: Frame): LazyElements {
  const all = elementsIn(set.binder.set, frame);
  return { size: undefined, each: () => filterElements(all, set, frame) };
}

function* filterElements(
  elements: Elements,
  { binder, predicate }: ExprNode<"filter">,
  frame: Frame,
): Generator<Value> {
  for (const value of iterate(elements)) {
    if (isSelected(value, binder, predicate, frame)) yield value;
  }
}

function collect(elements: Elements, set: Expr, frame: Frame): readonly Value[] {
  if (!("each" in elements)) return elements;
  const values: Value[] = [];
  if ((elements.size ?? 0) > MAX_SET_SIZE) throw tooLarge(set.span, frame);
  for (const value of elements.each()) {
    if (values.push(value) > MAX_SET_SIZE) throw tooLarge(set.span, frame);
  }
  return values;
}

export function materializeSet(set: Expr, frame: Frame): SetValue {
  if (set.kind === "domain" && !hasCollections(set.of) && sizeOf(set.of) <= MAX_SET_SIZE) return domainOf(set.of);
  const elements = collect(enumerateSet(set, frame), set, frame);
  countWork(elements.length);
  if (frame.accesses !== undefined) for (const element of elements) recordWitness(set, element, frame);
  return setOfSorted(elements);
}

export function contains(set: Expr, value: Value, frame: Frame): boolean {
  if (set.kind === "interval") {
    const [low, high] = evaluateBounds(set, frame);
    return typeof value === "number" && low <= value && value <= high;
  }
  if (set.kind === "domain") return valueInType(value, set.of) !== undefined;
  if (set.kind === "builtin" && set.name === "powerset") {
    const elements = asSet(evaluate(present(set.arguments[0]), frame));
    return value !== null && asSet(value).isSubset(elements);
  }
  if (set.kind === "filter" && isLazy(set, frame.program.model)) {
    return contains(set.binder.set, value, frame) && isSelected(value, set.binder, set.predicate, frame);
  }
  return asSet(evaluate(set, frame)).has(value);
}

function evaluateBounds(interval: ExprNode<"interval">, frame: Frame): readonly [low: number, high: number] {
  const low = asInteger(evaluate(interval.low, frame));
  return [low, asInteger(evaluate(interval.high, frame))];
}

function isSelected(value: Value, binder: Binder, predicate: Expr, frame: Frame): boolean {
  matches(present(binder.patterns[0]), value, frame);
  return holds(predicate, frame);
}
