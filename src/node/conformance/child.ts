import { type ChildProcess, spawn } from "node:child_process";
import { closeSync } from "node:fs";
import { Socket } from "node:net";
import type { Readable, Writable } from "node:stream";
import { limits } from "../../core/base/limits.js";
import { groupDigits } from "../../core/report/phrases.js";
import { sanitize, truncate } from "../../core/report/printable-text.js";
import { attempt } from "../attempt.js";
import { type CallError, errorCode } from "../errors.js";
import { brokenProtocol, notStarted } from "./errors.js";
import { openPipes } from "./pipes.js";
import { type Answer, parseAnswer } from "./protocol.js";
import { awaitWithin } from "./time-limit.js";

/*
 * One process of a tested program. It leads a process group, so that one signal also ends all that it has started.
 * The terminal does not signal that group, so this process does.
 */

const HAS_GROUPS = process.platform !== "win32";
/** The end of the error output that is kept. */
const TAIL = { characters: 8000, lines: 20, width: 300 };
/** A process that has left the group can keep the pipes open. They are closed this long after the program's end. */
const DRAIN_MS = 1000;
/** The time between SIGTERM and SIGKILL. */
const GRACE_MS = 500;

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
  #isTerminated = false;
  #isKilled = false;
  #resolve: ((answer: Answer | undefined) => void) | undefined;
  readonly #process: ChildProcess;
  readonly #input: Writable;
  readonly #closed: Promise<void>;

  /** `timeout`: milliseconds for each answer, and for the exit. */
  constructor(
    [file = "", ...args]: readonly string[],
    readonly timeout: number,
  ) {
    const { child, input, outputs } = start(file, args);
    this.#process = child;
    this.#input = input;
    process.on("exit", this.kill);
    child.on("error", (error) => this.#refuse(notStarted(file, errorCode(error))));
    // The end of the program explains a write that fails.
    input.on("error", () => undefined);
    outputs[0].setEncoding("utf8").on("data", (text: string) => this.#receive(text));
    outputs[1].setEncoding("utf8").on("data", (text: string) => {
      this.#errors = (this.#errors + text).slice(-TAIL.characters);
    });
    child.on("exit", (status) => {
      this.hasFailed = status !== 0 && !this.#isKilled && !this.#isTerminated;
      this.kill();
      setTimeout(() => outputs.map((stream) => stream.destroy()), DRAIN_MS).unref();
    });
    const closings = [child, ...outputs].map((each) => new Promise((resolve) => each.on("close", resolve)));
    this.#closed = Promise.all(closings).then(() => {
      const { exitCode, signalCode } = child;
      this.ending = signalCode === null ? `ended with status ${exitCode}` : `was ended by ${signalCode}`;
      process.off("exit", this.kill);
      input.destroy();
      this.#resolve?.(undefined);
    });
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
    this.#input.write(`${this.lastRequest}\n`);
    return awaitWithin(this.timeout, new Promise<Answer | undefined>((resolve) => (this.#resolve = resolve)));
  }

  /** Ends the input, and reads all further output. A program that does not exit in time gets SIGTERM, then SIGKILL. */
  async close(milliseconds = this.timeout): Promise<void> {
    this.#input.end();
    await awaitWithin(milliseconds, this.#closed).catch(() => {
      this.hasLingered = !this.#isKilled;
      this.#isTerminated = true;
      this.#signal("SIGTERM");
      return awaitWithin(GRACE_MS, this.#closed).catch(this.kill);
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
    this.kill();
  }

  readonly kill = (): void => {
    this.#signal("SIGKILL");
    this.#isKilled = true;
  };

  /** No signal follows SIGKILL, because the number of a group that has ended may be reused. */
  #signal(signal: NodeJS.Signals): void {
    const { pid } = this.#process;
    if (pid !== undefined && !this.#isKilled) attempt(() => process.kill(HAS_GROUPS ? -pid : pid, signal));
  }
}

/** @throws CallError E0796 */
function start(file: string, args: readonly string[]) {
  const pipes = openPipes();
  const stdio = pipes && [pipes[0].read, pipes[1].write, pipes[2].write];
  const writer = pipes && new Socket({ fd: pipes[0].write, readable: false });
  const readers = pipes?.slice(1).map(({ read }) => new Socket({ fd: read, writable: false }));
  try {
    const child = spawn(file, args, { detached: HAS_GROUPS, windowsHide: true, stdio });
    const outputs = (readers ?? [child.stdout, child.stderr]) as [Readable, Readable];
    return { child, input: writer ?? (child.stdin as Writable), outputs };
  } catch (error) {
    for (const stream of [writer, ...(readers ?? [])]) stream?.destroy();
    throw notStarted(file, errorCode(error));
  } finally {
    for (const descriptor of stdio ?? []) closeSync(descriptor);
  }
}
