import { afterAll, beforeAll } from "vitest";
import { setDefaultSizes } from "../../src/search/packed/worker/memory-map.js";
import { Chunks } from "../../src/search/storage/row-file.js";

/*
 * A batch of the default size reserves more than 64 MiB. V8 answers each such reservation with a full garbage
 * collection, which takes longer than a small check. So a search gets a smaller batch, unless its test chooses a size.
 * The default is tested by test/steps/random/engines.slow.test.ts and by all that runs the built package.
 */

beforeAll(() => setDefaultSizes({ wave: 1 << 11, records: 1 << 14 }));

// The chunks of ten small searches also add up to 64 MiB, but V8 does not count shared memory. The tests of
// thresholds and of workers keep the usual chunks.
const { take } = Chunks.prototype;

Chunks.prototype.take = function () {
  this.isShared = true;
  return take.call(this);
};

afterAll(() => {
  Chunks.prototype.take = take;
});
