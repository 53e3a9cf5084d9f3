import type { TimeSliced } from "../../core/contracts/time-slices.js";
import type { Arena } from "../../speed/search/storage/paged-list.js";
import { type Action, memoize } from "./formula-orbits.js";
import { type Goal, type Move, OrbitCycles } from "./orbit-cycles.js";
import type { Labels, OrbitProduct } from "./orbit-product.js";
import { findFinal } from "./product.js";
import { findEdge } from "./scc.js";

/* Lifts a fair component of a product over orbits to a lasso of the spec itself. */

/** A state of the spec: its representative, and a permutation that maps it to that. */
export interface LiftedState {
  readonly state: number;
  readonly permutation: number;
}

export interface LiftedLasso {
  readonly states: readonly LiftedState[];
  readonly isPrefix: boolean;
}

export interface Lifting {
  /** Returns the permutation of the state of an orbit at which the lasso continues a shortest path. */
  begin(state: number): number;
  readonly compose: Action;
  isSame(one: LiftedState, other: LiftedState): boolean;
}

/** The most pairs of a vertex and a permutation that the search for the end of a loop expands. */
const MAX_CLOSING_PAIRS = 1 << 14;

/** Returns the states of a fair and accepted lasso, or else of a bad prefix, from where the automaton begins. */
export function* findLiftedLasso(
  product: OrbitProduct,
  labels: Labels,
  lifting: Lifting,
  arena: Arena,
): TimeSliced<LiftedLasso | undefined> {
  yield* product.grow();
  const cycles = new OrbitCycles(product, labels, arena);
  const entry = yield* cycles.findEntry();
  const end = entry ?? findFinal(product, product.automaton);
  if (end === undefined) return undefined;
  const walk = new LiftedWalk(product, labels, lifting, cycles, end);
  if (entry !== undefined) yield* walk.addLoop();
  return { states: walk.positions, isPrefix: entry === undefined };
}

/** `label` is that of the edge before it. */
interface Position extends LiftedState, Move {}

const NOWHERE: Goal = { permute: () => 0, isAt: () => false, isOn: () => false };

class LiftedWalk {
  readonly positions: Position[];
  readonly #product: OrbitProduct;
  readonly #labels: Labels;
  readonly #lifting: Lifting;
  readonly #cycles: OrbitCycles;
  /** The index of the position at which the loop begins. */
  readonly #start: number;
  #last: Position;

  /** Walks to the entry of a component. */
  constructor(product: OrbitProduct, labels: Labels, lifting: Lifting, cycles: OrbitCycles, entry: number) {
    this.#product = product;
    this.#labels = labels;
    this.#lifting = lifting;
    this.#cycles = cycles;
    const stem: Move[] = [];
    let to = entry;
    for (let from = product.parent(to); from >= 0; to = from, from = product.parent(to))
      stem.push({ to, label: product.label(from, findEdge(product, from, to)) });
    const state = product.state(to);
    this.#last = { to, label: 0, state, permutation: lifting.begin(state) };
    this.positions = [this.#last];
    this.#follow(stem.reverse());
    this.#start = stem.length;
  }

  *addLoop(): TimeSliced<void> {
    const product = this.#product;
    const first = this.#last;
    for (const set of product.automaton.acceptance)
      yield* this.#meet({ ...NOWHERE, isAt: (vertex) => set[product.node(vertex)] === true }, 0);
    // A strongly fair group without a step in the component is never enabled in it.
    for (const group of this.#labels.groups.keys()) yield* this.#meet(this.#cycles.goalOf(group), group);
    // A message that the component never receives is never lost in it.
    for (const message of this.#labels.loss?.messages.keys() ?? []) yield* this.#meet(this.#cycles.receipt, message);
    yield* this.#meet({ ...NOWHERE, isOn: () => true }, 0);
    const isClosed = (vertex: number, permutation: number): boolean =>
      vertex === first.to && this.#lifting.isSame(first, { ...first, permutation });
    const closing = { ...NOWHERE, permute: memoize(this.#lifting.compose), isAt: isClosed, limit: MAX_CLOSING_PAIRS };
    yield* this.#walkTo(closing, this.#last.permutation);
    yield* this.#walkTo({ ...NOWHERE, isAt: (vertex) => vertex === first.to }, 0);
    // A cycle of representatives permutes the state. Some power of that permutation is the identity.
    const cycle = this.positions.slice(this.#start + 1);
    while (!isClosed(first.to, this.#last.permutation)) this.#follow(cycle);
  }

  /** Walks to a goal unless the loop contains it. `first` is the item at the start of the loop. */
  *#meet(goal: Goal, first: number): TimeSliced<void> {
    let item = first;
    for (const [at, { to, label }] of this.positions.slice(this.#start).entries()) {
      if (at > 0 && goal.isOn(label, item)) return;
      if (at > 0) item = goal.permute(item, this.#labels.permutationOf(label));
      if (goal.isAt(to, item)) return;
    }
    yield* this.#walkTo(goal, item);
  }

  *#walkTo(goal: Goal, item: number): TimeSliced<void> {
    this.#follow((yield* this.#cycles.findPath(this.#last.to, item, goal)) ?? []);
  }

  #follow(moves: readonly Move[]): void {
    for (const { to, label } of moves) {
      const permutation = this.#lifting.compose(this.#last.permutation, this.#labels.permutationOf(label));
      this.#last = { to, label, state: this.#product.state(to), permutation };
      this.positions.push(this.#last);
    }
  }
}
