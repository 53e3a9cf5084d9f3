import { parentPort, workerData } from "node:worker_threads";
import { type Command, Option } from "commander";
import { forgetCommand } from "../../node/watch/command-state.js";
import { observeInputs } from "../../node/watch/inputs.js";
import { endEarlyFlagsSoon, optimiseJavaScriptLater } from "./optimiser.js";
import { type SupervisorRequest, send } from "./supervisor-messages.js";

/*
 * The command's part of `--watch`. Its thread stays between two saves, and with it the code that V8 has loaded and
 * optimised. The whole command runs again, from the parsing of its arguments. So only the variables of modules can
 * carry anything over: test/cli/watch/module-state.test.ts lists each, with the reason why it changes no result.
 */

/** A larger process gives its memory back by ending the thread. */
const MAX_KEPT_BYTES = 400 * 2 ** 20;

/** An ended check leaves some memory behind. That would take a large share of a smaller limit. */
const MIN_LIMIT = 2 ** 30;

/** The options of the command, if it has `--watch`. */
let watched: { readonly memory?: number } | undefined;
let startSeconds = 0;

export const watchOption = (): Option => new Option("--watch", "check again whenever one of the files is saved");

/** Precedes the action of a command that has `watchOption`. */
export function beginWatching(command: Command): void {
  const options = command.opts();
  if (!options.watch) return;
  if (options.memory < MIN_LIMIT) command.error("error: option '--watch' needs a '--memory' of at least 1g");
  watched = options;
  send({ kind: "watching" });
  observeInputs({
    onInput: (path, stamp) => send({ kind: "input", path, stamp }),
    onOutput: (path) => send({ kind: "output", path }),
  });
}

/** Returns the seconds since the start of the process, or since the latest save. */
export function commandUptime(): number {
  return process.uptime() - startSeconds;
}

/** Reports the end of a watched command. Returns true at the next save, and false if this thread is to end. */
export async function isRepeated(): Promise<boolean> {
  if (watched === undefined) return false;
  // What an earlier check has left would count against a limit.
  const mayStay = watched.memory === undefined && process.memoryUsage.rss() < MAX_KEPT_BYTES;
  send({ kind: "ended", status: Number(process.exitCode ?? 0), mayStay });
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const answer = (request: SupervisorRequest): void => {
    if (typeof request === "object") Object.assign(workerData, request);
    if (request !== "stop" && request !== "time") resolve(request !== "end");
  };
  parentPort?.on("message", answer);
  const isAgain = await promise;
  parentPort?.off("message", answer);
  if (!isAgain) return false;
  startSeconds = process.uptime();
  forgetCommand();
  optimiseJavaScriptLater();
  endEarlyFlagsSoon();
  return true;
}
