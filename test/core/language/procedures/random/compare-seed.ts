import { compare, type Sample } from "./compare.js";

export function compareSeed(seed: number, sample: Sample, isThorough: boolean): ReturnType<typeof compare> {
  return compare(sample, isThorough).catch((cause) => {
    throw new Error(`seed ${seed}\n${sample.text}`, { cause });
  });
}
