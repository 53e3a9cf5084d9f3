import type { RepresentativeChoice } from "../../core/contracts/language/representative-choice.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Remark } from "../../core/contracts/remark.js";
import type { Bounded, CheckResult } from "../../core/contracts/result.js";
import type { ActionCounts } from "../../core/contracts/search-counters.js";
import type { Signal } from "../../core/contracts/time-slices.js";
import type { Untraced } from "../../core/verdict/untraced.js";
import type { Checkpoint, CheckpointWriter } from "../../speed/search/packed/checkpoint.js";
import type { Threads } from "../../speed/search/runtime/team.js";
import type { Bounds } from "../../speed/search/storage/memory-budget.js";
import type { Deadline } from "../clock.js";
import type { SearchLog } from "../further/search-log.js";
import type { ViolationListener } from "../listing-search.js";
import type { Profile } from "../outcome/profile.js";
import type { PausedSearch } from "../running/pauses.js";
import type { StartedSearch, StartSearch } from "../search.js";
import type { Request } from "./request.js";
import type { Role } from "./role.js";

/*
 * What the host lends a check: its clock, resources and listeners. These are the only options that are not plain data.
 * For example, the page lends `{ signal, memory, onProgress }`, and the command also threads, a disk and checkpoints.
 */

export interface Session extends Timing, Resources, Listeners {}

/** The members that the manual documents. */
export type PublicSession = Bounds &
  Pick<Session, "signal" | "workers" | "threads" | "keeper" | "from" | "onRestart" | "onProfile" | "onProgress">;

export interface Timing {
  /** Aborting stops the search and keeps what is known by then. Reason `"memory"`: memory is exhausted. */
  readonly signal?: Signal | undefined;
  /** Stops a large search without a violation before its time limit, as that limit would. */
  readonly deadline?: Deadline | undefined;
}

export interface Resources extends Bounds {
  /** Number of workers of the compiled engine, each in a thread of its own. Default 1. */
  readonly workers?: number | undefined;
  /** The workers that the user has asked for, which may be more than `workers`. */
  readonly wantedWorkers?: number | undefined;
  /** Starts the threads of all workers but the first. Without it there is one worker. */
  readonly threads?: Threads | undefined;
  /** Defined if a cluster runs the first search. */
  readonly remote?: RemoteSearches | undefined;
  /** Replaces `memory` if the check falls back to the reference interpreter. */
  readonly interpreterMemory?: number | undefined;
  /** Frees the memory of a discarded search, before the next one starts. */
  readonly reclaimMemory?: (() => Promise<void>) | undefined;
  /** Frees the memory of discarded searches. */
  readonly collectGarbage?: (() => void) | undefined;
  /** Saves snapshots of the search. This requires the compiled engine. */
  readonly keeper?: CheckpointWriter | undefined;
  /** True if `keeper` also gets the complete search, before its temporal claims are decided. */
  readonly isSavedAtEnd?: boolean | undefined;
  /** A snapshot to continue from, of a search for the same model, claims and limits. */
  readonly from?: Checkpoint | undefined;
  /** The results of the finished searches of the whole check. */
  readonly log?: SearchLog | undefined;
}

export interface Listeners {
  /** Called about twenty times a second. */
  readonly onProgress?: ((progress: Progress) => void) | undefined;
  /** Called at the end with the time of each part. Measuring makes the compiled engine slightly slower. */
  readonly onProfile?: ((profile: Profile) => void) | undefined;
  /** Called at the end of the first search, and again if that starts anew. See `BreadthOptions.countsActions`. */
  readonly onActionCounts?: ((counts: ActionCounts) => void) | undefined;
  /** Called if the states of `from` cannot be used, so that the search starts again. `reason` is a clause. */
  readonly onRestart?: ((reason: string) => void) | undefined;
  /** Called before the first search, with sentences on the properties that cannot be checked. */
  readonly onRefusal?: ((text: string) => void) | undefined;
  /** Called as soon as the check loses speed, workers or the disk. */
  readonly onSlowdown?: ((note: Remark, model: Outline) => void) | undefined;
  /** Called in the pauses of a long search. The result has only the notes on growth, and failures of random runs. */
  readonly onInterim?: ((interim: CheckResult, model: Outline) => void) | undefined;
  /** Called with the failures that other searches have found, if the first one goes on after them. */
  readonly onGoingOn?: ((failed: CheckResult, model: Outline) => void) | undefined;
  /** Called once with the result so far, if a check goes on where an endless one stops. The check waits for it. */
  readonly onNoVerdict?: ((soFar: CheckResult, model: Outline) => Promise<void>) | undefined;
  /** Called after each complete search within bounds. */
  readonly onRung?: ((bounded: Bounded) => void) | undefined;
  /** Receives every violation of a safety claim. The reference interpreter then searches. */
  readonly listing?: ViolationListener | undefined;
  /** Called in each pause of the first search, before the other tasks take their turns. */
  readonly onPause?: ((paused: PausedSearch) => void) | undefined;
  /** Called before and after each further search. */
  readonly onSearchBegin?: ((request: Request, role: Role, session: Session) => void) | undefined;
  readonly onSearchEnd?: ((request: Request, result: CheckResult) => void) | undefined;
  /** True if the check may be terminated at any time. Its last progress then gives the counts of the result. */
  readonly isSupervised?: boolean | undefined;
  /** Called in some pauses of the search with all that the check knows, in case it is terminated. */
  readonly onKnown?: ((known: CheckResult) => void) | undefined;
  /** Called before a further search, with the result to report if that never returns, or not within `seconds`. */
  readonly onProvisional?: ((result: CheckResult, seconds?: number) => void) | undefined;
  /** Called if the check has ended by itself, and with failures whenever their traces are about to be replayed. */
  readonly onDecided?: ((found?: Untraced) => void) | undefined;
  /**
   * Called if a search has listed all initial states: with their repetitions, and for these units of
   * core/base/meter.ts.
   */
  readonly onListed?: ((branches: number, units: number) => void) | undefined;
  /** Called when a search is compiled, and when the claims are decided. `limit`: that of a running interpreter. */
  readonly onMemoryLimit?: ((limit: number | undefined) => void) | undefined;
}

export interface Progress {
  readonly states: number;
  readonly steps: number;
  readonly depth: number;
  readonly queue: number;
  readonly seconds: number;
  /** True while the initial states are being listed. */
  readonly isAmongInitial?: boolean | undefined;
  /** True if all states are found, and an `activity` follows. */
  readonly isExhausted?: boolean | undefined;
  /** A phrase such as "checking liveness", while something other than the search runs. Its wording may change. */
  readonly activity?: string | undefined;
  /** True while the trace of a find is being shortened. */
  readonly isShortening?: boolean | undefined;
  /** The number of workers of a cluster. */
  readonly workers?: number | undefined;
}

export interface RemoteSearches {
  readonly startSearch: <S>(...given: Parameters<StartSearch<S>>) => StartedSearch<S>;
  /** Those of the store. */
  readonly representatives: RepresentativeChoice | undefined;
  /** The default of `memory` for the further searches, which run in this process. */
  readonly localMemory: number;
}
