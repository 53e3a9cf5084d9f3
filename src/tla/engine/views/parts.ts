import type { Value } from "../../values/index.js";

/*
 * The part of a value that two states share if they have the same view. For `VIEW [box EXCEPT !.cause = 0]`, that of
 * `box` has the entry `cause`, which is "none", and its `others` are "all".
 */

export type Part = "all" | "none" | Entries;

export interface Entries {
  readonly entries: ReadonlyMap<Value, Part>;
  /** The part at any other key. Defined if the states share the domain. */
  readonly others: Part | undefined;
}

/** A key that is not constant. */
export const ANY_KEY = undefined;
export type Key = Value | typeof ANY_KEY;

export function partWith(entries: Iterable<readonly [Value, Part]>, others: Part | undefined): Part {
  const own = new Map(entries);
  return others === "all" && own.values().every((each) => each === "all") ? "all" : { entries: own, others };
}

export function hasDomain(part: Part): boolean {
  return part === "all" || (part !== "none" && part.others !== undefined);
}

function partAt(part: Part, key: Key, combine: (one: Part, other: Part) => Part): Part {
  if (typeof part === "string") return part;
  const others = part.others ?? "none";
  return key === ANY_KEY ? part.entries.values().reduce(combine, others) : (part.entries.get(key) ?? others);
}

/** Returns what the states share at a key for certain. */
export function leastAt(part: Part, key: Key): Part {
  return partAt(part, key, intersection);
}

/** Returns what they may have to share there. */
export function mostAt(part: Part, key: Key): Part {
  return partAt(part, key, union);
}

function combined(one: Entries, other: Entries, combine: typeof union, others: Part | undefined): Part {
  const keys = new Set([...one.entries.keys(), ...other.entries.keys()]);
  return partWith(
    keys.values().map((key) => [key, combine(leastAt(one, key), leastAt(other, key))]),
    others,
  );
}

export function union(one: Part, other: Part): Part {
  if (one === "all" || other === "none") return one;
  if (other === "all" || one === "none") return other;
  const others = one.others && other.others ? union(one.others, other.others) : (one.others ?? other.others);
  return combined(one, other, union, others);
}

export function intersection(one: Part, other: Part): Part {
  if (one === "none" || other === "all") return one;
  if (other === "none" || one === "all") return other;
  return combined(one, other, intersection, one.others && other.others && intersection(one.others, other.others));
}

export function includes(whole: Part, part: Part): boolean {
  if (whole === "all" || part === "none") return true;
  if (part === "all" || whole === "none") return false;
  const keys = [...whole.entries.keys(), ...part.entries.keys()];
  const hasOthers = part.others === undefined || (whole.others !== undefined && includes(whole.others, part.others));
  return hasOthers && keys.every((key) => includes(leastAt(whole, key), leastAt(part, key)));
}

/** Removes what lies at a path. */
export function without(part: Part, [key, ...rest]: readonly Value[]): Part {
  if (key === undefined || part === "none") return "none";
  const { entries, others } = part === "all" ? { entries: [], others: part } : part;
  return partWith([...entries, [key, without(leastAt(part, key), rest)]], others);
}
