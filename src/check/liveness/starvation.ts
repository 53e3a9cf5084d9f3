import type { FairGroup } from "../../core/contracts/temporal.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import { type Arena, Bytes, Numbers, type Slice } from "../../speed/search/storage/paged-list.js";
import { eachFair, hasFair } from "./fair-cycles.js";
import { bitsOf, type FairGroups, type GroupBits } from "./fairness.js";
import { States, StatesWithout } from "./persistence.js";
import { eachIndex, type Graph } from "./state-graph.js";
import { IN, trim } from "./trim.js";

/*
 * Fairness as a property: which groups do fair behaviours starve? Such a behaviour stops in a state where the group is
 * enabled, or ends in a fair component in which no step of the group is taken. For weak fairness the group is enabled
 * in all states of this component, for strong fairness in some. All groups are searched for in the same few components.
 */

/** Sets of groups are bits, in words of 32 groups each. */
export interface MappedGroups {
  /** The groups found so far. */
  readonly groups: readonly Pick<FairGroup, "strength">[];
  /** The number of different mapped states whose groups are found. */
  readonly mappedStates: number;
  /** Finds the groups that are enabled in a state. */
  findGroups(state: number): void;
  /** Like `findGroups`. True if there is one. */
  hasEnabled(state: number): boolean;
  enabledIn(state: number, word: number): number;
  /** The groups of which a step is taken between two states. */
  takenBy(from: number, to: number, word: number): number;
}

/** Returns the groups that some fair behaviour starves. */
export function starvedGroups(graph: Graph, fair: FairGroups, truths: MappedGroups): TimeSliced<ReadonlySet<number>> {
  return graph.arena.during((arena) => findStarved(graph, fair, truths, arena));
}

function* findStarved(graph: Graph, fair: FairGroups, truths: MappedGroups, arena: Arena): TimeSliced<Set<number>> {
  const bits = bitsOf(graph, fair);
  const starved = new Set<number>();
  const part = new Bytes(arena, graph.states);
  const isEnabledOnly = yield* markEnabled(graph, part, truths);
  if (!isEnabledOnly) yield* eachIndex(graph.states, (state) => part.set(state, graph.isOpen(state) ? 0 : IN));
  for (let first = 0; first < graph.states; first += SLICE) {
    starveAtStops(first, Math.min(graph.states, first + SLICE), part, bits, truths, starved);
    yield;
  }
  let recurring = yield* trim(graph, part, arena);
  if (!(yield* findGroupsOf(recurring, truths, recurring.length / MIN_STATES_PER_MAPPED))) {
    recurring = yield* inFairComponents(graph, recurring, bits, arena);
    yield* findGroupsOf(recurring, truths, Number.POSITIVE_INFINITY);
  }
  const [taken, avoidable] = [new Numbers(arena), new Numbers(arena)];
  let candidates = 0;
  for (const [group, { strength }] of truths.groups.entries()) {
    if (group % 32 === 0) candidates = yield* findAvoidable(graph, recurring, truths, group >> 5, { taken, avoidable });
    if (starved.has(group) || !has(candidates, group)) continue;
    const isEnabled = (state: number): boolean => has(truths.enabledIn(state, group >> 5), group);
    const untaken = new StatesWithout(graph, (step) => has(taken.at(step), group));
    const demands = { bits, acceptance: strength === "strong" ? [isEnabled] : [] };
    const isStarved = yield* arena.during((own) => {
      const among = recurring.copyTo(new Numbers(own), (state) => has(avoidable.at(state), group));
      return hasFair(untaken, among, demands, own);
    });
    if (isStarved) starved.add(group);
  }
  return starved;
}

/** With fewer states for each mapped state, it pays to search for the fair components first and map only those. */
const MIN_STATES_PER_MAPPED = 256;

/** States between two pauses of a pass that does little for each. */
const SLICE = 1 << 11;

/**
 * Marks the states in which a group is enabled: a weak group is starved only among them. Returns false, and gives up,
 * at a strong group or if there are many mapped states. This saves a tenth of the time of `Mutex` in `ticket`.
 */
function* markEnabled(graph: Graph, part: Bytes, truths: MappedGroups): TimeSliced<boolean> {
  const most = graph.states / MIN_STATES_PER_MAPPED;
  for (let first = 0; first < graph.states; first += SLICE) {
    markEnabledIn(first, Math.min(graph.states, first + SLICE), graph, part, truths, most);
    if (truths.mappedStates > most || truths.groups.some(({ strength }) => strength === "strong")) return false;
    yield;
  }
  return true;
}

function markEnabledIn(first: number, end: number, graph: Graph, part: Bytes, truths: MappedGroups, most: number) {
  for (let state = first; state < end && truths.mappedStates <= most; state++)
    if (!graph.isOpen(state) && truths.hasEnabled(state)) part.set(state, IN);
}

/** Adds the groups that are enabled in a state of the part in which a behaviour may stop. */
function starveAtStops(
  first: number,
  end: number,
  part: Bytes,
  bits: GroupBits,
  truths: MappedGroups,
  starved: Set<number>,
): void {
  for (let state = first; state < end; state++) {
    if (part.at(state) !== IN || !bits.mayStop(state)) continue;
    truths.findGroups(state);
    for (let group = 0; group < truths.groups.length; group++)
      if (has(truths.enabledIn(state, group >> 5), group)) starved.add(group);
  }
}

/** Returns false, and gives up, once there are more mapped states than `most`. */
function* findGroupsOf(states: Slice, truths: MappedGroups, most: number): TimeSliced<boolean> {
  yield* eachIndex(states.length, (at) => {
    if (truths.mappedStates <= most) truths.findGroups(states.at(at));
  });
  return truths.mappedStates <= most;
}

function has(word: number, group: number): boolean {
  return (word & (1 << (group % 32))) !== 0;
}

/** A word of groups for each step, and for each state those that may be starved on a cycle through it. */
interface GroupTables {
  readonly taken: Numbers;
  readonly avoidable: Numbers;
}

/** The tables and their sweeps save a tenth of the time of the refinement in specs/bakery_distributed.steps. */
const MAX_SWEEPS = 8;

/** Fills the tables, and trims them as trim.ts does, for a word of groups at once. Returns the groups that remain. */
function* findAvoidable(
  graph: Graph,
  among: Slice,
  truths: MappedGroups,
  word: number,
  tables: GroupTables,
): TimeSliced<number> {
  const groups = truths.groups.slice(32 * word, 32 * word + 32);
  const strong = groups.reduce((bits, { strength }, at) => (strength === "strong" ? bits | (1 << at) : bits), 0);
  const { offsets, targets } = graph;
  const { taken, avoidable } = tables;
  let remaining = -1;
  yield* eachIndex(among.length, (at) => {
    const state = among.at(at);
    const own = strong | truths.enabledIn(state, word);
    avoidable.set(state, own);
    if (own === 0) return;
    for (let step = offsets.at(state), end = offsets.at(state + 1); step < end; step++)
      taken.set(step, truths.takenBy(state, targets.at(step), word));
  });
  const trimState = (at: number): void => {
    const state = among.at(among.length - 1 - at);
    const own = avoidable.at(state);
    if (own === 0) return;
    let kept = 0;
    for (let step = offsets.at(state), end = offsets.at(state + 1); step < end && (own & ~kept) !== 0; step++)
      kept |= own & avoidable.at(targets.at(step)) & ~taken.at(step);
    avoidable.set(state, kept);
    remaining |= kept;
  };
  for (let sweeps = 0; sweeps < MAX_SWEEPS && remaining !== 0; sweeps++) {
    remaining = 0;
    yield* eachIndex(among.length, trimState);
  }
  return remaining;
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
