import { readSync } from "node:fs";
import { crc32 } from "node:zlib";
import { writeFully } from "../atomic-write.js";

/*
 * Blocks of bytes in a file, each with its length and a checksum over its number and its bytes. A reader notices lost,
 * changed and misplaced data before it uses any of the block. An empty block marks the end.
 */

const HEADER_BYTES = 8;
const MAX_BLOCK = 1 << 20;

/** The file does not contain the bytes that were written. */
export class DamagedFile extends Error {}

export class BlockWriter {
  #number = 0;

  constructor(private readonly file: number) {}

  write(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length; at += MAX_BLOCK) this.#writeBlock(bytes.subarray(at, at + MAX_BLOCK));
  }

  end(): void {
    this.#writeBlock(new Uint8Array(0));
  }

  #writeBlock(bytes: Uint8Array): void {
    const head = Buffer.alloc(HEADER_BYTES);
    head.writeUInt32LE(bytes.length, 0);
    head.writeUInt32LE(crc32(bytes, this.#number), 4);
    this.#number += 1;
    writeFully(this.file, head);
    writeFully(this.file, bytes);
  }
}

export class BlockReader {
  #number = 0;
  #block = new Uint8Array(0);
  readonly #head = Buffer.alloc(HEADER_BYTES);
  readonly #buffer = new Uint8Array(MAX_BLOCK);

  constructor(private readonly file: number) {}

  /** @throws DamagedFile if fewer bytes are left */
  take(into: Uint8Array): void {
    for (let done = 0; done < into.length;) {
      if (this.#block.length === 0 && !this.#readBlock()) throw new DamagedFile("it ends too early");
      const count = Math.min(this.#block.length, into.length - done);
      into.set(this.#block.subarray(0, count), done);
      this.#block = this.#block.subarray(count);
      done += count;
    }
  }

  /** @throws DamagedFile if more bytes are left */
  end(): void {
    if (this.#block.length > 0 || this.#readBlock()) throw new DamagedFile("it goes on after its end");
  }

  #readBlock(): boolean {
    this.#fill(this.#head);
    const length = this.#head.readUInt32LE(0);
    if (length > MAX_BLOCK) throw new DamagedFile("its bytes are not those that were written");
    const block = this.#buffer.subarray(0, length);
    this.#fill(block);
    if (crc32(block, this.#number) !== this.#head.readUInt32LE(4))
      throw new DamagedFile("its bytes are not those that were written");
    this.#number += 1;
    this.#block = block;
    return length > 0;
  }

  #fill(into: Uint8Array): void {
    for (let done = 0; done < into.length;) {
      const count = readSync(this.file, into, done, into.length - done, null);
      if (count === 0) throw new DamagedFile("it ends too early");
      done += count;
    }
  }
}
