import { expect } from "vitest";
import { type CheckOptions, check } from "../../src/index.js";
import { modelOf } from "./spec.js";

/** Makes a spec of declarations. It has a step, and may stop anywhere. */
export function specOf(declarations: string): string {
  return `spec T\n${declarations}\naction Idle { skip }\ndone when true\n`;
}

/** Returns the kind of the first error, such as `range error`, or else the status of the claim `I`. */
export async function outcomeOf(declarations: string, engine?: CheckOptions["engine"]): Promise<string | undefined> {
  // These tests are about the meaning of a formula, also if it has an operator without effect.
  const model = { ...modelOf(specOf(declarations)), misreadings: [] };
  const { faults, claims } = await check(model, { engine, continue: true });
  const [first] = faults;
  return first === undefined ? claims.find(({ name }) => name === "I")?.status : `${first.fault.kind} error`;
}

export async function expectOutcome(declarations: string, expected: string): Promise<void> {
  for (const engine of ["reference", "generated"] as const)
    expect(await outcomeOf(declarations, engine), engine).toBe(expected);
}
