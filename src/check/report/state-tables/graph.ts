import { hasForm } from "../../../core/report/plain-data.js";
import { truncate } from "../../../core/report/printable-text.js";
import type { Context, Edge, Graph } from "./blocks.js";
import { type Cell, cellOf } from "./cell.js";
import { type Arrow, arrowsOf, type Pointers } from "./pointers.js";
import { entriesOf } from "./shape.js";
import type { Part } from "./survey.js";

/** A node shows the values of this many other parts with its keys, each up to a width. */
const MAX_DETAILS = 2;
const MAX_DETAIL_WIDTH = 18;
/** More nodes do not fit on a circle. */
const MAX_RING = 8;

export interface Drawn {
  readonly part: Part;
  readonly pointers: Pointers;
}

/** Returns one graph of parts with the same nodes. `others`: the parts that may describe a node. */
export function graphOf(drawn: readonly Drawn[], others: readonly Part[], { state, before }: Context): Graph {
  const keys = [...(drawn[0]?.pointers.nodes ?? [])];
  const isInside = ({ to }: Arrow): boolean => keys.includes(to);
  const idOf = ({ from, to, label }: Arrow): string => `${from}\n${to}\n${label}`;
  let isChanged = false;
  const edges = drawn.flatMap(({ part }, at): Edge[] => {
    const arrows = arrowsOf(part, state).filter(isInside);
    const old = new Set(arrowsOf(part, before).filter(isInside).map(idOf));
    isChanged ||= old.size !== new Set(arrows.map(idOf)).size;
    // The first part needs no label if it has many arrows per node: they are the tree.
    const name = drawn.length === 1 || (at === 0 && isBranching(part)) ? "" : part.label.replace(/^\./, "");
    return arrows.map((arrow) => ({ ...arrow, label: arrow.label || name, part: at, isAdded: !old.has(idOf(arrow)) }));
  });
  const isRing =
    keys.length <= MAX_RING && drawn.every(({ part, pointers }) => pointers.hasCycle && !part.shape.is("seq"));
  const details = isRing ? [] : chooseDetails(others, keys);
  const columns = details.map((part) => [entriesOf(part.read(state)), entriesOf(part.read(before))] as const);
  const linked = new Set(edges.flatMap(({ from, to }) => [from, to]));
  const nodes = keys.flatMap((key) => {
    const cells = columns.map(([values, old]): Cell => {
      const { text, ...cell } = cellOf(values.get(key), old.get(key));
      const inner = hasForm(values.get(key), "seq") || hasForm(values.get(key), "set") ? text.slice(1, -1) : text;
      return { text: truncate(inner, MAX_DETAIL_WIDTH), old: cell.old, isFaint: cell.isFaint };
    });
    const hasContent = cells.some(({ isFaint }, at) => !isFaint && details[at]?.shape.is("set", "seq"));
    return isRing || linked.has(key) || hasContent ? [{ key, details: cells.filter(({ text }) => text !== "") }] : [];
  });
  const name = drawn.map(({ part }) => part.name).join(", ");
  const legend = details.map(({ label }) => label.replace(/^\./, "")).join(", ");
  isChanged ||= edges.some(({ isAdded }) => isAdded);
  const [first] = drawn;
  const isTree = first !== undefined && isBranching(first.part) && details.length > 0 && !first.pointers.hasCycle;
  const levels = isTree ? first.pointers.levels : undefined;
  return { kind: "graph", levels, id: `graph ${drawn[0]?.part.id}`, name, legend, isChanged, isRing, nodes, edges };
}

/** True if a node can have several arrows of this part. */
export function isBranching(part: Part): boolean {
  const [first] = part.keys?.values() ?? [];
  return part.shape.is("set", "seq", "function") || hasForm(first?.key, "tuple");
}

/** Prefers collections, such as the keys of a node of a tree. Several plain values are left to the table. */
function chooseDetails(others: readonly Part[], keys: readonly string[]): readonly Part[] {
  const own = others.filter(
    (part) => part.keys?.size === keys.length && keys.every((key) => part.keys?.has(key)) && !part.isProse,
  );
  const collections = own.filter(({ shape }) => shape.is("set", "seq") && shape.element.is("number", "name"));
  const plain = own.filter(({ shape, role }) => shape.is("number", "name") && role !== "local");
  return collections.length > 0 ? collections.slice(0, MAX_DETAILS) : plain.length === 1 ? plain : [];
}
