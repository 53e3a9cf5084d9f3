import { onTestFinished, vi } from "vitest";
import { preloading } from "./command.js";

/* Variables that replace the clocks of the built command, so that it behaves alike on every machine. */

type Variables = Record<string, string>;

const NEVER_MS = 2 ** 31 - 1;

/** Joins results of `preloading`. */
export function together(...preloads: readonly Variables[]): Variables {
  return { NODE_OPTIONS: preloads.map(({ NODE_OPTIONS }) => NODE_OPTIONS).join(" ") };
}

/** The time of the command passes only when it is read. */
export const COUNTING_CLOCK = preloading("command", "let now = 0; performance.now = () => (now += 10);");

/** The supervisor never terminates the command. So a search ends by itself at a limit or a signal, however late. */
export const PATIENT_SUPERVISOR = preloading(
  "supervisor",
  `const start = setTimeout;
  globalThis.setTimeout = (act) => start(act, ${NEVER_MS}).unref();`,
);

/** Applies `PATIENT_SUPERVISOR` to each command until the test ends. */
export function usePatientSupervisor(): void {
  vi.stubEnv("NODE_OPTIONS", PATIENT_SUPERVISOR.NODE_OPTIONS);
  onTestFinished(() => void vi.unstubAllEnvs());
}

/** `--progress` shows each phase as soon as it begins. */
export const EARLY_PROGRESS = preloading(
  "supervisor",
  `const start = setInterval;
  globalThis.setInterval = (act, delay) => start(act, Math.min(delay, 50));`,
);

/**
 * Only the checks that get stuck are terminated at the time limit. All others have the counting clock.
 *
 * @param numbers of the messages of this kind that precede an endless evaluation, counted from 1
 */
export function stuckAfter(kind: "begun" | "provisional", ...numbers: number[]): Variables {
  const script = `let [count, isStuck] = [0, false];
    const start = setTimeout;
    globalThis.setTimeout = (act, delay) => (isStuck ? start(act, delay / 4) : start(act, ${NEVER_MS}).unref());
    process.on("worker", (worker) => {
      // A command that is slow to get stuck must not answer, or it would never be terminated.
      worker.postMessage = () => {};
      worker.prependListener("message", ({ kind }) => {
        if (kind === "begun") isStuck = false;
        if (kind === "${kind}") isStuck = [${numbers}].includes(++count);
      });
    });`;
  return together(COUNTING_CLOCK, preloading("supervisor", script));
}
