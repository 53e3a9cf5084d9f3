import { randomBytes } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { monitoredModel } from "../../check/monitor/monitored.js";
import type { CheckOptions } from "../../check/options.js";
import { reduceModel } from "../../check/reduce/reduce.js";
import { graphClaims } from "../../check/temporal/graph-claims.js";
import { quoteForShell } from "../../core/base/advised-command.js";
import { present } from "../../core/base/present.js";
import { Unsupported } from "../../core/contracts/language/unsupported.js";
import { languageOfFile } from "../../core/contracts/language.js";
import type { Outline } from "../../core/contracts/outline.js";
import { LOW_LABELLING_LIMIT } from "../../core/contracts/permutations.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { joinWords } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { checkOnCluster, type RemoteSearch, WITHOUT_GRAPH } from "../../features/assembly/cluster-search.js";
import type { Expander } from "../../features/cluster/expander.js";
import { createJson, missing, readJson, type SearchFiles } from "../../features/cluster/files.js";
import { type Store, StoreError } from "../../features/cluster/store.js";
import type { Cluster } from "../../node/check-within.js";
import { type FileCompilation, filesOf } from "../../node/compile-file.js";
import type { FileCheckSettings } from "../../node/file-check.js";
import { countCores } from "../../node/free-memory.js";
import { readVersion } from "../../node/version.js";
import { writeError } from "../terminal.js";
import { type ClusterFlags, MAX_PARTITIONS } from "./commands.js";
import { flagMissing, notOnCluster, orStoreUnusable, otherCode, otherSearch } from "./errors.js";
import { Jobs } from "./jobs.js";
import { openStore, requireConditionalWrites } from "./open-store.js";
import { type Connection, connectForJobs, explainReply, orSilence, removeKeys, whyNoJobs } from "./queue.js";
import {
  acceptedFingerprints,
  filesOfSearch,
  fingerprintOf,
  hasOldResets,
  markName,
  RUN_FILE,
  type Run,
  readRun,
  representativesOf,
  type SearchFile,
  searchName,
} from "./run-files.js";

/* `everystep check --cluster`: describes the search in the store, and watches it. The workers do not need it. */

type Flags = ClusterFlags & FileCheckSettings & { readonly profile?: boolean };

const POLL_MS = 100;
/** Milliseconds without a worker, or without the queue, until the check says so. */
const PATIENCE_MS = 3000;
/** A machine has at least this many partitions, so that those of a lost one can be spread. */
const PARTITIONS_PER_MACHINE = 4;
/** After this many levels, the check says so if they have fewer states than this on average. */
const NARROW = { levels: 500, states: 10_000 };

/** @throws CallError E0783 */
export function refuseOptions(flags: Flags): void {
  const given = ["cluster", "store", "machines", "partitions"].find((name) => name in flags);
  for (const name of ["cluster", "store"] as const) if (!flags[name]) throw flagMissing(`--${name}`, `--${given}`);
  const saved = "the store keeps the search, and the same command attaches to it again";
  const ofWorker = "give it to `everystep worker`";
  const refused = [
    ["--max-states", flags.maxStates, "which states come first depends on the order of a search; use `--max-depth`"],
    ["--checkpoint", flags.checkpoint, saved],
    ["--resume", flags.resume, saved],
    ["--memory", flags.memory, ofWorker],
    [flags.spill === false ? "--no-spill" : "--spill", flags.spill, ofWorker],
    ["--profile", flags.profile, "profile a smaller model on one machine"],
    ["--engine reference", flags.engine === "reference" || undefined, "workers run compiled code"],
  ] as const;
  for (const [flag, value, hint] of refused) if (value !== undefined) throw notOnCluster(`\`${flag}\``, hint);
}

/** Adds `--pluscal file` for a search of release 0.3.0, which checked the translation in the file, even a stale one. */
export async function withStoredChoice(file: string, flags: Flags): Promise<Flags> {
  if (languageOfFile(file) !== "tla" || flags.pluscal !== undefined) return flags;
  try {
    const spec = (await readRun(openStore(present(flags.store))))?.spec;
    return spec !== undefined && "tla" in spec && spec.tla.pluscal === undefined
      ? { ...flags, pluscal: "file" }
      : flags;
  } catch (error) {
    // The check reports it when it opens the store.
    if (error instanceof StoreError) return flags;
    throw error;
  }
}

/** The flags have passed `refuseOptions`. */
export function clusterFor(compilation: FileCompilation<Outline>, flags: Flags): Cluster {
  const check = async (model: Outline, options: CheckOptions): Promise<CheckResult> => {
    const connection = await connectForJobs(present(flags.cluster));
    try {
      return await new Watch(connection, present(flags.store), wantedRun(compilation, flags)).check(model, options);
    } catch (error) {
      if (!(error instanceof Unsupported)) throw error;
      throw notOnCluster(error.construct, "check the spec on one machine");
    } finally {
      connection.redis.disconnect();
    }
  };
  return { check };
}

function wantedRun(compilation: FileCompilation<Outline>, flags: Flags): Run {
  const { input, files = [] } = filesOf(compilation);
  const [name = "", text = ""] = [compilation.paths[0], compilation.texts[0]];
  const { model, constants, claims, maxDepth, machines = 1, workers = countCores() } = flags;
  const steps = { name, text, files, model, constants, ...(flags.deadlock === false && { checksDeadlock: false }) };
  return {
    id: randomBytes(8).toString("hex"),
    version: readVersion(),
    spec: input === undefined ? { steps } : { tla: input },
    claims,
    symmetry: flags.symmetry ?? true,
    labellingLimit: LOW_LABELLING_LIMIT,
    hasVariableOrder: true,
    reduce: flags.reduce,
    continue: flags.continue ?? false,
    maxDepth,
    partitions: flags.partitions ?? Math.min(MAX_PARTITIONS, machines * Math.max(PARTITIONS_PER_MACHINE, workers)),
  };
}

/** Paths do not count, nor does the number of partitions. */
export function differenceOf(stored: Run, wanted: Run, { tla }: Pick<Outline, "tla">): string | undefined {
  const differs = (of: (run: Run) => unknown): boolean => JSON.stringify(of(stored)) !== JSON.stringify(of(wanted));
  const texts = ({ spec }: Run) =>
    ("tla" in spec ? [spec.tla, spec.tla.config, ...spec.tla.modules] : [spec.steps, ...spec.steps.files]).map(
      ({ text }) => text,
    );
  const inputOf = ({ spec }: Run) => ("tla" in spec ? spec.tla : spec.steps);
  const constants = (run: Run) => Object.entries(inputOf(run).constants ?? {}).sort();
  if (differs(texts)) return "of another spec";
  if (differs((run) => [constants(run), "steps" in run.spec && run.spec.steps.model])) return "of another model";
  if (differs(({ spec }) => "tla" in spec && spec.tla.data)) return "with other data files or variables";
  // Release 0.3.0 stored no choice, and took the translation in the file.
  const hasChoice = "tla" in stored.spec && stored.spec.tla.pluscal !== undefined;
  if (!hasChoice && tla?.pluscal?.some(({ checked }) => checked === "algorithm")) return "that needs `--pluscal file`";
  if (hasChoice && differs(({ spec }) => "tla" in spec && spec.tla.pluscal)) return "with another `--pluscal`";
  if (differs(({ claims }) => claims && [...new Set(claims)].sort())) return "for other claims";
  if (differs(({ reduce }) => reduce)) return "that differs in `--reduce`";
  if (differs((run) => inputOf(run).checksDeadlock)) return "that differs in `--no-deadlock`";
  const hasOtherOptions = differs((run) => [run.symmetry, run.continue, run.maxDepth]);
  return hasOtherOptions ? "with another `--continue`, `--max-depth` or `--no-symmetry`" : undefined;
}

/**
 * Reads again what a worker reads when it joins. It cannot work if one of these files has been damaged since.
 *
 * @throws StoreError
 */
async function verifyManifests(store: Store, run: Run, search: number, open: number): Promise<void> {
  const name = searchName(run, search);
  if ((await readJson(store, name)) === undefined) throw missing(name);
  const files = filesOfSearch(store, run, search);
  for (let level = 0; level < open; level++) await files.manifest(level);
}

class Watch {
  #opened: { readonly store: Store; readonly run: Run } | undefined;
  readonly #searches: { readonly jobs: Jobs; readonly files: SearchFiles }[] = [];
  readonly #said = new Set<string>();
  #lastWorker = 0;
  /** What the check has said to be missing, since it last saw a worker. */
  #silence: "worker" | "queue" | undefined;

  constructor(
    private readonly connection: Connection,
    private readonly location: string,
    private readonly wanted: Run,
  ) {}

  async check(model: Outline, given: CheckOptions): Promise<CheckResult> {
    // `#open` reports a store that cannot be read.
    const read = async () => readRun(openStore(this.location));
    const stored = await read().catch(() => undefined);
    const options = { ...given, hasOldResets: hasOldResets(stored) };
    const begin = async (expander: Expander, isReduced: boolean): Promise<RemoteSearch> => {
      this.#opened ??= await orStoreUnusable(
        () => this.#open(model),
        ({ needsRepair }) => !needsRepair,
      );
      const searched = monitoredModel(model, options.claims);
      const claims = graphClaims(model, selectClaims(searched, options.claims)).map(
        (at) => model.claims[at]?.name ?? "",
      );
      if (claims.length > 0) this.#say(`${joinWords([...new Set(claims)])} cannot be shown to hold: ${WITHOUT_GRAPH}.`);
      const reduced = reduceModel(searched, options).model;
      const layout = expander.model.storage?.().layout;
      const own = { isReduced, fingerprint: fingerprintOf(expander, reduced), layout };
      return this.#begin(this.#opened.store, this.#opened.run, own, acceptedFingerprints(expander, reduced));
    };
    try {
      const result = await checkOnCluster(model, options, begin, representativesOf(stored ?? this.wanted));
      await this.#conclude(result).catch((error: Error) => this.#say(`The search is not tidied up: ${error.message}.`));
      return result;
    } finally {
      await orSilence(Promise.all(this.#searches.map(({ jobs }) => jobs.close())));
    }
  }

  async #open(model: Outline): Promise<{ readonly store: Store; readonly run: Run }> {
    const store = openStore(this.location);
    if ((await readRun(store)) === undefined) {
      await requireConditionalWrites(store);
      await createJson(store, RUN_FILE, { ...this.wanted, hasOldResets: false } satisfies Run);
    }
    const run = present(await readRun(store));
    const difference = differenceOf(run, this.wanted, model);
    if (difference !== undefined) throw otherSearch(this.location, difference);
    if (run.id !== this.wanted.id) this.#say(`Attached to the search in ${this.location}.`);
    await store.remove([markName(run, "stopped")]);
    return { store, run };
  }

  async #begin(store: Store, run: Run, own: SearchFile, accepted: readonly string[]): Promise<RemoteSearch> {
    const search = this.#searches.length;
    const name = searchName(run, search);
    if ((await readJson(store, name)) === undefined) await createJson(store, name, own);
    const stored = await readJson<SearchFile>(store, name);
    if (stored === undefined || !accepted.includes(stored.fingerprint)) throw otherCode(run.version);
    const [jobs, files] = [new Jobs(this.connection, run, search), filesOfSearch(store, run, search)];
    this.#searches.push({ jobs, files });
    const openLevel = async (): Promise<number> => ((await files.latest())?.level ?? -1) + 1;
    const failureOf = async (end: Awaited<ReturnType<Jobs["endOf"]>>): Promise<string | undefined> =>
      end === undefined || (await files.find(end.level)) !== undefined
        ? undefined
        : (end.failure ?? `the manifest of level ${end.level} is missing from the store`);
    const level = await openLevel();
    const forgotten = jobs
      .endOf(level)
      .then(async (end) => void ((await failureOf(end)) && (await jobs.forget(level))));
    forgotten.catch(() => undefined);
    const ask = (open: number) => forgotten.then(() => Promise.all([jobs.members(), jobs.endOf(open)]));
    let asked: ReturnType<typeof ask> | undefined;
    let rest = { open: level, since: performance.now(), patience: PATIENCE_MS };
    this.#lastWorker = performance.now();
    const poll: RemoteSearch["poll"] = async () => {
      await setTimeout(POLL_MS);
      const open = await openLevel();
      if (open !== rest.open) rest = { open, since: performance.now(), patience: PATIENCE_MS };
      if (performance.now() - rest.since > rest.patience) {
        rest.patience *= 2;
        await verifyManifests(store, run, search, open);
        void whyNoJobs(this.connection).then((reason) => reason && this.#say(`The check waits, because ${reason}.`));
      }
      asked ??= ask(open).finally(() => {
        asked = undefined;
      });
      let refusal: string | undefined;
      const noteRefusal = (error: unknown): undefined => {
        refusal = explainReply(this.connection.name, error);
      };
      const [members, end] = (await orSilence(asked, 5 * POLL_MS).catch(noteRefusal)) ?? [];
      if (refusal !== undefined) this.#say(`The check waits, because ${refusal}.`);
      if (members?.length) [this.#lastWorker, this.#silence] = [performance.now(), undefined];
      else await this.#explainSilence(store, run, files, members !== undefined, refusal !== undefined);
      const { states = 0 } = (await files.latest())?.totals ?? {};
      if (open > NARROW.levels && states < open * NARROW.states)
        this.#say("The levels of this search are narrow. Each costs a round of jobs, so one machine may be faster.");
      const failure = await failureOf(end);
      if (failure !== undefined) this.#say("The workers wait. After a repair, the same command continues the search.");
      return { workers: members?.length ?? 0, failure };
    };
    return { files, poll };
  }

  /** @throws StoreError if there is nothing to wait for */
  async #explainSilence(
    store: Store,
    run: Run,
    files: SearchFiles,
    hasQueue: boolean,
    isRefused: boolean,
  ): Promise<void> {
    if ((await readRun(store))?.id !== run.id) throw new StoreError("the search was removed");
    if ((await store.get(markName(run, "stopped"))) !== undefined) throw new StoreError("the search was stopped");
    const silence = hasQueue ? "worker" : "queue";
    if (isRefused || performance.now() - this.#lastWorker < PATIENCE_MS || this.#silence === silence) return;
    // Workers do not join a finished search.
    if ((await store.get(markName(run, "finished"))) !== undefined && (await files.latest())?.end === undefined)
      throw new StoreError("the last manifest of the finished search is missing from the store");
    this.#silence = silence;
    const { name } = this.connection;
    const start = `everystep worker --cluster ${name} --store ${quoteForShell(this.location)}`;
    const cause = hasQueue ? `No worker is running for this queue and store` : `The queue ${name} does not answer`;
    writeError(`${sanitize(`${cause}, so the check waits.${hasQueue ? ` To start one: ${start}` : ""}`)}\n`);
  }

  async #conclude({ cut }: CheckResult): Promise<void> {
    if (this.#opened === undefined) return;
    const { store, run } = this.#opened;
    if (cut === undefined || cut.kind === "max-depth") {
      await store.create(markName(run, "finished"), new Uint8Array(0));
      const names = await store.list(`${run.id}/`);
      await store.remove(names.filter((name) => /\/out-\d+\//.test(name)));
      await orSilence(removeKeys(this.connection, run.id));
    } else if (cut.kind !== "cluster") {
      const asked = this.#searches.at(-1)?.jobs.members();
      const members = asked && (await orSilence(asked).catch(() => undefined));
      const command = (what: string): string => `everystep cluster ${what} --store ${quoteForShell(this.location)}`;
      const again = "and the same command attaches again";
      if (members?.length) this.#say(`The workers go on, ${again}. To stop them: ${command("stop")}`);
      else this.#say(`The search stays in the store, ${again}. To remove it: ${command("remove")}`);
    }
  }

  /** Prints a notice once. */
  #say(text: string): void {
    if (!this.#said.has(text)) writeError(`${sanitize(text)}\n`);
    this.#said.add(text);
  }
}
