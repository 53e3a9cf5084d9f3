import type { Program } from "../engine/program.js";
import type { InductionChoices, ViewPart } from "../engine/temporal.js";
import { FALSE, TRUE } from "./abi/abi.js";
import { type InductionCode, NOT_PRESERVED } from "./abi/induction.js";
import { Unsupported } from "./abi/unsupported.js";
import { FunctionContext } from "./context/function-context.js";
import { countTransitions, ModuleContext } from "./context/module-context.js";
import { writeTruth } from "./invariants.js";
import { withBounds } from "./layout/bounded-types.js";
import { type Layout, layoutOf, pack } from "./layout/state-layout.js";
import { hasInterned } from "./layout/value-encoding.js";
import { evaluateEnabled } from "./steps/enabled.js";
import { expand } from "./steps/successors.js";
import type { Callee, Code } from "./wasm/function-builder.js";
import { Module } from "./wasm/module-builder.js";

/** The most words of all values of all cells. */
const MAX_WORDS = 1 << 22;

/** The first address after the cells of the heap. */
const BASE = 1024;

/**
 * Compiles the inductive step of a predicate.
 *
 * @throws Unsupported if the values of cells are interned, or too many
 */
export function compileInduction(program: Program, choices: InductionChoices): InductionCode {
  const { words, slots } = layoutOf(program);
  // No state is stored, so chunks would save nothing.
  const layout = { words, slots, chunks: [], packed: words };
  const values = choices.sizes.reduce((sum, size) => sum + size, 0);
  if (slots.some(({ type }) => hasInterned(type)) || values * words > MAX_WORDS || choices.sizes.includes(0))
    throw new Unsupported("induction over these types", undefined);

  const module = new Module();
  const signature = { parameters: ["i32", "i32"], results: ["i32"] } as const;
  const [emit, fault] = [module.function(signature), module.function(signature)];
  const verdict = module.function({ parameters: ["i32", "i32", "i32", "i32"], results: [] });
  const target = { module, host: { emit, fault, verdict }, base: BASE };
  const context = new ModuleContext(program, layout, target, evaluateEnabled);
  const [state, successor] = [context.allocate(context.frames.bytes), context.allocate(context.frames.bytes)];
  const steps = module.global("i32");

  const tried = context.allocate(4 * countTransitions(program.model));
  const expandState = expand({ context, frames: context.frames, tried });
  const { code } = module.function({ parameters: [], results: ["i32"] }, "checkSteps");
  code.i32(0).setGlobal(steps).i32(state).call(expandState).getGlobal(steps);

  const stop = (from: Code): Code => from.i32(NOT_PRESERVED).setGlobal(steps).i32(1).op("return");
  stop(fault.code);
  new FunctionContext(context, emit.code, undefined).copyState(emit.code.parameters[0], successor);
  emit.code.call(writePart({ expr: choices.predicate, names: [] }, successor, context));
  emit.code
    .i32(TRUE)
    .op("i32.ne")
    .if("none", () => stop(emit.code));
  emit.code.getGlobal(steps).i32(1).op("i32.add").setGlobal(steps).i32(0);

  for (const [cell, parts] of choices.parts.entries())
    if (parts.length > 0) module.export(`cell${cell}`, writeConjunction(parts, state, context));
  const heap = context.heap.functions;
  if (heap !== undefined) module.export("rehash", heap.rehash);
  return { module: module.encode(), state, end: context.end, sizes: choices.sizes, ...encodeCells(choices, layout) };
}

function writePart({ expr, names }: ViewPart, frame: number, context: ModuleContext): Callee {
  const constants = names.map((name) => ({ ...name, type: withBounds(name.binding.type) }));
  return writeTruth(expr, { context, frame, counting: undefined }, constants);
}

/** The function returns `FALSE` if a part is false, `TRUE` if all are true, and else a greater number. */
function writeConjunction(parts: readonly ViewPart[], frame: number, context: ModuleContext): Callee {
  const defined = context.function([], ["i32"]);
  const { code } = defined;
  const [truth, all] = code.locals("i32", "i32");
  for (const part of parts) {
    code
      .call(writePart(part, frame, context))
      .tee(truth)
      .op("i32.eqz");
    code.if("none", () => code.i32(FALSE).op("return"));
    code.get(all).get(truth).op("i32.or").set(all);
  }
  code.get(all);
  return defined;
}

function encodeCells(choices: InductionChoices, layout: Layout): Pick<InductionCode, "first" | "differences"> {
  const zeros = choices.sizes.map(() => 0);
  const first = pack(choices.valuesAt(zeros), layout);
  const differences = choices.sizes.map((size, cell) => {
    const bits = new Uint32Array(size * first.length);
    for (let index = 1; index < size; index++) {
      const packed = pack(choices.valuesAt(zeros.with(cell, index)), layout);
      for (const [at, word] of first.entries()) bits[index * first.length + at] = word ^ (packed[at] ?? 0);
    }
    return bits;
  });
  return { first, differences };
}
