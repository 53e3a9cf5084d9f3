import type { StateList } from "../../core/contracts/transition-system.js";
import type { State } from "../engine/state.js";
import { UNSET } from "../values/index.js";

/** The system takes large blocks back when they are freed. */
const ROWS_PER_CHUNK = 1 << 16;

/** The columns before the values. */
const [LEVEL, INSTANCE, DROPPED, KEY, IS_OUTSIDE] = [0, 1, 2, 3, 4];
const VALUES = 5;
const NONE = -1;

/** Keeps states as rows of numbers. They lose `before` and `excluded`, which only a spec with effects needs. */
export class StateRows implements StateList<State> {
  length = 0;
  readonly #width: number;
  readonly #chunks: Int32Array[] = [];

  constructor(variables: number) {
    this.#width = VALUES + variables;
  }

  push({ values, level, instance = NONE, identity }: State): void {
    const start = (this.length % ROWS_PER_CHUNK) * this.#width;
    if (start === 0) this.#chunks.push(new Int32Array(ROWS_PER_CHUNK * this.#width));
    const chunk = this.#chunks.at(-1) as Int32Array;
    chunk[start + LEVEL] = level;
    chunk[start + INSTANCE] = instance;
    chunk[start + DROPPED] = identity?.dropped ?? NONE;
    chunk[start + KEY] = identity?.key ?? UNSET;
    chunk[start + IS_OUTSIDE] = identity?.isOutside ? 1 : 0;
    chunk.set(values, start + VALUES);
    this.length += 1;
  }

  isAt(index: number, { values, identity }: State): boolean {
    const chunk = this.#chunks[Math.floor(index / ROWS_PER_CHUNK)] as Int32Array;
    const start = (index % ROWS_PER_CHUNK) * this.#width;
    if (identity !== undefined && identity.key !== UNSET)
      return chunk[start + KEY] === identity.key && chunk[start + IS_OUTSIDE] === Number(identity.isOutside);
    for (let at = 0; at < values.length; at++) if (chunk[start + VALUES + at] !== values[at]) return false;
    return chunk[start + DROPPED] === (identity?.dropped ?? NONE);
  }

  at(index: number): State | undefined {
    const chunk = this.#chunks[Math.floor(index / ROWS_PER_CHUNK)];
    if (chunk === undefined || index >= this.length) return undefined;
    const start = (index % ROWS_PER_CHUNK) * this.#width;
    const instance = chunk[start + INSTANCE];
    const dropped = chunk[start + DROPPED] as number;
    const key = chunk[start + KEY] as number;
    return {
      values: chunk.subarray(start + VALUES, start + this.#width),
      level: chunk[start + LEVEL] as number,
      instance: instance === NONE ? undefined : instance,
      identity: dropped === NONE ? undefined : { dropped, key, isOutside: chunk[start + IS_OUTSIDE] === 1 },
    };
  }
}
