import { compare } from "./compare.js";
import type { Sample } from "./sample.js";

export function compareSeed(seed: number, sample: Sample, isThorough: boolean): Promise<void> {
  return compare(sample, isThorough).catch((cause) => {
    throw new Error(`seed ${seed}\n${sample.text}`, { cause });
  });
}
