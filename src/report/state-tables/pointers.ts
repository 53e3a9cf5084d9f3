import type { Datum } from "../../values/datum.js";
import { hasForm } from "../plain-data.js";
import { formatKey } from "../values.js";
import { hasPairsAsKeys, sideOf } from "./matrix.js";
import { elementsOf, fieldsOf, isBlank } from "./shape.js";
import type { Part, State } from "./survey.js";

/*
 * Decides from values whether a part points from nodes to nodes. Numbers are ambiguous: in `[1: 2, 2: 3, 3: 3]` they may
 * be successors or clocks. Data equals its own key by chance, while a pointer rarely points to its own node.
 */

/** A part with more nodes or arrows is no graph. */
export const MAX_NODES = 40;
export const MAX_ARROWS = 120;
/** Pointers have loops in at most this share of the states. A faulty run may end with one. */
const MAX_LOOP_SHARE = 0.1;
/** A function with more arrows per node is easier to read as a table. */
const MAX_DENSITY = 1.5;

export interface Arrow {
  readonly from: string;
  readonly to: string;
  /** The second key, in a function with two keys. */
  readonly label: string;
}

/** Returns the arrows of a function or a set of pairs, including those that lead to no key. */
export function arrowsOf(part: Part, state: State): readonly Arrow[] {
  const value = part.read(state);
  if (!hasForm(value, "function")) {
    return elementsOf(value).map((pair) => {
      const [from = "", to = ""] = fieldsOf(pair).map(([, node]) => formatKey(node));
      return { from, to, label: "" };
    });
  }
  const isByPairs = hasTwoKeys(part);
  return value.function.flatMap(([key, target]) =>
    isByPairs
      ? arrowsTo(target, formatKey(sideOf(key, 0)), formatKey(sideOf(key, 1)))
      : arrowsTo(target, formatKey(key), ""),
  );
}

function arrowsTo(target: Datum, from: string, label: string): readonly Arrow[] {
  if (isBlank(target)) return [];
  if (hasForm(target, "function"))
    return target.function.flatMap(([key, each]) => arrowsTo(each, from, formatKey(key)));
  const targets = hasForm(target, "set") || hasForm(target, "seq") ? elementsOf(target) : [target];
  return targets.flatMap((each) => (each === null ? [] : [{ from, to: formatKey(each), label }]));
}

function targetShapeOf({ shape }: Part) {
  const value = shape.is("function") ? shape.element : shape;
  return { value, node: value.is("set", "seq") ? value.element : value };
}

/** True if the first of two keys is the node. If the values are pairs too, the whole key is. */
function hasTwoKeys(part: Part): boolean {
  return hasPairsAsKeys(part) && !targetShapeOf(part).node.is("tuple");
}

/** Returns the keys of a function that are its nodes. */
function declaredNodesOf(part: Part): ReadonlySet<string> {
  const isByPairs = hasTwoKeys(part);
  return new Set([...(part.keys ?? [])].map(([text, { key }]) => (isByPairs ? formatKey(sideOf(key, 0)) : text)));
}

function isRelation({ keys, shape }: Part): boolean {
  const [from, to, third] = shape.element.fields.values();
  if (keys !== undefined || !shape.is("set") || !shape.element.is("tuple", "record") || third) return false;
  return (["number", "name"] as const).some((form) => from?.is(form) && to?.is(form));
}

/** What the states of a survey show about the arrows of one part. */
export class Pointers {
  readonly #arrows = new Map<string, Arrow>();
  /** Targets that are not keys. One is allowed, and stands for no node: `0`, `Nil`. */
  readonly #strangers = new Set<string>();
  #nodes = new Set<string>();
  #read = 0;
  #withArrows = 0;
  #withLoops = 0;
  #mostArrows = 0;
  #isExcluded = false;

  /** The nodes, in the order of the keys or of their first occurrence. */
  get nodes(): ReadonlySet<string> {
    return this.#nodes;
  }

  /** Every arrow between two nodes that any state had. */
  get arrows(): readonly Arrow[] {
    return [...this.#arrows.values()];
  }

  /** Reads the states that are new since the last call. */
  update(part: Part, states: readonly State[]): void {
    const isFunction = part.keys !== undefined;
    const isCandidate = isFunction ? targetShapeOf(part).node.is("number", "name", "tuple") : isRelation(part);
    if (this.#isExcluded || !isCandidate || part.role === "pc" || part.role === "channel" || part.isProse) return;
    if (isFunction) this.#nodes = new Set(declaredNodesOf(part));
    for (const state of states.slice(this.#read)) {
      this.#isExcluded ||= this.#strangers.size > 1 || this.#nodes.size > MAX_NODES || this.#mostArrows > MAX_ARROWS;
      if (this.#isExcluded) return;
      this.#add(arrowsOf(part, state), isFunction);
    }
    this.#isExcluded = this.#strangers.size > 1 || this.#nodes.size > MAX_NODES || this.#mostArrows > MAX_ARROWS;
    this.#read = states.length;
  }

  #add(arrows: readonly Arrow[], isFunction: boolean): void {
    if (!isFunction) for (const { from, to } of arrows) this.#nodes.add(from).add(to);
    for (const { to } of arrows) if (!this.#nodes.has(to)) this.#strangers.add(to);
    const inner = arrows.filter(({ to }) => this.#nodes.has(to));
    for (const arrow of inner) this.#arrows.set(`${arrow.from}\n${arrow.to}`, arrow);
    this.#mostArrows = Math.max(this.#mostArrows, inner.length);
    if (inner.length > 0) this.#withArrows += 1;
    if (inner.some(({ from, to }) => from === to)) this.#withLoops += 1;
  }

  /** True if the part can be drawn as a graph. */
  get isPossible(): boolean {
    return !this.#isExcluded && this.#arrows.size > 0 && this.#nodes.size > 1;
  }

  /** True if the part is drawn as a graph unless the user says otherwise. */
  isLikely(part: Part): boolean {
    if (!this.isPossible || this.#withLoops > Math.max(1, MAX_LOOP_SHARE * this.#withArrows)) return false;
    if (this.#withLoops === this.#withArrows) return false;
    if (part.keys === undefined) {
      const sources = new Set(this.arrows.map(({ from }) => from));
      return this.arrows.some(({ to }) => sources.has(to));
    }
    if (this.#nodes.size < 3 || this.#mostArrows > MAX_DENSITY * this.#nodes.size) return false;
    const { value, node } = targetShapeOf(part);
    // A plain number is a counter more often than a pointer.
    return !node.is("number") || (this.#strangers.size === 0 && (value !== node || value.forms.has("none")));
  }

  /** True if most arrows are those of the other part, turned round: `parent` and `children`. */
  isInverseOf(other: Pointers): boolean {
    const inverse = this.arrows.filter(({ from, to }) => other.#arrows.has(`${to}\n${from}`));
    const same = this.arrows.filter(({ from, to }) => other.#arrows.has(`${from}\n${to}`));
    return inverse.length >= 0.9 * this.#arrows.size && same.length < inverse.length;
  }
}
