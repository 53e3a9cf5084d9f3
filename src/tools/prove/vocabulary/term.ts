import { componentsOf, isUnboundedInt, type Type } from "../../../core/contracts/types.js";
import { type Atom, type Binder, composed, type Reading } from "./atom.js";
import { Sort } from "./flow.js";

/** An expression of which atoms are made. */
export interface Term extends Reading {
  readonly type: Type;
  readonly sort: Sort;
  /** Added to the cost of its atoms. 0 for a bound name, or a part of a variable at bound names. */
  readonly cost: number;
  /** For a condition. */
  readonly negated?: string | undefined;
  readonly group?: Atom["group"];
  /**
   * A `total` occurs only in relations that the samples suggest, and a `derived` number in none of them. A `count` is
   * the size of a collection. A `cell` is an element of a ring buffer. A `slack` is the larger side of a claimed
   * inequality minus the smaller one.
   */
  readonly role?: "total" | "count" | "position" | "constant" | "unordered" | "derived" | "cell" | "slack" | undefined;
  /** For a bound name whose set is constant. */
  readonly index?: Index | undefined;
  /** For a position, the text of its sequence. */
  readonly sequence?: string;
}

/** A constant set of processes or keys. */
export interface Index {
  readonly set: string;
  /** As narrow as the elements allow. */
  readonly type: Type;
  readonly sort: Sort;
  readonly size: number;
}

/** A binder, with the terms that it introduces. */
export interface Bound extends Binder {
  readonly terms: readonly Term[];
}

export const INT: Type = { kind: "int" };
export const NATURAL: Type = { kind: "range", low: 0, high: Number.MAX_SAFE_INTEGER, isOpen: true };

export function asOperand(text: string): string {
  return text.includes(" ") ? `(${text})` : text;
}

export function termOf(text: string, type: Type, sort: Sort, parts: readonly Term[] = [], cost = 0): Term {
  return { ...composed(text, parts), type, sort, cost: parts.reduce((sum, part) => sum + part.cost, cost) };
}

export function conditionOf(text: string, negated: string, parts: readonly Term[], cost = 0): Term {
  return { ...termOf(text, { kind: "bool" }, new Sort(), parts, cost), negated };
}

export function guarded(term: Term, ...guards: readonly string[]): Term {
  return { ...term, guards: [...new Set([...term.guards, ...guards])] };
}

export function isNumber({ type }: { readonly type: Type }): boolean {
  return type.kind === "int" || type.kind === "range";
}

export function isInfinite(type: Type): boolean {
  return isUnboundedInt(type) || componentsOf(type).some(isInfinite);
}

/** True for numbers, symmetric values and enumerations. */
export function isScalar({ type }: { readonly type: Type }): boolean {
  if (type.kind === "variants") return type.variants.every(({ fields }) => fields.length === 0);
  return isNumber({ type }) || type.kind === "symmetric";
}

/** Returns the variants of a union of sets, like `Reader(r) | Writer(w) | Server`. Other types have none. */
export function kindsIn(type: Type): readonly { readonly name: string; readonly of: Type | undefined }[] {
  if (type.kind !== "variants" || isScalar({ type }) || type.variants.some(({ fields }) => fields.length > 1))
    return [];
  return type.variants.map(({ name, fields }) => ({ name, of: fields[0]?.type }));
}

/** True if each value of a type belongs to another type of the same sort. */
export function isWithin(inner: Type, outer: Type): boolean {
  if (outer.kind === "int") return isNumber({ type: inner });
  if (outer.kind !== "range") return inner.kind === outer.kind;
  return inner.kind === "range" && outer.low <= inner.low && inner.high <= outer.high;
}

/** Returns the first ways to choose one item of each list. */
export function combinations<T>(lists: readonly (readonly T[])[], limit: number): T[][] {
  return lists.reduce<T[][]>(
    (all, list) => all.flatMap((chosen) => list.map((item) => [...chosen, item])).slice(0, limit),
    [[]],
  );
}

export function pairsOf<T>(items: readonly T[]): (readonly [T, T])[] {
  return items.flatMap((second, at) => items.slice(0, at).map((first) => [first, second] as const));
}

/** Keeps the first item of each text. */
export function distinct<T extends { readonly text: string }>(items: readonly T[]): T[] {
  const seen = new Set<string>();
  return items.filter(({ text }) => !seen.has(text) && seen.add(text));
}

export function cheapest<T extends { readonly cost: number }>(items: readonly T[], limit: number): T[] {
  return items.toSorted((one, other) => one.cost - other.cost).slice(0, limit);
}
