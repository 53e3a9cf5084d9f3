import { placeOf } from "../../core/language/lower/time/instants.js";
import { ALL_INTS, componentsOf, fieldTypesOf, type Type } from "../../core/model/ir.js";

/* What floors.ts knows about a value. All instants are relative to `now`. */

export interface Numbers {
  readonly kind: "range";
  readonly low: number;
  readonly high: number;
}

/** By place, the most that is added to its value. */
type Offsets = Readonly<Record<string, number>>;

/** No bound depends on this member. It is a symbol, so shapes that differ only in it have the same JSON. */
export const VARIES = Symbol();

export interface Instant {
  readonly kind: "instant";
  /** The value is at most one of these sums. */
  readonly sources: Offsets;
  /** If the value is not the true one, it is greater than that, and at most a floor plus its offset. */
  readonly blurs: Offsets;
  readonly least: number;
  /** True if a duration that is no constant was added. */
  readonly [VARIES]?: boolean | undefined;
}

/** The number `lead - now`, or with the sign -1 the age `now - lead`. */
export interface Distance {
  readonly kind: "distance";
  readonly lead: Instant;
  readonly sign: number;
}

/** Follows the message in the shape of a mailbox that is sorted by instants. */
export const UNORDERED = { kind: "unordered" } as const;

export type Leaf = Numbers | Instant | Distance | typeof UNORDERED;

/** The parts are `[element]`, `[key, value]`, the fields, or a list of fields for each variant. */
export type Shape = Leaf | undefined | readonly Shape[];

/** Stands for a missing bound. */
export const FAR = ALL_INTS.high;

export function isLeaf(shape: Shape): shape is Leaf {
  return shape !== undefined && "kind" in shape;
}

export function partOf(shape: Shape, at: number): Shape {
  return isLeaf(shape) ? undefined : shape?.[at];
}

export function onlyAt(at: number, part: Shape): Shape {
  return [...Array<Shape>(at).fill(undefined), part];
}

export function leavesOf(shape: Shape): readonly Leaf[] {
  return isLeaf(shape) ? [shape] : (shape?.flatMap(leavesOf) ?? []);
}

export function shapeOf(type: Type): Shape {
  const place = placeOf(type);
  if (place !== undefined) return { kind: "instant", sources: { [place]: 0 }, blurs: { [place]: 0 }, least: -FAR };
  if (type.kind === "int" || type.kind === "range") return type.kind === "int" ? ALL_INTS : type;
  if (type.kind === "option") return shapeOf(type.of);
  if (type.kind === "variants") return fieldTypesOf(type).map((types) => types.map(shapeOf));
  return componentsOf(type).map(shapeOf);
}

/** Combines the leaves that both shapes have, and keeps the others. */
export function zip(one: Shape, other: Shape, both: (one: Leaf, other: Leaf) => Leaf): Shape {
  if (isLeaf(one) && isLeaf(other)) return both(one, other);
  if (one === undefined || other === undefined || isLeaf(one) || isLeaf(other)) return one ?? other;
  return Array.from({ length: Math.max(one.length, other.length) }, (_, at) => zip(one[at], other[at], both));
}

export function isExact({ blurs }: Instant): boolean {
  return Object.keys(blurs).length === 0;
}

/** Returns the numbers times the sign. */
export function signed({ low, high }: Numbers, sign: number): Numbers {
  return { kind: "range", low: sign > 0 ? low : -high, high: sign > 0 ? high : -low };
}

export function shifted(instant: Instant, { low, high }: Numbers): Instant {
  const { sources, blurs, least } = instant;
  const varies = instant[VARIES] || low !== high;
  const add = (offsets: Offsets) => Object.fromEntries(Object.entries(offsets).map(([at, by]) => [at, by + high]));
  return { kind: "instant", sources: add(sources), blurs: add(blurs), least: least + low, [VARIES]: varies };
}

/** Returns a leaf for the values of both; undefined if they are of different kinds. */
export function joinLeaves(one: Leaf, other: Leaf): Leaf | undefined {
  if (one.kind === "range" && other.kind === "range")
    return { kind: "range", low: Math.min(one.low, other.low), high: Math.max(one.high, other.high) };
  if (one.kind === "instant" && other.kind === "instant") return joinInstants(one, other);
  if (one.kind === "distance" && other.kind === "distance" && one.sign === other.sign)
    return { ...one, lead: joinInstants(one.lead, other.lead) };
  return one === other ? one : undefined;
}

export function joinInstants(one: Instant, other: Instant): Instant {
  const [sources, blurs] = [greater(one.sources, other.sources), greater(one.blurs, other.blurs)];
  const varies = one[VARIES] || other[VARIES] || one.least !== other.least;
  return { kind: "instant", sources, blurs, least: Math.min(one.least, other.least), [VARIES]: varies };
}

function greater(one: Offsets, other: Offsets): Offsets {
  const higher = Object.entries(other).filter(([place, by]) => by > (one[place] ?? -Infinity));
  return { ...one, ...Object.fromEntries(higher) };
}

/** Gives up the bounds of a leaf if it still changes in a loop. */
export function widened(old: Leaf, next: Leaf): Leaf {
  if (JSON.stringify(old) === JSON.stringify(next)) return old;
  if (next.kind === "distance") return { ...next, lead: shifted(next.lead, ALL_INTS) };
  return next.kind === "instant" ? shifted(next, ALL_INTS) : ALL_INTS;
}
