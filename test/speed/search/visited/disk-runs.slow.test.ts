import { describe, expect, it } from "vitest";
import { createTableMemory } from "../../../../src/speed/search/runtime/instance.js";
import { Runs } from "../../../../src/speed/search/visited/disk-runs.js";
import { Shard } from "../../../../src/speed/search/visited/shard.js";
import { type Random, seeded } from "../../../support/mutations.js";
import { moved, Plain, probed, putBatch, type State, saved, shardOf, stateOf } from "../../../support/shard.js";
import { Shelf } from "../../../support/shelf.js";

/** A visited set that resolves its candidates on demand. */
class Delayed {
  readonly disk = new Shelf();
  readonly runs: Runs;
  #candidates: State[] = [];

  constructor(
    readonly shard: Shard,
    /** True if the hashes of candidates are noted, false if all blocks are read. */
    readonly noted: boolean,
  ) {
    this.runs = new Runs(shard, this.disk, "run");
  }

  /** Looks up states. Returns the new states among earlier candidates if memory ran out. */
  probe(states: readonly State[]): readonly State[] {
    let settled: readonly State[] = [];
    if (!this.shard.fits(states.length)) {
      settled = this.settle();
      this.runs.spill();
    }
    const fresh = probed(this.shard, states);
    if (fresh === undefined) throw new Error("it said that there is memory");
    this.#candidates.push(...fresh.flatMap((at) => states.slice(at, at + 1)));
    return settled;
  }

  settle(): readonly State[] {
    const candidates = this.#candidates;
    this.#candidates = [];
    if (this.noted) {
      putBatch(this.shard, candidates);
      this.shard.note(candidates.length);
    } else this.shard.noteAll();
    this.runs.mark();
    const fresh: State[] = [];
    for (let from = 0; from < candidates.length; from += 1000) {
      const some = candidates.slice(from, from + 1000);
      putBatch(this.shard, some);
      const count = this.shard.unmarked(some.length);
      fresh.push(...moved(this.shard, some, count).flatMap((at) => some.slice(at, at + 1)));
    }
    return fresh;
  }

  /** True if a run has the state. The shard must not have it. */
  has(state: State): boolean {
    return this.runs.has(new Uint8Array(BigUint64Array.from(state).buffer));
  }
}

function someStates(random: Random, words64: number, count: number, among: number): readonly State[] {
  return Array.from({ length: count }, () => {
    const number = random(among);
    return Array.from({ length: words64 }, (_, lane) => BigInt(number >> (2 * lane)));
  });
}

const SEED = Number(process.env.SEED ?? 20_261_122);
const MEMORY = 7 * 65536;

describe("a shard that has no memory for all states", () => {
  for (const words64 of [1, 2, 3]) {
    for (const noted of [true, false]) {
      it(`finds the new ones of ${words64} words, in order, ${noted ? "by notes" : "reading all"}`, () => {
        const random = seeded(SEED + 2 * words64 + Number(noted));
        const visited = new Delayed(shardOf({ words64, maxBytes: MEMORY }), noted);
        const plain = new Plain();
        for (let level = 0; level < 12; level++) {
          const found: State[] = [];
          const expected: State[] = [];
          for (let batch = 0; batch < 8; batch++) {
            const states = someStates(random, words64, random(1500), 80_000);
            found.push(...visited.probe(states));
            expected.push(...plain.probed(states).flatMap((at) => states.slice(at, at + 1)));
          }
          found.push(...visited.settle());
          expect(found, `seed ${SEED}, level ${level}`).toEqual(expected);
        }
        expect(visited.runs.length).toBeGreaterThan(words64 === 1 ? 0 : 1);
        expect(visited.shard.bytes).toBeLessThanOrEqual(MEMORY + 65536);
        visited.runs.spill();
        for (const state of someStates(random, words64, 300, 90_000)) {
          const known = plain.known.has(state.join());
          if (probed(visited.shard, [state])?.length === 1) expect(visited.has(state)).toBe(known);
          else expect(known).toBe(true);
          plain.known.add(state.join());
        }
      });
    }
  }

  it.each([1, 2, 3])("goes on after a spill if states of %i words fill all its addresses", (words64) => {
    for (let pages = 48; pages < 64; pages++) {
      const plan = { words64, maxBytes: pages * 65536, isShared: false };
      const visited = new Delayed(new Shard(plan, createTableMemory(1, pages, false)), true);
      let room = 1000;
      while (visited.shard.makeRoom(room)) room += 1000;
      const states = Array.from({ length: 200 }, (_, at) => Array.from({ length: words64 }, () => BigInt(at)));
      visited.probe(states.slice(0, 100));
      visited.settle();
      visited.runs.spill();
      visited.probe(states);
      expect(visited.settle()).toEqual(states.slice(100));
    }
  });

  it("has no state in two runs", () => {
    const random = seeded(3);
    const visited = new Delayed(shardOf({ maxBytes: MEMORY }), false);
    const plain = new Plain();
    for (let round = 0; round < 120; round++) {
      const states = someStates(random, 1, 1500, 100_000);
      visited.probe(states);
      plain.probed(states);
    }
    visited.settle();
    visited.runs.spill();
    expect(visited.runs.length).toBeGreaterThan(2);
    // The state of all zeros stays in the shard.
    expect(visited.shard.size).toBe(1);
    expect(visited.runs.size).toBe(plain.known.size - 1);
  });

  it("tells states on disk apart whose hashes begin in the same way", () => {
    for (const high of [0n, 0xffffffffn]) {
      const visited = new Delayed(shardOf(), true);
      const even = Array.from({ length: 3000 }, (_, at) => [stateOf((high << 32n) | BigInt(2 * at))]);
      const all = Array.from({ length: 6000 }, (_, at) => [stateOf((high << 32n) | BigInt(at))]);
      visited.probe(even);
      visited.settle();
      visited.runs.spill();
      visited.probe(all);
      expect(visited.settle()).toEqual(all.filter((_, at) => at % 2 === 1));
    }
  });

  it("saves what another one loads", () => {
    for (const words64 of [1, 3]) {
      const random = seeded(9);
      const visited = new Delayed(shardOf({ words64, maxBytes: MEMORY }), false);
      const plain = new Plain();
      for (let round = 0; round < 80; round++) {
        const states = someStates(random, words64, 1000, 80_000);
        visited.probe(states);
        plain.probed(states);
      }
      visited.settle();
      const count = visited.runs.size + visited.shard.size;
      const bytes = Buffer.concat(Array.from(visited.runs.save(), (piece) => piece.slice()));
      expect(bytes.length).toBe(count * 8 * words64);
      const other = new Delayed(shardOf({ words64, maxBytes: MEMORY }), false);
      let at = 0;
      other.runs.load(count, (into) => {
        into.set(bytes.subarray(at, at + into.length));
        at += into.length;
      });
      expect(other.runs.length).toBeGreaterThan(0);
      const states = someStates(random, words64, 2000, 90_000);
      other.probe(states);
      expect(other.settle()).toEqual(plain.probed(states).flatMap((index) => states.slice(index, index + 1)));
      expect(saved(other.shard, words64).length).toBe(other.shard.size);
    }
  });
});
