import type { FairGroups } from "../../../src/check/liveness/fairness.js";
import type { PredicateTable } from "../../../src/check/liveness/product.js";
import type { Graph } from "../../../src/check/liveness/state-graph.js";
import type { TimeSliced } from "../../../src/core/contracts/time-slices.js";
import { Arena, Numbers } from "../../../src/speed/search/storage/paged-list.js";

/** A graph from a list of steps `[from, to, actor]`, in any order, without open states. */
export function graphOf(states: number, initial: readonly number[], steps: readonly (readonly number[])[]): Graph {
  const sorted = Array.from({ length: states }, (_, state) => steps.filter(([from]) => from === state));
  const offsets = [0];
  for (const out of sorted) offsets.push((offsets.at(-1) ?? 0) + out.length);
  const flat = sorted.flat();
  return {
    states,
    initial,
    arena: new Arena(),
    offsets: Numbers.from(offsets),
    targets: Numbers.from(flat.map(([, to]) => to ?? 0)),
    actors: Numbers.from(flat.map(([, , actor]) => actor ?? 0)),
    isOpen: () => false,
  };
}

/** Actor n + 1 is the only one in group n. Actor 0 is in no group. */
export function fairTo(...strengths: readonly ("weak" | "strong")[]): FairGroups {
  const groups = strengths.map((strength) => ({ strength }));
  return { groups, groupsOf: (actor) => (actor === 0 || actor > groups.length ? [] : [actor - 1]) };
}

/** State predicate n is true in these states, and step predicate n is true of the steps into them. */
export function truthsOf(...atoms: readonly (readonly number[])[]): PredicateTable {
  return {
    ofState: (atom, state) => atoms[atom]?.includes(state) === true,
    ofStep: (atom, _step, _from, to) => atoms[atom]?.includes(to) === true,
  };
}

export function resultOf<T>(work: TimeSliced<T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
  }
}
