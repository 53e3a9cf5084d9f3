import type { Code, Local } from "../../wasm/function-builder.js";
import type { Module } from "../../wasm/module-builder.js";
import { copyWords, hash } from "./hash.js";
import { isUnmarked, slotBytes, slotsOf } from "./hash-table.js";
import { BATCH, cell, loadLocal, NOTES, store } from "./memory-map.js";

/*
 * Functions for states that move to disk, or that are looked for there.
 *
 * Exports:
 *   take(count, all)   copies up to `count` packed states to the batch area, in the order of slots from `walk` on;
 *                      returns their number. Unless `all` is set, it skips marked states. It never copies the all-zero
 *                      state of one or two words.
 *   range(count)       writes the least and the greatest high half of the hashes of `count` packed states to `least`
 *                      and `greatest`; `count` is at least 1
 *   note(count)        notes the hashes of `count` records, also in the filter if there is one
 *   keepNoted(count)   moves those of `count` packed states that pass the filter to the start; returns their number
 */
export function writeDrain(module: Module, words64: number, keyWords64: number): void {
  writeTake(module.function({ parameters: ["i32", "i32"], results: ["i32"] }, "take").code, words64);
  writeRange(module.function({ parameters: ["i32"], results: [] }, "range").code, words64, keyWords64);
  writeNote(module.function({ parameters: ["i32"], results: [] }, "note").code, words64, keyWords64);
  writeKeepNoted(module.function({ parameters: ["i32"], results: ["i32"] }, "keepNoted").code, words64, keyWords64);
}

function writeTake(code: Code<["i32", "i32"]>, words64: number): void {
  const [count, all] = code.parameters;
  const slots = slotsOf(code, words64);
  const walk = loadLocal(code, cell.walk);
  const table = loadLocal(code, cell.tableEnd);
  const [to, end] = rangeInBatch(code, count, 8 * words64);
  const wanted = (): Code => code.get(all).orElse(() => isUnmarked(code, walk, words64));

  code.repeat((out) => {
    code.get(walk).get(table).op("i32.eq").get(to).get(end).op("i32.eq", "i32.or").brIf(out);
    slots.isFree(walk).if("i32", () => code.i32(0), wanted);
    code.if("none", () => {
      slots.copy(to, walk);
      code.add(to, 8 * words64);
    });
    code.add(walk, slotBytes(words64));
  });
  store(code, cell.walk, () => code.get(walk));
  code.get(to).i32(BATCH).op("i32.sub");
  code.i32(8 * words64).op("i32.div_u");
}

function writeRange(code: Code<["i32"]>, words64: number, keyWords64: number): void {
  const [least, greatest, high] = code.locals("i32", "i32", "i32");
  code.i32(-1).set(least).i32(0).set(greatest);
  eachHash(code, keyWords64, 8 * words64, (hashed) => {
    code.get(hashed).i64(32).op("i64.shr_u", "i32.wrap_i64").set(high);
    code.min(high, least).set(least);
    code.get(high).get(greatest).get(high).get(greatest).op("i32.gt_u", "select").set(greatest);
  });
  store(code, cell.least, () => code.get(least));
  store(code, cell.greatest, () => code.get(greatest));
}

function writeNote(code: Code<["i32"]>, words64: number, keyWords64: number): void {
  const bit = code.local("i32");
  const byte = code.local("i32");
  const filter = filterOf(code);
  eachHash(code, keyWords64, 8 * words64 + 8, (hashed) => {
    code.get(hashed).i64(48).op("i64.shr_u", "i32.wrap_i64").tee(bit).i32(3).op("i32.shr_u").tee(byte);
    code.get(byte).memory("i32.load8_u", NOTES);
    code.i32(1).get(bit).i32(7).op("i32.and", "i32.shl", "i32.or").memory("i32.store8", NOTES);
    code.get(filter.bytes).if("none", () => {
      filter.locate(hashed, bit).tee(byte).get(byte).memory("i32.load8_u");
      code.i32(1).get(bit).op("i32.shl", "i32.or").memory("i32.store8");
    });
  });
}

function writeKeepNoted(code: Code<["i32"]>, words64: number, keyWords64: number): void {
  const [bit, to] = code.locals("i32", "i32");
  const filter = filterOf(code);
  code.i32(BATCH).set(to);
  eachHash(code, keyWords64, 8 * words64, (hashed, at) => {
    // The next state overwrites one that does not pass. That is faster than an unpredictable jump.
    copyWords(code, to, at, words64);
    filter.locate(hashed, bit).memory("i32.load8_u").get(bit).op("i32.shr_u").i32(1).op("i32.and");
    code.elementAddress(8 * words64, to).set(to);
  });
  code.get(to).i32(BATCH).op("i32.sub");
  code.i32(8 * words64).op("i32.div_u");
}

/** The bytes of the filter are in the order of the hashes, like the states of a run. */
function filterOf(code: Code) {
  const bytes = loadLocal(code, cell.filterBytes);
  const start = loadLocal(code, cell.table);
  code.get(start).get(bytes).op("i32.sub").set(start);
  /** Pushes the address of the byte for a hash, and sets `bit` to its index in that byte. */
  const locate = (hashed: Local, bit: Local): Code => {
    code.get(hashed).i64(32).op("i64.shr_u").get(bytes).op("i64.extend_i32_u", "i64.mul");
    code.i64(29).op("i64.shr_u", "i32.wrap_i64").tee(bit).i32(3).op("i32.shr_u").get(start).op("i32.add");
    return code.get(bit).i32(7).op("i32.and").set(bit);
  };
  return { bytes, locate };
}

/** Returns new locals with the start and the end of the first `count` states in the batch area. */
function rangeInBatch(code: Code, count: Local, stride: number): readonly [Local, Local] {
  const [at, end] = code.locals("i32", "i32");
  code.i32(BATCH).tee(at).get(count).i32(stride).op("i32.mul", "i32.add").set(end);
  return [at, end];
}

/** Emits a loop over the first `count` states in the batch area, `stride` bytes apart. */
function eachHash(
  code: Code<["i32"]>,
  words64: number,
  stride: number,
  body: (hashed: Local, at: Local) => void,
): void {
  const [count] = code.parameters;
  const [at, end] = rangeInBatch(code, count, stride);
  const hashed = code.local("i64");
  code.forStep(at, at, end, stride, () => {
    hash(code, at, words64);
    code.set(hashed);
    body(hashed, at);
  });
}
