import { callError } from "./call-error.js";
import { type Diagnostic, error } from "./diagnostic.js";
import type { Span } from "./source.js";

/* Refusals of a model with `memory`, whose states have hidden parts, and whose steps are not the written ones. */

const USE_WHOLE_STEPS = "choose or add one, like `model whole { }`, which assumes that each step is atomic";

/** `user`: "a test driver". */
export function requireWholeSteps(model: { readonly memory?: object }, user: string, hint = USE_WHOLE_STEPS): void {
  if (model.memory !== undefined) throw callError("E0621", `${user} needs a model without \`memory\``, hint);
}

export function proofWithMemory(span: Span): Diagnostic {
  return error("E0621", span, "a proof needs a model without `memory`", {
    hint: `${USE_WHOLE_STEPS}. For a proof about single accesses, give each access a label of its own`,
  });
}
