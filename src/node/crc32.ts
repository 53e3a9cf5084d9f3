import zlib from "node:zlib";
import { computeCrc32 } from "../base/crc32.js";

/** Continues the checksum `start` over more bytes. Node has this function from 20.15 and 22.2 on. */
export const crc32: (bytes: Uint8Array, start: number) => number = zlib.crc32 ?? computeCrc32;
