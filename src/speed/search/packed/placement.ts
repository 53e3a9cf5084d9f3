import type { CompiledModel } from "../../abi/abi.js";
import { addressAfter } from "../runtime/instance.js";
import { type Plan, type PlanOptions, planOf } from "./worker/memory-map.js";
import { type WorkerCode, workerCode } from "./worker/worker-code.js";

/** The share of its records that a batch keeps if it must make way for a saved heap. */
const KEPT_RECORDS = 7 / 8;

/** Where the batch and the workers are in their memory. */
export interface Placement {
  readonly plan: Plan;
  /** Of the first worker. */
  readonly code: WorkerCode;
  /** Bytes of each worker. Their codes differ only in addresses. */
  readonly size: number;
  /** The address of the heap, if there is one. */
  readonly end: number;
}

/** @param heapStart the address of a saved heap. The heap begins there if all else fits below it. */
export function placeWorkers(model: CompiledModel, options: PlanOptions, heapStart: number | undefined): Placement {
  const usual = placementOf(model, planOf(options));
  if (heapStart === undefined) return usual;
  if (usual.end <= heapStart) return { ...usual, end: addressAfter(heapStart) };
  const { batch, records, wide } = usual.plan;
  const sizes = { wave: batch, records: Math.ceil(KEPT_RECORDS * records), wide };
  const smaller = placementOf(model, planOf({ ...options, sizes }));
  return smaller.end <= heapStart ? { ...smaller, end: addressAfter(heapStart) } : usual;
}

function placementOf(model: CompiledModel, plan: Plan): Placement {
  const code = workerCode(model, plan, plan.end);
  const size = addressAfter(code.end) - plan.end;
  return { plan, code, size, end: plan.end + plan.workers * size };
}
