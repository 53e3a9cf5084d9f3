import { type ChildProcess, spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { countCores } from "../../node/free-memory.js";
import { MAIN } from "../entry-points.js";
import { type CheckReport, EDITOR_CHECK } from "./protocol.js";

/** Milliseconds for a cancelled check to end by itself. */
const PATIENCE = 5000;

/** Characters of an error that the editor shows. */
const MAX_ERRORS = 2000;

export interface CheckRequest {
  readonly uri: string;
  readonly path: string;
  readonly model: string | undefined;
  /** The folder that `import` and `refines` can read from. */
  readonly root: string;
  /** The texts of the open documents, by path. */
  readonly texts: Readonly<Record<string, string>>;
}

/** The check of one model, in a process of its own. */
export class CheckProcess {
  /** Resolves when the process has ended. */
  readonly report: Promise<CheckReport>;
  /** The latest line of progress, such as `12,345 states, …` */
  progress: string | undefined;
  readonly #child: ChildProcess;
  readonly #input: string;
  #isCancelled = false;

  constructor(request: CheckRequest, onProgress: (line: string) => void) {
    const child = start(request);
    this.#child = child;
    this.#input = JSON.stringify(request.texts);
    const output: Buffer[] = [];
    let errors = "";
    child.stdout?.on("data", (data: Buffer) => output.push(data));
    child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      errors = (errors + text).slice(-MAX_ERRORS);
      const line = text.trimEnd().split("\n").at(-1);
      if (line === undefined || !/^[\d,]+ states?,/.test(line)) return;
      this.progress = line;
      onProgress(line);
    });
    // The check may end before it has read everything.
    child.stdin?.on("error", () => {});
    child.stdin?.end(this.#input);
    this.report = new Promise((resolve) => {
      child.on("error", (error) => resolve({ kind: "invalid", message: error.message }));
      child.on("close", () => resolve(this.#parse(Buffer.concat(output), errors)));
    });
  }

  /** True if this check goes on, with the texts of a request. */
  isChecking({ texts }: CheckRequest): boolean {
    return !this.#isCancelled && this.#input === JSON.stringify(texts);
  }

  /** Interrupts the check. It still reports what it has found. On Windows, a signal would kill it at once. */
  cancel(): void {
    this.#isCancelled = true;
    // The check may have ended already.
    this.#child.send("stop", () => {});
    setTimeout(() => this.kill(), PATIENCE).unref();
  }

  kill(): void {
    this.#isCancelled = true;
    this.#child.kill("SIGKILL");
  }

  #parse(output: Buffer, errors: string): CheckReport {
    try {
      return JSON.parse(output.toString());
    } catch {
      // The process ended before its report, or in the middle of it.
      if (this.#isCancelled) return { kind: "cancelled" };
      return { kind: "invalid", message: errors.trim() || "the check ended without a result" };
    }
  }
}

function start({ path, uri, model, root }: CheckRequest): ChildProcess {
  // One core is left for the editor and this server.
  const workers = Math.max(1, countCores() - 1);
  const args = [EDITOR_CHECK, path, "--uri", uri, "--root", root, "--workers", String(workers)];
  return spawn(process.execPath, [fileURLToPath(MAIN), ...args, ...(model ? ["--model", model] : [])], {
    // The channel ends the check if this process is killed.
    stdio: ["pipe", "pipe", "pipe", "ipc"],
    env: { ...process.env, NO_COLOR: "1" },
  });
}
