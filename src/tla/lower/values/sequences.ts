import {
  and,
  arithmetic,
  atMost,
  count,
  equals,
  type Guarded,
  ifElse,
  less,
  literal,
  NEVER,
  type Node,
  or,
  plus,
} from "../terms/index.js";
import type { Items } from "./access.js";
import { numbers } from "./cases.js";
import { choice, merge } from "./merge.js";
import type { Run } from "./run.js";
import { NOTHING, type Symbolic, sequence } from "./symbolic.js";

/** `s \o t` */
export function concatenation(run: Run, s: Items, t: Items): Symbolic {
  const items = numbers(0, s.items.length + t.items.length - 1).map((at) => {
    const later = t.items.map((value, own) => ({
      guard: own > at ? NEVER : equals(s.length, literal(at - own)),
      value,
    }));
    return choice(run, less(literal(at), s.length), s.items[at] ?? NOTHING, merge(run, later));
  });
  return sequence(run, items, arithmetic("+", s.length, t.length));
}

export function tail(run: Run, { items, length }: Items): Symbolic {
  run.fail(equals(length, literal(0)));
  return items.length === 0 ? run.failed() : sequence(run, items.slice(1), plus(length, -1));
}

/** `SubSeq(s, from, to)` */
export function subSequence(run: Run, s: Items, from: Node, to: Node): Symbolic {
  const hasItems = atMost(from, to);
  run.fail(and(hasItems, or(less(from, literal(1)), less(s.length, to))));
  const items = s.items.slice(Math.max(0, from.low - 1)).map((_, at) =>
    merge(
      run,
      s.items.slice(at).map((value, skipped) => ({ guard: equals(from, literal(skipped + 1)), value })),
    ),
  );
  return sequence(run, items, ifElse(hasItems, plus(arithmetic("-", to, from), 1), literal(0)));
}

/** Returns the sequence of the items whose guards hold. */
export function compacted(run: Run, given: readonly Guarded<Symbolic>[]): Symbolic {
  const kept = given.filter(({ guard }) => guard !== NEVER);
  const candidates = kept.map((): Guarded<Symbolic>[] => []);
  let length = literal(0);
  for (const { guard, value } of kept) {
    for (const at of numbers(length.low, length.high))
      candidates[at]?.push({ guard: and(guard, equals(length, literal(at))), value });
    length = arithmetic("+", length, count([guard]));
  }
  return sequence(
    run,
    candidates.map((cases) => merge(run, cases)),
    length,
  );
}
