import type { CausalArrow, Causality } from "everystep";
import { causalFuture, causalPast } from "../../src/tools/stepping/causality/causal-order.js";

/* How the events of a diagram relate to the one that the user points at. */

export type Relation = "selected" | "before" | "after" | "concurrent";

export function relationsOf(causality: Causality, selected: number): readonly (Relation | undefined)[] {
  if (selected < 0) return [];
  const [past, future] = [causalPast(causality, selected), causalFuture(causality, selected)];
  return causality.events.map((_, event) => {
    if (event === selected) return "selected";
    return past.has(event) ? "before" : future.has(event) ? "after" : "concurrent";
  });
}

/** True if the arrow is on a causal path to or from the selected event. */
export function isOnCausalPath(
  { from, to }: Pick<CausalArrow, "from" | "to">,
  relations: readonly (Relation | undefined)[],
): boolean {
  const ends = [from, to].map((end) => (end === undefined ? undefined : relations[end]));
  return (
    ends.every((end) => end === "before" || end === "selected") ||
    ends.every((end) => end === "after" || end === "selected")
  );
}

export function describeRelations(
  { events, arrows }: Causality,
  relations: readonly (Relation | undefined)[],
  selected: number,
): string {
  const states = (relation: Relation): string => {
    const found = events.flatMap(({ state }, event) => (relations[event] === relation ? [state] : []));
    return `${relation}: ${found.length === 0 ? "none" : found.join(", ")}`;
  };
  const messages = arrows.flatMap(({ kind, from, to, text }) => {
    if (kind === "variable") return [];
    const number = (event: number | undefined) => (event === undefined ? "the start" : (events[event]?.state ?? 0));
    if (to === selected) return [`${kind === "lost" ? "loses" : "receives"} ${text}, sent at ${number(from)}`];
    if (from === selected) return [`sends ${text}, ${to === undefined ? "in transit" : `${kind} at ${number(to)}`}`];
    return [];
  });
  return [...messages, states("before"), states("after"), states("concurrent")].join("; ");
}
