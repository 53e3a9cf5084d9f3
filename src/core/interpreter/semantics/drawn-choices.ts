import { type Draws, MAX_LISTED } from "../../contracts/draws.js";
import { resultOrFault } from "../../contracts/transition-system.js";
import type { Expr } from "../../model/ir.js";
import { intervalOf } from "../../model/values/drawn-ranges.js";
import { asInteger } from "../../model/values/value.js";
import { evaluate, holds } from "./expressions.js";
import { Frame } from "./frame.js";
import type { Elements } from "./sets.js";

/** Returns the values that a walk tries, if the set is a wide range. `guards` do not depend on the value. */
export function drawnFrom(
  set: Expr,
  frame: Frame,
  draws: Draws,
  guards: () => readonly Expr[] = () => [],
): Elements | undefined {
  const interval = intervalOf(set, frame.program.model);
  if (interval === undefined) return undefined;
  const { values, environment, program } = frame;
  // A description records no reads in this frame.
  const aside = new Frame(program, values, environment);
  const low = asInteger(evaluate(interval.low, aside));
  const size = asInteger(evaluate(interval.high, aside)) - low + 1;
  if (size <= MAX_LISTED) return undefined;
  if (frame.accesses !== undefined) for (const bound of [interval.low, interval.high]) evaluate(bound, frame);
  return {
    size: undefined,
    *each() {
      draws.open(size, resultOrFault(() => guards().every((guard) => holds(guard, aside))) === false);
      for (let index = draws.next(); index >= 0; index = draws.next()) yield low + index;
    },
  };
}
