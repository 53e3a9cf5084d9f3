import { examineVerdicts } from "../../check/caveats.js";
import { searchToEnd } from "../../check/check-claims.js";
import { decideAfterDeadlock } from "../../check/further/after-deadlock.js";
import type { RemoteSearches } from "../../check/options/session.js";
import { type CheckOptions, splitOptions, startClockOf } from "../../check/options.js";
import { ReplayedEvents } from "../../check/replayed-events.js";
import type { Search, SearchOptions } from "../../check/search.js";
import { reductionOf } from "../../check/symmetry-reduction.js";
import { refinementChecks } from "../../check/temporal/refinement.js";
import { present } from "../../core/base/present.js";
import type { Counters, Engine } from "../../core/contracts/engine.js";
import { choiceOf, type RepresentativeChoice } from "../../core/contracts/language/representative-choice.js";
import { asUnsupported } from "../../core/contracts/language/unsupported.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { SearchCounters } from "../../core/contracts/search-counters.js";
import type { Arrival } from "../../core/search/path.js";
import { searchedClaims, selectClaims } from "../../core/verdict/select-claims.js";
import type { CompiledModel } from "../../speed/abi/abi.js";
import { languageOf } from "../../speed/language.js";
import type { SearchEvent } from "../../speed/search/packed/checkpoint.js";
import { keyOf } from "../cluster/events.js";
import { Expander } from "../cluster/expander.js";
import type { ClusterEvent, Manifest, Place, SearchFiles } from "../cluster/files.js";
import { StoreError } from "../cluster/store.js";
import { Tracer } from "../cluster/trace.js";
import { checkInRealTime } from "../time/real-time.js";

/* A check whose searches run in other processes. This one follows their manifests, and then finds the traces. */

export const WITHOUT_GRAPH = "a cluster keeps no state graph";

/** One search on the workers of a cluster. */
export interface RemoteSearch {
  readonly files: SearchFiles;
  /** Waits a moment. Returns the number of workers, and why a job has failed for good, if one has. */
  poll(): Promise<{ readonly workers: number; readonly failure: string | undefined }>;
}

/**
 * Starts a search, or attaches to it. A check may need a second one, without symmetry reduction.
 *
 * @throws StoreError
 */
export type BeginRemote = (expander: Expander, isReduced: boolean) => Promise<RemoteSearch>;

/** The bytes for the searches after the first, which run in this process. */
const LOCAL_MEMORY = 2 ** 29;

/**
 * @param representatives those of the store
 * @throws Unsupported
 */
export async function checkOnCluster(
  model: Outline,
  given: CheckOptions,
  begin: BeginRemote,
  representatives?: RepresentativeChoice,
): Promise<CheckResult> {
  const startSearch: RemoteSearches["startSearch"] = (engine, limits, claims, isReduced) => {
    const expander = expanderOf(engine, limits.selected, claims, isReduced);
    const search = new ClusterSearch(engine, limits, expander, () => begin(expander, isReduced));
    return { search, engine: { name: "generated", refused: undefined } };
  };
  const options = splitOptions({ ...given, remote: { startSearch, representatives, localMemory: LOCAL_MEMORY } });
  const clock = startClockOf(options);
  const searched = await searchToEnd(model, options);
  const doubted = await examineVerdicts(searched, model, options, clock);
  return checkInRealTime(await decideAfterDeadlock(doubted, model, options, clock), model);
}

/** Returns the code that `checkOnCluster` has for a search. */
export function workerExpander(
  model: Outline,
  names: readonly string[] | undefined,
  isReduced: boolean,
  representatives?: RepresentativeChoice,
): Expander {
  const make = languageOf(model).engine;
  const selected = selectClaims(model, names);
  const claims = searchedClaims(model, selected);
  const reduction = reductionOf(make, make(model, claims), selected, { symmetry: isReduced, representatives });
  return expanderOf(reduction.engine, selected, claims, reduction.isReduced);
}

function expanderOf<S>(engine: Engine<S>, selected: readonly number[], claims: readonly number[], isReduced: boolean) {
  const refinements = refinementChecks(engine, selected).map(({ mapping }) => mapping.spec);
  try {
    const compiled: CompiledModel = languageOf(engine.model).compile(engine.model, claims, {
      isReduced,
      ...choiceOf(engine.reducedBy),
      refinements,
      effects: "silent",
    });
    const expander = new Expander(compiled);
    new WebAssembly.Module(expander.code.code);
    return expander;
  } catch (error) {
    throw asUnsupported(error) ?? error;
  }
}

/** The paths that are sampled to test the symmetry. */
const SAMPLED_PATHS = 4;

class ClusterSearch<S> extends ReplayedEvents<S> implements Search<S> {
  readonly counters = new SearchCounters();
  readonly withoutGraph = WITHOUT_GRAPH;
  readonly #options: SearchOptions;
  readonly #expander: Expander;
  readonly #begin: () => Promise<RemoteSearch>;
  /** Only the states on traces have numbers. */
  readonly #arrivals: Arrival[] = [];
  readonly #sample: number[] = [];
  /** The keys of the events that are among the verdicts. */
  readonly #restored = new Set<string>();
  #manifest: Manifest | undefined;

  constructor(engine: Engine<S>, options: SearchOptions, expander: Expander, begin: () => Promise<RemoteSearch>) {
    super(engine, { ...options, refinements: refinementChecks(engine, options.selected).map(({ claim }) => claim) });
    this.#options = options;
    this.#expander = expander;
    this.#begin = begin;
    if (expander.model.watchesStandstills) this.counters.standstill = "unknown";
  }

  get taken(): readonly number[] {
    return this.#manifest?.flags.taken ?? [];
  }

  get changed(): readonly number[] {
    return this.#manifest?.flags.changed ?? [];
  }

  get evaluations(): Counters {
    const { tried = [], evaluated = [], witnessed = [], arms } = this.#manifest?.flags ?? {};
    const counts = (flags: readonly number[]): Float64Array => Float64Array.from(flags);
    return { tried: counts(tried), evaluated: counts(evaluated), witnessed: counts(witnessed), arms };
  }

  get spilled(): number {
    return this.#manifest?.totals.spilled ?? 0;
  }

  readonly position = 0;

  yieldAt(): void {}

  /** Does no work. The check may end the search here, before it begins. */
  advance(): boolean {
    return this.counters.end === undefined;
  }

  async *follow(): AsyncGenerator<number> {
    const { counters } = this;
    try {
      const { files, poll } = await this.#begin();
      const tracer = new Tracer(files, this.#expander);
      await this.#update(tracer);
      while (counters.end === undefined) {
        const { workers, failure } = await poll();
        await this.#update(tracer);
        yield workers;
        if (counters.end === undefined && failure !== undefined) this.#fail(failure);
      }
      // A search that is cut off shows nothing about the symmetry.
      if (this.symmetry !== undefined && this.#manifest?.end !== undefined) await this.#takeSample(tracer);
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      this.#fail(error.message);
    }
  }

  sample(isByNumber?: boolean): readonly (() => S)[] {
    return isByNumber ? [] : this.#sample.map((number) => () => this.state(number));
  }

  protected arrival(number: number): Arrival {
    return present(this.#arrivals[number]);
  }

  protected markDecided(): void {}

  #fail(reason: string): void {
    this.counters.end = "cluster";
    this.counters.failure ??= reason;
  }

  /** Events are traced at once, because an error may show that a search up to symmetry does not count. */
  async #update(tracer: Tracer): Promise<void> {
    const manifest = await tracer.files.latest();
    if (manifest !== undefined && manifest !== this.#manifest) {
      this.#count(manifest);
      for (const warning of manifest.flags.warnings) this.#expander.model.warnings?.add(warning);
      for (const event of manifest.events) await this.#restore(tracer, event);
      for (const [index, constraint] of this.verdicts.constraints.entries())
        if (constraint.example !== undefined) constraint.outside = manifest.totals.excluded[index] ?? 0;
    }
    if (this.counters.end === undefined && this.#options.stop?.()) this.counters.end = "stopped";
  }

  /** The successors of the last level are sent but not looked up, so its states count as unexplored. */
  #count(manifest: Manifest): void {
    const { counters } = this;
    const { level, frontier, totals } = manifest;
    const { states, initial, outside, steps, depth } = totals;
    this.#manifest = manifest;
    if (level > 0) counters.enterFirstLevel();
    Object.assign(counters, { level, states, initial, outside, steps, depth });
    counters.expanded = manifest.end === "exhausted" ? states : states - frontier;
    counters.end ??= manifest.end;
  }

  async #restore(tracer: Tracer, event: ClusterEvent): Promise<void> {
    const { happening, place } = event;
    if (this.#restored.has(keyOf(happening))) return;
    await tracer.confirm(event);
    const number = await this.#numberOf(tracer, place);
    if (happening.what !== "outside") this.restoreEvent(searchEventOf(happening, number));
    else this.verdicts.excluded(happening.index, number);
    this.#restored.add(keyOf(happening));
  }

  /** Numbers the states of a shortest path. Returns -1 for the listing of the initial states. */
  async #numberOf(tracer: Tracer, place: Place): Promise<number> {
    let from: number | undefined;
    for (const branch of await tracer.pathTo(place)) from = this.#arrivals.push({ from, branch }) - 1;
    return from ?? -1;
  }

  async #takeSample(tracer: Tracer): Promise<void> {
    const first = this.#arrivals.length;
    for (let at = 1; at <= SAMPLED_PATHS; at++) {
      const level = Math.ceil((this.counters.depth * at) / SAMPLED_PATHS);
      const { jobs } = await tracer.files.manifest(level);
      const found = jobs.flatMap((job, partition) => (job.new.length > 0 ? [partition] : []));
      const partition = found[at % found.length];
      if (partition !== undefined) await this.#numberOf(tracer, { level, batch: [partition, 0, 0], index: 0 });
    }
    for (let number = first; number < this.#arrivals.length; number++) this.#sample.push(number);
  }
}

function searchEventOf(
  happening: Exclude<ClusterEvent["happening"], { what: "outside" }>,
  number: number,
): SearchEvent {
  switch (happening.what) {
    case "verdict":
      return ["verdict", happening.kind, happening.index, happening.truth, number];
    case "step":
      return ["step", number, happening.branch, happening.index, happening.truth];
    case "error":
      return ["faulted", number, happening.branch, happening.transition, happening.location];
    case "stuck":
      return ["stuck", number, happening.truth];
  }
}
