import { present } from "../../base/present.js";
import type { Draws } from "../../contracts/draws.js";
import { EvaluationFault } from "../../contracts/transition-system.js";
import type { Binder, Binding, Block, Pattern } from "../../model/ir.js";
import { guardsBefore } from "../../model/values/drawn-ranges.js";
import { Product, same, type Value } from "../../model/values/value.js";
import { bindingsOf } from "../../model/visit.js";
import { drawnFrom } from "./drawn-choices.js";
import type { Frame, StepEvent } from "./frame.js";
import { type Elements, elementsIn, iterate } from "./sets.js";
import { withoutWitnessesOf } from "./witnesses.js";

/** A point at which one value is chosen. */
export interface ChoicePoint {
  /** Called after the choices at all earlier points. */
  elements(): Elements;
  /** Binds the value. Returns false if it is not allowed here. */
  accept(value: Value): boolean;
}

/**
 * Makes every choice of one value at each point, in canonical order: the last one changes fastest. The array of values
 * is reused. If `mayYieldFaults`, an error after the first point counts as the only choice there.
 */
export function* choicesAt(
  points: readonly ChoicePoint[],
  mayYieldFaults = false,
): Generator<readonly Value[] | EvaluationFault> {
  const chosen: Value[] = [];
  const open: (Iterator<Value> | undefined)[] = [];
  for (let at = 0; at >= 0;) {
    const point = points[at];
    if (point === undefined) {
      yield chosen;
      at -= 1;
      continue;
    }
    let fault: EvaluationFault | undefined;
    let isExhausted = true;
    try {
      open[at] ??= iterate(point.elements())[Symbol.iterator]();
      const { done, value } = present(open[at]).next();
      isExhausted = done === true;
      if (!isExhausted && !point.accept(value)) continue;
      chosen[at] = value;
    } catch (error) {
      if (!mayYieldFaults || at === 0 || !(error instanceof EvaluationFault)) throw error;
      fault = error;
    }
    if (isExhausted) open[at] = undefined;
    at += isExhausted ? -1 : 1;
    if (fault !== undefined) yield fault;
  }
}

/** Returns a point for each pattern of the binders. `required` restricts the values by position. */
export function choicePointsOf(
  binders: readonly Binder[],
  frame: Frame,
  required: readonly (Value | undefined)[] = [],
): readonly ChoicePoint[] {
  const points: ChoicePoint[] = [];
  for (const { set, patterns } of binders) {
    let elements: Elements = [];
    for (const pattern of patterns) {
      const isFirst = pattern === patterns[0];
      const only = required[points.length];
      points.push({
        elements: () => {
          if (isFirst) elements = withoutWitnessesOf(set, frame, () => elementsIn(set, frame));
          return typeof only === "number" && isInterval(set) ? narrow(elements, only) : elements;
        },
        accept: (value) => {
          if (only !== undefined && !same(only, value)) return false;
          matches(pattern, value, frame);
          return true;
        },
      });
    }
  }
  return points;
}

/** Like `choicePointsOf`, for the choices before a block. A walk draws from those that are wide ranges. */
export function branchPointsOf(
  binders: readonly Binder[],
  body: Block,
  frame: Frame,
  draws: Draws | undefined,
  required?: readonly (Value | undefined)[],
): readonly ChoicePoint[] {
  const points = choicePointsOf(binders, frame, required);
  if (draws === undefined) return points;
  return binders
    .flatMap(({ set, patterns }) => patterns.map((pattern) => ({ set, pattern })))
    .map(({ set, pattern }, at) => {
      const { elements, accept } = present(points[at]);
      const guards = () => guardsBefore(pattern, binders, body);
      return { elements: () => drawnFrom(set, frame, draws, guards) ?? elements(), accept };
    });
}

function isInterval(set: Binder["set"]): boolean {
  return set.kind === "interval" || (set.kind === "domain" && set.of.kind === "range");
}

/** Returns the elements of an interval that equal a number, without enumerating the others. */
function narrow(interval: Elements, only: number): Elements {
  const [low] = iterate(interval);
  const size = "each" in interval ? present(interval.size) : interval.length;
  return typeof low === "number" && Number.isInteger(only) && low <= only && only - low < size ? [only] : [];
}

/** Calls `visit` for every choice of the binders. Returns false if the visitor stopped. */
export function forEachChoice(
  binders: readonly Binder[],
  frame: Frame,
  visit: (values: readonly Value[]) => boolean,
): boolean {
  const sole = binders.length === 1 ? binders[0] : undefined;
  if (sole?.patterns.length === 1 && frame.accesses === undefined) {
    const pattern = present(sole.patterns[0]);
    for (const value of iterate(elementsIn(sole.set, frame))) {
      matches(pattern, value, frame);
      if (!visit([value])) return false;
    }
    return true;
  }
  for (const values of choicesAt(choicePointsOf(binders, frame))) {
    if (values instanceof EvaluationFault) throw values;
    if (!visit(values)) return false;
  }
  return true;
}

/** True if the value matches the pattern. Binds the pattern's names in the environment of the frame. */
export function matches(pattern: Pattern, value: Value, frame: Frame): boolean {
  switch (pattern.kind) {
    case "wildcard":
      return true;
    case "binding":
      frame.bind(pattern.binding, value);
      return true;
    case "literal":
      return same(pattern.value, value);
    case "variant":
      return (
        value instanceof Product && value.shape.index === pattern.variant && allMatch(pattern.arguments, value, frame)
      );
    case "tuple":
      return value instanceof Product && allMatch(pattern.items, value, frame);
    case "record":
      return (
        value instanceof Product &&
        pattern.fields.every((field) => matches(field.pattern, present(value.items[field.field]), frame))
      );
  }
}

function allMatch(patterns: readonly Pattern[], value: Product, frame: Frame): boolean {
  return patterns.every((pattern, at) => matches(pattern, present(value.items[at]), frame));
}

export function recordNames(patterns: readonly Pattern[], frame: Frame): Frame {
  if (frame.trail === undefined) return frame;
  const event = (binding: Binding): StepEvent => ({ kind: "name", binding, value: frame.lookUp(binding) });
  // A part that is only compared has no name.
  return frame.record(...patterns.flatMap(bindingsOf).flatMap((each) => (each.name === "" ? [] : [event(each)])));
}
