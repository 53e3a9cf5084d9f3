import { closeSync } from "node:fs";
import { attempt } from "../../node/attempt.js";

/** The signals that ask a command to stop. Windows raises SIGBREAK for Ctrl-Break. Other systems never raise it. */
export const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"] as const;

/** Milliseconds in which one key press can arrive twice: from the terminal, and again from npx. */
export const SAME_PRESS_MS = 100;

/** Returns false if the command continues after a signal. One that `isEndless` never outlives its terminal. */
export function acceptSignal(signal: NodeJS.Signals, isEndless = false): boolean {
  if (signal !== "SIGHUP") return true;
  // With `nohup` and the like, the terminal is closed but the command continues. Windows ends it soon.
  if (!isEndless && !process.stdout.isTTY && process.platform !== "win32") return false;
  process.once("exit", closeStreams);
  return true;
}

/** Ends this process at once. Windows cannot raise most signals. */
export function endBySignal(signal: NodeJS.Signals): void {
  process.removeAllListeners(signal);
  process.kill(process.pid, process.platform === "win32" ? "SIGKILL" : signal);
}

/** Node aborts when it exits and one of these is a terminal that has been closed. */
function closeStreams(): void {
  for (const stream of [0, 1, 2]) attempt(() => closeSync(stream));
}
