import { present } from "../../../core/base/present.js";
import { kindOf, type Value } from "../../values/index.js";
import { Observed } from "../shapes/observed.js";
import { type Cell, encode, placeOf } from "../shapes/places.js";
import { literal, type Node } from "../terms/index.js";
import type { Run } from "../values/run.js";
import type { Symbolic } from "../values/symbolic.js";
import { StoredValue } from "./stored-value.js";

/** A choice among many constants, as a loop over their cells. What follows it is unrolled only once. */
export interface Picked {
  readonly value: Symbolic;
  /** The nodes that `value` reads. */
  readonly cells: readonly Node[];
  /** Their numbers for each constant, in order. */
  readonly rows: readonly (readonly number[])[];
}

/** Fewer constants are unrolled. A number is often a key, and a varying key costs a test for each entry. */
const MIN_COMPOUNDS = 32;
const MIN_NUMBERS = 64;
/** Code may list all values of the cells, so most of these must be among the constants. */
const MIN_DENSITY = 1 / 2;

export function pickOf(run: Run, constants: readonly Value[]): Picked | undefined {
  const { heap, graph } = run;
  if (constants.length < MIN_COMPOUNDS) return undefined;
  const kind = kindOf(heap, present(constants[0]));
  const isCompound = kind === "set" || kind === "function";
  if (!isCompound && (kind !== "integer" || constants.length < MIN_NUMBERS)) return undefined;
  const observed = new Observed({ heap, parts: 0, changes: 0 });
  for (const constant of constants) observed.add(constant);
  const ranges: Cell[] = [];
  const place = placeOf(observed.shape(), ranges);
  if (constants.length < ranges.reduce((size, { low, high }) => size * (high - low + 1), MIN_DENSITY)) return undefined;
  const cells = ranges.map(({ low, high }) => graph.create("cell", [], low, high));
  const rows = constants.map((constant) => {
    const row = ranges.map(({ low }) => low);
    encode(heap, place, constant, ({ slot }, number) => {
      if (slot >= 0) row[slot] = number;
    });
    return row;
  });
  const { value } = new StoredValue(run, place, ({ slot, low }) => cells[slot] ?? literal(low));
  return { value, cells, rows };
}
