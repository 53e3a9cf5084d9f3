/*
 * Variants are numbered, and fields are visited, in structural order. Items keep their declared positions.
 * The order of the language reads `declaredIndexOf`, and never the tag.
 */

import { present } from "../../../core/base/present.js";
import type { Type } from "../../../core/contracts/types.js";
import { itemTypes } from "../../../core/model/values/value.js";
import { type MemberOrder, mapInOrder } from "../order/structural-order.js";
import { eq, ite, type Term } from "../terms/term.js";
import type { Universe } from "./types.js";
import { asKind, isTerm, NONE, type SymbolicProduct, type SymbolicValue, variant } from "./values.js";

type Order = MemberOrder | undefined;

/** `index`: the declared position of a variant. */
export function tagOf(index: number, order: Order): number {
  return order === undefined ? index : order.findIndex((each) => each.variant === index);
}

export function indexOfTag(tag: number, order: Order): number {
  return order === undefined ? tag : present(order[tag]).variant;
}

export function declaredIndexOf({ tag, order = [] }: SymbolicProduct): Term {
  if (order.every((each, at) => each.variant === at)) return tag;
  return order.map((each): Term => each.variant).reduceRight((rest, index, at) => ite(eq(tag, at), index, rest));
}

export function itemTypesAt(type: Type, tag: number, order: Order): readonly Type[] {
  return itemTypes(type, indexOfTag(tag, order));
}

/** Like `items.map`, but calls `change` in the structural order of the fields. */
export function mapItems<Item, Result>(
  items: readonly Item[],
  tag: number,
  order: Order,
  change: (item: Item, at: number) => Result,
): Result[] {
  return mapInOrder(items, order?.[tag]?.fields, change);
}

/** Like `items.entries`, in the structural order of the fields. */
export function orderedItems<Item>(items: readonly Item[], tag: number, order: Order): [at: number, item: Item][] {
  return order?.[tag]?.fields.map((at) => [at, present(items[at])]) ?? [...items.entries()];
}

/** Makes the variant at a declared position, or a record or a tuple at 0. */
export function productOf<Item>(
  type: Type,
  index: number,
  items: readonly Item[],
  universe: Universe,
  encode: (item: Item) => SymbolicValue,
): SymbolicProduct {
  const order = universe.order.membersOf(type);
  const tag = tagOf(index, order);
  return variant(tag, mapItems(items, tag, order, encode), order);
}

/** Replaces all items of a record or a tuple. */
export function withItems(record: SymbolicValue, items: readonly SymbolicValue[]): SymbolicProduct {
  return variant(0, items, asKind(record, "product").order);
}

/** Compares constant values of one type by their tags and their ordered items. All collections count as equal. */
export function compareByTags(one: SymbolicValue, other: SymbolicValue): number {
  if (one === NONE || other === NONE) return Number(other === NONE) - Number(one === NONE);
  if (isTerm(one) || isTerm(other)) return Number(one) - Number(other);
  if (one.kind !== "product" || other.kind !== "product") return 0;
  const tag = Number(one.tag);
  return orderedItems(one.items.get(tag) ?? [], tag, one.order).reduce(
    (difference, [at, item]) => difference || compareByTags(item, present(other.items.get(tag)?.[at])),
    tag - Number(other.tag),
  );
}
