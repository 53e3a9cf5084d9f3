import type { Datum } from "../contracts/datum.js";
import { hasForm } from "./plain-data.js";

/** Returns the entries of a function. In TLA+, sequences and records are functions, too. */
export function entriesOf(value: Datum): readonly (readonly [Datum, Datum])[] {
  if (hasForm(value, "tuple")) return value.tuple.map((item, at) => [at + 1, item]);
  if (hasForm(value, "seq")) return value.seq.map((item, at) => [at + 1, item]);
  if (hasForm(value, "record")) return value.record.map(([name, item]) => [{ string: name }, item]);
  return hasForm(value, "function") ? value.function : [];
}

export function isCompound(value: Datum): boolean {
  return ["set", "seq", "record", "function"].some((form) => hasForm(value, form));
}

export function keysOf(value: Datum): readonly Datum[] {
  return hasForm(value, "function") ? value.function.map(([key]) => key) : [];
}
