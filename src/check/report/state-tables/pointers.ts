import type { Datum } from "../../../core/contracts/datum.js";
import { groupBy, hasForm } from "../../../core/report/plain-data.js";
import { formatKey } from "../../../core/report/values.js";
import { hasPairsAsKeys, sideOf } from "./matrix.js";
import { elementsOf, fieldsOf, isBlank } from "./shape.js";
import type { Part, State } from "./survey.js";

/*
 * Decides from values whether a part points from nodes to nodes. Numbers are ambiguous: in `[1: 2, 2: 3, 3: 3]` they
 * may be successors or clocks. Data equals its own key by chance, while a pointer rarely points to its own node.
 */

/** A part with more nodes or arrows is no graph. */
export const MAX_NODES = 40;
export const MAX_ARROWS = 120;
/** In this share of the states, pointers may have a loop, and a tree a shared child. A faulty run may end so. */
const MAX_EXCEPTIONS = 0.1;
/** A function with more arrows per node is easier to read as a table. */
const MAX_DENSITY = 1.5;
/** Numbers under such a name are data, even if they happen to look like pointers. */
const DATA_NAME = /key|val|data|item|elem|log|term|time|clock|stamp|ticket|number|count|index|ballot|round|version/i;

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

/** Returns the number of nodes on the longest path; undefined if there is a cycle through several nodes. */
function levelsOf(all: readonly Arrow[]): number | undefined {
  let arrows = all.filter(({ from, to }) => from !== to);
  let levels = 1;
  for (; arrows.length > 0; levels++) {
    const sources = new Set(arrows.map(({ from }) => from));
    const inner = arrows.filter(({ to }) => sources.has(to));
    if (inner.length === arrows.length) return undefined;
    arrows = inner;
  }
  return levels;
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
  /** Numbers of states with two arrows to one node, with a path of two arrows, and with such a path but no shortcut. */
  #withSharing = 0;
  #withPaths = 0;
  #withOpenPaths = 0;
  #mostArrows = 0;
  #hasCycle = false;
  #levels = 1;

  /** The nodes, in the order of the keys or of their first occurrence. */
  get nodes(): ReadonlySet<string> {
    return this.#nodes;
  }

  /** Every arrow between two nodes that any state had. */
  get arrows(): readonly Arrow[] {
    return [...this.#arrows.values()];
  }

  /** True if a state had a cycle through several nodes. */
  get hasCycle(): boolean {
    return this.#hasCycle;
  }

  /** The number of nodes on the longest path of any state without a cycle. */
  get levels(): number {
    return this.#levels;
  }

  /** Reads the states that are new since the last call. */
  update(part: Part, states: readonly State[]): void {
    const isFunction = part.keys !== undefined;
    if (this.#isExcluded) return;
    const isCandidate = isFunction ? targetShapeOf(part).node.is("number", "name", "tuple") : isRelation(part);
    if (!isCandidate || part.role === "pc" || part.role === "channel" || part.isProse) return;
    if (isFunction) this.#nodes = new Set(declaredNodesOf(part));
    for (const state of states.slice(this.#read)) {
      if (this.#isExcluded) return;
      this.#add(arrowsOf(part, state), isFunction);
    }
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
    if (new Set(inner.map(({ to }) => to)).size < inner.length) this.#withSharing += 1;
    if (inner.length > MAX_ARROWS) return;
    const levels = levelsOf(inner);
    this.#hasCycle ||= levels === undefined;
    this.#levels = Math.max(this.#levels, levels ?? 1);
    const targets = groupBy(inner, ({ from }) => from);
    const hasShortcut = (from: string, to: string) => targets.get(from)?.some((arrow) => arrow.to === to);
    const paths = inner.flatMap(({ from, to }) => (targets.get(to) ?? []).map((next) => hasShortcut(from, next.to)));
    if (paths.length > 0) this.#withPaths += 1;
    if (paths.includes(false)) this.#withOpenPaths += 1;
  }

  get #isExcluded(): boolean {
    return this.#strangers.size > 1 || this.#nodes.size > MAX_NODES || this.#mostArrows > MAX_ARROWS;
  }

  /** True if the part can be drawn as a graph. */
  get isPossible(): boolean {
    return !this.#isExcluded && this.#arrows.size > 0 && this.#nodes.size > 1;
  }

  /** True if the part is drawn as a graph unless the user says otherwise. */
  isLikely(part: Part): boolean {
    const isRare = (states: number): boolean =>
      states < this.#withArrows && states <= Math.max(1, MAX_EXCEPTIONS * this.#withArrows);
    if (!this.isPossible || !isRare(this.#withLoops)) return false;
    if (part.keys === undefined) {
      const sources = new Set(this.arrows.map(({ from }) => from));
      return this.arrows.some(({ to }) => sources.has(to));
    }
    if (this.#nodes.size < 3 || this.#mostArrows > MAX_DENSITY * this.#nodes.size) return false;
    // A transitive relation, such as happened-before, is an order and no structure of pointers. Tuples, which often
    // name events, count as an order until a state shows otherwise.
    const { value, node } = targetShapeOf(part);
    if (this.#withOpenPaths === 0 && (this.#withPaths > 0 || node.is("tuple"))) return false;
    if (!node.is("number")) return true;
    if (this.#strangers.size > 0 || DATA_NAME.test(part.label)) return false;
    if (value.is("seq") || part.shape.is("function") || hasTwoKeys(part)) return isRare(this.#withSharing);
    // A number that is never `none` is a counter more often than a pointer.
    return value.is("set") || value.forms.has("none");
  }

  /** True if most arrows are those of the other part, turned round: `parent` and `children`. */
  isInverseOf(other: Pointers): boolean {
    const inverse = this.arrows.filter(({ from, to }) => other.#arrows.has(`${to}\n${from}`));
    const same = this.arrows.filter(({ from, to }) => other.#arrows.has(`${from}\n${to}`));
    return inverse.length >= 0.9 * this.#arrows.size && same.length < inverse.length;
  }
}
