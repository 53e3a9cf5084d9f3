import { present } from "../base/present.js";
import type { StepAccess, TraceStep } from "./trace-step.js";

/** An access, with its text if `TraceStep.effects` lists it. */
export type WordedAccess = readonly [access: StepAccess, text?: string | undefined];

/** More reads or writes of one variable without a text count as one of the whole variable. */
const MAX_PARTS = 32;

/** Returns the members of a step that say what it read and wrote. */
export function recordAccesses(all: readonly WordedAccess[]): Pick<TraceStep, "effects" | "accesses"> {
  const effects = all.flatMap(([, text]) => text ?? []);
  const accesses = all.flatMap(([access, text]) => (text === undefined ? [] : access));
  const others = all.flatMap(([access, text]) => (text === undefined ? access : []));
  for (const own of Map.groupBy(others, ({ kind, variable }) => `${kind} ${variable}`).values()) {
    const { kind, variable } = present(own[0]);
    const whole: StepAccess = { kind, variable, keys: [], ...(kind === "read" && { isAssumed: true }) };
    accesses.push(...(own.length > MAX_PARTS ? [whole] : own));
  }
  return { ...(effects.length > 0 && { effects }), ...(accesses.length > 0 && { accesses }) };
}
