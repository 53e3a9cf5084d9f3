import { afterAll, beforeAll } from "vitest";
import { setDefaultSizes } from "../../src/speed/search/packed/worker/memory-map.js";

/**
 * For a file with hundreds of searches. A batch of the default size reserves more than 64 MiB. V8 answers each such
 * reservation with a full garbage collection, which takes longer than a small check.
 */
export function useSmallBatches(): void {
  beforeAll(() => setDefaultSizes({ wave: 1 << 11, records: 1 << 14 }));
  afterAll(() => setDefaultSizes(undefined));
}
