/** Bytes that are mixed at once. */
const PIECE = 1 << 14;

/**
 * A 64-bit checksum of bytes, which can be added in pieces of any length. Each half mixes in one word after another by
 * invertible steps, so a change within one word always changes it. It does not protect against forgery.
 */
export class Checksum {
  readonly #words = new Uint32Array(PIECE / 4);
  readonly #bytes = new Uint8Array(this.#words.buffer);
  #filled = 0;
  #length = 0;
  #low = 0x2545f491;
  #high = 0x4f6cdd1d;

  add(bytes: Uint8Array): this {
    for (let at = 0; at < bytes.length;) {
      const count = Math.min(PIECE - this.#filled, bytes.length - at);
      this.#bytes.set(bytes.subarray(at, at + count), this.#filled);
      this.#filled += count;
      at += count;
      if (this.#filled === PIECE) this.#mix();
    }
    this.#length += bytes.length;
    return this;
  }

  /** Returns the 8 bytes of the checksum. Nothing can be added after that. */
  end(): Uint8Array {
    this.#bytes.fill(0, this.#filled);
    this.#mix();
    this.#words.set([this.#length % 2 ** 32, Math.floor(this.#length / 2 ** 32)]);
    this.#mix();
    return new Uint8Array(Uint32Array.of(this.#low, this.#high).buffer);
  }

  #mix(): void {
    let [low, high] = [this.#low, this.#high];
    for (const word of this.#words) {
      low = Math.imul(low ^ word, 0x9e3779b1);
      low = (low << 15) | (low >>> 17);
      high = Math.imul((high + word) | 0, 0x85ebca6b);
      high = (high << 13) | (high >>> 19);
    }
    [this.#low, this.#high] = [low, high];
    this.#filled = 0;
  }
}

/** Returns the checksum of some bytes in hexadecimal. */
export function checksumOf(bytes: Uint8Array): string {
  return Array.from(new Checksum().add(bytes).end(), (byte) => byte.toString(16).padStart(2, "0")).join("");
}
