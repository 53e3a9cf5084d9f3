import { relative } from "node:path";
import { sanitize } from "../../core/report/printable-text.js";
import { stampOf } from "../../node/watch/inputs.js";
import { status } from "../exit-status.js";
import type { WatchMessage } from "./supervisor-messages.js";
import { WatchedFiles } from "./watched-files.js";

/* The main thread's part of `--watch`: it runs the command again after each save. repeat.ts has the other part. */

export interface Watched {
  /** Ends a running command without a report, and waits for a thread that does not stay. */
  cancel(): Promise<unknown>;
  repeat(): void;
  /** Ends the thread that waits for the next save. */
  dismiss(): Promise<unknown>;
}

export class Watch {
  readonly #command: Watched;
  #files: WatchedFiles | undefined;
  /** The inputs of the command before, with their stamps at the start of this one. */
  #earlier: ReadonlyMap<string, string> | undefined;
  /** The status of the latest command, unless one is running. */
  #status: number | undefined;
  #isStopped = false;

  constructor(command: Watched) {
    this.#command = command;
  }

  get isOn(): boolean {
    return this.#files !== undefined;
  }

  get isWaiting(): boolean {
    return this.#status !== undefined;
  }

  receive(message: WatchMessage): void {
    // A closed pipe has no reader for further reports.
    if (!this.isOn) process.stdout.once("error", () => this.stop());
    this.#files ??= this.#follow();
    if (message.kind === "input") this.#files.add(message.path, message.stamp);
    if (message.kind === "output") this.#files.ignore(message.path);
  }

  /** A first command that has found none of its files ends the process, because a name may be mistyped. */
  onEnd(code: number): void {
    this.#status = code;
    if (this.#isStopped || (this.#earlier === undefined && !this.#files?.hasExisting)) {
      this.stop();
      return;
    }
    // After an error, the command may not have reached its other files.
    if (code === status.wrong || code === status.internal)
      for (const [path, stamp] of this.#earlier ?? []) this.#files?.add(path, stamp);
    process.stderr.write("\nWaiting for a save. Ctrl-C ends.\n");
  }

  /** Ignores further saves, and ends the process with the latest status once no command runs. */
  stop(): void {
    this.#isStopped = true;
    this.#files?.close();
    if (!this.isWaiting) return;
    void this.#command.dismiss().then(() => process.stdout.write("", () => process.exit(this.#status)));
  }

  #follow(): WatchedFiles {
    return new WatchedFiles((path) => void this.#onSave(path));
  }

  async #onSave(path: string): Promise<void> {
    if (this.#isStopped) return;
    const isRunning = !this.isWaiting;
    this.#status ??= status.incomplete;
    await this.#command.cancel();
    if (this.#isStopped) return;
    const name = sanitize(relative(".", path) || ".");
    process.stderr.write(`\n── ${name} has changed${isRunning ? ", so the check starts again" : ""} ──\n\n`);
    const paths = [...(this.#files?.paths ?? []), ...(isRunning ? (this.#earlier?.keys() ?? []) : [])];
    this.#earlier = new Map(paths.map((each) => [each, stampOf(each)]));
    this.#files = this.#follow();
    this.#files.add(path, stampOf(path));
    this.#status = undefined;
    this.#command.repeat();
  }
}
