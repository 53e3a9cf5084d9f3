import { beforeAll, vi } from "vitest";
import * as memoryMap from "../../src/search/packed/worker/memory-map.js";

/*
 * A batch of the default size reserves more than 64 MiB. V8 answers each such reservation with a full garbage
 * collection, which takes longer than a small check. So a search gets a smaller batch, unless its test chooses a size.
 * The default is tested by test/steps/random/engines.slow.test.ts and by all that runs the built package.
 */

const SMALL = { wave: 1 << 13, records: 1 << 16 };

beforeAll(() => {
  const { planOf } = memoryMap;
  const spy = vi.spyOn(memoryMap, "planOf");
  spy.mockImplementation((options) => planOf({ ...options, sizes: options.sizes ?? SMALL }));
  return () => spy.mockRestore();
});
