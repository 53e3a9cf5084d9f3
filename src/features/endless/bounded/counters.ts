import { present } from "../../../core/base/present.js";
import { type Datum, partsOf } from "../../../core/contracts/datum.js";
import { shownName } from "../../../core/contracts/scopes.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { strip } from "../../../core/language/flow/places.js";
import type { Model } from "../../../core/language/model.js";
import { allStatements } from "../../../core/model/steps.js";
import { toDatum } from "../../../core/model/values/datum.js";
import { allParts, hasPart, unchecked } from "../../../core/model/visit.js";
import { sampleStarts } from "../stamps/endless.js";
import { allFamilies, familiesOfSteps } from "../stamps/stamps.js";

/** The bound of a number that starts above this counts from its start. Otherwise it would free all other numbers. */
const MAX_SMALL_START = 3;

/** Numbers that are copied to each other, or compared. They share a bound. */
export interface Counter {
  /** That of one of its variables. */
  readonly name: string;
  readonly slots: readonly number[];
  /** The bound that lets it rise once. */
  readonly lowest: number;
}

export interface Counters {
  /** Each slot is in at least one. */
  readonly counters: readonly Counter[];
  /** By slot, what is added to its bound. */
  readonly offsets: ReadonlyMap<number, number>;
}

/** @param slots the variables with numbers that have no bound, channels last */
export function countersOf(slots: readonly number[], model: Model): Counters {
  if (slots.length === 0) return { counters: [], offsets: new Map() };
  const states = sampleStarts(programOf(model));
  const own = (slot: number): number => Math.max(0, ...states.map((each) => magnitudeOf(toDatum(each[slot] ?? null))));
  const offsets = offsetsOf(slots, own, model);
  const lowestOf = (slot: number, start: number): number => Math.max(0, start - present(offsets.get(slot))) + 1;

  const families = allFamilies(model);
  const isShared = (slot: number): boolean => families.filter((each) => each.slots.includes(slot)).length > 1;
  const counters = new Map<string, Counter>();
  const add = (members: readonly number[], startOf: (slot: number) => number): void => {
    const unshared = members.filter((slot) => !isShared(slot) && !isChannel(slot, model));
    const named = unshared.find((slot) => isCounting(slot, model)) ?? unshared[0] ?? members[0];
    if (named === undefined) return;
    const name = shownName(present(model.variables[named]));
    const { slots = [], lowest = 1 } = counters.get(name) ?? {};
    const starts = members.map((slot) => lowestOf(slot, startOf(slot)));
    counters.set(name, { name, slots: [...slots, ...members], lowest: Math.max(lowest, ...starts) });
  };
  for (const family of families) {
    const stampsIn = (slot: number) =>
      states.flatMap((each) => strip(each[slot] ?? null, slot, [family]).stamps.flat());
    const members = slots.filter((slot) => family.slots.includes(slot));
    add(members, (slot) => stampsIn(slot).reduce((most, stamp) => Math.max(most, stamp), 0));
  }
  for (const slot of slots) if (!families.some((each) => each.slots.includes(slot))) add([slot], own);
  return { counters: [...counters.values()], offsets };
}

/** Returns the counters that no invariant or property reads, unless that is all of them. */
export function listUnread(counters: readonly Counter[], { claims, definitions }: Model): readonly Counter[] {
  const read = claims
    .flatMap(({ kind, predicate }) => (predicate && kind !== "reachable" ? allParts(predicate, definitions) : []))
    .flatMap((part) => (part.kind === "variable" ? part.slot : []));
  const unread = counters.filter(({ slots }) => !slots.some((slot) => read.includes(slot)));
  return unread.length < counters.length ? unread : [];
}

export function isChannel(slot: number, { channels }: Model): boolean {
  return channels.some((each) => each.slot === slot);
}

/** True if a step computes the variable from itself, as in `x += 1`. */
function isCounting(slot: number, model: Model): boolean {
  return allStatements(model).some((each) => {
    if (each.kind !== "assign" || each.slot !== slot || unchecked(each.value).kind !== "arithmetic") return false;
    return hasPart(each.value, model.definitions, (part) => part.kind === "variable" && part.slot === slot);
  });
}

/** Variables that copy each other share a large start. */
function offsetsOf(slots: readonly number[], own: (slot: number) => number, model: Model): Counters["offsets"] {
  const families = slots.some((slot) => own(slot) > MAX_SMALL_START) ? familiesOfSteps(model) : [];
  const relativesOf = (slot: number) => families.flatMap((each) => (each.slots.includes(slot) ? each.slots : []));
  return new Map(
    slots.map((slot) => {
      const start = Math.max(own(slot), ...relativesOf(slot).map(own));
      return [slot, start > MAX_SMALL_START ? start : 0];
    }),
  );
}

function magnitudeOf(datum: Datum): number {
  if (typeof datum === "number") return Math.abs(datum);
  if (typeof datum !== "object" || datum === null || "string" in datum) return 0;
  const parts = "function" in datum ? datum.function.map(([, value]) => value) : [...partsOf(datum)];
  return parts.reduce<number>((most, part) => Math.max(most, magnitudeOf(part)), 0);
}
