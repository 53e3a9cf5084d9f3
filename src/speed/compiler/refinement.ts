import { isSwitchedOff } from "../../core/base/shortcuts.js";
import type { RefinedModel } from "../../core/model/program/atoms.js";
import type { Code, Local } from "../wasm/function-builder.js";
import type { DefinedFunction } from "../wasm/module-builder.js";
import { type AbstractSpec, writeAbstractSpec } from "./abstract-spec.js";
import type { ModuleContext } from "./context/module-context.js";

/*
 * Checks each step against the spec that it has to refine. A step is right if both of its states map to the same state,
 * or if the second mapped state is a successor of the first. A direct-mapped table has the latest known abstract steps.
 * If a step is not there, the first mapped state is expanded, and each of its steps replaces the table's entry with the
 * same hash. Entries hold both packed states, and are compared in full.
 */

const ENTRIES = 1 << 14;
const FACTOR = 0x9e37_79b9_7f4a_7c15n;

/** Addresses of states: before the step and after it. */
interface StepFrames {
  readonly frame: number;
  readonly next: number;
}

/**
 * Returns a function `() → truth` that says whether the step is one of the abstract spec. An error is one in the
 * mapping.
 */
export function writeRefinedStep(
  refined: RefinedModel,
  { frame, next }: StepFrames,
  context: ModuleContext,
): Pick<AbstractSpec, "heap"> & { readonly truth: DefinedFunction } {
  const emit = context.function(["i32", "i32"], ["i32"]);
  const abstract = writeAbstractSpec(refined, context, emit);
  const { words, map, mapped } = abstract;
  const [before, after] = [context.allocate(4 * words), context.allocate(4 * words)];
  const isFound = context.allocate(4);
  const table = context.allocate(ENTRIES * 8 * words);
  writeAddStep(emit.code, { words, before, after, isFound, table });

  const source = context.allocate(context.frames.bytes);
  const isMapped = context.allocate(4);
  const { defined, code, f } = context.beginFunction([], ["i32"]);
  const [truth, state] = code.locals("i32", "i32");
  const mapOrReturn = (address: number, isSource: number): void => {
    f.copyState(address, abstract.from);
    code.i32(isSource).call(map).tee(truth).i32(1).op("i32.ne").returnIf(truth);
    code.i32(mapped).memory("i32.load").set(state);
  };
  // All steps of a state are checked in a row, so its mapped state is computed once.
  code.i32(isMapped).memory("i32.load");
  testSame(code, frame, source, context.layout.words);
  code.op("i32.and", "i32.eqz").if("none", () => {
    code.i32(isMapped).i32(0).memory("i32.store");
    mapOrReturn(frame, 1);
    copy(code, state, before, words);
    f.copyState(frame, source);
    code.i32(isMapped).i32(1).memory("i32.store");
  });
  mapOrReturn(next, 0);
  testSame(code, state, before, words);
  code.returnIf(1);
  copy(code, state, after, words);
  if (!isSwitchedOff("refined-steps")) {
    const entry = pushEntry(code, before, state, { words, table });
    testSame(code, entry, before, words);
    testSame(code, entry, after, words, 4 * words);
    code.op("i32.and").returnIf(1);
  }
  code.i32(isFound).i32(0).memory("i32.store");
  code.i32(before).call(abstract.expand);
  code.i32(isFound).memory("i32.load");
  return { truth: defined, heap: abstract.heap };
}

interface StepTable {
  /** 32-bit words of an abstract state. */
  readonly words: number;
  /** Addresses: the packed states of the step to find, whether it was found, and the known steps. */
  readonly before: number;
  readonly after: number;
  readonly isFound: number;
  readonly table: number;
}

/** `emit(state, transition) → stop` of the abstract spec adds the step to the table. */
function writeAddStep(code: Code<["i32", "i32"]>, { words, before, after, isFound, table }: StepTable): void {
  const [state] = code.parameters;
  testSame(code, state, after, words);
  code.if("none", () => code.i32(isFound).i32(1).memory("i32.store"));
  const entry = pushEntry(code, before, state, { words, table });
  copy(code, before, entry, words);
  copy(code, state, entry, words, 4 * words);
  code.i32(0);
}

/** Returns the address of the table's entry for a step. */
function pushEntry(
  code: Code,
  before: number,
  after: Local,
  { words, table }: Pick<StepTable, "words" | "table">,
): Local {
  const [hash, entry] = code.locals("i64", "i32");
  code.i64(0).set(hash);
  for (const state of [before, after]) {
    for (let word = 0; word < words; word++) {
      code.get(hash);
      load(code, state, 4 * word, "i64.load32_u");
      code.op("i64.xor").i64(FACTOR).op("i64.mul").i64(29).op("i64.rotl").set(hash);
    }
  }
  code.get(hash).i64(FACTOR).op("i64.mul");
  code.i64(64 - Math.log2(ENTRIES)).op("i64.shr_u", "i32.wrap_i64");
  code.elementAddress(8 * words, table).set(entry);
  return entry;
}

/** Pushes whether the words at two addresses are equal. `offset` is added to the first one. */
function testSame(code: Code, one: number | Local, other: number | Local, words: number, offset = 0): void {
  code.i32(0);
  for (let word = 0; word < words; word++) {
    load(code, one, offset + 4 * word, "i32.load");
    load(code, other, 4 * word, "i32.load");
    code.op("i32.xor", "i32.or");
  }
  code.op("i32.eqz");
}

/** Copies words. `offset` is added to the address of the copy. */
function copy(code: Code, from: number | Local, to: number | Local, words: number, offset = 0): void {
  for (let word = 0; word < words; word++) {
    code.push(to);
    load(code, from, 4 * word, "i32.load");
    code.memory("i32.store", offset + 4 * word);
  }
}

function load(code: Code, from: number | Local, offset: number, access: "i32.load" | "i64.load32_u"): void {
  if (typeof from === "number") code.i32(0).memory(access, from + offset);
  else code.get(from).memory(access, offset);
}
