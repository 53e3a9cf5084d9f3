import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import { cardinality, isEnumerable, isExplicit, sizeOf, type Value, ValueError } from "../../values/index.js";
import { countEvent, mayHaveModelValues } from "../asymmetry.js";
import { loop } from "../binders.js";
import { type Context, type Step, withoutError } from "../context.js";
import type { Term } from "../scope.js";

/*
 * A quantifier stops at the first element that decides it. An image of the state has the elements in another order, and
 * may meet an error before that. So under `SYMMETRY`, the remaining elements are evaluated too. An error in one is an
 * event, after which the images show whether any order meets it: see engine/checked-machine.ts.
 */

/** For a larger set, the images of the state are cheaper. */
const MAX_ELEMENTS = 1000;

/** The evaluations in progress whose result is not needed. */
let unneeded = 0;

/**
 * Counts an event for an error in code whose result is not needed. Inside other such code, it passes the error on. So
 * a recursion that ends only in one order is given up at its first error.
 */
function excuse(error: unknown, at: Term, { run: { watch } }: Context): void {
  const isOfSpec = error instanceof EvaluationFault || error instanceof ValueError;
  if (watch === undefined || !isOfSpec || unneeded > 0) throw error;
  countEvent(watch, at.expr.span);
}

/** Runs the code of a term only for its errors. If it has an effect, that is left to the images. */
export function tryForErrors(code: () => unknown, at: Term, context: Context): void {
  const { watch, analysis } = context.run;
  if (watch !== undefined && analysis.hasEffect(at)) {
    countEvent(watch, at.expr.span);
    return;
  }
  const outer = unneeded;
  unneeded += 1;
  try {
    code();
  } catch (error) {
    unneeded = outer;
    excuse(error, at, context);
  } finally {
    unneeded = outer;
  }
}

/** Returns a `loop` for a body that does nothing but test. `whole`: the term of which that body is a part. */
export function testLoop(whole: Term): typeof loop {
  return (set, pattern, body, at, context) => {
    const { watch, heap, analysis } = context.run;
    if (watch === undefined) return loop(set, pattern, body, at, context);
    const hasEffect = analysis.hasEffect(whole);
    const elements = context.frame.add();
    const isSmall = (found: Value): boolean => {
      if (!isEnumerable(heap, found)) return false;
      const size = isExplicit(heap, found) ? sizeOf(heap, found) : withoutError(() => cardinality(heap, found));
      return size !== undefined && size <= MAX_ELEMENTS;
    };
    let isDecided = false;
    const visit: Step = () => {
      if (isDecided) body();
      else if (!body()) {
        const found = elements.value;
        if (!mayHaveModelValues(heap, found)) return false;
        if (hasEffect || !isSmall(found)) {
          countEvent(watch, whole.expr.span);
          return false;
        }
        isDecided = true;
        unneeded += 1;
      }
      return true;
    };
    const all = loop(() => elements.value, pattern, visit, at, context);
    return () => {
      // The body may come here again.
      const wasDecided = isDecided;
      const outerSet = elements.value;
      const outer = unneeded;
      elements.value = set();
      isDecided = false;
      try {
        return all() && !isDecided;
      } catch (error) {
        if (!isDecided) throw error;
        unneeded = outer;
        excuse(error, whole, context);
        return false;
      } finally {
        isDecided = wasDecided;
        elements.value = outerSet;
        unneeded = outer;
      }
    };
  };
}
