import type { Value } from "../values/index.js";
import { countEvent } from "./asymmetry.js";
import type { Context, StateCells } from "./context.js";
import type { Term } from "./scope.js";
import { Level } from "./summary.js";

/*
 * An infinite set or function holds code, which runs when the value is used. Names that are bound to it count as
 * constants, so the code must not see later assignments. It runs with the names and the states of its creation.
 */

type Body<T> = (argument: Value) => T;

/** Returns code that closes `body`, which is a part of `term`, over the present names and states. */
export function closure<T>(term: Term, { run, frame, now, next, procedures }: Context, body: Body<T>): () => Body<T> {
  const { level } = run.analysis.facts(term);
  const states = [now, next].slice(0, Math.min(level, Level.action)).filter((state) => state !== undefined);
  const { heap, watch } = run;
  const watched: Body<T> = (argument) => {
    const events = watch?.events;
    const { unrepeatable } = heap;
    const result = body(argument);
    // It may have the kept results of an earlier call of a recursion, which does not run again in other orders.
    if (watch && procedures.length > 0 && heap.unrepeatable !== unrepeatable) countEvent(watch, term.expr.span);
    if (watch?.events !== events) heap.unrepeatable += 1;
    return result;
  };
  return () => states.reduce(inState, frame.capture(watch === undefined ? body : watched));
}

function inState<T>(body: Body<T>, { values }: StateCells): Body<T> {
  const captured = values.slice();
  return (argument) => {
    if (values.every((value, at) => value === captured[at])) return body(argument);
    const saved = values.slice();
    values.set(captured);
    try {
      return body(argument);
    } finally {
      values.set(saved);
    }
  };
}
