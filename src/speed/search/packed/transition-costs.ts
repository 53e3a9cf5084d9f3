import { COST_ROW_BYTES, costColumns } from "../../abi/abi.js";

/** The cost of one transition, summed over all workers. */
export interface Cost {
  /** See `costColumns` in speed/abi/abi.ts. */
  readonly tried: number;
  readonly taken: number;
  /** Milliseconds for all its branches, estimated from those that were timed. Undefined if none was. */
  readonly time: number | undefined;
}

/** Reads the measurements of compiled code. `rows` holds the address of each worker's rows. */
export function costsOf(memory: ArrayBufferLike, rows: readonly number[], transitions: number): readonly Cost[] {
  const counted = new Float64Array(memory);
  const sum = (transition: number, what: keyof typeof costColumns): number =>
    rows.reduce((total, row) => total + (counted[(row + transition * COST_ROW_BYTES + costColumns[what]) / 8] ?? 0), 0);
  const states = { expanded: sum(transitions, "tried"), timed: sum(transitions, "timed") };
  const clock = Math.min(
    ...rows.map((row) => counted[(row + transitions * COST_ROW_BYTES + costColumns.time) / 8] ?? 0),
  );
  return Array.from({ length: transitions }, (_, transition) => {
    const timed = sum(transition, "timed");
    const time = timed === 0 ? 0 : Math.max(0, sum(transition, "time") - timed * clock);
    return {
      tried: sum(transition, "tried"),
      taken: sum(transition, "taken"),
      time: timed === 0 ? undefined : (time * states.expanded) / states.timed,
    };
  });
}
