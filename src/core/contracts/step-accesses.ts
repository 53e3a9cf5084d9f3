import type { StepAccess, TraceStep } from "./trace-step.js";

/** An access, with its text if `TraceStep.effects` lists it. */
export type WordedAccess = readonly [access: StepAccess, text?: string | undefined];

/** More reads or writes of one variable without a text count as one of the whole variable. */
const MAX_PARTS = 32;

/** Returns the members of a step that say what it read and wrote. */
export function recordAccesses(all: readonly WordedAccess[]): Pick<TraceStep, "effects" | "accesses"> {
  const effects: string[] = [];
  const accesses: StepAccess[] = [];
  const others = new Map<string, [StepAccess, ...StepAccess[]]>();
  for (const [access, text] of all) {
    const group = `${access.kind} ${access.variable}`;
    if (text !== undefined) {
      effects.push(text);
      accesses.push(access);
    } else if (others.get(group)?.push(access) === undefined) others.set(group, [access]);
  }
  for (const own of others.values()) {
    const [{ kind, variable }] = own;
    const whole: StepAccess = { kind, variable, keys: [], ...(kind === "read" && { isAssumed: true }) };
    accesses.push(...(own.length > MAX_PARTS ? [whole] : own));
  }
  return { ...(effects.length > 0 && { effects }), ...(accesses.length > 0 && { accesses }) };
}
