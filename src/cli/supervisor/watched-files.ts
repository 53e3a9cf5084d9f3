import { realpathSync, statSync } from "node:fs";
import { attempt } from "../../node/attempt.js";
import { NO_STAMP, stampOf } from "../../node/watch/inputs.js";

/*
 * Follows the inputs of one check. It compares their stamps at intervals, because the events of `fs.watch` miss a
 * replaced folder, the target of a link, and saves on a network drive or from the host of a container.
 */

const INTERVAL_MS = 50;

/** Comparing takes at most this share of the time, so that thousands of files keep no core busy. */
const SHARE = 0.01;

/** An editor may save a file in pieces, or save several. So the stamps must rest this long. */
const SETTLE_MS = 20;

/** It may also empty a file first, and a busy machine delays the text. */
const SETTLE_EMPTY_MS = 1000;

export class WatchedFiles {
  readonly #stamps = new Map<string, string>();
  readonly #outputs = new Set<string>();
  readonly #onSave: (path: string) => void;
  #timer: NodeJS.Timeout;

  /** `onSave` is called once, with the first path that has changed. */
  constructor(onSave: (path: string) => void) {
    this.#onSave = onSave;
    this.#timer = setTimeout(() => this.#compare(""), INTERVAL_MS);
  }

  /** True if a later save can reach one of the inputs. */
  get hasExisting(): boolean {
    return this.#stamps.values().some((stamp) => stamp !== NO_STAMP);
  }

  get paths(): Iterable<string> {
    return this.#stamps.keys();
  }

  /** The first stamp of a path counts, because the check may have used that version. */
  add(path: string, stamp: string): void {
    this.#stamps.getOrInsert(path, stamp);
  }

  /** A file that the check writes starts no other check. */
  ignore(realPath: string): void {
    this.#outputs.add(realPath);
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  /** @param before the changes that the last comparison found */
  #compare(before: string): void {
    const start = process.uptime();
    const changes = this.#listChanges();
    const [first] = changes;
    const now = changes.join();
    if (first !== undefined && now === before) {
      this.#onSave(first[0]);
      return;
    }
    const rest = Math.max(INTERVAL_MS, (1000 * (process.uptime() - start)) / SHARE);
    const hasEmpty = changes.some(([path]) => attempt(() => statSync(path).size) === 0);
    const settle = hasEmpty ? SETTLE_EMPTY_MS : SETTLE_MS;
    this.#timer = setTimeout(() => this.#compare(now), first === undefined ? rest : settle);
  }

  #listChanges(): (readonly [path: string, stamp: string])[] {
    const isOutput = (path: string): boolean => this.#outputs.has(attempt(() => realpathSync.native(path)) ?? path);
    const current = [...this.#stamps.keys()].map((path) => [path, stampOf(path)] as const);
    return current.filter(([path, stamp]) => stamp !== this.#stamps.get(path) && !isOutput(path));
  }
}
