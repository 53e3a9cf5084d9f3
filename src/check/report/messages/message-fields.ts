import { type End, endNamedBy } from "../../../core/base/words.js";
import type { Datum } from "../../../core/contracts/datum.js";
import { hasForm } from "../../../core/report/plain-data.js";

/* The fields of a message, and those among them that name its kind, its sender and its receiver. */

export type Field = readonly [name: string, value: Datum];

const KIND = /^(m|msg|message)?_?(kind|type|tag)$/i;

/** Returns the fields of a record or a variant. Those of a saved run without their names have empty names. */
export function fieldsOf(message: Datum): readonly Field[] {
  if (hasForm(message, "record")) return message.record;
  if (!hasForm(message, "variant")) return [];
  return (message.arguments ?? []).map((value, at) => [message.fields?.[at] ?? "", value]);
}

export function isKindField(name: string): boolean {
  return KIND.test(name);
}

/** Returns the name of a variant, or the field of a record that holds its kind. */
export function kindOf(message: Datum): Datum | undefined {
  if (hasForm(message, "variant")) return { variant: message.variant };
  return fieldsOf(message).find(([name]) => isKindField(name))?.[1];
}

/** Returns the value of the field for this end, if the message has one that can be a participant. */
export function addressOf(message: Datum, end: End): Datum | undefined {
  return fieldsOf(message).find(([name, value]) => endNamedBy(name) === end && mayBeParticipant(value))?.[1];
}

/** True for a variant, and for a string, which TLA+ specs use in its place. */
export function isName(value: Datum | undefined): boolean {
  return hasForm(value, "variant") || hasForm(value, "string");
}

/** A record, a collection, a truth value and `none` are data. */
export function mayBeParticipant(value: Datum): boolean {
  return typeof value === "number" || isName(value) || hasForm(value, "tuple");
}
