import { relative } from "node:path";
import { stampOf } from "../../node/inputs.js";
import { sanitize } from "../../report/printable-text.js";
import { status } from "../exit-status.js";
import type { WatchMessage } from "./supervisor-messages.js";
import { WatchedFiles } from "./watched-files.js";

/* The main thread's part of `--watch`: it runs the command again after each save. ../repeat.ts has the other part. */

export interface Watched {
  /** Ends the running command without a report. */
  cancel(): Promise<unknown>;
  repeat(): void;
  /** Ends the thread that waits for the next save. */
  dismiss(): Promise<unknown>;
}

export class Watch {
  readonly #command: Watched;
  #files: WatchedFiles | undefined;
  /** The status of the latest command, unless one is running. */
  #status: number | undefined;
  #hasRepeated = false;
  #isFinished = false;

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
    this.#files ??= this.#follow();
    if (message.kind === "input") this.#files.add(message.path, message.stamp);
    if (message.kind === "output") this.#files.ignore(message.path);
  }

  /** A first command that has found none of its files ends the process, because a name may be mistyped. */
  onEnd(code: number, isStopped: boolean): void {
    this.#status = code;
    if (isStopped || !(this.#hasRepeated || this.#files?.hasExisting)) void this.finish();
    else process.stderr.write("\nWaiting for a save. Ctrl-C ends.\n");
  }

  /** Ends the process with the latest status. */
  async finish(): Promise<void> {
    this.#isFinished = true;
    this.#files?.close();
    await this.#command.dismiss();
    process.stdout.write("", () => process.exit(this.#status));
  }

  #follow(): WatchedFiles {
    return new WatchedFiles((path) => void this.#onSave(path));
  }

  async #onSave(path: string): Promise<void> {
    const isRunning = !this.isWaiting;
    if (isRunning) {
      this.#status = status.incomplete;
      await this.#command.cancel();
    }
    if (this.#isFinished) return;
    const name = sanitize(relative(".", path) || ".");
    process.stderr.write(`\n── ${name} has changed${isRunning ? ", so the check starts again" : ""} ──\n\n`);
    this.#files = this.#follow();
    this.#files.add(path, stampOf(path));
    this.#status = undefined;
    this.#hasRepeated = true;
    this.#command.repeat();
  }
}
