import type { Formula, Formulas, Literal } from "../../core/contracts/ltl.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import { FaultAt } from "../../core/contracts/transition-system.js";
import type { FairComponent } from "./fair-cycles.js";
import type { PredicateTable, Product } from "./product.js";
import { findEdge } from "./scc.js";
import { type CycleContext, shortestCycle } from "./shortest-cycle.js";
import type { Walk } from "./shortest-walks.js";

/**
 * An infinite behaviour: states from an initial one on, of which those from `start` on repeat forever. In a prefix,
 * `start` is the number of states, and the last state has no step.
 */
export interface Lasso {
  readonly states: readonly number[];
  /** The number of the step out of each state, the last one back to `start`. Below 0: it stutters forever. */
  readonly steps: readonly number[];
  readonly start: number;
}

/**
 * Returns a fair accepted run through one of the components. `isCounterexample`: true if a lasso with the same loop and
 * another prefix is a counterexample, too.
 */
export function* lassoIn(
  components: readonly FairComponent[],
  context: CycleContext,
  isCounterexample: (lasso: Lasso) => boolean,
): TimeSliced<Lasso> {
  const { product } = context;
  const { start, walk } = yield* shortestCycle(components, context);
  const prefix = pathTo(start, product);
  return withEarlierEntry(shorten(along([...prefix, ...walk], product), prefix.length), product, isCounterexample);
}

/** Returns the path to a vertex as a prefix. */
export function prefixTo(vertex: number, product: Product): Lasso {
  const moves = along(pathTo(vertex, product), product);
  const { states, steps } = lassoOf(moves, 0);
  return { states: [...states, product.state(vertex)], steps, start: moves.length + 1 };
}

export function isPrefix({ states, start }: Lasso): boolean {
  return start === states.length;
}

type LassoStep = { readonly state: number; readonly step: number };

/** Returns the shortest lasso of the same behaviour: without states after a stop, and with the earliest loop. */
function shorten(moves: readonly LassoStep[], loopAt: number): Lasso {
  const stop = moves.findIndex(({ step }) => step < 0);
  if (stop >= 0) return lassoOf(moves.slice(0, stop + 1), stop);
  const loop = withoutRepetition(moves.slice(loopAt));
  let start = loopAt;
  let first = 0;
  // The loop also contains the moves before it that repeat its end.
  for (; start > 0; start--) {
    const before = (first === 0 ? loop.length : first) - 1;
    if (!isSame(moves[start - 1], loop[before])) break;
    first = before;
  }
  return lassoOf([...moves.slice(0, start), ...loop.slice(first), ...loop.slice(0, first)], start);
}

function isSame(one: LassoStep | undefined, other: LassoStep | undefined): boolean {
  return one?.state === other?.state && one?.step === other?.step;
}

/** Enters the loop at another state if that makes a shorter counterexample. */
function withEarlierEntry(lasso: Lasso, product: Product, isCounterexample: (lasso: Lasso) => boolean): Lasso {
  const loop = movesOf(lasso).slice(lasso.start);
  const entries = loop.flatMap(({ state }, at) => {
    const vertex = product.firstWith(state);
    if (vertex === undefined || product.distance(vertex) >= lasso.start) return [];
    return isReachedBy(loop.at(at - 1), vertex, product) ? [] : [{ vertex, at }];
  });
  entries.sort((one, other) => product.distance(one.vertex) - product.distance(other.vertex));
  for (const { vertex, at } of entries) {
    const prefix = along(pathTo(vertex, product), product);
    const other = shorten([...prefix, ...loop.slice(at), ...loop.slice(0, at)], prefix.length);
    if (other.states.length < lasso.states.length && isCounterexample(other)) return other;
  }
  return lasso;
}

/** True if the shortest path to the vertex ends with this move of the loop, so that it enters the loop earlier. */
function isReachedBy(move: LassoStep | undefined, vertex: number, product: Product): boolean {
  const parent = product.parent(vertex);
  if (move === undefined || parent === undefined || product.firstWith(move.state) !== parent) return false;
  return product.step(parent, edgeTo(parent, vertex, product)) === move.step;
}

function movesOf({ states, steps }: Lasso): readonly LassoStep[] {
  return states.map((state, at) => ({ state, step: steps[at] ?? -1 }));
}

function along(walk: Walk, product: Product): readonly LassoStep[] {
  return walk.map(({ vertex, edge }) => ({ state: product.state(vertex), step: product.step(vertex, edge) }));
}

function withoutRepetition(loop: readonly LassoStep[]): readonly LassoStep[] {
  for (let length = 1; length < loop.length; length++) {
    const isRepeated = loop.length % length === 0 && loop.every((move, at) => isSame(move, loop[at % length]));
    if (isRepeated) return loop.slice(0, length);
  }
  return loop;
}

function lassoOf(moves: readonly LassoStep[], start: number): Lasso {
  return { states: moves.map(({ state }) => state), steps: moves.map(({ step }) => step), start };
}

function pathTo(entry: number, product: Product): Walk {
  const vertices = [entry];
  for (let at = product.parent(entry); at !== undefined; at = product.parent(at)) vertices.push(at);
  vertices.reverse();
  return vertices
    .slice(0, -1)
    .map((vertex, index) => ({ vertex, edge: edgeTo(vertex, vertices[index + 1] ?? -1, product) }));
}

function edgeTo(vertex: number, target: number, product: Product): number {
  const edge = findEdge(product, vertex, target);
  if (edge >= 0) return edge;
  throw new Error("internal error: a vertex that is not reached from where it was found");
}

/** A truth value of Kleene's logic. `and` is the minimum, and `or` the maximum. */
export type Kleene = typeof FALSE | typeof UNKNOWN | typeof TRUE;
export const FALSE = 0;
const UNKNOWN = 1;
export const TRUE = 2;

const least = (left: Kleene, right: Kleene): Kleene => (left < right ? left : right);
const greatest = (left: Kleene, right: Kleene): Kleene => (left > right ? left : right);

/**
 * Returns for each position whether the formula is true from there on, by the definition of its semantics. That is
 * unknown if it depends on a predicate with an error, or on what follows a prefix.
 */
export function truthsAlong(
  lasso: Lasso,
  formula: Formula,
  formulas: Formulas,
  truths: PredicateTable,
): readonly Kleene[] {
  const node = formulas.node(formula);
  const positions = lasso.states.map((_, at) => at);
  const along = (part: Formula): readonly Kleene[] => truthsAlong(lasso, part, formulas, truths);
  switch (node.kind) {
    case "true":
    case "false":
      return positions.map(() => (node.kind === "true" ? TRUE : FALSE));
    case "literal":
      return positions.map((at) => literalAt(node, at, lasso, truths));
    case "and":
    case "or": {
      const [left, right] = [along(node.left), along(node.right)];
      return left.map((truth, at) => (node.kind === "and" ? least : greatest)(truth, right[at] ?? UNKNOWN));
    }
    case "until":
    case "release": {
      const [left, right] = [along(node.left), along(node.right)];
      const isUntil = node.kind === "until";
      // The least fixed point for `until`, the greatest for `release`. Two passes backwards over the lasso reach it.
      const result = positions.map((): Kleene => (isUntil ? FALSE : TRUE));
      for (let pass = 0; pass < 2; pass++) {
        for (const at of positions.toReversed()) {
          const next = result[at === positions.length - 1 ? lasso.start : at + 1] ?? UNKNOWN;
          const [l, r] = [left[at] ?? UNKNOWN, right[at] ?? UNKNOWN];
          result[at] = isUntil ? greatest(r, least(l, next)) : least(r, greatest(l, next));
        }
      }
      return result;
    }
  }
}

function literalAt(
  { about, atom, isNegated, isTrueOnStutter }: Literal,
  at: number,
  lasso: Lasso,
  truths: PredicateTable,
): Kleene {
  const from = lasso.states[at] ?? 0;
  const step = lasso.steps[at];
  try {
    if (about === "state") return truths.ofState(atom, from) === isNegated ? FALSE : TRUE;
    if (step === undefined) return UNKNOWN;
    if (step < 0 && isTrueOnStutter !== undefined) return isTrueOnStutter ? TRUE : FALSE;
    const to = lasso.states[at === lasso.states.length - 1 ? lasso.start : at + 1] ?? 0;
    return truths.ofStep(atom, step, from, to) === isNegated ? FALSE : TRUE;
  } catch (error) {
    if (error instanceof FaultAt) return UNKNOWN;
    throw error;
  }
}
