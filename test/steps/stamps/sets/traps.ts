import { readFileSync } from "node:fs";
import { check } from "../../../../src/check/check.js";
import type { CheckResult } from "../../../../src/engine/result.js";
import { modelOf } from "./compare.js";

export function readSpec(path: string): string {
  return readFileSync(new URL(`${path}.steps`, import.meta.url), "utf8");
}

/** Checks a spec, and interrupts the real search once it has gone on from a pause with this many states. */
export function checkUpTo(text: string, states: number): Promise<CheckResult> {
  const controller = new AbortController();
  let paused = Infinity;
  return check(modelOf(text), {
    workers: 1,
    signal: controller.signal,
    onProgress: (now) => {
      if (now.states > paused) controller.abort();
      else if (now.states >= states) paused = now.states;
    },
  });
}

export function statusesOf({ claims }: CheckResult): Record<string, string> {
  return Object.fromEntries(claims.map(({ name, status }) => [name, status]));
}
