import type { FairGroup } from "../engine/temporal.js";
import { NODES_PER_SLICE, type TimeSliced } from "../engine/time-slices.js";
import { eachFair } from "./fair-cycles.js";
import { bitsOf, type FairGroups, type GroupBits } from "./fairness.js";
import { States } from "./persistence.js";
import type { PredicateTable } from "./product.js";
import { IN, trimmed } from "./scc.js";
import { type Graph, Numbers } from "./state-graph.js";

/*
 * Fairness as a property: which groups do fair behaviours starve? Such a behaviour stops in a state where the group is
 * enabled, or ends in a fair component in which no step of the group is taken. For weak fairness the group is enabled
 * in all states of this component, for strong fairness in some. All groups are searched for in the same few components.
 */

/** Groups as predicates: atom g of a state is whether group g is enabled; of a step, whether it takes a step of g. */
export interface MappedGroups extends PredicateTable {
  /** The groups found so far. */
  readonly groups: readonly Pick<FairGroup, "strength">[];
  /** Finds the groups that are enabled in a state. */
  findGroups(state: number): void;
}

/** Returns the groups that some fair behaviour starves. */
export function* starvedGroups(graph: Graph, fair: FairGroups, truths: MappedGroups): TimeSliced<ReadonlySet<number>> {
  const bits = bitsOf(graph, fair);
  const starved = new Set<number>();
  const part = new Uint8Array(graph.states);
  let count = 0;
  for (let state = 0; state < graph.states; state++) {
    if (state % NODES_PER_SLICE === 0) yield;
    if (graph.isOpen(state)) continue;
    part[state] = IN;
    count += 1;
    if (!bits.mayStop(state)) continue;
    truths.findGroups(state);
    for (let group = 0; group < truths.groups.length; group++) if (truths.ofState(group, state)) starved.add(group);
  }
  const cyclic = yield* trimmed(graph, part, count);
  const recurring = cyclic.length === 0 ? cyclic : yield* inFairComponents(graph, cyclic, bits);
  for (const [at, state] of recurring.entries()) {
    truths.findGroups(state);
    if (at % NODES_PER_SLICE === 0) yield;
  }
  for (const [group, { strength }] of truths.groups.entries()) {
    if (starved.has(group)) continue;
    const isEnabled = (state: number): boolean => truths.ofState(group, state);
    const among = strength === "strong" ? recurring : recurring.filter(isEnabled);
    if (among.length === 0) continue;
    const untaken = new StatesWithout(graph, (step, from, to) => truths.ofStep(group, step, from, to));
    const demands = { bits, acceptance: strength === "strong" ? [isEnabled] : [] };
    const listener = { skips: () => starved.has(group), found: () => void starved.add(group) };
    const search = eachFair(untaken, among, demands, listener);
    while (!starved.has(group) && search.next().done !== true) yield;
  }
  return starved;
}

/** Returns the states that a fair behaviour can visit infinitely often. */
function* inFairComponents(graph: Graph, among: Uint32Array, bits: GroupBits): TimeSliced<Uint32Array> {
  const states = new Numbers();
  yield* eachFair(
    new States(graph),
    among,
    { bits, acceptance: [] },
    {
      skips: () => false,
      found: (component) => {
        for (const state of component) states.push(state);
      },
    },
  );
  return states.all;
}

/** The states of a graph, without some of its steps. */
class StatesWithout extends States {
  readonly #isLeftOut: (step: number, from: number, to: number) => boolean;

  constructor(graph: Graph, isLeftOut: (step: number, from: number, to: number) => boolean) {
    super(graph);
    this.#isLeftOut = isLeftOut;
  }

  override target(vertex: number, edge: number): number {
    const to = super.target(vertex, edge);
    return this.#isLeftOut(this.step(vertex, edge), vertex, to) ? -1 : to;
  }
}
