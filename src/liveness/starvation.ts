import type { FairGroup } from "../engine/temporal.js";
import { NODES_PER_SLICE, type TimeSliced } from "../engine/time-slices.js";
import { type Arena, Bytes, Numbers, type Slice } from "../search/storage/paged-list.js";
import { eachFair, hasFair } from "./fair-cycles.js";
import { bitsOf, type FairGroups, type GroupBits } from "./fairness.js";
import { States } from "./persistence.js";
import type { PredicateTable } from "./product.js";
import type { Graph } from "./state-graph.js";
import { IN, trim } from "./trim.js";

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
export function starvedGroups(graph: Graph, fair: FairGroups, truths: MappedGroups): TimeSliced<ReadonlySet<number>> {
  return graph.arena.during((arena) => findStarved(graph, fair, truths, arena));
}

function* findStarved(graph: Graph, fair: FairGroups, truths: MappedGroups, arena: Arena): TimeSliced<Set<number>> {
  const bits = bitsOf(graph, fair);
  const starved = new Set<number>();
  const part = new Bytes(arena, graph.states);
  for (let state = 0; state < graph.states; state++) {
    if (state % NODES_PER_SLICE === 0) yield;
    if (graph.isOpen(state)) continue;
    part.set(state, IN);
    if (!bits.mayStop(state)) continue;
    truths.findGroups(state);
    for (let group = 0; group < truths.groups.length; group++) if (truths.ofState(group, state)) starved.add(group);
  }
  const recurring = yield* inFairComponents(graph, yield* trim(graph, part, arena), bits, arena);
  for (let at = 0; at < recurring.length; at++) {
    truths.findGroups(recurring.at(at));
    if (at % NODES_PER_SLICE === 0) yield;
  }
  for (const [group, { strength }] of truths.groups.entries()) {
    if (starved.has(group)) continue;
    const isEnabled = (state: number): boolean => truths.ofState(group, state);
    const untaken = new StatesWithout(graph, (step, from, to) => truths.ofStep(group, step, from, to));
    const demands = { bits, acceptance: strength === "strong" ? [isEnabled] : [] };
    const isStarved = yield* arena.during((own) => {
      const among = strength === "strong" ? recurring : recurring.copyTo(new Numbers(own), isEnabled);
      return hasFair(untaken, among, demands, own);
    });
    if (isStarved) starved.add(group);
  }
  return starved;
}

/** Returns the states that a fair behaviour can visit infinitely often. They ascend, like their data on disk. */
function* inFairComponents(graph: Graph, among: Slice, bits: GroupBits, arena: Arena): TimeSliced<Slice> {
  const marks = new Bytes(arena, graph.states);
  const onFound = (component: Slice): void => {
    for (let at = 0; at < component.length; at++) marks.set(component.at(at), IN);
  };
  yield* eachFair(new States(graph), among, { bits, acceptance: [] }, { maySkip: () => false, onFound }, arena);
  return among.copyTo(new Numbers(arena), (state) => marks.at(state) === IN);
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
