import { present } from "../../core/base/present.js";
import { TOO_LARGE, Unsupported } from "../../core/contracts/language/unsupported.js";
import { blockOf } from "./actions/statements.js";
import type { UnrolledSpec } from "./actions/unrolled.js";
import { Writer } from "./terms/index.js";

/* A draft unrolls the actions for sampled shapes. It shows the size of their code, and the values that they store. */

const SPAN = { start: 0, end: 0 };
/** An estimate unrolls about this many instances of actions. */
const EXAMPLES = 32;
/** Its multiples avoid the short periods with which instances repeat. */
const GOLDEN_RATIO = 0.6180339887;

export interface DraftCost {
  readonly nodes: number;
  /** See `Graph.tick`. */
  readonly work: number;
}

/** Returns the nodes of some instances of actions. Throws as soon as they are too many. */
export function draftActions(spec: UnrolledSpec, maxNodes: number, instances = spec.machine.instances): number {
  const writer = new Writer(SPAN, maxNodes);
  for (const { term } of instances) blockOf(spec.action(term), writer, []);
  return writer.size;
}

/** Estimates a draft from some instances. These share most of their work with the others. */
export function estimateDraft(spec: UnrolledSpec, maxNodes: number): DraftCost {
  const { instances } = spec.machine;
  const length = Math.min(EXAMPLES, instances.length);
  const stride = Math.max(1, instances.length / EXAMPLES);
  const indices = Array.from({ length }, (_, at) => Math.floor(stride * (at + ((at * GOLDEN_RATIO) % 1))));
  const examples = indices.map((index) => present(instances[index]));
  return { nodes: stride * draftActions(spec, maxNodes / stride, examples), work: spec.work };
}

/** Throws if a draft with this multiple of the cells is likely to exceed the limit. */
export function requireRoom(cost: DraftCost, cellFactor: number, limit: DraftCost): void {
  const share = Math.max(cost.nodes / limit.nodes, cost.work / limit.work);
  if (share * cellFactor > 1) throw new Unsupported(TOO_LARGE, undefined);
}
