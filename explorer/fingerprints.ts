import type { StepperState, StepperStep } from "everystep";
import { checksum } from "../src/core/base/text-checksum.js";
import type { LastMove } from "./types.js";

/*
 * A link stores a walk as checksums. Each selects one of the initial states, or one of the steps out of a state. They
 * depend only on fields of the JSON output, so that a link also opens in later releases.
 */

/** The members of values and bindings that count, in their order. Any change of these lists breaks stored links. */
export const UP_TO_0_3 = [
  "variant",
  "arguments",
  "fields",
  "record",
  "tuple",
  "set",
  "seq",
  "function",
  "name",
  "value",
];
const MEMBERS = [...UP_TO_0_3, "string"];
const DETAILS = [...MEMBERS, "kind", "says", "bindings", "messages", "channel", "key", "message"];

/** A step with its successor, or an initial state without a step. */
export type Visit = Partial<Pick<StepperStep, "step">> & Pick<StepperStep, "state">;

export function stateFingerprint({ values }: StepperState, members = MEMBERS): number {
  return checksum(JSON.stringify(values, members));
}

export function stepFingerprint({ step, state }: Pick<StepperStep, "step" | "state">, members = MEMBERS): number {
  return checksum(JSON.stringify([step.name, step.arguments, step.bindings, state?.values], members));
}

/** Separates visits with the same fingerprint: those that differ in a sentence or a message, and collisions. */
export function detailOf({ step, state }: Visit): number {
  return checksum(JSON.stringify([state?.values, step], DETAILS), 0x9e3779b9);
}

/** Selects one of the steps that end in an error. They have no successor that could tell them apart. */
export function failureFingerprint({ step }: StepperStep): number {
  return checksum(JSON.stringify([step.name, step.arguments, step.bindings, step.branches, step.messages], DETAILS));
}

/** The page stores its whole walk after each step. */
const known = new WeakMap<StepperStep, readonly [number, number]>();

/** Returns the fingerprint and the detail of the first state and of each step. */
export function checksumsOf(start: StepperState, steps: readonly StepperStep[], end?: LastMove) {
  const [names, details] = [[stateFingerprint(start)], [detailOf({ state: start })]];
  for (const step of steps) {
    const sums = known.get(step) ?? [stepFingerprint(step), detailOf(step)];
    known.set(step, sums);
    names.push(sums[0]);
    details.push(sums[1]);
  }
  return { names, details, ...(end && { end: end === "stop" ? end : failureFingerprint(end) }) };
}
