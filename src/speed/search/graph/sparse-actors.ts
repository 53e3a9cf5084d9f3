import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { FAILED_ACTOR } from "../../abi/abi.js";

/** The most actors that other workers get. Only the first worker expands a block with any further one. */
const MAX_LOGGED = 1 << 16;

/** Words of a log: the number of entries, then two words for each. */
export const LOG_WORDS = 1 + 2 * MAX_LOGGED;

/**
 * Maps the actors of compiled code to those of the graph, if their numbers are too far apart for a table. The first
 * worker also writes the entries to a log, which is copied to the others.
 */
export class SparseActors {
  readonly #actors = new Map<number, number>();

  get(compiled: number): number | undefined {
    return this.#actors.get(compiled);
  }

  add(compiled: number, actor: number, log: Int32Array): void {
    if (compiled === FAILED_ACTOR) throw new Unsupported("the temporal formulas on some step", undefined);
    const { size } = this.#actors.set(compiled, actor);
    if (size > MAX_LOGGED) return;
    log.set([compiled, actor], 2 * size - 1);
    log[0] = size;
  }

  /** Adds the entries of a log. */
  read(log: Int32Array): void {
    for (let at = 0; at < (log[0] ?? 0); at++) this.#actors.set(log[2 * at + 1] ?? 0, log[2 * at + 2] ?? 0);
  }
}
