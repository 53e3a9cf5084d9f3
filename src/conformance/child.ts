import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { limits } from "../base/limits.js";
import { attempt } from "../node/attempt.js";
import { type CallError, errorCode } from "../node/errors.js";
import { groupDigits } from "../report/phrases.js";
import { sanitize, truncate } from "../report/printable-text.js";
import { brokenProtocol, notStarted } from "./errors.js";
import { type Answer, parseAnswer } from "./protocol.js";
import { awaitWithin } from "./time-limit.js";

/*
 * One process of a tested program. It leads a process group, so that one signal also ends all that it has started.
 * The terminal does not signal that group, so this process does.
 */

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"] as const;
const HAS_GROUPS = process.platform !== "win32";
/** The end of the error output that is kept. */
const TAIL = { characters: 8000, lines: 20, width: 300 };
/** A process that has left the group can keep the pipes open. They are closed this long after the program's end. */
const DRAIN_MS = 1000;

export class Child {
  /** The first violation of the protocol, or the reason why the program could not be started. */
  fault: CallError | undefined;
  /** `ended with status 1` */
  ending: string | undefined;
  /** True if the program has ended by itself, and not with status 0. */
  hasFailed = false;
  /** True if the program had to be killed after the end of its input. */
  hasLingered = false;
  /** The number of valid answers, late ones included. */
  answers = 0;
  /** The output after its last line break. */
  rest = "";
  lastRequest = "";
  #requests = 0;
  #errors = "";
  #isKilled = false;
  #resolve: ((answer: Answer | undefined) => void) | undefined;
  readonly #process: ChildProcessWithoutNullStreams;
  readonly #closed: Promise<void>;

  /** `timeout`: milliseconds for each answer, and for the exit. */
  constructor(
    [file = "", ...args]: readonly string[],
    readonly timeout: number,
  ) {
    for (const signal of SIGNALS) process.on(signal, this.#onSignal);
    process.on("exit", this.#kill);
    let child: ChildProcessWithoutNullStreams;
    try {
      child = spawn(file, args, { detached: HAS_GROUPS, windowsHide: true });
    } catch (error) {
      this.#unwatch();
      throw notStarted(file, errorCode(error));
    }
    this.#process = child;
    child.on("error", (error) => this.#refuse(notStarted(file, errorCode(error))));
    // The end of the program explains a write that fails.
    child.stdin.on("error", () => undefined);
    child.stdout.setEncoding("utf8").on("data", (text: string) => this.#receive(text));
    child.stderr.setEncoding("utf8").on("data", (text: string) => {
      this.#errors = (this.#errors + text).slice(-TAIL.characters);
    });
    child.on("exit", (status) => {
      this.hasFailed = status !== 0 && !this.#isKilled;
      this.#kill();
      setTimeout(() => [child.stdout, child.stderr].map((stream) => stream.destroy()), DRAIN_MS).unref();
    });
    this.#closed = new Promise((resolve) =>
      child.on("close", (status, signal) => {
        this.ending = signal === null ? `ended with status ${status}` : `was ended by ${signal}`;
        this.#unwatch();
        this.#resolve?.(undefined);
        resolve();
      }),
    );
  }

  get hasStarted(): boolean {
    return this.#process.pid !== undefined;
  }

  /** The last lines of the error output, without control characters. */
  get errorLines(): string[] {
    const lines = this.#errors.split(/\r?\n/).filter((line) => line.trim() !== "");
    return lines.slice(-TAIL.lines).map((line) => truncate(sanitize(line.replaceAll("\t", "  ")), TAIL.width));
  }

  /** Returns undefined if the program has ended or has a `fault`. Rejects with `Timeout`. */
  async ask(members: string): Promise<Answer | undefined> {
    if (this.fault !== undefined) return undefined;
    this.lastRequest = `{"id":${++this.#requests},${members}}`;
    if (this.ending !== undefined) return undefined;
    this.#process.stdin.write(`${this.lastRequest}\n`);
    return awaitWithin(this.timeout, new Promise<Answer | undefined>((resolve) => (this.#resolve = resolve)));
  }

  /** Ends the input, and reads all further output. A program that does not exit in time is killed. */
  async close(milliseconds = this.timeout): Promise<void> {
    this.#process.stdin.end();
    await awaitWithin(milliseconds, this.#closed).catch(() => {
      this.hasLingered = !this.#isKilled;
      this.#kill();
    });
    await this.#closed;
  }

  #receive(text: string): void {
    if (this.fault !== undefined) return;
    const lines = text.split("\n");
    lines[0] = this.rest + lines[0];
    if (lines[0].length > limits.logLine.value) {
      const problem = `the program printed a line of more than ${groupDigits(limits.logLine.value)} characters`;
      this.#refuse(brokenProtocol(problem, "end each answer with a line break, and observe less"));
      return;
    }
    this.rest = lines.pop() ?? "";
    try {
      for (const line of lines.map((each) => each.trim())) {
        if (line === "") continue;
        const answer = parseAnswer(line, this.#requests, this.answers < this.#requests);
        this.answers += 1;
        this.#resolve?.(answer);
      }
    } catch (error) {
      this.#refuse(error as CallError);
    }
  }

  #refuse(fault: CallError): void {
    this.fault ??= fault;
    this.#kill();
  }

  /** It signals only once, because the number of a group that has ended may be reused. */
  readonly #kill = (): void => {
    const { pid } = this.#process;
    if (pid !== undefined && !this.#isKilled) attempt(() => process.kill(HAS_GROUPS ? -pid : pid, "SIGKILL"));
    this.#isKilled = true;
  };

  readonly #onSignal = (signal: NodeJS.Signals): void => {
    this.#kill();
    this.#unwatch();
    process.kill(process.pid, signal);
  };

  #unwatch(): void {
    for (const signal of SIGNALS) process.off(signal, this.#onSignal);
    process.off("exit", this.#kill);
  }
}
