import { fromInteger, type Heap, kindOf } from "../../values/index.js";
import { Observed } from "./observed.js";
import type { Shape } from "./shape.js";

/* Guesses the values that a sample has missed. A wrong guess costs only time: each store is checked. */

/** Gives the entries of a function one shape if they look alike, as the locals of processes do. */
export function pooled(heap: Heap, shape: Shape): Shape {
  const { entries, isSequence } = shape;
  if (entries === undefined) return shape;
  const isRecord = entries.every(({ key }) => kindOf(heap, key) === "string");
  const parts = entries.map((entry) => entry.shape);
  const all = isRecord ? undefined : unionOf(heap, parts);
  const common = all && (isSequence || areAlike(parts, all)) ? pooled(heap, all) : undefined;
  return { ...shape, entries: entries.map((entry) => ({ ...entry, shape: common ?? pooled(heap, entry.shape) })) };
}

function unionOf(heap: Heap, shapes: readonly Shape[]): Shape {
  const all = new Observed({ heap, parts: 0, changes: 0 });
  for (const shape of shapes) all.include(shape);
  return all.shape();
}

const KINDS: readonly ((shape: Shape) => boolean)[] = [
  ({ low, high }) => low <= high,
  ({ atoms }) => atoms.length > 0,
  ({ entries }) => entries !== undefined,
  ({ elements }) => elements !== undefined,
];

function areAlike(parts: readonly Shape[], union: Shape): boolean {
  const size = sizeOf(union);
  return KINDS.some((hasKind) => parts.every(hasKind)) && parts.some((part) => size <= 1.5 * sizeOf(part) + 4);
}

function sizeOf({ entries = [], elements = [] }: Shape): number {
  return entries.reduce((sum, { shape }) => sum + sizeOf(shape), 1 + elements.length);
}

/** A range with more numbers is taken for a counter, whose values no code lists. */
const MAX_LISTED_RANGE = 32;
const MAX_BOUND = 2 ** 29;

/** Adds room to ranges and sequences. It grows with the number of times that the shapes were too narrow. */
export function withMargins(heap: Heap, shape: Shape, failures: number): Shape {
  const entries = shape.entries?.map((entry) => ({ ...entry, shape: withMargins(heap, entry.shape, failures) }));
  const last = shape.isSequence ? entries?.at(-1) : undefined;
  if (entries !== undefined && last !== undefined && entries.length > 1)
    for (let added = 0; added < failures; added++)
      entries.push({ ...last, key: fromInteger(heap, entries.length + 1) });
  return { ...shape, ...widerRange(shape, failures), entries };
}

function widerRange({ low, high }: Shape, failures: number): Pick<Shape, "low" | "high"> {
  const span = high - low;
  if (span < (failures === 0 ? 2 : 1)) return { low, high };
  // Negative numbers are mostly sums, whose extremes are rare.
  const share = span > MAX_LISTED_RANGE ? 16 ** (failures + 1) : 2 ** failures / (low < -1 ? 1 : 4);
  const margin = Math.ceil(span * share);
  // Numbers that count down mostly end at 0, and -1 stands for "none".
  const floor = low < -1 ? -MAX_BOUND : low <= 1 ? low : 0;
  return {
    low: Math.min(low, Math.max(floor, low - margin)),
    high: Math.max(high, Math.min(MAX_BOUND, high + margin)),
  };
}
