import { computeCrc32 } from "../../core/base/crc32.js";

/** Returns the CRC-32 of a text in UTF-8, in hexadecimal without leading zeros. */
export function checksum(text: string): string {
  return computeCrc32(new TextEncoder().encode(text), 0).toString(16);
}
