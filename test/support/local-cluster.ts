import { crc32 } from "node:zlib";
import { monitoredModel } from "../../src/check/monitor/monitored.js";
import type { CheckOptions } from "../../src/check/options.js";
import { reduceModel } from "../../src/check/reduce/reduce.js";
import type { RepresentativeChoice } from "../../src/core/contracts/language/representative-choice.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { type BeginRemote, checkOnCluster, workerExpander } from "../../src/features/assembly/cluster-search.js";
import { commitLevel } from "../../src/features/cluster/commit.js";
import { Expander } from "../../src/features/cluster/expander.js";
import { SearchFiles } from "../../src/features/cluster/files.js";
import { type JobRequest, type JobResult, JobRunner, type SearchPlan } from "../../src/features/cluster/job.js";
import { type Store, StoreError } from "../../src/features/cluster/store.js";
import { oneOf, type Random, seeded } from "./mutations.js";
import { Shelf } from "./shelf.js";

/* A cluster in one thread, without a queue. Each poll of the check runs one level. */

export class MemoryStore implements Store {
  readonly files = new Map<string, Uint8Array>();
  /** Called before each request. It may throw, or change the files. */
  onRequest: ((request: keyof Store) => void) | undefined;

  async get(name: string, range?: { readonly start: number; readonly length: number }) {
    this.onRequest?.("get");
    return this.files.get(name)?.slice(range?.start, range && range.start + range.length);
  }

  async put(name: string, pieces: readonly Uint8Array[]): Promise<void> {
    this.onRequest?.("put");
    if (this.files.has(name)) throw new Error(`${name} is written twice`);
    this.files.set(name, new Uint8Array(Buffer.concat(pieces)));
  }

  async create(name: string, bytes: Uint8Array): Promise<void> {
    this.onRequest?.("create");
    if (!this.files.has(name)) this.files.set(name, bytes.slice());
  }

  async list(folder: string): Promise<string[]> {
    this.onRequest?.("list");
    return [...this.files.keys()].filter((name) => name.startsWith(folder));
  }

  async remove(names: readonly string[]): Promise<void> {
    this.onRequest?.("remove");
    for (const name of names) this.files.delete(name);
  }
}

export interface ClusterSetup {
  /** Those of a stored run. */
  readonly representatives?: RepresentativeChoice;
  readonly partitions: number;
  /** The seed of faults that must not change a result. Without it, each partition stays with one runner. */
  readonly mischief?: number | undefined;
  /** Without them, a job has ample memory, or with mischief any amount. */
  readonly limits?: Pick<JobRequest, "visitedBytes" | "workBytes">;
  /** A store may have a search already, which is then continued. */
  readonly store?: MemoryStore;
  /** The folder of the searches. */
  readonly folder?: string;
  /** Called before each level. */
  readonly onLevel?: (level: number, search: number) => void;
}

const RUNNERS = 3;
const ATTEMPTS = 3;
const AMPLE = 1 << 28;

/** Ends an attempt like the death of its worker. */
class Abandoned extends Error {}

/** @param model is called for the check and for each runner, so that they share nothing if it compiles anew */
export function checkOnLocalCluster(model: () => Outline, options: CheckOptions, setup: ClusterSetup) {
  const store = setup.store ?? new MemoryStore();
  const plan = { partitions: setup.partitions, continue: options.continue ?? false, maxDepth: options.maxDepth };
  const outline = model();
  let searches = 0;
  const begin: BeginRemote = async (own, isReduced) => {
    const search = searches++;
    const filesIn = (seen: Store) => new SearchFiles(seen, `${setup.folder ?? ""}search-${search}/`, crc32);
    const expander = (): Expander => {
      const its = model();
      // Writing the code takes most of the time of a small search.
      const isReused = its === outline && setup.mischief !== undefined;
      return isReused
        ? new Expander(own.model, own.code)
        : workerExpander(
            reduceModel(monitoredModel(its, options.claims), options).model,
            options.claims,
            isReduced,
            setup.representatives,
          );
    };
    const workers = new Workers(store, filesIn, plan, expander, setup);
    const files = filesIn(store);
    const poll = async () => {
      const level = ((await files.latest())?.level ?? -1) + 1;
      setup.onLevel?.(level, search);
      return { workers: RUNNERS, failure: await workers.runLevel(level) };
    };
    return { files, poll };
  };
  return checkOnCluster(outline, options, begin, setup.representatives);
}

let attempts = 0;

class Workers {
  readonly #runners: (JobRunner | undefined)[] = [];
  /** Undefined without mischief. */
  readonly #random: Random | undefined;
  /** Commits of earlier levels that come late, with the results of other attempts. */
  readonly #zombies: (() => Promise<void>)[] = [];
  /** The requests of the running attempt until it is abandoned. */
  #requestsLeft = Number.POSITIVE_INFINITY;

  constructor(
    readonly store: Store,
    readonly filesIn: (store: Store) => SearchFiles,
    readonly plan: SearchPlan,
    readonly expander: () => Expander,
    readonly setup: ClusterSetup,
  ) {
    this.#random = setup.mischief === undefined ? undefined : seeded(setup.mischief);
  }

  /** Returns why the level has failed, if it has. */
  async runLevel(level: number): Promise<string | undefined> {
    const commit = (results: readonly JobResult[]) => commitLevel(this.filesIn(this.store), this.plan, level, results);
    try {
      const all: JobResult[][] = [];
      for (let partition = 0; partition < this.plan.partitions; partition++) {
        if (this.#happens(8)) await this.#abandon(level, partition);
        const results = [await retried(() => this.#run(level, partition))];
        if (this.#happens(8)) results.push(await retried(() => this.#run(level, partition)));
        all.push(results);
      }
      const drawn = () => all.map((results) => results[this.#random?.(results.length) ?? 0] as JobResult).reverse();
      await retried(() => commit(drawn()));
      if (this.#happens(2)) this.#zombies.push(() => commit(drawn()));
      if (this.#happens(3)) for (const zombie of this.#zombies.splice(0)) await zombie().catch(causeOf);
      // A job that runs late finds its input removed.
      if (this.#happens(6)) await this.#run(level, 0).catch(causeOf);
      return undefined;
    } catch (error) {
      return causeOf(error);
    }
  }

  #happens(odds: number): boolean {
    return this.#random?.(odds) === 0;
  }

  async #abandon(level: number, partition: number): Promise<void> {
    this.#requestsLeft = this.#random?.(this.#happens(2) ? 6 : 40) ?? 0;
    await this.#run(level, partition).catch((error) => error instanceof Abandoned || causeOf(error));
    this.#requestsLeft = Number.POSITIVE_INFINITY;
  }

  #run(level: number, partition: number): Promise<JobResult> {
    const random = this.#random;
    const at = random === undefined ? 0 : this.#happens(6) ? random(RUNNERS) : partition % RUNNERS;
    const runner = this.#runners[at] ?? this.#startRunner();
    this.#runners[at] = runner;
    if (this.#happens(12)) runner.release(partition);
    const bytes = (...sizes: number[]): number => (random === undefined ? AMPLE : oneOf(random, sizes));
    const limits = { visitedBytes: bytes(0, 1 << 16, AMPLE), workBytes: bytes(1, 1 << 12, 1 << 16, AMPLE, AMPLE) };
    return runner.run({ level, partition, attempt: `t${attempts++}`, ...limits, ...this.setup.limits });
  }

  #startRunner(): JobRunner {
    const { store } = this;
    const alive = async <T>(request: () => Promise<T>): Promise<T> => {
      if (this.#requestsLeft-- <= 0) throw new Abandoned();
      return request();
    };
    const mortal: Store = {
      get: (name, range) => alive(() => store.get(name, range)),
      put: (name, pieces) => alive(() => store.put(name, pieces)),
      create: (name, bytes) => store.create(name, bytes),
      list: (folder) => store.list(folder),
      remove: (names) => store.remove(names),
    };
    const disk = () => Object.assign(new Shelf(), { close: (): void => {} });
    return new JobRunner(this.filesIn(mortal), this.plan, this.expander(), disk);
  }
}

/** Any other error is an internal one. */
function causeOf(error: unknown): string {
  if (error instanceof StoreError) return error.message;
  throw error;
}

async function retried<T>(job: () => Promise<T>): Promise<T> {
  for (let attempt = 1; attempt < ATTEMPTS; attempt++) {
    try {
      return await job();
    } catch (error) {
      causeOf(error);
    }
  }
  return job();
}
