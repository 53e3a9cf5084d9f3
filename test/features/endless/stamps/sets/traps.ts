import { readFileSync } from "node:fs";
import type { InternalOptions } from "../../../../../src/check/options.js";
import type { CheckResult } from "../../../../../src/core/contracts/result.js";
import { check } from "../../../../../src/features/assembly/check.js";
import { modelOf } from "./compare.js";

export function readSpec(path: string): string {
  return readFileSync(new URL(`${path}.steps`, import.meta.url), "utf8");
}

/** An attempt begins within this many pauses of the one before. */
const IDLE_PAUSES = 3;

/** Checks a spec, and interrupts the real search once it has this many states, and no attempt is under way. */
export function checkUpTo(text: string, states: number): Promise<CheckResult> {
  const controller = new AbortController();
  let [running, idle] = [0, 0];
  const options: InternalOptions = {
    workers: 1,
    signal: controller.signal,
    onPause: ({ counts }) => {
      idle = counts.states >= states && running === 0 ? idle + 1 : 0;
      if (idle > IDLE_PAUSES) controller.abort();
    },
    onSearchBegin: () => running++,
    onSearchEnd: () => running--,
  };
  return check(modelOf(text), options);
}

export function statusesOf({ claims }: CheckResult): Record<string, string> {
  return Object.fromEntries(claims.map(({ name, status }) => [name, status]));
}
