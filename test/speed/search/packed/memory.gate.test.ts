import { describe, expect, it } from "vitest";
import { programOf } from "../../../../src/core/interpreter/semantics/program.js";
import type { CompiledModel } from "../../../../src/speed/abi/abi.js";
import { compileModel } from "../../../../src/speed/compiler/compile.js";
import type { PackedOptions } from "../../../../src/speed/search/packed/options.js";
import { PackedSearch } from "../../../../src/speed/search/packed/search.js";
import { type Disk, DiskError, type DiskFile } from "../../../../src/speed/search/storage/disk.js";
import { counters, indifferent, SHORT, searched } from "../../../support/packed.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

useSmallBatches();

/** Files in memory. `room`: the most bytes that can be written. */
class Shelf implements Disk {
  written = 0;
  files = 0;

  constructor(private readonly room = Number.POSITIVE_INFINITY) {}

  create(): DiskFile {
    let bytes = new Uint8Array(0);
    this.files += 1;
    return {
      write: (at, piece) => {
        if (this.written + piece.length > this.room) throw new DiskError("ENOSPC");
        this.written += piece.length;
        if (at + piece.length > bytes.length) {
          const larger = new Uint8Array(2 * (at + piece.length));
          larger.set(bytes);
          bytes = larger;
        }
        bytes.set(piece, at);
      },
      read: (at, into) => into.set(bytes.subarray(at, at + into.length)),
      remove: () => {
        this.files -= 1;
      },
    };
  }
}

const MiB = 2 ** 20;

describe("a search with little memory", () => {
  it("has its queues on disk, and finds the same", () => {
    const model = counters(6, 5);
    const whole = searched(model);
    const disk = new Shelf();
    const search = searched(model, { memory: 16 * MiB, disk });
    expect([search.counters.end, search.counters.states, search.counters.steps, search.counters.depth]).toEqual([
      "exhausted",
      1_000_000,
      6_000_000,
      55,
    ]);
    expect(search.spilled).toBe(disk.written);
    expect(search.spilled).toBeGreaterThan(2 * MiB);
    expect(search.used).toBeLessThan(16 * MiB);
    for (const number of [0, 17, 300_000, 999_999]) expect(search.path(number)).toEqual(whole.path(number));
  });

  it("ends when the disk is full, with what it knows", () => {
    const search = searched(counters(6, 5), { memory: 16 * MiB, disk: new Shelf(2 * MiB) });
    expect([search.counters.end, search.counters.failure]).toEqual(["disk", "ENOSPC"]);
    expect(search.counters.states).toBeGreaterThan(100_000);
    expect(search.counters.unexplored).toBeGreaterThan(0);
    expect(search.path(50_000).length).toBeGreaterThan(1);
  });

  it("ends when memory is full and there is no disk", () => {
    const search = searched(counters(6, 5), { memory: 10 * MiB });
    expect(search.counters.end).toBe("memory");
    expect(search.used).toBeLessThan(10.5 * MiB);
    expect(search.counters.states).toBeGreaterThan(100_000);
  });
});

function handedOver(search: PackedSearch, model: CompiledModel, options: PackedOptions, code?: string): PackedSearch {
  const saved = search.save();
  if (saved === undefined) throw new Error("it has come to its end");
  const bytes = Buffer.concat(Array.from(saved.pieces(), (piece) => piece.slice()));
  let at = 0;
  const take = (into: Uint8Array): void => {
    expect(at + into.length).toBeLessThanOrEqual(bytes.length);
    into.set(bytes.subarray(at, at + into.length));
    at += into.length;
  };
  const damaged = (what: string): Error => new Error(what);
  const other = new PackedSearch(model, indifferent, {
    ...options,
    from: { head: { search: { ...saved.search, code: code ?? saved.search.code } }, take, damaged },
  });
  expect(at).toBe(bytes.length);
  return other;
}

describe("a search that is handed over", () => {
  const model = counters(5, 5);

  it.each([
    ["from memory to memory", false, false],
    ["from disk to disk", true, true],
    ["from memory to disk and back", false, true],
  ])("%s again and again comes to the same end", (_, first, second) => {
    const whole = searched(model);
    let batches = 0;
    const spillNow = (): boolean => batches++ % 5 === 0;
    const options = (onDisk: boolean): PackedOptions =>
      onDisk ? { sizes: SHORT, disk: new Shelf(), spillNow } : { sizes: SHORT };
    let search = new PackedSearch(model, indifferent, options(first));
    for (let turn = 0; turn < 8; turn++) {
      expect(search.advance(6)).toBe(true);
      search = handedOver(search, model, options(turn % 2 === 0 ? second : first));
    }
    while (search.advance(1000));
    expect([search.counters.end, search.counters.states, search.counters.steps, search.counters.depth]).toEqual([
      "exhausted",
      100_000,
      500_000,
      46,
    ]);
    for (const number of [0, 1, 777, 50_000, 99_999]) expect(search.path(number)).toEqual(whole.path(number));
    expect([search.taken[0], search.changed[0]]).toEqual([1, 1]);
  });

  it("to other code with less memory has its states on disk", () => {
    const spec = modelOf(
      `spec T
       var c: 1..6 -> 0..9 = [i in 1..6: 0]
       action Add(i in 1..6) { c[i] := (c[i] + 1) mod 10 }
       action Reset { c := [i in 1..6: 0] }`,
    );
    const compiled = compileModel(programOf(spec), []);
    const search = new PackedSearch(compiled, indifferent, { shards: 2 });
    while (search.found < 950_000) search.advance(1);
    const other = handedOver(search, compiled, { memory: 9 * MiB, disk: new Shelf() }, "other");
    expect(other.isRebuilt).toBe(true);
    expect(other.spilled).toBeGreaterThan(8 * 950_000);
    while (other.advance(1000));
    expect(other.counters).toMatchObject({ end: "exhausted", states: 1_000_000, steps: 7_000_000 });
  });

  it.each([31, 32, 33, 34, 35])("goes on after it was stopped past memory in batch %i", (last) => {
    let batches = 0;
    const spillNow = (): boolean => batches++ === 25;
    const search = searched(model, { sizes: SHORT, disk: new Shelf(), spillNow, stop: () => batches >= last });
    expect([search.counters.end, search.spilled > 0]).toEqual(["stopped", true]);
    const other = handedOver(search, model, {});
    expect([other.counters.states, other.counters.steps, other.counters.unexplored]).toEqual([
      search.counters.states,
      search.counters.steps,
      search.counters.unexplored,
    ]);
    while (other.advance(1000));
    expect([other.counters.end, other.counters.states, other.counters.steps, other.counters.depth]).toEqual([
      "exhausted",
      100_000,
      500_000,
      46,
    ]);
  });

  it("has nothing left to expand at its end", () => {
    const search = searched(counters(2, 5));
    expect([search.counters.end, search.save()?.search.next]).toEqual(["exhausted", search.counters.states]);
  });

  it("is refused when it is of another model", () => {
    const search = new PackedSearch(model, indifferent, {});
    search.advance(6);
    expect(() => handedOver(search, counters(13, 5), {})).toThrow("stored in another form");
  });
});
