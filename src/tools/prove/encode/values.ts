import { present } from "../../../core/base/present.js";
import type { MemberOrder } from "../order/structural-order.js";
import { isNode, ite, keyOf, type Term } from "../terms/term.js";
import { refuse, refuseOrder } from "./errors.js";
import { mergeFunctions } from "./functions.js";
import { times } from "./logic.js";
import { mapItems } from "./products.js";
import { mergeSequences } from "./sequences.js";
import { mergeSets } from "./sets.js";
import type { Unknown } from "./system.js";

/*
 * A symbolic value is a tree of terms. Like a value of the interpreter, it needs no type, and a T can stand for a T?.
 * Absent parts have arbitrary values: the content of `none`, the fields of other variants, and cells beyond the length.
 * So has the result of an operation with a fault. No operation makes an assumption about them.
 */

export type SymbolicValue = Term | Composite;
type Composite = SymbolicOption | SymbolicProduct | AnySequence | SymbolicBag | SymbolicSet | SymbolicFunction;

export interface SymbolicOption {
  readonly kind: "option";
  readonly isSome: Term;
  /** Undefined only in `NONE`. */
  readonly content: SymbolicValue | undefined;
}

/** A variant, a symmetric value, a record or a tuple. */
export interface SymbolicProduct {
  readonly kind: "product";
  /** The position of the variant in `order`, or else `Shape.index`. */
  readonly tag: Term;
  /** The same for all values of a type. See products.ts. */
  readonly order: MemberOrder | undefined;
  /** By tag. A tag is missing if it has no items or cannot occur. */
  readonly items: ReadonlyMap<number, readonly SymbolicValue[]>;
}

export interface SymbolicSequence {
  readonly kind: "sequence";
  /** At most the number of cells. */
  readonly length: Term;
  readonly cells: readonly SymbolicValue[];
}

/** A sequence of any length. An operation without a case for it asks `asKind` for cells, which refuses. */
export interface SymbolicList {
  readonly kind: "list";
  readonly length: Term;
  /** The result is arbitrary or undefined outside `1..length`. */
  at(position: Term): Part;
}

export type AnySequence = SymbolicSequence | SymbolicList;

/** See bags.ts. */
export interface SymbolicBag {
  readonly kind: "bag";
  /** Its keys are all values of the type of the messages. */
  readonly counts: SymbolicFunction;
}

export interface Guarded<V = SymbolicValue> {
  readonly guard: Term;
  readonly value: V;
}

/** Stands for the elements `value`, for all values of the unknowns that make the guard true. */
export interface Member extends Guarded {
  readonly unknowns: readonly Unknown[];
}

export interface SymbolicSet {
  readonly kind: "set";
  /** True if no member has unknowns. */
  readonly isListed: boolean;
  /** Members may overlap. Each call has new unknowns. */
  members(): readonly Member[];
  has(value: SymbolicValue): Term;
  readonly interval?: readonly [low: Term, high: Term];
  /** Present for a union of a set that is not listed with one that is. */
  readonly parts?: readonly [base: SymbolicSet, added: SymbolicSet];
}

export interface SymbolicFunction {
  readonly kind: "function";
  readonly keys: SymbolicSet;
  /** A subset of the keys. All other keys have `none`. */
  readonly support: SymbolicSet;
  /** The result is arbitrary for a value that is no key. */
  at(key: SymbolicValue): SymbolicValue;
}

export const NONE: SymbolicOption = { kind: "option", isSome: false, content: undefined };

export function isTerm(value: SymbolicValue): value is Term {
  return typeof value !== "object" || !("kind" in value);
}

export function isOption(value: SymbolicValue): value is SymbolicOption {
  return !isTerm(value) && value.kind === "option";
}

export function isSequence(value: SymbolicValue): value is AnySequence {
  return !isTerm(value) && (value.kind === "sequence" || value.kind === "list");
}

export function asSequence(value: SymbolicValue): AnySequence {
  return isSequence(value) ? value : asKind(value, "sequence");
}

export function isBag(value: SymbolicValue): value is SymbolicBag {
  return !isTerm(value) && value.kind === "bag";
}

export function option(isSome: Term, content: SymbolicValue | undefined): SymbolicValue {
  if (isSome === false || content === undefined) return NONE;
  return isSome === true ? content : { kind: "option", isSome, content };
}

export function asOption(value: SymbolicValue): SymbolicOption {
  return isOption(value) ? value : { kind: "option", isSome: true, content: value };
}

export function asTerm(value: SymbolicValue): Term {
  if (!isTerm(value)) throw new Error(`internal error: a symbolic ${value.kind} is not a term`);
  return value;
}

export function asKind<K extends Composite["kind"]>(value: SymbolicValue, kind: K): Extract<Composite, { kind: K }> {
  if (isBag(value) !== (kind === "bag")) refuseOrder();
  if (isSequence(value) && value.kind === "list") refuse("this operation on a sequence of any length");
  if (isTerm(value) || value.kind !== kind) throw new Error(`internal error: a symbolic value is not a ${kind}`);
  return value as Extract<Composite, { kind: K }>;
}

export function variant(tag: number, items: readonly SymbolicValue[] = [], order?: MemberOrder): SymbolicProduct {
  return { kind: "product", tag, order, items: new Map(items.length === 0 ? [] : [[tag, items]]) };
}

export function itemsOf(tuple: SymbolicValue): readonly SymbolicValue[] {
  return asKind(tuple, "product").items.get(0) ?? [];
}

/** Returns `left` if the condition is true, and otherwise `right`. */
export function merge(condition: Term, left: SymbolicValue, right: SymbolicValue): SymbolicValue {
  if (left === right || !isNode(condition)) return condition ? left : right;
  if (isOption(left) || isOption(right)) {
    const [one, other] = [asOption(left), asOption(right)];
    return option(ite(condition, one.isSome, other.isSome), mergeParts(condition, one.content, other.content));
  }
  if (isTerm(left)) return ite(condition, left, asTerm(right));
  switch (left.kind) {
    case "product": {
      const other = asKind(right, "product");
      const items = new Map(left.items);
      for (const [tag, those] of other.items) {
        const mergeAt = (item: SymbolicValue, at: number) =>
          present(mergeParts(condition, left.items.get(tag)?.[at], item));
        items.set(tag, mapItems(those, tag, left.order, mergeAt));
      }
      return { ...left, tag: ite(condition, left.tag, other.tag), items };
    }
    case "sequence":
    case "list":
      return mergeSequences(condition, left, asSequence(right));
    case "bag": {
      const { counts } = asKind(right, "bag");
      if (counts.keys !== left.counts.keys) refuseOrder();
      return { kind: "bag", counts: mergeFunctions(condition, left.counts, counts) };
    }
    case "set":
      return mergeSets(condition, left, asKind(right, "set"));
    case "function":
      return mergeFunctions(condition, left, asKind(right, "function"));
  }
}

type Part = SymbolicValue | undefined;

/** Like `merge`. An undefined side is absent, so any value serves for it. */
export function mergeParts(condition: Term, left: Part, right: Part): Part {
  return left === undefined || right === undefined ? (left ?? right) : merge(condition, left, right);
}

export function mergeLists(condition: Term, left: readonly SymbolicValue[], right: readonly SymbolicValue[]) {
  return times(Math.max(left.length, right.length), (at) => present(mergeParts(condition, left[at], right[at])));
}

/** Returns the first value whose guard is true, or an arbitrary one. Undefined if all guards are `false`. */
export function firstOf(cases: readonly Guarded[]): Part {
  return cases.reduceRight<Part>(
    (rest, { guard, value }) => (guard === false ? rest : mergeParts(guard, value, rest)),
    undefined,
  );
}

const identities = new WeakMap<Composite, string>();
let unlisted = 0;

/** Values with the same identity are equal. Constant values with different identities differ. */
export function identityOf(value: SymbolicValue): string {
  return isTerm(value) ? keyOf(value) : identities.getOrInsertComputed(value, describe);
}

export function isConstant(value: SymbolicValue): boolean {
  return !identityOf(value).includes("#");
}

function describe(value: Composite): string {
  switch (value.kind) {
    case "option":
      return value.content === undefined ? "none" : `${keyOf(value.isSome)}?${identityOf(value.content)}`;
    case "product":
      return `(${keyOf(value.tag)}${[...value.items].map(([tag, items]) => `|${tag}:${items.map(identityOf)}`)})`;
    case "sequence":
      return `<${keyOf(value.length)}:${value.cells.map(identityOf)}>`;
    case "list":
    case "bag":
      return `<##${unlisted++}>`;
    case "set":
      return describeMembers(value, (element) => [identityOf(element)]);
    case "function":
      return describeMembers(value.support, (key) => {
        const item = value.at(key);
        return item === NONE ? [] : [`${identityOf(key)}=${identityOf(item)}`];
      });
  }
}

function describeMembers(set: SymbolicSet, textsOf: (element: SymbolicValue) => readonly string[]): string {
  if (!set.isListed) return `{##${unlisted++}}`;
  const texts = set.members().flatMap(({ guard, value }) => textsOf(value).map((text) => `${keyOf(guard)}:${text}`));
  return `{${texts.sort()}}`;
}

/** Caches the results of a function by the identity of its argument. */
export function memoised<T>(compute: (value: SymbolicValue) => T): (value: SymbolicValue) => T {
  const results = new Map<string, T>();
  return (value) => results.getOrInsertComputed(identityOf(value), () => compute(value));
}
