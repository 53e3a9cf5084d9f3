import { createHash } from "node:crypto";
import { crc32 } from "node:zlib";
import { type StoredFile, storedReader } from "../../core/base/sources/read-log.js";
import { choiceOf, type RepresentativeChoice } from "../../core/contracts/language/representative-choice.js";
import type { Outline } from "../../core/contracts/outline.js";
import { createCompiler } from "../../features/assembly/steps/compile.js";
import type { Expander } from "../../features/cluster/expander.js";
import { damaged, readJson, SearchFiles } from "../../features/cluster/files.js";
import type { SearchPlan } from "../../features/cluster/job.js";
import type { Store } from "../../features/cluster/store.js";
import type { StoredLayout } from "../../speed/abi/stored-layout.js";
import { languageOf } from "../../speed/language.js";
import type { SpecInput } from "../../tla/core.js";

/* The files that say what a store is for: see docs/internals/cluster.md. */

export const RUN_FILE = "run.json";

export interface StepsInput {
  readonly name: string;
  readonly text: string;
  readonly files: readonly StoredFile[];
  readonly model?: string | undefined;
  readonly constants?: Readonly<Record<string, string>> | undefined;
  readonly checksDeadlock?: boolean | undefined;
}

export interface Run extends SearchPlan {
  /** The folder of all other files, and the prefix in the queue. */
  readonly id: string;
  readonly version: string;
  readonly spec: { readonly steps: StepsInput } | { readonly tla: SpecInput };
  readonly claims?: readonly string[] | undefined;
  readonly symmetry: boolean;
  readonly reduce?: boolean | undefined;
  /** Missing up to release 0.4.0. */
  readonly hasOldResets?: false;
  /** See `Engine.symmetry`. Missing up to release 0.9.0. */
  readonly labellingLimit?: number;
  /** True if TLA+ has its default `variableOrder`, which the fingerprint covers. Missing up to release 0.14.0. */
  readonly hasVariableOrder?: true;
}

/** A run has a second search if its first one, up to symmetry, does not count. */
export interface SearchFile {
  readonly isReduced: boolean;
  /** Of the `Expander.identity` of the check. */
  readonly fingerprint: string;
  readonly layout: StoredLayout | undefined;
}

/** @throws StoreError */
export async function readRun(store: Store): Promise<Run | undefined> {
  const run = await readJson<Run>(store, RUN_FILE);
  // The id becomes part of paths that are removed.
  if (run !== undefined && !/^[0-9a-f]{16}$/.test(run.id)) throw damaged(RUN_FILE);
  return run;
}

export function searchName({ id }: Run, search: number): string {
  return `${id}/search-${search}.json`;
}

export function filesOfSearch(store: Store, { id }: Run, search: number): SearchFiles {
  return new SearchFiles(store, `${id}/search-${search}/`, crc32);
}

/** An empty file that makes the workers end. A check that attaches removes `stopped`. */
export function markName({ id }: Pick<Run, "id">, mark: "finished" | "stopped"): string {
  return `${id}/${mark}`;
}

/** @param searched the model with the resets of `--reduce`. Another release may have others, or none */
export function fingerprintOf({ identity }: Expander, searched: Outline, isFormer = false): string {
  const resets = [...(searched.reduction?.locals ?? []), ...(searched.hasNewResets ? ["new resets"] : [])];
  const { isCorrected, readsLostFrames } = searched.reduction?.original ?? searched;
  const mark = (isCorrected ? " corrected" : "") + (readsLostFrames && !isFormer ? " values at the crash" : "");
  return createHash("sha256").update(identity).update(resets.join()).update(mark).digest("hex");
}

/** Returns the fingerprints of the searches that this code can continue. Checkpoints follow the same rule. */
export function acceptedFingerprints(expander: Expander, searched: Outline): readonly string[] {
  const former = searched.readsLostFrames ? languageOf(searched).engine(searched, []).formerIdentity?.() : undefined;
  const own = fingerprintOf(expander, searched);
  return former?.hasSameStates ? [own, fingerprintOf(expander, searched, true)] : [own];
}

/** True if release 0.4.0 began the run, which then keeps the resets of that release. */
export function hasOldResets(run: Run | undefined): boolean {
  return run?.reduce === true && run.hasOldResets !== false;
}

export function representativesOf(run: Run): RepresentativeChoice {
  return { ...choiceOf(run), ...(run.hasVariableOrder && { variableOrder: undefined }) };
}

/** Compiles the texts of a run. It reads no file. Undefined if they have errors. */
export async function modelOf({ spec }: Run): Promise<Outline | undefined> {
  if ("tla" in spec) return (await (await import("../../node/tla-files.js")).compileTlaInput(spec.tla)).model;
  const { name, text, files, model, constants, checksDeadlock } = spec.steps;
  return createCompiler(text, { name, read: storedReader(files) })({ model, constants, checksDeadlock }).model;
}
