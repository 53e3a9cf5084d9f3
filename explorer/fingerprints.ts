import type { StepperState, StepperStep } from "everystep";

/*
 * A link stores a walk as checksums. Each selects one of the initial states, or one of the steps out of a state. They
 * depend only on fields of the JSON output, so that a link also opens in later releases.
 */

/** The members of values and bindings that count, in their order. Any change of this list breaks stored links. */
const MEMBERS = ["variant", "arguments", "fields", "record", "tuple", "set", "seq", "function", "name", "value"];

export function stateFingerprint({ values }: StepperState): number {
  return checksum(JSON.stringify(values, MEMBERS));
}

/** The page stores its whole walk after each step. */
const known = new WeakMap<StepperStep, number>();

export function stepFingerprint(taken: StepperStep): number {
  const { step, state } = taken;
  const sum =
    known.get(taken) ?? checksum(JSON.stringify([step.name, step.arguments, step.bindings, state?.values], MEMBERS));
  known.set(taken, sum);
  return sum;
}

/** FNV-1a, over UTF-16 code units. */
function checksum(text: string): number {
  let sum = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) sum = Math.imul(sum ^ text.charCodeAt(at), 0x01000193);
  return sum >>> 0;
}
