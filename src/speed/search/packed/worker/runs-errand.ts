import type { OpenFile } from "../../storage/disk.js";
import { RunFile, type SharedRuns } from "../../visited/run-file.js";
import type { Shard } from "../../visited/shard.js";

/** Bits for what is to be done with a shard: see `RunFile.mark` and `RunFile.spill`. */
export const task = { mark: 1, spill: 2 } as const;

/** The work on the runs of the visited set. Each shard is a part. */
export interface RunsErrand {
  readonly kind: "runs";
  readonly runs: readonly SharedRuns[];
  /** The `task` bits of each shard. */
  readonly tasks: Uint8Array;
}

export function prepareRuns({ runs, tasks }: RunsErrand, shardAt: (index: number) => Shard, open: OpenFile) {
  return (index: number): void => {
    const shared = runs[index];
    const bits = tasks[index] ?? 0;
    if (shared === undefined || bits === 0) return;
    const file = new RunFile(shardAt(index), shared, open);
    if (bits & task.mark) file.mark();
    if (bits & task.spill) file.spill();
  };
}
