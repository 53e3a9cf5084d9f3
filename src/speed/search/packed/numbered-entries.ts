import { present } from "../../../core/base/present.js";
import { FAILED_ACTOR } from "../../abi/abi.js";
import type { GraphValues } from "./graph-values.js";
import { entry } from "./worker/step-recorder.js";

/**
 * Converts entries with flat keys (worker/step-recorder.ts) to ones that outlast a drop of the values. Each branch
 * becomes two words: its actor as a negative number, which no id is, and the number of its target.
 */
export class EntryNumbering {
  readonly #values: GraphValues;
  readonly #firstStep: number;
  /** By the flat form of the actor, and by its id until the next drop. */
  readonly #actorsByForm = new Map<string, number>();
  readonly #actorsById = new Map<number, number>();

  /** @param firstStep the index of the first branch in an entry */
  constructor(values: GraphValues, firstStep: number) {
    this.#values = values;
    this.#firstStep = firstStep;
  }

  /**
   * Converts the entries between two indices in place, and returns their new end. All targets must be in the archive.
   *
   * @throws DiskError
   */
  convert(words: Int32Array, first: number, end: number): number {
    const archived = present(this.#values.archived);
    const bytes = new Uint8Array(words.buffer);
    let to = first;
    for (let from = first; from < end;) {
      const start = to;
      while (to < start + this.#firstStep) words[to++] = words[from++] as number;
      for (let left = words[start + entry.branches] as number; left > 0; left--) {
        const id = words[from++] as number;
        const length = words[from++] as number;
        words[to++] = this.#actorsById.get(id) ?? this.#addActor(id);
        words[to++] = archived.numberOf(bytes, 4 * from, length);
        from += (length + 3) >>> 2;
      }
      words[start + entry.size] = to - start;
    }
    return to;
  }

  #addActor(id: number): number {
    const { heap } = this.#values;
    const { form, writer } = heap;
    writer.length = 0;
    present(form.writeValue).call(form, id, writer);
    const text = writer.bytes.subarray(0, writer.length).join();
    const actor = this.#actorsByForm.getOrInsertComputed(text, () => FAILED_ACTOR - 1 - this.#actorsByForm.size);
    if (this.#actorsById.size === 0) heap.onNextClear(() => this.#actorsById.clear());
    this.#actorsById.set(id, actor);
    return actor;
  }
}
