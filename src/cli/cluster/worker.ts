import { randomUUID } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { sanitize } from "../../core/report/printable-text.js";
import { readJson } from "../../features/cluster/files.js";
import { type Store, StoreError } from "../../features/cluster/store.js";
import { countCores, defaultMemory } from "../../node/free-memory.js";
import { checkResources, type Resources } from "../../node/resource-limits.js";
import { type ExitStatus, status } from "../exit-status.js";
import { writeError } from "../terminal.js";
import type { Places } from "./commands.js";
import { orStoreUnusable, otherCode } from "./errors.js";
import { Jobs } from "./jobs.js";
import { openStore, requireConditionalWrites } from "./open-store.js";
import { type Connection, connectForJobs, orSilence, removeKeys } from "./queue.js";
import { filesOfSearch, markName, type Run, readRun, type SearchFile, searchName } from "./run-files.js";
import { Shift } from "./shift.js";
import { Threads, threadsWithin } from "./threads.js";

export interface WorkerFlags extends Places, Resources {
  /** Seconds. */
  readonly lease?: number;
}

const DEFAULT_LEASE = 4;
const ENDED = "The search has ended.";
const WAIT_MS = 200;
/** Workers that wait for a search see it within `WAIT_MS`. They hear of each other before they take partitions. */
const GATHER_MS = 500;
/** After a signal, a worker has this long to hand over its jobs. Docker kills a process after 10 s. */
const LEAVE_MS = 8000;

/** Runs `everystep worker`. */
export async function runWorker(flags: WorkerFlags): Promise<ExitStatus> {
  checkResources(undefined, flags);
  const connection = await connectForJobs(flags.cluster);
  const end = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => void leave(signal, end));
  try {
    const store = await orStoreUnusable(async () => {
      const opened = openStore(flags.store);
      await requireConditionalWrites(opened);
      await readRun(opened);
      return opened;
    });
    await new WorkerProcess(flags, connection, store, end).run();
    if (typeof end.signal.reason !== "string") throw end.signal.reason;
    writeError(`${end.signal.reason}\n`);
    return status.done;
  } finally {
    connection.redis.disconnect();
    // Connections that are being restored would keep the process alive.
    void setTimeout(WAIT_MS, undefined, { ref: false }).then(() => process.exit());
  }
}

async function leave(signal: string, end: AbortController): Promise<void> {
  end.abort("This worker leaves the search.");
  await setTimeout(LEAVE_MS, undefined, { ref: false });
  writeError("This worker ends without an answer of the store or the queue.\n");
  // `process.exit` waits for a read that hangs. But the first process of a container ignores the signal.
  process.kill(process.pid, signal);
  process.exit(status.done);
}

class WorkerProcess {
  readonly #resources: { readonly workers: number; readonly memory: number };
  #lastLine = "";

  constructor(
    private readonly flags: WorkerFlags,
    private readonly connection: Connection,
    private readonly store: Store,
    /** Its reason is a sentence, or an error. */
    private readonly end: AbortController,
  ) {
    const memory = flags.memory ?? defaultMemory().bytes;
    this.#resources = { memory, workers: threadsWithin(memory, flags.workers ?? countCores()) };
  }

  async run(): Promise<void> {
    const run = await this.#repeat(WAIT_MS, async () => {
      const found = await readRun(this.store);
      if (found !== undefined && (await this.store.get(markName(found, "stopped"))) === undefined) return found;
      return this.#log(`Waits for a search in ${this.flags.store}.`);
    });
    for (let search = 0; run !== undefined && !this.end.signal.aborted; search++) {
      const file = await this.#repeat(WAIT_MS, async () =>
        (await this.#isOver(run)) ? undefined : this.#find(run, search),
      );
      if (file !== undefined) await this.#work(run, search, file);
    }
  }

  async #work(run: Run, search: number, { isReduced, fingerprint }: SearchFile): Promise<void> {
    const connection = this.connection;
    const files = filesOfSearch(this.store, run, search);
    const lease = Math.round(1000 * (this.flags.lease ?? DEFAULT_LEASE));
    const member = { id: randomUUID(), threads: this.#resources.workers, lease };
    const jobs = new Jobs(connection, run, search);
    const setup = { store: this.flags.store, run, search, isReduced, spill: this.flags.spill };
    const threads = new Threads(setup, this.#resources, (cause) => this.end.abort(cause));
    const shift = new Shift({ connection, jobs, run, files, threads, member, log: (text) => this.#log(text) });
    let isReady = false;
    void Promise.all([threads.haveFingerprint(fingerprint), setTimeout(GATHER_MS)]).then(([isSame]) => {
      isReady = isSame;
      if (!isSame) this.end.abort(otherCode(run.version));
    });
    let tick: Promise<unknown> | undefined;
    const attempt = async (): Promise<true | undefined> => {
      if ((await this.#isOver(run)) || (await this.#find(run, search + 1)) !== undefined) return true;
      // After a search up to symmetry, the check may ask for another one.
      if ((await files.latest())?.end !== undefined && !isReduced) return this.#finish(ENDED);
      tick ??= (isReady ? shift.tick() : jobs.members(member)).finally(() => {
        tick = undefined;
      });
      const isAnswered = await orSilence(tick.then(() => true));
      return isAnswered ? undefined : this.#log(`The queue ${connection.name} does not answer. This worker waits.`);
    };
    await this.#repeat(
      () => (isReady ? Math.min(1000, lease / 8) : WAIT_MS / 2),
      () =>
        attempt().catch((error: unknown) => {
          // Its jobs would use up their attempts, although other workers may reach the store.
          if (error instanceof StoreError) void shift.letGo();
          throw error;
        }),
    );
    await orSilence(shift.end());
    if (this.end.signal.reason === ENDED) await orSilence(removeKeys(connection, run.id)).catch(() => undefined);
  }

  #find(run: Run, search: number): Promise<SearchFile | undefined> {
    return readJson<SearchFile>(this.store, searchName(run, search));
  }

  async #isOver(run: Run): Promise<boolean> {
    const store = this.store;
    if ((await store.get(markName(run, "finished"))) !== undefined) return this.#finish(ENDED);
    if ((await store.get(markName(run, "stopped"))) !== undefined) return this.#finish("The search was stopped.");
    return (await readRun(store))?.id !== run.id && this.#finish("The search was removed.");
  }

  #finish(sentence: string): true {
    this.end.abort(sentence);
    return true;
  }

  /** Repeats an attempt until it returns something, or the worker ends. Store and queue may fail for a while. */
  async #repeat<T>(pause: number | (() => number), attempt: () => Promise<T | undefined>): Promise<T | undefined> {
    const { signal } = this.end;
    while (!signal.aborted) {
      const found = await attempt().catch((error: Error) => {
        const source = error instanceof StoreError ? "" : `the queue ${this.connection.name} answers: `;
        return this.#log(`This worker waits, because ${source}${error.message}.`);
      });
      if (found !== undefined) return found;
      await setTimeout(typeof pause === "number" ? pause : pause(), undefined, { signal }).catch(() => undefined);
    }
    return undefined;
  }

  /** Prints a line, unless it is the last one again. */
  #log(text: string): undefined {
    if (text !== this.#lastLine) writeError(`${sanitize(text)}\n`);
    this.#lastLine = text;
  }
}
