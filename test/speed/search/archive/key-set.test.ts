import { expect, test } from "vitest";
import { KeyIndex } from "../../../../src/speed/search/archive/key-index.js";
import { KeySet } from "../../../../src/speed/search/archive/key-set.js";
import { seeded } from "../../../support/mutations.js";
import { Shelf } from "../../../support/shelf.js";

/** Many are equal, and many differ only in trailing zeros. The bytes after a key are arbitrary. */
function randomKey(random: (below: number) => number) {
  const length = random(100) === 0 ? 900 : random(14);
  const bytes = Uint8Array.from({ length: 4 * Math.ceil(length / 4) }, () => 255 * random(2));
  return { words: new Int32Array(bytes.buffer), length, text: bytes.subarray(0, length).join() };
}

function takerOf(set: KeySet): (into: Uint8Array) => void {
  let bytes = Buffer.concat(Array.from(set.save(), (piece) => piece.slice()));
  return (into) => {
    into.set(bytes.subarray(0, into.length));
    bytes = bytes.subarray(into.length);
  };
}

test.each([
  ["ample memory", 1 << 20, -1, 4000],
  ["little memory", 2000, -1, 20_000],
  ["next to no memory", 1, -1, 300],
  ["four hashes", 1 << 14, 0xc000_0000, 800],
  ["one hash", 4000, 0, 800],
])("a set of keys is exact with %s, also after it is saved", (_, bytes, hashMask, count) => {
  const random = seeded(count);
  const expected = new Set<string>();
  let set = new KeySet(new Shelf(), bytes, hashMask);
  const wrong: string[] = [];
  for (let at = 0; at < count; at++) {
    const key = randomKey(random);
    if (set.add(key) === expected.has(key.text)) wrong.push(key.text);
    expected.add(key.text);
    if (at !== count / 2) continue;
    const saved = set;
    set = new KeySet(new Shelf(), bytes, hashMask);
    expect(set.load(saved.words, takerOf(saved))).toBe(true);
  }
  expect(wrong).toEqual([]);
  expect(expected.size).toBeGreaterThan(count / 8);
});

test("a set refuses saved bytes that end inside a key", () => {
  const saved = new KeySet(new Shelf(), 1000);
  saved.add({ words: Int32Array.of(1, 2), length: 8 });
  expect(new KeySet(new Shelf(), 1000).load(saved.words - 1, takerOf(saved))).toBe(false);
});

test("an index finds positions beyond 32 bits, and keeps few files", () => {
  const disk = new Shelf();
  let wanted = 0;
  const index = new KeyIndex(disk, 1 << 13, (position) => position === wanted * 400_000_009);
  const hash = (number: number): number => Math.imul(number >> 1, 0x9e37_79b1);
  for (let at = 0; at < 40_000; at++) index.add(hash(at), 7, at * 400_000_009);
  while (index.has(hash(wanted), 7)) wanted++;
  expect(wanted).toBe(40_000);
  expect(disk.files.size).toBeLessThan(10);
});
