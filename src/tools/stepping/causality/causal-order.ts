/*
 * The relation "before" among the events of a trace. This file imports nothing, so that a page can use it without the
 * rest of the library.
 */

import { closureOf } from "../../../core/base/closure.js";

/** Each event with the indices of those directly before it, as `causality` returns them. */
interface Events {
  readonly events: readonly { readonly after: readonly number[] }[];
}

/** Returns the events that are before this one. */
export function causalPast({ events }: Events, event: number): ReadonlySet<number> {
  return closureOf(events[event]?.after ?? [], (each) => events[each]?.after);
}

/** Returns the events that this one is before. */
export function causalFuture({ events }: Events, event: number): ReadonlySet<number> {
  const future = new Set<number>();
  for (const [at, { after }] of events.entries())
    if (after.some((other) => other === event || future.has(other))) future.add(at);
  return future;
}

/** Returns the events that are neither before nor after this one. */
export function concurrentWith(causality: Events, event: number): ReadonlySet<number> {
  const [past, future] = [causalPast(causality, event), causalFuture(causality, event)];
  const others = [...causality.events.keys()];
  return new Set(others.filter((other) => other !== event && !past.has(other) && !future.has(other)));
}
