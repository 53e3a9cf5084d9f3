import { isStackOverflow } from "../../core/base/limits.js";
import { present } from "../../core/base/present.js";
import { type Datum, partsOf } from "../../core/contracts/datum.js";
import type { Engine } from "../../core/contracts/engine.js";
import { noteOn } from "../../core/contracts/note.js";
import type { Outline } from "../../core/contracts/outline.js";
import { type Remark, subjectOf, withoutRemarks } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { languageOf } from "../../speed/language.js";
import type { SearchResult } from "../outcome/search-result.js";
import { ceilingOf } from "./limits.js";
import { extentOf, isWithinGuard, listParts, type VariablePart, valuesOfPart } from "./parts.js";

/*
 * Names the variables and fields that were still growing when a search paused or was cut off. It reads the sample that
 * every search keeps, whose states are ordered by depth, or a random run. A bound that neither has reached may be
 * invisible, so a note is no verdict.
 */

/** The measures of a value. They include the values inside it. */
interface Size {
  /** The elements of its collections, and the fields of its records. */
  elements: number;
  /** Its greatest absolute number, and the sum of all. A large constant field hides a counter from the first. */
  number: number;
  sum: number;
  /** The length of its longest string. */
  characters: number;
}

interface Measured extends Size {
  /** The elements of its outermost collections, then those of the collections in them, and so on. */
  readonly members: number[];
  /** The greatest `extentOf` for any key. */
  readonly extent: number;
}

type Sample = readonly (() => readonly Datum[])[];

const MAX_NESTING = 8;

/** How often a measure must have exceeded all earlier ones. Bounded numbers do that a few times by chance. */
const MIN_RECORDS: Size = { elements: 3, number: 5, sum: 5, characters: 5 };
/** With fewer records, a note is early. Guards often allow three of a kind, and a sum includes bounded fields. */
const EVIDENT_RECORDS: Size = { elements: 5, number: 5, sum: 25, characters: 5 };
const MEASURES = ["elements", "number", "sum", "characters"] as const;
const UNITS = { members: "elements", elements: "nested values", characters: "characters" };
/** A random run goes far deeper than the search, so their amounts cannot be compared. */
const SOURCES = { search: "the breadth-first search", runs: "a random run" };
/** The elements that are measured in all. */
const MAX_WORK = 500_000;
/** Measuring also ends if a value has grown by this factor. It may double with each step. */
const MAX_FACTOR = 5000;
/** If only the first states were measured, a variable must have gained this many elements in them. */
const EVIDENT_GAIN = 500;

export function growingVariables<S>(engine: Engine<S>, search: SearchResult<S>, result: CheckResult): Remark[] {
  const { cut, exact } = result;
  if (cut === undefined || exact || cut.kind === "disk" || cut.kind === "max-depth") return [];
  return growthInSearch(engine, search);
}

export function growthInSearch<S>(engine: Engine<S>, search: SearchResult<S>): Remark[] {
  const { depth } = search.counters;
  if (!languageOf(engine.model).unbounded(engine.model).length || depth <= MIN_RECORDS.elements) return [];
  const sample = search.sample(true).map((make) => () => engine.values(make()));
  const { parts, isComplete } = measureSample(engine, sample);
  return parts.flatMap(({ part, sizes }) => {
    const notes = MEASURES.flatMap((measure): Remark[] => {
      const series = sizes.map((size) => size[measure]);
      const [first = 0, most] = [series[0], Math.max(...series)];
      if (!isComplete && (measure !== "elements" || most - first < EVIDENT_GAIN)) return [];
      if (depth <= MIN_RECORDS[measure] || !isGrowing(series, MIN_RECORDS[measure])) return [];
      if (isGuarded(part, sizes, measure, engine.model)) return [];
      const members = measure === "elements" ? growingMembers(sizes) : undefined;
      const isEarly = !isGrowing(series, EVIDENT_RECORDS[measure]);
      return [noteOnGrowth(part, members ?? series, members ? "members" : measure, { isEarly, source: "search" })];
    });
    return notes.find(({ details }) => !details?.isEarly) ?? notes.slice(0, 1);
  });
}

/** A guard on the size of a collection does not bound the values in it. */
function isGuarded(part: VariablePart, sizes: readonly Measured[], measure: keyof Size, model: Outline): boolean {
  const isOfNumbers = measure === "number" || measure === "sum";
  if (isOfNumbers && Math.max(...sizes.map(({ number }) => number)) <= ceilingOf(part, model)) return true;
  const isOfExtent = typeof part.initial === "number" || measure === "elements" || measure === "sum";
  return isOfExtent && isWithinGuard(part, Math.max(...sizes.map(({ extent }) => extent)), model);
}

export function noteOnGrowth(
  part: VariablePart,
  series: readonly number[],
  unit: keyof typeof UNITS | "number" | "sum",
  { isEarly = false, source = "runs" }: { readonly isEarly?: boolean; readonly source?: keyof typeof SOURCES } = {},
): Remark {
  const { name, span, label } = part;
  const most = Math.max(...series);
  const amount = unit === "number" ? most : unit === "sum" ? `a sum of ${most}` : `${most} ${UNITS[unit]}`;
  const growth = `${label} keeps growing, and has reached ${amount} in ${SOURCES[source]}`;
  const message = isEarly ? `${growth}, as it may in a finite model` : growth;
  return noteOn("variable grows", {
    ...{ name, span, message, amount: `${amount}` },
    gainsElements: unit === "members" || unit === "elements",
    ...(unit === "number" && { reached: most }),
    ...(label !== name && { part: label }),
    ...(isEarly && { isEarly }),
  });
}

/** Returns the `VariablePart.label` of a note on growth. */
export function labelOf(note: Remark): string {
  return note.details?.part ?? subjectOf(note);
}

export interface RunGrowth {
  /** The notes on parts with a number that rises throughout the run. Mailboxes also fill up by chance. */
  readonly rising: readonly Remark[];
  /** The labels of the parts that never grow in the second half of the run. */
  readonly settled: readonly string[];
}

/** The most that a part has gained on its initial size, in each half of a run. */
export interface Gain {
  readonly name: string;
  readonly first: number;
  readonly second: number;
}

interface MeasuredRun extends RunGrowth {
  /** The notes on the collections that never shrink, and gain elements at a steady rate. */
  readonly filling: readonly Remark[];
  readonly gains: readonly Gain[];
  /** True if a number has risen that no guard limits. */
  readonly hasCounter: boolean;
  /** False if the values became too large to measure. */
  readonly isComplete: boolean;
}

/** @param sample makes the values of some states of a run. Its functions are called in order. */
export function growthInRun<S>(engine: Engine<S>, sample: Sample): MeasuredRun {
  const { parts, isComplete } = measureSample(engine, sample);
  const rising: Remark[] = [];
  const filling: Remark[] = [];
  const settled: string[] = [];
  const gains: Gain[] = [];
  for (const { part, sizes } of parts) {
    const seriesOf = (measure: keyof Size) => sizes.map((size) => size[measure]);
    const rises = MEASURES.map((each) => seriesOf(each).findLastIndex((size, at, all) => size > (all[at - 1] ?? size)));
    const lastRise = Math.max(...rises);
    const numbers = seriesOf("number");
    const totals = sizes.map((size) => MEASURES.reduce((sum, each) => sum + size[each], 0));
    const gainIn = (from: number, to?: number) => Math.max(...totals.slice(from, to)) - (totals[0] ?? 0);
    gains.push({ name: part.label, first: gainIn(0, sizes.length >> 1), second: gainIn(sizes.length >> 1) });
    const members = growingMembers(sizes);
    if (members && isFilling(members) && !isGuarded(part, sizes, "elements", engine.model))
      filling.push(noteOnGrowth(part, members, "members"));
    if (lastRise < sizes.length / 2) settled.push(part.label);
    else if (isGrowing(numbers, EVIDENT_RECORDS.number) && !isGuarded(part, sizes, "number", engine.model))
      rising.push(noteOnGrowth(part, numbers, "number"));
  }
  const hasCounter = parts.some(({ part, sizes }) => {
    const hasRisen = typeof part.initial === "number" && sizes.some(({ number }) => number > present(sizes[0]).number);
    return hasRisen && !isGuarded(part, sizes, "number", engine.model);
  });
  return { rising, filling, settled, gains, hasCounter, isComplete };
}

/** A set of finitely many values gains ever fewer. */
function isFilling(series: readonly number[]): boolean {
  const [first = 0, middle = 0, last = 0] = [series[0], series[series.length >> 1], series.at(-1)];
  const isSteady = last - middle >= Math.max(EVIDENT_RECORDS.elements, 0.75 * (middle - first));
  return isSteady && series.every((size, at) => size >= (series[at - 1] ?? 0));
}

/** Removes the notes of `growingVariables`. */
export function withoutGrowth(result: CheckResult): CheckResult {
  return withoutRemarks(result, ({ code }) => code === "variable grows");
}

/** Returns the sizes of the outermost collections that grow: the messages, and neither mailboxes nor fields. */
function growingMembers(sizes: readonly Measured[]): readonly number[] | undefined {
  const byNesting = Array.from({ length: MAX_NESTING }, (_, at) => sizes.map(({ members }) => members[at] ?? 0));
  return byNesting.find((series) => isGrowing(series, MIN_RECORDS.elements));
}

/** True if a series sets records until its end, and its later values are greater on average. */
function isGrowing(series: readonly number[], minRecords: number): boolean {
  const [first = 0] = series;
  const records = [0];
  for (const [at, value] of series.entries()) if (value > present(series[present(records.at(-1))])) records.push(at);
  if (records.length <= minRecords) return false;
  const last = present(records.at(-1));
  const usualGap = (last - present(records.at(-4))) / 3;
  const third = Math.floor(series.length / 3);
  const gainIn = (values: readonly number[]): number => values.reduce((sum, value) => sum + value - first, 0);
  const isRecent = series.length - 1 - last <= Math.max(2 * usualGap, series.length / 16);
  return isRecent && gainIn(series.slice(-third)) > 1.2 * Math.max(0, gainIn(series.slice(-2 * third, -third)));
}

/** Returns the sizes of each part that may grow, in the first states of a sample or in all. */
function measureSample<S>(engine: Engine<S>, sample: Sample) {
  let parts: readonly VariablePart[] | undefined;
  const states: (readonly Measured[])[] = [];
  try {
    let work = 0;
    for (const make of sample) {
      const state = make();
      parts ??= listParts(engine, state).filter(({ mayGrow }) => mayGrow);
      const sizes = parts.map((part) => sizeOf(valuesOfPart(part, state), part.path.includes(null)));
      states.push(sizes);
      for (const { elements } of sizes) work += elements;
      if (
        work > MAX_WORK ||
        sizes.some(({ elements }, at) => elements > MAX_FACTOR * (1 + present(states[0]?.[at]).elements))
      )
        break;
    }
  } catch (error) {
    // A value is nested too deeply, or is too large for the memory that is left.
    if (!(error instanceof RangeError || isStackOverflow(error))) throw error;
  }
  const measured = (parts ?? []).map((part, at) => ({ part, sizes: states.map((sizes) => present(sizes[at])) }));
  return { parts: measured, isComplete: states.length === sample.length };
}

/** `magnitude` is the greatest of its numbers, of the count of its elements, and of the lengths of its strings. */
export function sizeOfPart(
  part: Pick<VariablePart, "slot" | "path">,
  state: readonly Datum[],
): { magnitude: number; elements: number; extent: number } {
  const { number, elements, characters, extent } = sizeOf(valuesOfPart(part, state), true);
  return { magnitude: Math.max(number, elements, characters), elements, extent };
}

function sizeOf(values: readonly Datum[], hasKeys: boolean): Measured {
  const extent = values.reduce<number>((most, value) => Math.max(most, extentOf(value)), 0);
  const size: Measured = { elements: -1, number: 0, sum: 0, characters: 0, members: [], extent };
  const pending = [{ datum: hasKeys ? { seq: values } : (values[0] ?? null), nesting: 0 }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { datum, nesting } = next;
    size.elements += 1;
    if (typeof datum === "number") {
      size.number = Math.max(size.number, Math.abs(datum));
      size.sum += Math.abs(datum);
    }
    if (typeof datum !== "object" || datum === null) continue;
    if ("string" in datum) size.characters = Math.max(size.characters, datum.string.length);
    else {
      const parts = partsOf(datum);
      const isCollection = "set" in datum || "seq" in datum || "function" in datum;
      if (isCollection && nesting < MAX_NESTING) size.members[nesting] = (size.members[nesting] ?? 0) + parts.length;
      for (const part of parts) pending.push({ datum: part, nesting: nesting + Number(isCollection) });
    }
  }
  return size;
}
