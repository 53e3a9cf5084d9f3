import { present } from "../../core/base/present.js";
import { Unsupported } from "../../core/contracts/language/unsupported.js";
import type { InductionCell } from "../../core/contracts/temporal.js";
import type { Type } from "../../core/model/ir.js";
import type { ExprChoices, ExprPart } from "../../core/model/program/atoms.js";
import type { Program } from "../../core/model/program/program.js";
import type { Value } from "../../core/model/values/value.js";
import { FALSE, TRUE } from "../abi/abi.js";
import {
  type InductionCode,
  RANGE_HEAD_BYTES,
  rangeBytes,
  rangeField,
  rangeStatus,
  STOPPED,
} from "../abi/induction.js";
import type { Callee, Code, Local } from "../wasm/function-builder.js";
import { Module } from "../wasm/module-builder.js";
import { FunctionContext } from "./context/function-context.js";
import { ModuleContext } from "./context/module-context.js";
import { memberPlace } from "./expressions/access.js";
import { writeTruth } from "./invariants.js";
import { isScratch, layoutOf } from "./layout/state-layout.js";
import { hasInterned, imageOf, wordsOf, wordsOfImage } from "./layout/value-encoding.js";
import { evaluateEnabled } from "./steps/enabled.js";
import { emittingIn, expand } from "./steps/successors.js";
import { inMemory, read, write } from "./values/places.js";

/** The most memory of a module with the images of all values. */
const MAX_BYTES = 1 << 26;

/** Each cell takes a frame of the stack. */
const MAX_CELLS = 1 << 13;

/** The result of `checkSteps` if a branch ends in an error, or the predicate is not true after it. */
const NOT_PRESERVED = -1;

/** The first address after the cells of the heap. */
const BASE = 1024;

/**
 * Compiles the inductive step of a predicate.
 *
 * @throws Unsupported if the values of cells are interned, or too many
 */
export function compileInduction(program: Program, choices: ExprChoices): InductionCode {
  const { words, slots, scratch } = layoutOf(program);
  // No state is stored, so chunks would save nothing.
  const layout = { words, slots, scratch, chunks: [], packed: words };
  const sizes = choices.cells.map(({ size }) => size);
  const storesNodes = slots.some((slot) => hasInterned(slot.type) && !isScratch(slot, layout));
  if (storesNodes || sizes.length > MAX_CELLS || sizes.includes(0))
    throw new Unsupported("induction over these types", undefined);

  const module = new Module();
  const signature = { parameters: ["i32", "i32"], results: ["i32"] } as const;
  const [emit, fault] = [module.function(signature), module.function(signature)];
  const verdict = module.function({ parameters: ["i32", "i32", "i32", "i32"], results: [] });
  const target = { module, host: { emit, fault, verdict }, base: BASE };
  const context = new ModuleContext(program, layout, target, evaluateEnabled);
  const [state, successor] = [context.allocate(context.frames.bytes), context.allocate(context.frames.bytes)];
  const steps = module.global("i32");

  const expandState = expand(emittingIn(context));
  const checkSteps = context.function([], ["i32"]);
  checkSteps.code.i32(0).setGlobal(steps).i32(state).call(expandState).getGlobal(steps);

  const stop = (from: Code): Code => from.i32(NOT_PRESERVED).setGlobal(steps).i32(1).op("return");
  stop(fault.code);
  new FunctionContext(context, emit.code, undefined).copyState(emit.code.parameters[0], successor);
  // A stuttering step preserves the predicate. Skipping it saves 15 % if messages stay in a set.
  emit.code.i32(0);
  for (let at = 0; at < 4 * words; at += 4)
    emit.code.i32(state).memory("i32.load", at).i32(successor).memory("i32.load", at).op("i32.xor", "i32.or");
  emit.code.if("none", () => {
    const predicate = writePart({ expr: choices.predicate, names: [] }, successor, context);
    emit.code.call(predicate).i32(TRUE).op("i32.ne");
    emit.code.if("none", () => stop(emit.code));
  });
  emit.code.getGlobal(steps).i32(1).op("i32.add").setGlobal(steps).i32(0);

  const range = context.allocate(rangeBytes(sizes.length));
  const truths = context.storeWords(new Uint32Array(sizes.length + 1).fill(TRUE));
  const search: Search = { context, choices, state, range, truths, checkSteps, tables: new Map() };
  sizes.reduceRight<Callee | undefined>((visitNext, _, at) => writeVisit(at, visitNext, search), undefined);
  module.exportAll({ rehash: context.heap.functions?.rehash });
  return { module: module.encode(), range, end: context.end, sizes };
}

/** The functions and addresses of the depth-first search over the values of cells. */
interface Search {
  readonly context: ModuleContext;
  readonly choices: ExprChoices;
  readonly state: number;
  readonly range: number;
  /** A word for each cell, and one after the last: the bitwise or of the truths of all parts before it. */
  readonly truths: number;
  /** Counts the steps of the state. */
  readonly checkSteps: Callee;
  /** By variable: the images of all values of its cells. */
  readonly tables: Map<number, number>;
}

function writeVisit(at: number, visitNext: Callee | undefined, search: Search): Callee {
  const { context, choices, range, truths, checkSteps } = search;
  const { cells } = choices;
  const choose = writeChoose(at, search);
  const defined = context.function(["i32"], ["i32"], `visit${at}`);
  const { code } = defined;
  const [left] = code.parameters;
  const [index, steps] = code.locals("i32", "i32");
  const chosen = range + RANGE_HEAD_BYTES + 4 * at;
  const end = chosen + 4 * cells.length;
  const field = (name: keyof typeof rangeField): number => range + 8 * rangeField[name];
  const stopIf = (address: number, value: number): Code =>
    code.if("none", () => code.i32(address).f64(value).memory("f64.store").i32(STOPPED).op("return"));
  const count = (address: number, amount: number | Local): void => {
    code.i32(address).i32(address).memory("f64.load");
    code.push(amount).op("f64.convert_i32_u", "f64.add").memory("f64.store");
  };
  code.i32(chosen).memory("i32.load").set(index);
  code.repeat((exit, next) => {
    code.get(left).op("i32.eqz");
    stopIf(field("depth"), at);
    code.add(left, -1).add(index, 1);
    code.get(index).i32(end).memory("i32.load").op("i32.eq").brIf(exit);
    code.i32(chosen).get(index).memory("i32.store");
    code.get(index).call(choose).op("i32.eqz").brIf(next);
    if (visitNext !== undefined) {
      const { size } = present(cells[at + 1]);
      code.i32(chosen).i32(-1).memory("i32.store", 4).i32(end).i32(size).memory("i32.store", 4);
      code.get(left).call(visitNext).tee(left).i32(STOPPED).op("i32.eq").brIf(exit);
      return;
    }
    const truthOfAll = truths + 4 * cells.length;
    code.i32(truthOfAll).memory("i32.load").i32(TRUE).op("i32.ne");
    stopIf(field("status"), rangeStatus.failed);
    code.call(checkSteps).tee(steps).i32(NOT_PRESERVED).op("i32.eq");
    stopIf(field("status"), rangeStatus.failed);
    count(field("satisfying"), 1);
    count(field("steps"), steps);
  });
  code.get(left);
  return defined;
}

/** The function returns `FALSE` if a part is false, and else `TRUE`. An error counts only in a complete state. */
function writeChoose(at: number, { context, choices, state, truths, tables }: Search): Callee {
  const defined = context.function(["i32"], ["i32"], `choose${at}`);
  const { code } = defined;
  const f = new FunctionContext(context, code, undefined);
  const [index] = code.parameters;
  const [image, truth, all] = code.locals("i32", "i32", "i32");
  const cell = present(choices.cells[at]);
  f.frame = state;
  const place = memberPlace(cell.slot, cell.key, f);
  const table = tables.getOrInsertComputed(cell.slot, () => context.storeWords(imagesOf(cell, place.type, context)));
  const [bytes, before] = [4 * wordsOf(place.type), truths + 4 * at];
  code.get(index).elementAddress(bytes, table).set(image);
  read(inMemory(place.type, image, 0), f);
  write(place, f);
  code.i32(before).memory("i32.load").set(all);
  for (const part of present(choices.parts[at])) {
    code.call(writePart(part, state, context));
    code.tee(truth).op("i32.eqz").returnIf(FALSE);
    code.get(all).get(truth).op("i32.or").set(all);
  }
  code.i32(before).get(all).memory("i32.store", 4).i32(TRUE);
  return defined;
}

function writePart({ expr, names }: ExprPart, frame: number, context: ModuleContext): Callee {
  return writeTruth(expr, { context, frame, counting: undefined }, names);
}

function imagesOf(cell: InductionCell<Value>, type: Type, { end }: ModuleContext): Uint32Array {
  const words = wordsOf(type);
  if (end + 4 * cell.size * words > MAX_BYTES) throw new Unsupported("induction over these types", undefined);
  const images = new Uint32Array(cell.size * words);
  const masks = cell.masks?.();
  for (let index = 0; index < cell.size; index++) {
    if (masks === undefined) images.set(wordsOfImage(imageOf(cell.valueAt(index), type), words), index * words);
    else images[index * words] = present(masks[index]);
  }
  return images;
}
