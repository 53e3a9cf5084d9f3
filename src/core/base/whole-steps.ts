import { formatCommand } from "./advised-command.js";
import { callError } from "./call-error.js";
import { type Diagnostic, error } from "./diagnostic.js";
import type { Span } from "./source.js";

/* Refusals of a model with `memory` or time, whose states have hidden parts, and whose steps are rewritten. */

const USE_WHOLE_STEPS = "choose or add one, like `model whole { }`, which assumes that each step is atomic";

/** `user`: "a test driver". */
export function requireWholeSteps(
  model: { readonly memory?: object; readonly time?: object },
  user: string,
  hint = USE_WHOLE_STEPS,
): void {
  if (model.time !== undefined)
    throw callError(
      "E0547",
      `${user} needs a spec without time`,
      "`everystep check` decides the plain claims of this one",
    );
  if (model.memory !== undefined) throw callError("E0621", `${user} needs a model without \`memory\``, hint);
}

/** A model of the spec without `memory`. */
export interface WholeModel {
  readonly name: string;
  readonly hasOtherConstants: boolean;
}

/** Says how the model differs from the one with `memory`. A verb begins the text. */
export function describeWholeModel({ hasOtherConstants }: WholeModel): string {
  return `assumes that each step is atomic${hasOtherConstants ? ", and has other constants" : ""}`;
}

export function proofWithMemory(span: Span, file: string, whole: WholeModel | undefined): Diagnostic {
  const proof = formatCommand("prove", file, { "--model": [whole?.name] });
  const command = whole && `run \`${proof}\`, which ${describeWholeModel(whole)}`;
  return error("E0621", span, "a proof needs a model without `memory`", {
    hint: `${command ?? USE_WHOLE_STEPS}. For a proof about single accesses, give each access a label of its own`,
  });
}
