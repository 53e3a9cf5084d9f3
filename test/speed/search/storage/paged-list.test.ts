import { expect, test } from "vitest";
import { type Disk, DiskError } from "../../../../src/speed/search/storage/disk.js";
import { PAGE_BYTES, PagePool } from "../../../../src/speed/search/storage/page-pool.js";
import { Arena, Bytes, Numbers } from "../../../../src/speed/search/storage/paged-list.js";
import { Random } from "../../../../src/speed/search/walk/random-walk.js";
import { Shelf } from "../../../support/shelf.js";

/** Its memory is not zero, like that of a visited set. */
function poolOf(frames: number, disk: Disk | undefined): PagePool {
  const take = (held: number) => (held < frames * PAGE_BYTES ? new Uint8Array(PAGE_BYTES).fill(99) : undefined);
  return new PagePool({ disk, take, give: () => {} });
}

test.each([1, 7, 100])("lists in %i frames behave like arrays", (frames) => {
  const pool = poolOf(frames, new Shelf());
  const random = new Random(frames);
  const length = 40_000;
  for (const initial of [0, 7]) {
    const arena = new Arena(pool);
    const pairs = [
      [new Numbers(arena, length, initial), new Uint32Array(length).fill(initial)],
      [new Bytes(arena, length, initial), new Uint8Array(length).fill(initial)],
    ] as const;
    for (let turn = 0; turn < 500; turn++) {
      for (const [list, array] of pairs) {
        const [to, from, item] = [random.below(length), random.below(length), 2 ** 32 - random.below(1000)];
        list.set(to, list.at(from) ^ item);
        array[to] = (array[from] ?? 0) ^ item;
        if (turn % 100 !== 0) continue;
        const piece = new Uint32Array(length - Math.max(to, from));
        list.read(from, piece);
        pool.spill();
        list.write(to, piece);
        array.copyWithin(to, from, from + piece.length);
      }
    }
    for (const [list, array] of pairs) expect([...list].join()).toBe(array.join());
    expect(pool.bytes).toBeLessThanOrEqual(frames * PAGE_BYTES);
    arena.release();
  }
});

test("without a disk, only released pages make room", () => {
  const pool = poolOf(1, undefined);
  const arena = new Arena(pool);
  const list = Numbers.from([1], new Arena(arena));
  expect(() => Numbers.from([2], new Arena(pool))).toThrow(RangeError);
  arena.release();
  expect([...Numbers.from([2], new Arena(pool))]).toEqual([2]);
  expect(() => list.at(0)).toThrow("released");
});

test("a page that cannot be written stays in memory", () => {
  const create = (): never => {
    throw new DiskError("ENOSPC");
  };
  const list = Numbers.from([5], new Arena(poolOf(1, { create, written: 0 })));
  expect(() => list.set(PAGE_BYTES, 1)).toThrow(DiskError);
  expect(list.at(0)).toBe(5);
});
