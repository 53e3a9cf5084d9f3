/*
 * The relation "before" among the events of a trace. This file imports nothing, so that a page can use it without the
 * rest of the library.
 */

/** Each event with the indices of those directly before it, as `causality` returns them. */
interface Events {
  readonly events: readonly { readonly after: readonly number[] }[];
}

/** Returns the events that are before this one. */
export function causalPast({ events }: Events, event: number): ReadonlySet<number> {
  const past = new Set(events[event]?.after);
  // Iteration over a set includes the elements added meanwhile.
  for (const each of past) for (const other of events[each]?.after ?? []) past.add(other);
  return past;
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
