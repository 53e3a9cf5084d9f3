import type { Code, Local } from "../../wasm/function-builder.js";

const MULTIPLIERS = [
  0x9e3779b97f4a7c15n,
  0xd6e8feb86659fd93n,
  0xbf58476d1ce4e5b9n,
  0x94d049bb133111ebn,
  0xa0761d6478bd642fn,
  0xe7037ed1a0b428dbn,
  0x8ebc6af09c88c6e3n,
  0x589965cc75374cc3n,
];

const LAST_MULTIPLIER = 0xd6e8feb86659fd93n;

/**
 * Emits the 64-bit hash of the state at an address. Each 64-bit word is folded and multiplied by its own odd number,
 * and the products are added: that is the mix. The mix is folded and multiplied again, so that every bit of the state
 * reaches the highest bits. For one word, the hash is a bijection. Its high 32 bits determine the home bucket in a
 * shard of the visited set.
 */
export function hash(code: Code, state: Local, words64: number): void {
  fold(highHashOf(code, state, words64));
}

/** Emits a 64-bit number with the same high half as the hash. */
export function highHashOf(code: Code, state: Local, words64: number): Code {
  mixOf(code, inMemory(code, state), words64);
  return fold(code).i64(LAST_MULTIPLIER).op("i64.mul");
}

function fold(code: Code): Code {
  const word = code.local("i64");
  return code.tee(word).get(word).i64(32).op("i64.shr_u", "i64.xor").release(word);
}

/** Emits the 64-bit mix of a state. Its high bits depend on every bit of the state, and suffice to choose a shard. */
export function mixOf(code: Code, load: Load, words64: number): void {
  const word = code.local("i64");
  for (let at = 0; at < words64; at++) {
    // From the ninth word on, the multipliers are used again, each times an odd number.
    const multiplier = BigInt.asUintN(64, (MULTIPLIERS[at % 8] ?? 1n) * BigInt(2 * Math.floor(at / 8) + 1));
    load(at).tee(word).get(word).i64(29).op("i64.shr_u", "i64.xor");
    code.i64(multiplier).op("i64.mul");
    if (at > 0) code.op("i64.add");
  }
  code.release(word);
}

/** Emits the shard, of `parts` shards, for the mix in a local: (high half × parts) >> 32. */
export function partOf(code: Code, mix: Local, parts: number): Code {
  return code.get(mix).i64(32).op("i64.shr_u").i64(parts).op("i64.mul").i64(32).op("i64.shr_u", "i32.wrap_i64");
}

/** Replaces the mix on the stack by its highest bits, 32 at most. */
export function highestOf(code: Code, bits: number): Code {
  return code.i64(64 - bits).op("i64.shr_u", "i32.wrap_i64");
}

/* A packed state is a sequence of 64-bit words, in memory or in locals. */

export type Load = (word: number) => Code;

export function inMemory(code: Code, at: Local, offset = 0): Load {
  return (word) => code.get(at).memory("i64.load", offset + 8 * word);
}

/** States of up to this many 64-bit words are kept in locals. */
const MAX_WORDS_IN_LOCALS = 2;

/** Loads the words once, if they are few. */
export function inLocals(code: Code, words64: number, load: Load): Load {
  if (words64 > MAX_WORDS_IN_LOCALS) return load;
  const [low, high] = code.locals("i64", "i64");
  load(0).set(low);
  if (words64 > 1) load(1).set(high);
  return (word) => code.get(word === 0 ? low : high);
}

/**
 * Returns the 64-bit words of a state, combined from its 32-bit words. An unused half of the last one is zero.
 * The 32-bit words have just been stored. A load of the same 32 bits is forwarded from the store, but a load of 64 bits
 * would wait until the store has reached the cache.
 */
export function loadPacked(code: Code, state: Local, { words, words64 }: Record<"words" | "words64", number>): Load {
  const half = (at: number): Code => code.get(state).memory("i64.load32_u", 4 * at);
  return inLocals(code, words64, (word) => {
    if (2 * word + 1 === words) return half(2 * word);
    if (words64 > MAX_WORDS_IN_LOCALS) return inMemory(code, state)(word);
    half(2 * word);
    half(2 * word + 1);
    return code.i64(32).op("i64.shl", "i64.or");
  });
}

/** Emits 1 if two states are equal, otherwise 0. */
export function sameWords(code: Code, one: Load, other: Load, words64: number): Code {
  return differences(code, one, other, words64).op("i64.eqz");
}

export function differ(code: Code, one: Load, other: Load, words64: number): Code {
  if (words64 > 1) return differences(code, one, other, words64).i64(0).op("i64.ne");
  one(0);
  return other(0).op("i64.ne");
}

function differences(code: Code, one: Load, other: Load, words64: number): Code {
  for (let word = 0; word < words64; word++) {
    one(word);
    other(word).op("i64.xor");
    if (word > 0) code.op("i64.or");
  }
  return code;
}

export function storeWords(code: Code, to: Local, load: Load, words64: number): Code {
  for (let word = 0; word < words64; word++) {
    code.get(to);
    load(word).memory("i64.store", 8 * word);
  }
  return code;
}

export function copyWords(code: Code, to: Local, from: Local, words64: number): Code {
  return storeWords(code, to, inMemory(code, from), words64);
}
