import type { Span } from "../../base/source.js";
import type { StampObstacle } from "../../contracts/language.js";
import { ALL_INTS, componentsOf, fieldTypesOf, type Type } from "../../model/ir.js";
import { sizeOf } from "../../model/values/domain.js";

const MAX_ANCHOR = 1000;
/** After this many rounds, the bounds that a loop still changes are given up. */
const EXACT_ROUNDS = 33;

/** Ends an inference without a result. */
export class TooComplex extends Error {}

/** Stored numbers without a bound that are copied to each other, or compared. A node of a union-find. */
export class Family {
  #parent: Family | undefined;
  /** Numbers up to this one keep their values. */
  anchor = 0;
  /** Where the family meets that number. */
  anchorSpan: Span | undefined;
  /** The least lower bound in the types of the members. */
  floor = -Infinity;
  /** False if no step or claim brings a member together with a fixed number. */
  isAnchored = false;
  /** A common multiple of the constants by which `mod` divides members. */
  period = 1;
  /** The operations that need the true values. A family that has one is not renumbered. */
  obstacles: readonly StampObstacle[] = [];

  get root(): Family {
    return this.#parent?.root ?? this;
  }

  merge(other: Family): void {
    const [kept, gone] = [this.root, other.root];
    if (kept === gone) return;
    gone.#parent = kept;
    if (gone.anchor > kept.anchor) kept.anchorSpan = gone.anchorSpan;
    kept.anchor = Math.max(kept.anchor, gone.anchor);
    kept.floor = Math.min(kept.floor, gone.floor);
    kept.isAnchored ||= gone.isAnchored;
    kept.addObstacles(gone.obstacles);
    kept.addModulus(gone.period);
  }

  addObstacles(found: readonly StampObstacle[]): void {
    const isNew = ({ span }: StampObstacle): boolean => this.obstacles.every((each) => each.span.start !== span.start);
    this.obstacles = [...this.obstacles, ...found.filter(isNew)];
  }

  addModulus(modulus: number): void {
    const divisorOf = (one: number, other: number): number => (other === 0 ? one : divisorOf(other, one % other));
    this.period *= modulus / divisorOf(this.period, modulus);
  }

  /** Returns a function that undoes all later changes of this node. */
  save(): () => void {
    const saved = [this.#parent, this.anchor, this.floor, this.isAnchored, this.period, this.obstacles] as const;
    const { anchorSpan } = this;
    return () => {
      this.anchorSpan = anchorSpan;
      [this.#parent, this.anchor, this.floor, this.isAnchored, this.period, this.obstacles] = saved;
    };
  }
}

/** Without a family, a number in low..high. With one, a stamp from before the step, plus a number in low..high. */
export interface Leaf {
  readonly family?: Family | undefined;
  readonly low: number;
  readonly high: number;
}

/** What is known of the numbers in a value. An option has the shape of its value, and variants have one list each. */
export type Shape = Leaf | readonly Shape[] | undefined;

export const ANY: Leaf = { low: -Infinity, high: Infinity };

export function isLeaf(shape: Shape): shape is Leaf {
  return shape !== undefined && "low" in shape;
}

export function partOf(shape: Shape, at: number): Shape {
  return isLeaf(shape) ? undefined : shape?.[at];
}

export function onlyAt(at: number, part: Shape): Shape {
  return [...Array.from({ length: at }, () => undefined), part];
}

export function leavesOf(shape: Shape): readonly Leaf[] {
  return isLeaf(shape) ? [shape] : (shape ?? []).flatMap(leavesOf);
}

export function familiesOf(shape: Shape): readonly Family[] {
  return leavesOf(shape).flatMap(({ family }) => family?.root ?? []);
}

/** @param leaf replaces the bounds of each number, except in keys */
export function shapeOfType(type: Type, leaf = (bounds: Leaf) => bounds): Shape {
  const inner = (part: Type): Shape => shapeOfType(part, leaf);
  if (type.kind === "int") return leaf(ANY);
  if (type.kind === "range")
    return leaf({ low: type.low, high: type.isOpen || type === ALL_INTS ? Infinity : type.high });
  if (type.kind === "option") return inner(type.of);
  if (type.kind === "function") return [shapeOfType(type.key), inner(type.value)];
  if (type.kind === "variants") return type.variants.map(({ fields }) => fields.map((field) => inner(field.type)));
  return componentsOf(type).map(inner);
}

/** True if a value can contain a number without an upper bound. */
export function isUnbounded(type: Type): boolean {
  return leavesOf(shapeOfType(type)).some(({ high }) => high === Infinity);
}

export function zip(left: Shape, right: Shape, both: (left: Leaf, right: Leaf) => Leaf): Shape {
  if (left === undefined || right === undefined || left === right) return left ?? right;
  if (isLeaf(left) && isLeaf(right)) return both(left, right);
  if (isLeaf(left) || isLeaf(right)) throw new TooComplex();
  return Array.from({ length: Math.max(left.length, right.length) }, (_, at) => zip(left[at], right[at], both));
}

/** Prevents the renumbering of all families in a shape. */
export function spoil(shape: Shape, span: Span, reason = "it uses the number itself, not only its order"): void {
  for (const family of familiesOf(shape)) family.addObstacles([{ reason, span }]);
}

/** Two numbers are compared, or reach the same place. */
export function meetLeaves(left: Leaf, right: Leaf, span: Span): Leaf {
  const family = left.family ?? right.family;
  const [one, other] = [asMember(left, family, span), asMember(right, family, span)];
  return { family, low: Math.min(one.low, other.low), high: Math.max(one.high, other.high) };
}

function asMember(leaf: Leaf, family: Family | undefined, span: Span): Leaf {
  if (family === undefined) return leaf;
  if (leaf.family) {
    family.merge(leaf.family);
    return leaf;
  }
  const member = { family, low: 0, high: 0 };
  family.root.isAnchored ||= leaf.high > -Infinity;
  if (leaf.high <= MAX_ANCHOR && leaf.high > family.root.anchor) family.root.anchorSpan = span;
  if (leaf.high <= MAX_ANCHOR) family.root.anchor = Math.max(family.root.anchor, leaf.high);
  else if (leaf.high === Infinity) spoil(member, span);
  else spoil(member, span, "it involves a fixed number that may be above 1,000");
  return member;
}

export function meet(span: Span, ...shapes: readonly Shape[]): Shape {
  return shapes.reduce((all, each) => zip(all, each, (left, right) => meetLeaves(left, right, span)), undefined);
}

/** Returns a shape that covers up to `rounds` applications of `next`. */
export function iterate(start: Shape, rounds: number, span: Span, next: (shape: Shape) => Shape): Shape {
  const text = (shape: Shape) => JSON.stringify(shape, (key, part) => (key === "family" ? part && 1 : part));
  const widen = (old: Leaf, now: Leaf): Leaf => (text(old) === text(now) ? now : { family: now.family, ...ANY });
  let shape = start;
  for (let round = 0; round < rounds; round++) {
    const grown = meet(span, shape, next(shape));
    if (text(grown) === text(shape)) break;
    shape = round < EXACT_ROUNDS ? grown : zip(shape, grown, widen);
  }
  return shape;
}

export function exactly(value: unknown): Leaf | undefined {
  return typeof value === "number" ? { low: value, high: value } : undefined;
}

export function negated({ low, high }: Leaf): Leaf {
  return { low: -high, high: -low };
}

export function added(left: Shape, right: Shape, span: Span): Shape {
  if (!isLeaf(left) || !isLeaf(right)) return undefined;
  if (left.family && right.family) {
    spoil([left, right], span, "it adds two numbers without a bound");
    return ANY;
  }
  return { family: left.family ?? right.family, low: left.low + right.low, high: left.high + right.high };
}

/** A check compares with the bounds of a type. What has passed an upper bound is no stamp. */
export function checked(value: Shape, type: Type, span: Span): Shape {
  if (value === undefined) return undefined;
  if (type.kind === "option") return checked(value, type.of, span);
  if (isLeaf(value)) {
    const bounds = shapeOfType(type);
    if (!isLeaf(bounds)) throw new TooComplex();
    const compare = () => meet(span, value, bounds.high < Infinity ? bounds : exactly(bounds.low));
    if (passesAnyway(value, bounds)) withoutAnchoring(value, compare);
    else compare();
    return bounds.high < Infinity && (value.family || value.high > bounds.high) ? bounds : value;
  }
  const checkAll = (parts: Shape, types: readonly Type[]) =>
    types.map((of, at) => checked(partOf(parts, at), of, span));
  if (type.kind === "variants") return fieldTypesOf(type).map((types, at) => checkAll(value[at], types));
  const parts = checkAll(value, componentsOf(type));
  return type.kind === "function" ? [shapeOfType(type.key), parts[1]] : parts;
}

/** A stamp that has not been lowered passes each lower bound that the types of its family imply. */
function passesAnyway({ family, low }: Leaf, bounds: Leaf): boolean {
  return family !== undefined && low >= 0 && bounds.high === Infinity && bounds.low <= family.root.floor;
}

/** Lets the families of a shape meet fixed numbers on which nothing depends. `change` may merge no families. */
export function withoutAnchoring(shape: Shape, change: () => void): void {
  const floating = familiesOf(shape).filter(({ isAnchored }) => !isAnchored);
  change();
  for (const family of floating) family.isAnchored = false;
}

/** Returns a bound, at least 1, on the number of elements of a set. */
export function maxSizeOf(set: Shape, type: Type): number {
  return type.kind === "set" ? countValues(partOf(set, 0), type.of) : Infinity;
}

function countValues(shape: Shape, type: Type): number {
  if (type.kind === "option") return 1 + countValues(shape, type.of);
  if (isLeaf(shape)) return shape.family ? Infinity : Math.max(1, shape.high - shape.low + 1);
  if (type.kind === "tuple") return type.items.reduce((all, of, at) => all * countValues(partOf(shape, at), of), 1);
  return leavesOf(shapeOfType(type)).length === 0 && componentsOf(type).length === 0
    ? Math.max(1, sizeOf(type))
    : Infinity;
}
