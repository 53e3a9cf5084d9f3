import type { Checkpoint, Snapshot } from "../../src/speed/search/packed/checkpoint.js";

export interface Saved {
  readonly head: Snapshot["head"];
  readonly bytes: Uint8Array;
}

export function restored({ head, bytes }: Saved): Checkpoint {
  let at = 0;
  return {
    head,
    seconds: 0,
    take: (into) => {
      if (at + into.length > bytes.length) throw new Error("damaged: it ends too early");
      into.set(bytes.subarray(at, at + into.length));
      at += into.length;
    },
    end: () => {
      if (at < bytes.length) throw new Error("damaged: it goes on after its end");
    },
    damaged: (what) => new Error(`damaged: ${what}`),
    foreign: (what) => new Error(`foreign: ${what}`),
  };
}
