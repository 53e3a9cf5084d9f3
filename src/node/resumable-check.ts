import { createHash } from "node:crypto";
import { rmSync, statSync } from "node:fs";
import { isResumable, isUnfinished } from "../check/outcome/unfinished.js";
import { languageOfFile } from "../core/contracts/language.js";
import { undecidedCaveatOf } from "../core/contracts/remarks/caveat.js";
import type { CheckResult } from "../core/contracts/result.js";
import { withoutAdditions } from "../core/language/modules/sync.js";
import { sanitize } from "../core/report/printable-text.js";
import type { CheckpointWriter, Snapshot } from "../speed/search/packed/checkpoint.js";
import { attempt } from "./attempt.js";
import { OpenCheckpoint, refuseForeignFile, saveCheckpoint, spareOf } from "./checkpoint-file.js";
import { changedSpec, checkpointsUnsupported, otherSpec } from "./errors.js";
import type { EngineName } from "./resource-limits.js";
import { type CheckFlags, refuseDifferentOptions, restoreFlags, settingsOf, specPathOf } from "./result-options.js";
import type { CheckSettings, SavedHead } from "./saved-file-types.js";
import { removeDrafts } from "./saving/checkpoint-drafts.js";
import { readVersion } from "./version.js";

export interface CheckpointOptions {
  /** The file in which the search is saved. A search that is saved there is resumed. */
  readonly checkpoint?: string | undefined;
  /** Seconds between two checkpoints. Default 60. */
  readonly every?: number | undefined;
  /** A checkpoint to resume, with the options that it was saved with. */
  readonly resume?: string | undefined;
  /** True if the check starts again and overwrites the saved search. */
  readonly anew?: boolean | undefined;
  readonly engine?: EngineName | undefined;
}

export interface CheckpointListener {
  /** Receives a sentence for the user. */
  onNotice(text: string): void;
  /** Called before a checkpoint is written, and afterwards with true if it is complete. */
  onSaving?(isSaved: boolean | undefined): void;
  /** Called when a checkpoint has been read. */
  onRestored?(): void;
}

/** Default seconds between two checkpoints. */
const DEFAULT_INTERVAL = 60;

/** A check that is saved, or resumed from a checkpoint, or both. */
export class ResumableCheck {
  /** The path of the spec, and the options of the check. */
  readonly file: string;
  readonly flags: CheckFlags;
  readonly from: OpenCheckpoint | undefined;
  writer: CheckpointSaver | undefined;
  readonly #resumed: OpenCheckpoint | undefined;
  /** Release 0.3.0 checked the translation in the file, even a stale one. */
  readonly #isOfFile: boolean;

  /**
   * @param file undefined if the checkpoint names it
   * @throws CallError
   */
  constructor(
    file: string | undefined,
    private readonly command: CheckFlags & CheckpointOptions,
    private readonly listener: CheckpointListener,
  ) {
    const { checkpoint, resume, anew } = command;
    if (command.engine === "reference") throw checkpointsUnsupported();
    const hasCheckpoint = checkpoint !== undefined && refuseForeignFile(checkpoint);
    const onRestored = (): void => {
      this.writer?.restartInterval();
      listener.onRestored?.();
    };
    const resumed = resume === undefined ? undefined : new OpenCheckpoint(resume, onRestored);
    this.#resumed = resumed;
    try {
      this.from = hasCheckpoint && !anew ? new OpenCheckpoint(checkpoint, onRestored) : resumed;
      this.file = resumed === undefined ? (file ?? "") : specPathOf(resumed.fileHead.asked, file);
      const hasNoChoice = this.from !== undefined && !this.from.fileHead.asked.pluscal;
      this.#isOfFile = hasNoChoice && languageOfFile(this.file) === "tla" && command.pluscal !== "algorithm";
      const given = this.#isOfFile ? { ...command, pluscal: undefined } : command;
      const flags = resumed === undefined ? given : restoreFlags(resumed, given);
      this.flags = this.#isOfFile ? { ...flags, pluscal: "file" } : flags;
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /**
   * Called when the spec and all files it refers to have been read.
   *
   * @throws CallError E0763
   */
  begin(files: readonly string[], paths: readonly string[]): void {
    const { file, flags, from, listener } = this;
    const { checkpoint, resume, every = DEFAULT_INTERVAL } = this.command;
    const path = checkpoint ?? resume ?? "";
    const texts = files.map(withoutAdditions);
    const digest = digestOf(JSON.stringify(texts));
    const digests = texts.map(digestOf);
    const asked = { ...settingsOf(file, digest, flags), digests, ...(this.#isOfFile && { pluscal: undefined }) };
    if (from !== undefined && from.fileHead.asked.digest !== digest) {
      const saved = from.fileHead.asked;
      const isSameSpec = saved.path === asked.path || saved.file === asked.file;
      const changed = paths.find((_, index) => saved.digests?.[index] !== digests[index]) ?? file;
      throw isSameSpec ? changedSpec(from.path, changed) : otherSpec(from.path, saved.path, file);
    }
    if (from !== undefined && from !== this.#resumed) {
      refuseDifferentOptions(from, asked);
      const gain = mayBeSlow(from)
        ? " With `symmetric` and wide numbers, that can be much faster in this release."
        : "";
      listener.onNotice(`Resuming the checkpoint ${sanitize(path)}. To start again, add --anew.${gain}`);
    }
    const onSaving = (isSaved: boolean | undefined): void => {
      // A search that starts again has not read its checkpoint to the end.
      this.close();
      listener.onSaving?.(isSaved);
    };
    this.writer = new CheckpointSaver(path, every, { version: readVersion(), asked }, { ...listener, onSaving });
  }

  /** Removes the checkpoint if the check is complete. */
  finish(result: CheckResult): void {
    this.close();
    if (!isUnfinished(result)) this.writer?.remove();
  }

  /** Returns a line if a resumed check did not advance within its limit of `seconds`, and otherwise "". */
  explainStall(result: CheckResult, seconds: number | undefined): string {
    if (this.from === undefined || seconds === undefined) return "";
    if (!isResumable(result) || result.renumberingAttempt?.seconds !== undefined) return "";
    const cut = result.cut ?? undecidedCaveatOf("hidden race", result)?.details?.cut;
    const start = positionOf(this.from.head);
    if ((cut !== undefined && cut.kind !== "time") || (this.writer?.position ?? start) !== start) return "";
    const cause = result.exact ? "Loading it and any check of liveness" : "Loading it and the next steps";
    return `This run got no further than its checkpoint. ${cause} must fit into one run: raise the time limit.\n`;
  }

  close(): void {
    this.#resumed?.close();
    this.from?.close();
  }
}

/** True if a release before 0.10.0 has chosen the representatives of orbits. The resumed search has to keep its way. */
function mayBeSlow({ head, fileHead }: OpenCheckpoint): boolean {
  return head.reduced === true && /^0\.\d\./.test(fileHead.version);
}

/** Returns a text that changes as a check advances. */
function positionOf({ log, search: { counts } }: Snapshot["head"]): string {
  return JSON.stringify([log?.running ?? "", counts.states, counts.expanded]);
}

function digestOf(text: string): string {
  return createHash("sha256").update(text).digest("hex");
}

/** The next checkpoint waits this many times as long as the last one took. */
const PAUSE_FACTOR = 10;

const REPLACED = "another check has written it";

/** Saves checkpoints at intervals. */
export class CheckpointSaver implements CheckpointWriter {
  readonly path: string;
  /** True if the file has a checkpoint of this run. A later one that cannot be written leaves it intact. */
  hasSaved = false;
  /** True if a checkpoint could not be written, which is already reported. */
  hasFailed = false;
  /** `positionOf` the last snapshot of this run. */
  position: string | undefined;
  readonly #every: number;
  #head: Omit<SavedHead, "search" | "seconds">;
  readonly #listener: CheckpointListener;
  /** True if a checkpoint of this check may be at `spareOf(path)`. */
  #hasSpare = false;
  #next: number;
  /** Identity of the file after the last write or check. */
  #identity: string | undefined;

  /** @param every minimum seconds between the end of one and the beginning of the next; more if saving takes long */
  constructor(
    path: string,
    every: number,
    head: { readonly version: string; readonly asked: CheckSettings },
    listener: CheckpointListener,
  ) {
    this.#listener = listener;
    this.path = path;
    this.#every = 1000 * every;
    this.#head = head;
    this.#next = performance.now() + this.#every;
    this.#identity = identityOf(path);
    removeDrafts(path);
  }

  /** Marks later checkpoints as those of an algorithm. Without a result, the translation in its file has held. */
  noteFileChecked(ofFile?: CheckResult): void {
    const mark = ofFile ? { ofFile } : { asked: { ...this.#head.asked, hasFileHeld: true } };
    this.#head = { ...this.#head, ...mark };
  }

  /** Called when a checkpoint is loaded: that time adds nothing to save. */
  restartInterval(): void {
    this.#next = performance.now() + this.#every;
  }

  due(): boolean {
    return performance.now() >= this.#next;
  }

  /** Saves a checkpoint. The first failure is reported, and the search continues. */
  keep(search: Snapshot, seconds: number): void {
    const begun = performance.now();
    this.position = positionOf(search.head);
    this.#listener.onSaving?.(undefined);
    const reason = this.#save(search, seconds);
    const ended = performance.now();
    this.#next = ended + Math.max(this.#every, PAUSE_FACTOR * (ended - begun));
    this.hasSaved = reason === undefined || (this.hasSaved && reason !== REPLACED);
    this.#listener.onSaving?.(reason === undefined);
    if (reason === undefined) this.#removeSpare();
    else this.#reportFailure(reason);
  }

  #reportFailure(reason: string): void {
    const spare = this.#hasSpare ? ` It is saved as \`${spareOf(this.path)}\` instead.` : "";
    const earlier = this.hasSaved ? " The earlier checkpoint is intact." : "";
    const text = `The checkpoint \`${this.path}\` cannot be written (${reason}); the search goes on.`;
    if (!this.hasFailed) this.#listener.onNotice(sanitize(text + (spare || earlier)));
    this.hasFailed = true;
  }

  /**
   * Returns the sentence for a search that ended early without a checkpoint.
   *
   * @param isOverdue true if its thread was terminated for missing the time limit, as can happen on a busy machine
   */
  describeUnsaved(isOverdue = false): string {
    const reason = isOverdue
      ? "the search did not pause soon enough after the time limit. Raise `--time`"
      : "a search that ends like this cannot be resumed";
    return `Nothing was saved in ${sanitize(this.path)}: ${reason}.`;
  }

  remove(): void {
    if (identityOf(this.path) === this.#identity) rmSync(this.path, { force: true });
    this.#removeSpare();
    attempt(() => removeDrafts(this.path));
  }

  #removeSpare(): void {
    if (this.#hasSpare) rmSync(spareOf(this.path), { force: true });
    this.#hasSpare = false;
  }

  /** Returns the reason if nothing was saved. */
  #save(search: Snapshot, seconds: number): string | undefined {
    if (identityOf(this.path) !== this.#identity) return REPLACED;
    const spare = identityOf(spareOf(this.path));
    const reason = saveCheckpoint(this.path, { ...this.#head, seconds }, search);
    this.#hasSpare ||= identityOf(spareOf(this.path)) !== spare;
    this.#identity = identityOf(this.path);
    return reason;
  }
}

/** Returns a text that changes if another process replaces or removes the file. */
function identityOf(path: string): string | undefined {
  const file = statSync(path, { throwIfNoEntry: false, bigint: true });
  return file && `${file.dev} ${file.ino} ${file.mtimeNs} ${file.size}`;
}
