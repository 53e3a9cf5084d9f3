/*
 * Turns the bytes of specs, data, logs and scripts into text, as the Encoding standard does: a byte order mark names
 * the encoding, and without one it is UTF-8. For example, `FF FE 61 00` and `61` are both "a".
 *
 * The functions differ only in what becomes of invalid bytes.
 */
import { isAscii } from "node:buffer";
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { UNDECODABLE } from "../core/base/source.js";
import { attempt } from "./attempt.js";
import { notText } from "./errors.js";

export const REPLACEMENT = "\ufffd";

function encodingOf(bytes: Uint8Array) {
  return getBOMEncoding(bytes) ?? "utf-8";
}

/** Invalid bytes become `REPLACEMENT`. */
export function decodeLoosely(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

/** Only a text in UTF-16 has zero bytes. */
export function isBinary(bytes: Uint8Array): boolean {
  return encodingOf(bytes) === "utf-8" && bytes.includes(0);
}

/** True if the bytes are a text in their encoding. */
export function isValid(bytes: Uint8Array): boolean {
  return attempt(() => new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes)) !== undefined;
}

/** @throws CallError E0705, with the offset of the first invalid byte */
export function refuseInvalid(bytes: Uint8Array, path: string): void {
  if (isValid(bytes)) return;
  const encoding = encodingOf(bytes);
  const reencoded = encode(new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes), encoding);
  const differing = bytes.findIndex((byte, at) => byte !== reencoded[at]);
  const offset = differing < 0 ? bytes.length : differing;
  throw encoding === "utf-8" ? notText(path, "UTF-8", offset) : notText(path, "UTF-16", offset - (offset % 2));
}

/**
 * Decodes chunks while they arrive. Invalid bytes become `UNDECODABLE`, so that the reader can refuse them where they
 * matter, and name their line. After the first of them, so does a real `REPLACEMENT`.
 */
export async function* decodeStream(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<string> {
  let start = Buffer.of();
  let decode: ReturnType<typeof createMarkingDecoder> | undefined;
  for await (const chunk of chunks) {
    if (decode !== undefined) yield decode(chunk, { stream: true });
    else {
      start = Buffer.concat([start, chunk]);
      // A single byte may be half of a mark.
      if (start.length < 2 && !(start.length === 1 && isAscii(start))) continue;
      decode = createMarkingDecoder(encodingOf(start));
      yield decode(start, { stream: true });
    }
  }
  yield decode === undefined ? UNDECODABLE.repeat(start.length) : decode(Buffer.of(), { stream: false });
}

function createMarkingDecoder(encoding: string) {
  const [loose, strict] = [new TextDecoder(encoding), new TextDecoder(encoding, { fatal: true })];
  let isValidSoFar = true;
  return (bytes: Uint8Array, options: { stream: boolean }): string => {
    isValidSoFar &&= attempt(() => strict.decode(bytes, options)) !== undefined;
    const text = loose.decode(bytes, options);
    return isValidSoFar ? text : text.replaceAll(REPLACEMENT, UNDECODABLE);
  };
}

/**
 * Decodes a file that will be rewritten. `encode` returns the same bytes for all that was not edited, and the same
 * byte order mark. Invalid UTF-8 is read as Latin-1, which keeps the bytes of any code page.
 *
 * @throws CallError E0705 for invalid UTF-16
 */
export function decodeForEditing(bytes: Buffer, path: string): { text: string; encode(text: string): Buffer } {
  const mark = getBOMEncoding(bytes);
  const markBytes = mark === null ? Buffer.of() : encode("\ufeff", mark);
  const isLatin = encodingOf(bytes) === "utf-8" && !isValid(bytes);
  if (!isLatin) refuseInvalid(bytes, path);
  return {
    text: isLatin ? bytes.toString("latin1", markBytes.length) : decodeLoosely(bytes),
    encode: (text) => Buffer.concat([markBytes, encode(text, isLatin ? "latin1" : encodingOf(bytes))]),
  };
}

function encode(text: string, encoding: ReturnType<typeof encodingOf> | "latin1"): Buffer {
  return encoding === "utf-16be" ? Buffer.from(text, "utf-16le").swap16() : Buffer.from(text, encoding);
}
