import type { CompiledModel } from "../../abi/abi.js";
import { importEvaluate } from "../../abi/hosted.js";
import { importedMemory, Module } from "../../wasm/module-builder.js";
import type { Loadable } from "../runtime/instance.js";
import { loadPacked, storeWords } from "../visited/hash.js";
import { HOST_SIGNATURE } from "./worker/emit.js";
import type { Plan } from "./worker/memory-map.js";

/** A module that lists the initial states in pieces. */
export interface InitialCode extends Loadable {
  readonly code: Uint8Array<ArrayBuffer>;
  /** The address of the number of states in the buffer, and that of the buffer. It has records without keys. */
  readonly count: number;
  readonly buffer: number;
}

/**
 * Writes a module that exports `initial`. It calls `env.drain() → stop` whenever its buffer has `piece` states, and
 * `env.fault` for an error. Its frames are its own, so the code of a worker can run during these calls.
 *
 * @param maxPages undefined unless the memory is shared
 */
export function initialCode(
  model: CompiledModel,
  { plan, piece }: { readonly plan: Plan; readonly piece: number },
  base: number,
  maxPages: number | undefined,
): InitialCode {
  const module = new Module(importedMemory(maxPages));
  const drain = module.import("env", "drain", { parameters: [], results: ["i32"] });
  const fault = module.import("env", "fault", HOST_SIGNATURE);
  const verdict = module.import("env", "verdict", { parameters: ["i32", "i32", "i32", "i32"], results: [] });
  const evaluate = importEvaluate(module, model);
  const [count, buffer] = [base, base + 64];
  const emit = module.function(HOST_SIGNATURE);
  const { code } = emit;
  const [state] = code.parameters;
  const [at, write] = code.locals("i32", "i32");
  const load = loadPacked(code, state, plan);
  code.i32(count).memory("i32.load").tee(at).elementAddress(plan.record, buffer).set(write);
  storeWords(code, write, load, plan.words64);
  code.add(at, 1).i32(count).get(at).memory("i32.store");
  code.get(at).i32(piece).op("i32.ge_u");
  code.if("none", () => code.call(drain).op("return"));
  code.i32(0);
  const free = buffer + 64 * Math.ceil((piece * plan.record) / 64);
  const target = { module, host: { emit, fault, verdict, evaluate }, base: free };
  const { initial, end, heap, hosted } = model.writeInitial?.(target) ?? model.write(target);
  module.export("initial", initial);
  return { code: module.encode(), count, buffer, end, hosted, hasHeap: heap !== undefined };
}
