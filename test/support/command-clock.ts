import { onTestFinished, vi } from "vitest";
import { ANSWER_MS, OVERTIME_MS } from "../../src/cli/supervisor/supervise.js";
import { preloading } from "./command.js";

/* Variables that replace the clocks of the built command, so that it behaves alike on every machine. */

type Variables = Record<string, string>;

const NEVER_MS = 2 ** 31 - 1;

/** Joins results of `preloading`. */
export function together(...preloads: readonly Variables[]): Variables {
  return { ...preloads[0], PRELOADED_SCRIPT: preloads.map(({ PRELOADED_SCRIPT }) => PRELOADED_SCRIPT).join("\n") };
}

/** Applies a result of `preloading` to each command until the test ends. */
export function usePreload(variables: Variables): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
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
  usePreload(PATIENT_SUPERVISOR);
}

/** For a command that is stuck: the supervisor waits less for its answer, at a signal and at a time limit. */
export const IMPATIENT_SUPERVISOR = preloading(
  "supervisor",
  `const start = setTimeout;
  globalThis.setTimeout = (act, delay) => start(act, [${ANSWER_MS}, ${OVERTIME_MS}].includes(delay) ? 100 : delay);`,
);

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
