// Joins still WebP pictures into an animation: https://developers.google.com/speed/webp/docs/riff_container

const RIFF_HEADER_BYTES = 12;
const CHUNK_HEADER_BYTES = 8;
const IS_ANIMATED = 0b10;
const WITHOUT_BLENDING = 0b10;

/**
 * Returns an animation that repeats for ever.
 *
 * @param {{ picture: Buffer, milliseconds: number }[]} frames Lossy, opaque pictures of this size.
 * @param {{ width: number, height: number }} size
 */
export function animate(frames, { width, height }) {
  const size = [uint(width - 1, 3), uint(height - 1, 3)];
  const [origin, background, endless] = [uint(0, 6), uint(0xffffffff, 4), uint(0, 2)];
  return chunk("RIFF", [
    Buffer.from("WEBP"),
    chunk("VP8X", [uint(IS_ANIMATED, 4), ...size]),
    chunk("ANIM", [background, endless]),
    ...frames.map(({ picture, milliseconds }) =>
      chunk("ANMF", [origin, ...size, uint(milliseconds, 3), uint(WITHOUT_BLENDING, 1), pixelsOf(picture)]),
    ),
  ]);
}

/** @param {Buffer} picture */
function pixelsOf(picture) {
  for (let at = RIFF_HEADER_BYTES; at < picture.length;) {
    const length = picture.readUInt32LE(at + 4);
    const end = at + CHUNK_HEADER_BYTES + length + (length % 2);
    if (picture.toString("ascii", at, at + 4) === "VP8 ") return picture.subarray(at, end);
    at = end;
  }
  throw new Error("a frame is no lossy WebP picture");
}

/**
 * @param {string} name
 * @param {Buffer[]} parts
 */
function chunk(name, parts) {
  const content = Buffer.concat(parts);
  return Buffer.concat([Buffer.from(name), uint(content.length, 4), content, Buffer.alloc(content.length % 2)]);
}

/**
 * @param {number} value
 * @param {number} length In bytes.
 */
function uint(value, length) {
  const bytes = Buffer.alloc(length);
  bytes.writeUIntLE(value, 0, length);
  return bytes;
}
