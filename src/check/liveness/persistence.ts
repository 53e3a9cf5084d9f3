import type { Formula, Formulas } from "../../core/contracts/ltl.js";
import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import type { Arena, Bytes, Numbers } from "../../speed/search/storage/paged-list.js";
import { classify, type Demands, hasFair, type Vertices } from "./fair-cycles.js";
import type { GroupBits } from "./fairness.js";
import type { PredicateTable } from "./product.js";
import { type Predicate, ReachablePart } from "./reachable-part.js";
import type { Graph } from "./state-graph.js";
import { IN, PENDING, trim } from "./trim.js";

/*
 * Most properties are refuted by behaviours that stay in certain states from some state on, or from the start, and
 * visit certain states infinitely often. `p ~> q` is refuted by a behaviour that is in p and from there on never in q.
 * These need no automaton (Manna and Pnueli, "Temporal Verification of Reactive Systems", 1995, chapter 5): the part of
 * the graph in which they stay is searched for a state in which fairness lets them stop, or for a fair component. See
 * docs/internals/liveness.md.
 */

/** Behaviours of this kind. All formulas are state predicates, and all of each list must be true. */
export interface Persistence {
  /** True if it may begin in any state, false if only in an initial one. */
  readonly mayBeginAnywhere: boolean;
  /** True in the state where it begins. */
  readonly from: readonly Formula[];
  /** True from there on. */
  readonly within: readonly Formula[];
  /** Each is true infinitely often. */
  readonly often: readonly Formula[];
  /** True of the steps that it eventually avoids. */
  readonly isAvoided?: ((step: number) => boolean) | undefined;
}

/** Returns the behaviours that satisfy a formula, if they are of this kind. */
export function persistenceOf(formula: Formula, formulas: Formulas): Persistence | undefined {
  const node = formulas.node(formula);
  const mayBeginAnywhere = node.kind === "until" && node.left === formulas.true;
  const parts = partsOf(mayBeginAnywhere ? node.right : formula, formulas);
  return parts && { ...parts, mayBeginAnywhere };
}

/**
 * Like `persistenceOf`, for conjunctions of `eventually always p` and `always eventually q`. Their predicates must have
 * no error in any state, because a product evaluates them in more states. A product takes six times as long.
 */
export function eventualPersistenceOf(
  formula: Formula,
  formulas: Formulas,
  truths: PredicateTable,
): Persistence | undefined {
  const node = formulas.node(formula);
  if (node.kind === "and") {
    const [left, right] = [node.left, node.right].map((each) => eventualPersistenceOf(each, formulas, truths));
    return (
      left && right && { ...left, within: [...left.within, ...right.within], often: [...left.often, ...right.often] }
    );
  }
  const found = persistenceOf(formula, formulas);
  if (found === undefined || found.from.length > 0 || (found.within.length > 0 && !found.mayBeginAnywhere))
    return undefined;
  const isTotal = [...found.within, ...found.often].every((each) => {
    const table = predicateOf(each, formulas, truths).literal?.table;
    let state = 0;
    while (table !== undefined && state < table.length && table.at(state) <= 1) state++;
    return state === table?.length;
  });
  return isTotal ? { ...found, mayBeginAnywhere: true } : undefined;
}

type Parts = Omit<Persistence, "mayBeginAnywhere">;

function partsOf(formula: Formula, formulas: Formulas): Parts | undefined {
  if (isOfStates(formula, formulas)) return { from: [formula], within: [], often: [] };
  const node = formulas.node(formula);
  if (node.kind === "and") {
    const [left, right] = [partsOf(node.left, formulas), partsOf(node.right, formulas)];
    if (left === undefined || right === undefined) return undefined;
    return {
      from: [...left.from, ...right.from],
      within: [...left.within, ...right.within],
      often: [...left.often, ...right.often],
    };
  }
  if (node.kind !== "release" || node.left !== formulas.false) return undefined;
  if (isOfStates(node.right, formulas)) return { from: [], within: [node.right], often: [] };
  const inner = formulas.node(node.right);
  const isRecurring = inner.kind === "until" && inner.left === formulas.true && isOfStates(inner.right, formulas);
  return isRecurring ? { from: [], within: [], often: [inner.right] } : undefined;
}

/** True if the formula is a state predicate. */
export function isOfStates(formula: Formula, formulas: Formulas): boolean {
  return isOfOneStep(formula, formulas, false);
}

/** True if the formula has no temporal operator. */
export function isOfOneStep(formula: Formula, formulas: Formulas, allowsActions = true): boolean {
  const node = formulas.node(formula);
  switch (node.kind) {
    case "true":
    case "false":
      return true;
    case "literal":
      return allowsActions || node.about === "state";
    case "and":
    case "or":
      return isOfOneStep(node.left, formulas, allowsActions) && isOfOneStep(node.right, formulas, allowsActions);
    case "until":
    case "release":
      return false;
  }
}

/** The most parts that a growing graph keeps. Each takes a byte per state, or four for a large automaton. */
export const MAX_KEPT_PARTS = 16;

/** True if the graph has such a behaviour. `key`: see `refute`. */
export function* isPersistent(
  { mayBeginAnywhere, from, within, often, isAvoided }: Persistence,
  formulas: Formulas,
  graph: Graph,
  bits: GroupBits,
  truths: PredicateTable,
  key: string,
): TimeSliced<boolean> {
  const mayBegin = allOf(from, formulas, truths);
  const mayStay = allOf(within, formulas, truths);
  const acceptance = often.map((each) => predicateOf(each, formulas, truths));
  const isAccepting = allOf(often, formulas, truths);
  const growth = key === "" ? undefined : graph.growth;
  const kept = growth?.parts.get(key);
  const part = kept instanceof ReachablePart ? kept : new ReachablePart((growth ?? graph).arena);
  // A part cannot be continued if this work is abandoned or throws.
  growth?.parts.delete(key);
  const vertices = isAvoided === undefined ? new States(graph) : new StatesWithout(graph, isAvoided);
  const searchCycles = (arena: Arena): TimeSliced<boolean> => {
    // With other roots, a predicate of `often` could meet another error.
    const firstNew = often.length === 0 ? part.firstAdded : 0;
    return hasFairCycle(graph, vertices, part.marks, { bits, acceptance, firstNew }, arena);
  };
  const isFound =
    !(yield* part.extend(graph, { mayBeginAnywhere, mayBegin, mayStay, isAccepting, bits })) ||
    (part.mayHaveCycle && (yield* graph.arena.during(searchCycles)));
  if (!isFound && growth !== undefined && growth.parts.size < MAX_KEPT_PARTS) growth.parts.set(key, part);
  else part.arena.release();
  return isFound;
}

/**
 * Often each step of some fair group leaves the part. The states that this rules out are removed before the search for
 * components. For a semaphore under strong fairness, that saves a quarter of the time.
 */
export function* hasFairCycle(
  graph: Graph,
  vertices: States,
  marks: Bytes,
  demands: Demands,
  arena: Arena,
): TimeSliced<boolean> {
  const kept = yield* trim(graph, marks, arena);
  const mayRecur = classify(kept, (state) => state >= 0 && marks.at(state) === IN, vertices, demands);
  if (mayRecur === "none") return false;
  if (mayRecur === "fair") return yield* hasFair(vertices, kept, demands, arena);
  for (let at = 0; at < kept.length; at++) {
    if (!mayRecur(kept.at(at))) marks.set(kept.at(at), PENDING);
    if (at % NODES_PER_SLICE === 0) yield;
  }
  return yield* hasFair(vertices, yield* trim(graph, marks, arena), demands, arena);
}

/** The states of a graph as vertices. */
export class States implements Vertices {
  readonly size: number;
  readonly #offsets: Numbers;
  readonly #targets: Numbers;
  /** The vertex whose steps were read last, and the first of them. */
  #selected = -1;
  #firstStep = 0;

  constructor({ states, offsets, targets }: Graph) {
    this.size = states;
    this.#offsets = offsets;
    this.#targets = targets;
  }

  state(vertex: number): number {
    return vertex;
  }

  edges(vertex: number): number {
    return this.#offsets.at(vertex + 1) - this.step(vertex, 0);
  }

  target(vertex: number, edge: number): number {
    return this.#targets.at(this.step(vertex, edge));
  }

  step(vertex: number, edge: number): number {
    if (vertex !== this.#selected) {
      this.#firstStep = this.#offsets.at(vertex);
      this.#selected = vertex;
    }
    return this.#firstStep + edge;
  }

  hasLoop(): boolean {
    return false;
  }
}

/** The states of a graph, without some of its steps. */
export class StatesWithout extends States {
  readonly #isLeftOut: (step: number) => boolean;

  constructor(graph: Graph, isLeftOut: (step: number) => boolean) {
    super(graph);
    this.#isLeftOut = isLeftOut;
  }

  override target(vertex: number, edge: number): number {
    return this.#isLeftOut(this.step(vertex, edge)) ? -1 : super.target(vertex, edge);
  }
}

function allOf(all: readonly Formula[], formulas: Formulas, truths: PredicateTable): Predicate {
  const predicates = all.map((each) => predicateOf(each, formulas, truths));
  const [only] = predicates;
  return only !== undefined && predicates.length === 1 ? only : (state) => predicates.every((each) => each(state));
}

export function predicateOf(formula: Formula, formulas: Formulas, truths: PredicateTable): Predicate {
  const node = formulas.node(formula);
  switch (node.kind) {
    case "true":
    case "false":
      return () => node.kind === "true";
    case "literal": {
      const { atom, isNegated } = node;
      const table = truths.tableOf?.(atom);
      if (table === undefined) return (state) => truths.ofState(atom, state) !== isNegated;
      const [no, yes] = isNegated ? [1, 0] : [0, 1];
      const isTrue = (state: number): boolean => {
        const truth = table.at(state);
        return truth === yes || (truth !== no && truths.ofState(atom, state) !== isNegated);
      };
      return Object.assign(isTrue, { literal: { table, no } });
    }
    case "and":
    case "or": {
      const [left, right] = [predicateOf(node.left, formulas, truths), predicateOf(node.right, formulas, truths)];
      return node.kind === "and" ? (state) => left(state) && right(state) : (state) => left(state) || right(state);
    }
    case "until":
    case "release":
      throw new Error("internal error: a formula of more than a state");
  }
}
