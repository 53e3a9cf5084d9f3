import { readFileSync } from "node:fs";
import { check } from "../../../../src/check/check.js";
import type { InternalOptions, Pause } from "../../../../src/check/options.js";
import type { CheckResult } from "../../../../src/engine/result.js";
import { modelOf } from "./compare.js";

export function readSpec(path: string): string {
  return readFileSync(new URL(`${path}.steps`, import.meta.url), "utf8");
}

/** Checks a spec, and interrupts the real search once it has gone on from a pause with this many states. */
export function checkUpTo(text: string, states: number): Promise<CheckResult> {
  const controller = new AbortController();
  let paused = Infinity;
  // Unlike a report of progress, this pause always comes with that of the variants.
  const notePause: Pause = async ({ counts }) => {
    if (counts.states > paused) controller.abort();
    else if (counts.states >= states) paused = counts.states;
    return undefined;
  };
  const options: InternalOptions = { workers: 1, signal: controller.signal, pauses: [notePause] };
  return check(modelOf(text), options);
}

export function statusesOf({ claims }: CheckResult): Record<string, string> {
  return Object.fromEntries(claims.map(({ name, status }) => [name, status]));
}
