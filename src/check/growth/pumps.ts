import { present } from "../../core/base/present.js";
import { type Datum, partsOf } from "../../core/contracts/datum.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { Remark } from "../../core/contracts/remark.js";
import { noteOnGrowth } from "./growth.js";
import { ceilingOf } from "./limits.js";
import { extentOf, isWithinGuard, listParts, type VariablePart, valuesOfPart } from "./parts.js";

/*
 * All random runs of an endless spec may end, because they lose their messages or reach a decision. But the longest
 * ones then have a *pump*: two states that differ only in that the later one has larger numbers or further messages.
 * This is the covering of Karp and Miller. As guards may read what grows, it is evidence, and no proof.
 */

/** A guard like `when inbox == []` allows a single rise. */
const MIN_RISES = 3;

type Run = readonly (readonly Datum[])[];

/** The numbers of a part, by key, and the copies of each of its elements. */
type Tally = ReadonlyMap<string, number>;

/** Returns the notes on the parts that these runs pump. Each run has successive states, from the initial one. */
export function notePumps<S>(engine: Engine<S>, runs: readonly Run[]): readonly Remark[] {
  const parts = listParts(engine, runs[0]?.[0] ?? []);
  const peaksOf = (part: VariablePart) =>
    runs.map((run) => Math.max(...run.flatMap((state) => valuesOfPart(part, state).map(extentOf))));
  const isOpen = (part: VariablePart): boolean => {
    const peaks = peaksOf(part);
    const isAtCeiling =
      typeof part.initial === "number" &&
      ((peaks.length > 1 && new Set(peaks).size === 1) || Math.max(...peaks) <= ceilingOf(part, engine.model));
    return part.mayGrow && !isAtCeiling && !isWithinGuard(part, Math.max(...peaks), engine.model);
  };
  const open = parts.filter(isOpen);
  const closed = parts.filter((part) => !open.includes(part));
  const restOf = (state: readonly Datum[]): string =>
    JSON.stringify([
      state.filter((_, slot) => !parts.some((part) => part.slot === slot)),
      closed.map((part) => valuesOfPart(part, state)),
    ]);
  // No state recurs after a step of a counter that only rises or only falls, such as one that each operation uses up.
  const counters = closed.filter((part) => runs.every((run) => isMonotone(run.map((state) => state[part.slot]))));
  const countsOf = (state: readonly Datum[]): string => counters.map(({ slot }) => state[slot]).join();
  const stretches = new Map<string, (readonly Datum[])[]>();
  for (const [at, run] of runs.entries())
    for (const state of run) stretches.getOrInsert(`${at} ${countsOf(state)}`, []).push(state);
  const pumped = new Set([...stretches.values()].flatMap((run) => findPumped(open, run, restOf)));
  return open
    .filter((part) => pumped.has(part))
    .map((part) => {
      const unit = typeof part.initial === "number" ? "number" : "members";
      return noteOnGrowth(part, [extentOf(part.initial), ...peaksOf(part)], unit);
    });
}

function isMonotone(series: readonly (Datum | undefined)[]): boolean {
  if (!series.every((each) => typeof each === "number")) return false;
  const signs = new Set(series.map((now, at) => Math.sign(now - (series[at - 1] ?? now))));
  return !(signs.has(1) && signs.has(-1));
}

function findPumped(open: readonly VariablePart[], run: Run, restOf: (state: Run[number]) => string) {
  const tallies = run.map((state) => open.map((part) => tallyOf(valuesOfPart(part, state))));
  const alike = new Map<string, (readonly Tally[])[]>();
  const risen = open.map(() => new Set<string>());
  for (const [at, later] of tallies.entries()) {
    const candidates = alike.getOrInsert(restOf(present(run[at])), []);
    const earlier = candidates.findLast((each) => each.every((tally, part) => covers(present(later[part]), tally)));
    for (const [part, tally] of earlier?.entries() ?? [])
      for (const [entry, count] of present(later[part])) if (count > (tally.get(entry) ?? 0)) risen[part]?.add(entry);
    candidates.push(later);
  }
  return open.filter((part, at) =>
    [...present(risen[at])].some((entry) => {
      const series = tallies.map((each) => each[at]?.get(entry) ?? 0);
      // A number that also falls is more likely a name than a counter.
      const isSteady = typeof part.initial !== "number" || series.every((now, step) => now >= (series[step - 1] ?? 0));
      return isSteady && new Set(series).size > MIN_RISES;
    }),
  );
}

function covers(later: Tally, earlier: Tally): boolean {
  return [...earlier].every(([entry, count]) => (later.get(entry) ?? 0) >= count);
}

function tallyOf(values: readonly Datum[]): Tally {
  const tally = new Map<string, number>();
  for (const [key, value] of values.entries()) {
    const isCollection = typeof value === "object" && value !== null && ("seq" in value || "set" in value);
    if (typeof value === "number") tally.set(`${key}`, Math.abs(value));
    else
      for (const element of isCollection ? partsOf(value) : [value]) {
        const entry = JSON.stringify([key, element]);
        tally.set(entry, (tally.get(entry) ?? 0) + 1);
      }
  }
  return tally;
}
