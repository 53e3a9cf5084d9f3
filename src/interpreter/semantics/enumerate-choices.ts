import { EvaluationFault } from "../../engine/transition-system.js";
import type { Binder } from "../../model/ir.js";
import { present, same, type Value } from "../../values/value.js";
import type { Frame } from "./frame.js";
import { matches } from "./patterns.js";
import { type Elements, elementsIn, iterate } from "./sets.js";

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
  const open: Iterator<Value>[] = [];
  for (let at = 0; at >= 0; ) {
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
    if (isExhausted) open.length = at;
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
          if (isFirst) elements = elementsIn(set, frame);
          return elements;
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

/** Calls `visit` for every choice of the binders. Returns false if the visitor stopped. */
export function forEachChoice(
  binders: readonly Binder[],
  frame: Frame,
  visit: (values: readonly Value[]) => boolean,
): boolean {
  for (const values of choicesAt(choicePointsOf(binders, frame))) {
    if (values instanceof EvaluationFault) throw values;
    if (!visit(values)) return false;
  }
  return true;
}
