import { expect, test } from "vitest";
import { visitedStates } from "../../../src/features/cluster/visited-states.js";
import { FlatIndex } from "../../../src/speed/search/archive/flat-index.js";
import { Words } from "../../../src/speed/search/runtime/word-list.js";
import { CachedRows } from "../../../src/speed/search/storage/cached-rows.js";
import { Checksum } from "../../../src/speed/search/storage/checksum.js";
import { Predecessors } from "../../../src/speed/search/storage/predecessors.js";
import { CHUNK, Chunks, Rows } from "../../../src/speed/search/storage/row-file.js";
import { Runs } from "../../../src/speed/search/visited/disk-runs.js";
import { probed, shardOf, stateOf } from "../../support/shard.js";
import { Shelf } from "../../support/shelf.js";
import { range } from "./search-oracle.js";
import { expectSame } from "./search-runs.js";

/* The structures that store states return what was put in, on both sides of each of their boundaries. */

const around = (...limits: readonly number[]) => limits.flatMap((limit) => [limit - 1, limit, limit + 1]);
const chunks = new Chunks();
const rowsOf = (width: number) => new Rows(width, { chunks, name: "rows" });
/** Their period is a prime. */
const BYTES = Buffer.alloc(3 * CHUNK, Uint8Array.from(range(251)));

test.each([0n, 2n ** 63n, 2n ** 64n - 2n ** 50n])("a shard grows while its states crowd at the hash %s", (first) => {
  const hashOf = (at: number): bigint => (at % 4 === 0 ? first + (BigInt(at) << 40n) : BigInt(at) << 54n);
  const states = range(900).map((at) => [stateOf(hashOf(at))]);
  const shard = shardOf();
  for (const end of [300, 600, 900]) expectSame(probed(shard, states.slice(0, end)), range(end).slice(-300));
  expect(probed(shard, states)).toEqual([]);
});

test("a state on disk is found at each end of a block, and of a byte of the notes", () => {
  const stateAt = (at: number) => [stateOf((BigInt(3 * at) << 48n) + 1n)];
  for (const stored of [[1], [2, 3], [5, 8, 13], [21_845]]) {
    const shard = shardOf();
    const runs = new Runs(shard, new Shelf(), "runs");
    probed(shard, stored.map(stateAt));
    runs.mark();
    runs.spill();
    for (const at of [...range(15), 21_844, 21_845]) {
      const state = stateAt(at);
      const isOnDisk = runs.has(new Uint8Array(BigUint64Array.from(state).buffer));
      probed(shard, [state]);
      const record = shard.batch(0).slice(0, 16);
      shard.note(1);
      runs.mark();
      shard.batch(0).set(record);
      expectSame([isOnDisk, shard.unmarked(1) === 0], [stored.includes(at), stored.includes(at)], `${at} of ${stored}`);
    }
  }
});

test.each([63, 64, 65])("a partition finds flat states of %i words on each of its pages", (size) => {
  const visited = visitedStates({ width: 0, isKeyed: false }, 2 ** 30, undefined);
  for (const count of [700, 1400, 2100]) {
    const [records, fresh] = [new Words(), new Words()];
    for (const state of range(count)) {
      records.reserve(size + 2).set([size, state], records.length);
      records.length += size + 2;
    }
    expect([visited.add(records, count, fresh), fresh.length]).toEqual([true, 700 * (size + 2)]);
  }
});

test("a predecessor and a branch keep each of their bytes", () => {
  const numbers = around(1, 255, 2 ** 16, 2 ** 24, 2 ** 31);
  const arrivals = numbers.flatMap((from) => numbers.map((branch) => ({ from, branch })));
  const predecessors = new Predecessors(chunks);
  for (const { from, branch } of arrivals) predecessors.push(from, branch);
  expectSame(
    arrivals.map((_, state) => predecessors.arrival(state)),
    arrivals,
  );
});

test.each([5, 8])("rows of %i bytes are spilled, dropped and saved around the end of a chunk", (width) => {
  for (const first of around(Math.floor(CHUNK / width))) {
    const [rows, copy] = [rowsOf(width), rowsOf(width)];
    const bytes = BYTES.subarray(0, (2 * first + 9) * width);
    rows.append(bytes.subarray(0, 2 * first * width));
    expect(rows.spill(new Shelf())).toBeGreaterThan(0);
    rows.append(bytes.subarray(2 * first * width));
    rows.dropBefore(first);
    let saved = Buffer.concat(Array.from(rows.save(), (piece) => piece.slice()));
    copy.load(rows.first, rows.length, (into) => {
      saved = saved.subarray(saved.copy(into));
    });
    for (const list of [rows, copy]) {
      const read = Buffer.alloc(bytes.length - first * width);
      list.read(first, read);
      expect(read.equals(bytes.subarray(first * width))).toBe(true);
      list.clear();
    }
  }
});

test("two cached pages serve a list that grows", () => {
  const rows = rowsOf(1);
  const cache = new CachedRows(rows, 8192);
  const ends = around(4, 4096, 8192, 12_288);
  const read = new Uint8Array(3);
  for (const length of ends) {
    rows.append(BYTES.subarray(rows.length, length));
    for (const end of [length, ...ends.filter((each) => each <= length)]) {
      cache.read(end - 3, 3, read);
      expectSame([...read], [...BYTES.subarray(end - 3, end)], `${end} of ${length}`);
    }
  }
});

test.each([-1, 0])("an index of forms with the hash mask %i compares each byte of a key", (hashMask) => {
  const keys = range(64).map((bits) => Uint8Array.from(range(6), (at) => 255 * ((bits >> at) & 1)));
  const queue = { starts: rowsOf(8), forms: rowsOf(1) };
  for (const key of keys.slice(0, -1)) {
    queue.starts.append(new Uint8Array(Float64Array.of(queue.forms.length).buffer));
    queue.forms.append(Uint8Array.of(...key, queue.starts.length));
  }
  const skipKey = (reader: { at: number }): void => {
    reader.at += 6;
  };
  const disk = new Shelf();
  const index = new FlatIndex(queue, { disk, bytes: 1024, hashMask, skipKey });
  const wanted = range(128).map((at) => (5 * at) % 64);
  const found = wanted.map((at) => index.find(Uint8Array.of(7, ...(keys[at] ?? [])), 1, 6) ?? "missing");
  expectSame(
    found,
    wanted.map((at) => (at < 63 ? at : "missing")),
  );
  expect(disk.written).toBeGreaterThan(0);
});

test("a checksum depends on each byte, and not on the pieces", () => {
  const bytes = BYTES.subarray(0, 2 ** 14 + 2);
  const sumOf = (all: Uint8Array, cut: number) =>
    `${new Checksum().add(all.subarray(0, cut)).add(all.subarray(cut)).end()}`;
  for (const at of around(1, 2 ** 14)) {
    expect(sumOf(bytes, at)).toBe(sumOf(bytes, 0));
    expect(sumOf(bytes.with(at, 255), 0)).not.toBe(sumOf(bytes, 0));
  }
});
