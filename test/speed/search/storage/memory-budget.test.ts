import { describe, expect, it } from "vitest";
import type { Disk } from "../../../../src/speed/search/storage/disk.js";
import { MemoryBudget } from "../../../../src/speed/search/storage/memory-budget.js";
import { CHUNK, Rows } from "../../../../src/speed/search/storage/row-file.js";
import { useCountingClock } from "../../../support/clock.js";

class Counter implements Disk {
  written = 0;
  create() {
    return {
      write: (_at: number, bytes: Uint8Array): void => {
        this.written += bytes.length;
      },
      read: () => {},
      remove: () => {},
    };
  }
}

const MiB = 2 ** 20;

/** A search that holds some memory, in a process that uses 50 MiB besides. */
function search(memory: number, disk?: Disk) {
  const now = { held: 10 * MiB, heap: 50 * MiB, chunks: () => 0 };
  const resident = (): number => now.heap + now.held + now.chunks();
  const budget = new MemoryBudget({ memory, disk, resident }, () => now.held);
  now.chunks = () => budget.chunks.bytes;
  const rows = new Rows(CHUNK, { chunks: budget.chunks, name: "rows" });
  const grow = (chunks: number): void => {
    for (let count = 0; count < chunks; count++) rows.append(new Uint8Array(CHUNK));
  };
  return { now, budget, rows, grow };
}

describe("a budget", () => {
  it("is without bound by default", () => {
    const budget = new MemoryBudget({}, () => 2 ** 50);
    expect(budget.free).toBe(Number.POSITIVE_INFINITY);
    expect(budget.spillIfNeeded([])).toBe(true);
  });

  it("counts what the search holds at once", () => {
    const { now, budget, grow } = search(200 * MiB);
    expect(budget.free / MiB).toBeCloseTo(196 - 60);
    now.held += 30 * MiB;
    grow(20);
    expect(budget.free / MiB).toBeCloseTo(196 - 110);
  });

  it("counts what is reserved and not written to yet", () => {
    const now = { held: 0 };
    const budget = new MemoryBudget({ memory: 200 * MiB, resident: () => 60 * MiB }, () => now.held);
    now.held = 100 * MiB;
    expect(budget.free / MiB).toBeCloseTo(196 - 160);
  });

  it("is no more than what is available now, without what the search took since", () => {
    const now = { held: 0, available: 500 * MiB };
    const bounds = { memory: 200 * MiB, resident: () => 60 * MiB + now.held, available: () => now.available };
    expect(new MemoryBudget(bounds, () => now.held).free / MiB).toBeCloseTo(196 - 60);
    now.available = 40 * MiB;
    const budget = new MemoryBudget(bounds, () => now.held);
    expect(budget.free / MiB).toBeCloseTo(40);
    now.held = 30 * MiB;
    expect(budget.free / MiB).toBeCloseTo(10);
  });

  it("counts what is to come", () => {
    const budget = new MemoryBudget({ memory: 200 * MiB, resident: () => 60 * MiB }, () => 10 * MiB, 20 * MiB);
    expect(budget.free / MiB).toBeCloseTo(196 - 80);
  });

  it("sees the heap of the process grow", () => {
    useCountingClock(25);
    const { now, budget } = search(200 * MiB);
    now.heap += 40 * MiB;
    expect(budget.free / MiB).toBeCloseTo(196 - 100);
  });

  it("moves queues to disk when they take more than a quarter, and takes their memory again", () => {
    const disk = new Counter();
    const { budget, rows, grow } = search(200 * MiB, disk);
    grow(35);
    expect(budget.spillIfNeeded([rows])).toBe(true);
    expect(disk.written).toBe(0);
    grow(3);
    expect(budget.spillIfNeeded([rows])).toBe(true);
    expect(disk.written).toBe(10 * CHUNK);
    expect(budget.spilled).toBe(10 * CHUNK);
    grow(10);
    expect(budget.chunks.bytes).toBe(38 * CHUNK);
  });

  it("moves queues to disk when the visited set has taken the rest", () => {
    const disk = new Counter();
    const { now, budget, rows, grow } = search(200 * MiB, disk);
    grow(20);
    now.held += 120 * MiB;
    expect(budget.spillIfNeeded([rows])).toBe(true);
    expect(disk.written).toBe(5 * CHUNK);
    expect(budget.spillIfNeeded([rows])).toBe(true);
    expect(disk.written).toBe(5 * CHUNK);
    grow(5);
    expect(budget.chunks.bytes).toBe(20 * CHUNK);
    expect(budget.spillIfNeeded([rows])).toBe(true);
    expect(disk.written).toBe(10 * CHUNK);
  });

  it("ends a search that has no disk when memory is full", () => {
    const { now, budget, rows, grow } = search(200 * MiB);
    grow(100);
    expect(budget.spillIfNeeded([rows])).toBe(true);
    now.held += 40 * MiB;
    expect(budget.spillIfNeeded([rows])).toBe(false);
  });

  it("ends a search whose memory cannot be moved", () => {
    const { now, budget, rows } = search(200 * MiB, new Counter());
    now.held += 160 * MiB;
    expect(budget.spillIfNeeded([rows])).toBe(false);
  });
});

describe("garbage", () => {
  /** A process of 200 MiB at most, which frees its garbage only at the second collection. */
  function littered(disk: Disk | undefined, atStart = 0) {
    useCountingClock(25);
    const now = { held: 10 * MiB, heap: 50 * MiB, garbage: atStart, collections: 0 };
    const resident = (): number => now.heap + now.held + now.garbage;
    const collectGarbage = (): void => {
      if (++now.collections % 2 === 0) now.garbage = 0;
    };
    const budget = new MemoryBudget({ memory: 200 * MiB, disk, resident, collectGarbage }, () => now.held);
    return { now, budget };
  }

  it.each([
    ["without a disk", undefined, 136],
    ["with a disk", new Counter(), 160],
  ])("does not end a search %s", (_, disk, garbage) => {
    const { now, budget } = littered(disk);
    now.garbage = garbage * MiB;
    expect(budget.spillIfNeeded([])).toBe(true);
    now.held += 170 * MiB;
    expect(budget.spillIfNeeded([])).toBe(false);
  });

  it("does not end a search if it was there at the start", () => {
    const { now, budget } = littered(undefined, 40 * MiB);
    now.garbage = 0;
    now.held += 110 * MiB;
    expect(budget.spillIfNeeded([])).toBe(true);
  });

  it("leaves no trace of the start, although the buffers of the search are resident by now", () => {
    const now = { held: 0, other: 90 * MiB };
    const bounds = { memory: 200 * MiB, resident: () => now.other + now.held, collectGarbage: () => {} };
    const budget = new MemoryBudget(bounds, () => now.held, 20 * MiB);
    Object.assign(now, { held: 110 * MiB, other: (50 + 20) * MiB });
    expect(budget.spillIfNeeded([])).toBe(true);
    expect(budget.free / MiB).toBeCloseTo(196 - 180);
  });

  it("is collected for a full process only once", () => {
    const { now, budget } = littered(undefined);
    now.held += 136 * MiB;
    for (let call = 0; call < 10; call++) expect(budget.spillIfNeeded([])).toBe(false);
    expect(now.collections).toBe(2);
  });

  it("does not keep a state graph without a disk from its pages", () => {
    const { now, budget } = littered(undefined);
    now.garbage = 139 * MiB;
    expect(budget.graph.take(0)).toHaveLength(CHUNK);
  });

  it("does not decide whether a graph on disk gets its minimum", () => {
    const { now, budget } = littered(new Counter());
    now.heap += 139 * MiB;
    expect([0, 3, 4].map((held) => budget.graph.take(held * CHUNK)?.length)).toEqual([CHUNK, CHUNK, undefined]);
    expect(now.collections).toBe(0);
  });
});
