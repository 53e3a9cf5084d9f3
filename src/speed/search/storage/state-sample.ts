import type { Rows } from "./row-file.js";

/* A sample of the states of a search. It depends only on their numbers, and grows with the logarithm of their count. */

/** Returns the number that follows one in the sample: the first nine, then about six for each doubling. */
function nextInSample(number: number): number {
  return number + 1 + Math.floor(number / 8);
}

/** Returns the sampled numbers below `end`. */
export function sampledNumbers(end: number): readonly number[] {
  const numbers: number[] = [];
  for (let number = 0; number < end; number = nextInSample(number)) numbers.push(number);
  return numbers;
}

/** Keeps the sampled rows of a list whose first rows are dropped. */
export class RowSample {
  readonly #rows = new Map<number, Uint8Array>();
  #nextNumber = 0;
  #nextLevel = 0;

  /** Adds the sampled rows below a number. */
  addBefore(end: number, list: SampledRows): void {
    for (; this.#nextNumber < end; this.#nextNumber = nextInSample(this.#nextNumber)) this.add(this.#nextNumber, list);
  }

  /** Adds the first state of a level. The last levels may have few states, which no sampled number meets. */
  addLevel(level: number, first: number, list: SampledRows): void {
    if (level < this.#nextLevel) return;
    this.#nextLevel = level + 1 + Math.floor(level / 32);
    this.add(first, list);
  }

  add(number: number, list: SampledRows): void {
    if (number < list.first || number >= list.length) return;
    const row = new Uint8Array(list.width);
    list.read(number, row);
    this.#rows.set(number, row);
  }

  /** Removes the rows that fail a test. Returns the others, in the order in which they were tested. */
  keepIf(test: (row: Uint8Array) => boolean): readonly Uint8Array[] {
    for (const [number, row] of this.#rows) if (!test(row)) this.#rows.delete(number);
    return [...this.#rows.values()];
  }

  numberedRows(end: number): readonly Uint8Array[] {
    return sampledNumbers(end).flatMap((number) => this.#rows.get(number) ?? []);
  }

  /** The rows in the order of their numbers. */
  get rows(): readonly Uint8Array[] {
    return [...this.#rows].sort(([one], [other]) => one - other).map(([, row]) => row);
  }
}

export type SampledRows = Pick<Rows, "first" | "length" | "width" | "read">;
