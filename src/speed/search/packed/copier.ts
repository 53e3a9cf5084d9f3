import { type Copy, copyNow } from "../storage/row-file.js";
import { type CopyErrand, PIECE_WORDS } from "./worker/copy-errand.js";
import type { Workers } from "./workers.js";

/*
 * A batch has *phases*, such as expanding its states, and all workers finish one before the next begins. An *errand* is
 * a job between two phases, of which any worker can do any part. The *sharers* are the workers that would take part.
 */

/** The most bytes of a piece, and the fewest of all pieces that pay for waking the other workers. */
const PIECE = 1 << 15;
const MIN_SHARED = 1 << 19;

/** Lets all workers copy between a batch and the lists of a search, whose chunks must be shared. */
export class Copier {
  readonly #workers: Workers;
  readonly #buffers = new Map<ArrayBufferLike, number>();
  #errand: CopyErrand = { kind: "copy", buffers: [], pieces: new Uint32Array(0) };

  constructor(workers: Workers) {
    this.#workers = workers;
  }

  /** Makes the copies that `body` asks for, at any time until this returns. No phase may be in progress. */
  run(body: (copy: Copy) => void): void {
    if (!this.#workers.isParallel || this.#workers.sharers === 1) {
      body(copyNow);
      return;
    }
    const copies: Parameters<Copy>[] = [];
    try {
      body((from, to) => copies.push([from, to]));
    } finally {
      const bytes = copies.reduce((sum, [from]) => sum + from.length, 0);
      if (bytes >= MIN_SHARED) this.#share(copies);
      else for (const [from, to] of copies) copyNow(from, to);
    }
  }

  #share(copies: readonly Parameters<Copy>[]): void {
    const words: number[] = [];
    for (const [from, to] of copies) {
      const [source, target] = [this.#indexOf(from), this.#indexOf(to)];
      for (let at = 0; at < from.length; at += PIECE)
        words.push(Math.min(PIECE, from.length - at), source, from.byteOffset + at, target, to.byteOffset + at);
    }
    if (this.#errand.pieces.length < words.length)
      this.#errand = { ...this.#errand, pieces: new Uint32Array(new SharedArrayBuffer(8 * words.length)) };
    if (this.#errand.buffers.length < this.#buffers.size)
      this.#errand = { ...this.#errand, buffers: [...this.#buffers.keys()] };
    this.#errand.pieces.set(words);
    this.#workers.share(this.#errand, words.length / PIECE_WORDS);
  }

  #indexOf({ buffer }: Uint8Array): number {
    if (buffer instanceof ArrayBuffer) throw new Error("internal error: other workers cannot reach a buffer");
    return this.#buffers.getOrInsert(buffer, this.#buffers.size);
  }
}
