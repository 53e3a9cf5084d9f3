import type { CompiledModel, EmittedFunctions } from "../../abi/abi.js";
import { Module } from "../../wasm/module-builder.js";
import { CELLS_END } from "../runtime/barrier.js";
import { createMemory, type HostImports, Instance } from "../runtime/instance.js";

/** The address of the packed state that is expanded or checked. */
export const CURRENT = CELLS_END + 64;

export interface CoveringCode {
  readonly instance: Instance;
  readonly emitted: EmittedFunctions;
}

/**
 * Loads compiled code that passes each branch to JavaScript. It exports the functions of speed/abi/abi.ts.
 *
 * @throws Unsupported
 */
export function loadCoveringCode(
  model: CompiledModel,
  imports: HostImports & { emit(state: number, transition: number): number },
): CoveringCode {
  const module = new Module();
  const signature = { parameters: ["i32", "i32"], results: ["i32"] } as const;
  const host = {
    emit: module.import("env", "emit", signature),
    fault: module.import("env", "fault", signature),
    verdict: module.import("env", "verdict", { parameters: ["i32", "i32", "i32", "i32"], results: [] }),
  };
  const emitted = model.write({ module, host, base: CURRENT + 8 * Math.ceil(model.words / 2 + 1) });
  const { initial, expand, checkState, mayTerminate, heap, end } = emitted;
  module.exportAll({ initial, expand, checkState, mayTerminate, ...heap });
  const memory = createMemory({ end, hasHeap: heap !== undefined });
  return { instance: new Instance(module.encode(), memory, imports), emitted };
}
