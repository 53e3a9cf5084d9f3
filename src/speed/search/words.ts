export function bytesOf(words: Int32Array): Uint8Array {
  return new Uint8Array(words.buffer, words.byteOffset, words.byteLength);
}

export function wordsOf(bytes: Uint8Array): Int32Array {
  const aligned = bytes.byteOffset % 4 === 0 ? bytes : new Uint8Array(bytes);
  return new Int32Array(aligned.buffer, aligned.byteOffset, aligned.length >>> 2);
}

/*
 * A portable state is the same words in every process. If `width` is not 0, it is a packed state of that many words.
 * Otherwise it is its number of words, and then its flat form, filled up with zeros. A record is a portable state and
 * two more words.
 *
 * Under a view, a key precedes the flat form, and alone identifies the state. A key is also its number of words, and
 * then bytes that are filled up with zeros.
 */

/** The index of the key in a portable state that has one. */
export const KEY = 1;

export function sizeAt(words: Int32Array, at: number, width: number): number {
  return width === 0 ? (words[at] as number) : width;
}

/** The hash decides the partition, so it is part of the format of the files. */
export function hashAt(words: Int32Array, start: number, size: number): number {
  let hash = 0;
  for (let at = start; at < start + size; at++) {
    hash = Math.imul(hash ^ (words[at] as number), 0x9e37_79b1);
    hash ^= hash >>> 15;
  }
  return Math.imul(hash, 0x85eb_ca6b);
}

export function isSameAt(one: Int32Array, start: number, other: Int32Array, otherStart: number, size: number): boolean {
  for (let at = 0; at < size; at++) if (one[start + at] !== other[otherStart + at]) return false;
  return true;
}
