import { present } from "../../core/base/present.js";
import { blockOf } from "../../core/model/build/terms.js";
import { type Binder, type Block, componentsOf, type Expr, type Statement, type Type } from "../../core/model/ir.js";
import { POSITION } from "./log.js";
import type { Replay } from "./replay.js";
import { asLost, slotsSightedIn } from "./sightings.js";
import type { Temporary } from "./temporaries.js";

/** A loop whose iterations leave nothing behind but effects and one result. */
export interface Loop {
  /** It is the same in each replay, and its type has its value. */
  readonly set: Expr;
  readonly isAscending?: boolean;
  /** Its type has all later results too. */
  readonly initial: Expr;
  /** Appends one iteration to `out`, and returns the result after it. */
  readonly next: (element: Expr, result: Expr, out: Statement[]) => Expr;
  readonly isDecided?: (result: Expr) => Expr;
}

export function hasSymmetricPart(type: Type): boolean {
  return type.kind === "symmetric" || componentsOf(type).some(hasSymmetricPart);
}

export function elementTypeIn(set: Type): Type {
  return present(componentsOf(set)[0]);
}

/** Returns the first pattern with its set, and the binders of all other patterns. */
export function firstOf(binders: readonly Binder[]) {
  const [first, ...rest] = binders.flatMap(({ patterns, set }) => patterns.map((each) => ({ patterns: [each], set })));
  const { patterns, set } = present(first);
  return { pattern: present(patterns[0]), set, rest };
}

/** Appends a loop, and returns its result. It keeps one entry in the log: its progress, and the result so far. */
export function writeLoop(loop: Loop, replay: Replay, out: Statement[]): Expr {
  const { t, temporaries } = replay;
  const { set, initial, isAscending, isDecided } = loop;
  // The progress is the number of visited elements, or the set of the others.
  const start = isAscending ? t.check(t.number(0), POSITION) : set;
  const end = isAscending ? t.number(POSITION.high) : t.set(elementTypeIn(set.type));
  const progress = temporaries.take(start.type);
  const result = temporaries.take(initial.type);
  const base = t.bind(replay.position.get(), out);
  const entry = out.length;
  const logged = replay.recall([start.type, initial.type], out);
  out.push(progress.put(present(logged[0])), result.put(present(logged[1])));
  const iterate = (element: Expr): Block =>
    blockOf((body) => {
      const next = loop.next(element, t.bind(result.get(), body), body);
      body.push(result.put(next));
      if (isDecided) body.push(t.branch(isDecided(result.get()), [progress.put(end)]));
      body.push(...replay.collapse(base, [progress.get(), result.get()]));
    });
  const iterations = isAscending ? ascending(set, progress, iterate, replay) : inEveryOrder(progress, iterate, replay);
  out.splice(entry, 0, ...replay.once([], [start, initial], asLost(slotsSightedIn(iterations))));
  out.push(...iterations);
  return t.bind(result.get(), out);
}

function ascending(set: Expr, visited: Temporary, iterate: (element: Expr) => Block, replay: Replay): Block {
  const { t } = replay;
  const count = replay.temporaries.take(POSITION);
  const [binder, element] = t.each(set);
  const visit = t.branch(t.less(visited.get(), count.get()), [visited.put(count.get()), ...iterate(element)]);
  const body = [count.put(t.plus(count.get(), t.number(1))), visit];
  return [count.put(t.number(0)), t.statement("for", { binders: [binder], body })];
}

/** Takes elements out of the set in `pending` until it is empty. */
export function inEveryOrder(pending: Temporary, iterate: (element: Expr) => Block, replay: Replay): Block {
  const { t } = replay;
  return blockOf((out) => {
    const [times] = t.each(t.interval(t.number(1), t.bind(t.size(pending.get()), out)));
    const [binder, element] = t.each(pending.get());
    const remove = pending.put(t.join("difference", pending.get(), t.set(element.type, element)));
    const body = [...replay.follow([element]), remove, ...iterate(element)];
    const take = t.statement("pick", { binders: [binder], body });
    out.push(t.statement("for", { binders: [times], body: [t.branch(t.isEmpty(pending.get()), [], [take])] }));
  });
}
