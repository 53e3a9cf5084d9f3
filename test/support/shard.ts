import { Shard, type ShardPlan } from "../../src/speed/search/visited/shard.js";

/* States for the visited set, and the visited set itself as plainly as can be: a Set of texts. */

/** The 64-bit words of a state. */
export type State = readonly bigint[];

/** A shard with a memory of its own. */
export function shardOf(plan: Partial<ShardPlan> = {}): Shard {
  const whole = { words64: 1, maxBytes: 2 ** 32, isShared: false, ...plan };
  return new Shard(whole, Shard.memory(whole));
}

/** Puts states into the batch area as records. */
export function putBatch(shard: Shard, states: readonly State[]): void {
  if (!shard.reserve(states.length)) throw new Error("no memory for the batch");
  const words64 = BigUint64Array.from(states.flatMap((state, at) => [...state, BigInt(at)]));
  shard.batch(0).set(new Uint8Array(words64.buffer));
}

/** Looks up states: the numbers of those that are new, or undefined when there is no memory for them. */
export function probed(shard: Shard, states: readonly State[]): readonly number[] | undefined {
  putBatch(shard, states);
  const count = shard.probe(states.length);
  return count < 0 ? undefined : moved(shard, states, count);
}

/** Which of these states, put there by `putBatch`, stand at the start of the batch area now; the records must be whole. */
export function moved(shard: Shard, states: readonly State[], count: number): readonly number[] {
  const words64 = states[0]?.length ?? 0;
  const records = shard.batch(0).slice(0, count * (8 * words64 + 8));
  const all = new BigUint64Array(records.buffer);
  return Array.from({ length: count }, (_, at) => {
    const record = all.subarray(at * (words64 + 1), (at + 1) * (words64 + 1));
    const number = Number(record[words64] ?? -1n);
    if (states[number]?.join() !== record.subarray(0, words64).join()) throw new Error("a record was torn apart");
    return number;
  });
}

/** The same as `probed`, of a set of texts. */
export class Plain {
  readonly known = new Set<string>();

  probed(states: readonly State[]): readonly number[] {
    return states.flatMap((state, at) => {
      const text = state.join();
      if (this.known.has(text)) return [];
      this.known.add(text);
      return [at];
    });
  }
}

/** The states that a shard saves, sorted. */
export function saved(shard: Shard, words64: number): readonly string[] {
  const states: string[] = [];
  for (const piece of shard.save()) {
    const numbers = new BigUint64Array(piece.slice().buffer);
    for (let at = 0; at < numbers.length; at += words64) states.push(numbers.subarray(at, at + words64).join());
  }
  return states.sort();
}

/** The state of one lane that has a hash: undoes, step by step, what hash.ts does. */
export function stateOf(hash: bigint): bigint {
  const wrap = (number: bigint): bigint => BigInt.asUintN(64, number);
  const halved = (number: bigint): bigint => number ^ (number >> 32n);
  const mixed = wrap(halved(hash) * inverse(0xd6e8feb86659fd93n));
  const folded = wrap(halved(mixed) * inverse(0x9e3779b97f4a7c15n));
  return folded ^ (folded >> 29n) ^ (folded >> 58n);
}

/** Of an odd number, modulo 2^64 (Newton). */
function inverse(number: bigint): bigint {
  let found = number;
  for (let pass = 0; pass < 6; pass++) found = BigInt.asUintN(64, found * (2n - number * found));
  return found;
}
