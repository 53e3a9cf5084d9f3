import { Worker } from "node:worker_threads";
import type { Stage } from "../../tools/lab/grade.js";
import { STACK_MIB } from "../supervisor/supervise.js";
import type { CommandData, CommandMessage } from "../supervisor/supervisor-messages.js";
import type { JobLimits, JobOutcome, PoolRequest, ThreadReply } from "./pool-protocol.js";

/*
 * The main thread of a process of a `ProcessPool`. Another thread runs the jobs. So this one can measure them in the
 * middle of an endless evaluation, and notices at once if the parent dies.
 */

/** Milliseconds between two measurements. */
const TICK_MS = 25;

/** A job that gets no processor time ends after this multiple of its limit, plus some seconds, by the clock. */
const WALL = { factor: 20, seconds: 30 };

/** Seconds of processor time to load the command and to run the setup, besides the time of one job. */
const SETUP_SECONDS = 30;

export function runPoolProcess(script: URL): void {
  // Ctrl-C reaches the whole process group. The parent decides what it means.
  process.on("SIGINT", () => {});
  process.channel?.ref();
  let thread: Worker | undefined;
  let meter: Meter | undefined;
  let stage: Stage | undefined;
  const report = (outcome: (seconds: number) => JobOutcome<unknown>): void => {
    if (meter !== undefined) process.send?.(outcome(meter.stop()), () => {});
    meter = undefined;
  };
  const crash = (message: string): void => report((seconds) => ({ kind: "crash", message, seconds, stage }));
  const exceed = (kind: "time" | "memory"): void => report((seconds) => ({ kind, seconds, stage }));
  const start = ({ memory }: JobLimits): Worker => {
    const workerData: CommandData = { isTerminal: { stdout: false, stderr: false }, termination: undefined };
    const resourceLimits = { stackSizeMb: STACK_MIB, maxOldGenerationSizeMb: Math.ceil(memory / 2 ** 20) };
    return new Worker(script, { argv: process.argv.slice(2), workerData, resourceLimits })
      .on("message", (message: ThreadReply | CommandMessage) => {
        if (message.kind === "done") report((seconds) => ({ ...message, seconds }));
        else if (message.kind === "stage") stage = message.stage;
        else if (message.kind === "threw") crash(message.message);
        else if (message.kind === "print") process.stderr.write(message.text);
      })
      .on("error", (error: NodeJS.ErrnoException) => {
        if (error.code === "ERR_WORKER_OUT_OF_MEMORY") exceed("memory");
        else crash(String(error));
      })
      .on("exit", (code) => process.exit(code));
  };
  process.on("message", (request: PoolRequest) => {
    const { seconds, memory } = request.limits;
    meter = new Meter({ seconds: request.kind === "setup" ? seconds + SETUP_SECONDS : seconds, memory }, exceed);
    stage = undefined;
    thread ??= start(request.limits);
    thread.postMessage(request);
  });
}

/** Measures the process from now on, and calls `onExcess` if it exceeds a limit. */
class Meter {
  readonly #start = process.cpuUsage();
  readonly #timer: NodeJS.Timeout;

  constructor({ seconds, memory }: JobLimits, onExcess: (kind: "time" | "memory") => void) {
    // Ticks stand in for the clock, so that the time in which the machine sleeps does not count.
    let ticksLeft = ((WALL.factor * seconds + WALL.seconds) * 1000) / TICK_MS;
    this.#timer = setInterval(() => {
      if (process.memoryUsage.rss() > memory) onExcess("memory");
      else if (this.#seconds() > seconds || --ticksLeft < 0) onExcess("time");
    }, TICK_MS);
  }

  /** Returns the seconds of processor time since the start. */
  stop(): number {
    clearInterval(this.#timer);
    return this.#seconds();
  }

  #seconds(): number {
    const { user, system } = process.cpuUsage(this.#start);
    return (user + system) / 1e6;
  }
}
