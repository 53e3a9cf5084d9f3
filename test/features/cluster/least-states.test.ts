import { expect, test } from "vitest";
import { LeastStates } from "../../../src/features/cluster/least-states.js";
import { PartitionFull } from "../../../src/features/cluster/visited-states.js";
import { Words } from "../../../src/speed/search/runtime/word-list.js";
import { hashAt } from "../../../src/speed/search/words.js";
import { seeded } from "../../support/mutations.js";
import { Shelf } from "../../support/shelf.js";

/** The origin repeats the hidden word, to show that it stays with its state. */
function add(least: LeastStates, key: readonly number[], hidden: number): void {
  least.add({ origin: [0, 1, hidden], words: Int32Array.of(key.length + 3, key.length + 1, ...key, hidden) });
}

const varied = Array.from({ length: 300 }, (_, at) => Array<number>(1 + (at % 40)).fill(at));
/** The second word cancels the hash so far. The factor is the inverse of the last one in `hashAt`. */
const colliding = Array.from({ length: 20 }, (_, at) => [
  at,
  Math.imul(hashAt(Int32Array.of(3, at), 0, 2), 0xa5cb_9243),
]);

test.each([
  ["in memory", varied, 1 << 20, false],
  ["in buckets", varied, 1 << 13, true],
  ["in buckets of buckets", varied, 0, true],
  ["if all hashes are equal", colliding, 0, true],
])("keeps the least state of each key %s", (_, keys, bytes, isSpilled) => {
  const [random, disk, expected] = [seeded(1), new Shelf(), new Map<string, number>()];
  const least = new LeastStates(new Words(), bytes, disk);
  for (let count = 0; count < 2000; count++) {
    const [key = [], hidden] = [keys[random(keys.length)], random(1000)];
    add(least, key, hidden);
    expected.set(key.join(), Math.min(hidden, expected.get(key.join()) ?? hidden));
  }
  const found = Array.from(least.drain(), ({ origin, words }) => `${words.subarray(2)} from ${origin}`);
  expect(found.sort()).toEqual([...expected].map(([key, hidden]) => `${key},${hidden} from 0,1,${hidden}`).sort());
  expect([least.dropped, disk.written > 0, disk.files.size]).toEqual([2000 - expected.size, isSpilled, 0]);
  expect(new Set(colliding.map((key) => hashAt(Int32Array.of(3, ...key), 0, 3))).size).toBe(1);
});

test("without a disk, it is full of keys, but never of replaced states", () => {
  const buffer = new Words();
  const least = new LeastStates(buffer, 1 << 12, undefined);
  for (let hidden = 5000; hidden > 0; hidden--) add(least, [hidden % 10], hidden);
  expect(buffer.array.byteLength).toBeLessThan(1 << 13);
  expect(() => varied.map((key) => add(least, key, 0))).toThrow(PartitionFull);
});
