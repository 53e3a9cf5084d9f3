const POOL_BYTES = 2 ** 16;
let pool = new ArrayBuffer(0);
let used = 0;

/** A module has thousands of small functions, and V8 is slow to make and to free a buffer for each. */
function allocate(length: number): Uint8Array<ArrayBuffer> {
  if (length > POOL_BYTES / 8) return new Uint8Array(length);
  if (used + length > pool.byteLength) [pool, used] = [new ArrayBuffer(POOL_BYTES), 0];
  used += length;
  return new Uint8Array(pool, used - length, length);
}

/** A growing byte buffer. Integers are LEB128: seven bits a byte, least significant first. */
export class Bytes {
  #bytes = allocate(256);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  byte(value: number): void {
    if (this.#length === this.#bytes.length) this.#grow(this.#length + 1);
    this.#bytes[this.#length++] = value;
  }

  all(bytes: ArrayLike<number>): void {
    const end = this.#length + bytes.length;
    if (end > this.#bytes.length) this.#grow(end);
    this.#bytes.set(bytes, this.#length);
    this.#length = end;
  }

  /** Writes an unsigned integer below 2^32. */
  unsigned(value: number): void {
    let rest = value;
    while (rest >= 128) {
      this.byte((rest % 128) + 128);
      rest = Math.floor(rest / 128);
    }
    this.byte(rest);
  }

  /** Writes a signed integer of any size. */
  signed(value: bigint): void {
    let rest = value;
    while (rest < -64n || rest >= 64n) {
      this.byte(Number(rest & 127n) + 128);
      rest >>= 7n;
    }
    this.byte(Number(rest & 127n));
  }

  /** Like `signed` for the low 32 bits. It is the most frequent case, and a bigint is slow. */
  signed32(value: number): void {
    let rest = value | 0;
    for (; rest < -64 || rest >= 64; rest >>= 7) this.byte((rest & 127) + 128);
    this.byte(rest & 127);
  }

  /** Writes an ASCII name after its length. */
  name(text: string): void {
    this.unsigned(text.length);
    for (let at = 0; at < text.length; at++) this.byte(text.charCodeAt(at));
  }

  /** Writes the bytes of another buffer after their length. */
  sized(inner: Bytes): void {
    this.unsigned(inner.length);
    this.all(inner.view());
  }

  /** Returns the bytes written so far. The view is valid until the next write. */
  view(): Uint8Array<ArrayBuffer> {
    return this.#bytes.subarray(0, this.#length);
  }

  #grow(needed: number): void {
    const grown = allocate(Math.max(needed, this.#bytes.length * 2));
    grown.set(this.#bytes);
    this.#bytes = grown;
  }
}
