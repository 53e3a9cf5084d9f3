import {
  and,
  arithmetic,
  type Guarded,
  ifElse,
  less,
  literal,
  NEVER,
  type Node,
  not,
  or,
  sum,
} from "../terms/index.js";
import { functionOf, numberOf } from "./access.js";
import { byOptions } from "./cases.js";
import { zip } from "./functions.js";
import type { Run } from "./run.js";
import { integer, type Single, type Symbolic } from "./symbolic.js";

function copiesOf(run: Run, { guard, value }: Guarded<Symbolic>): Node {
  return ifElse(
    guard,
    run.under(guard, () => numberOf(run, value)),
    literal(0),
  );
}

export function isBag(run: Run, value: Symbolic): Node {
  const isPositive = (copies: Single) => (copies.kind === "integer" ? less(literal(0), numberOf(run, copies)) : NEVER);
  const hasCopies = (f: Single) =>
    run.every(functionOf(run, f).entries.values(), (each) => byOptions(run, each, isPositive));
  return byOptions(run, value, (option) => (option.kind === "function" ? hasCopies(option) : NEVER));
}

export function bagSum(run: Run, one: Symbolic, other: Symbolic): Symbolic {
  run.fail(not(and(isBag(run, one), isBag(run, other))));
  return zip(run, one, other, (a, b) => {
    if (b.guard === NEVER) return a;
    return { guard: or(a.guard, b.guard), value: integer(run, arithmetic("+", copiesOf(run, a), copiesOf(run, b)), 1) };
  });
}

export function bagDifference(run: Run, one: Symbolic, other: Symbolic): Symbolic {
  return zip(run, one, other, (a, b) => {
    const rest = arithmetic("-", copiesOf(run, a), copiesOf(run, b));
    const isUntouched = b.guard === NEVER && a.value.kind === "integer" && numberOf(run, a.value).low > 0;
    return isUntouched ? a : { guard: less(literal(0), rest), value: integer(run, rest, 1) };
  });
}

export function bagSize(run: Run, bag: Symbolic): Symbolic {
  run.fail(not(isBag(run, bag)));
  return integer(run, sum(Array.from(functionOf(run, bag).entries.values(), (entry) => copiesOf(run, entry))));
}
