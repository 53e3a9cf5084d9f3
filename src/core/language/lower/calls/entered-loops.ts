import { present } from "../../../base/present.js";
import { proceduresBelow } from "../../names/label-paths.js";
import type { Control, ProcessSymbol } from "../../names/symbols.js";
import { checkLoops } from "../../processes/labels.js";
import type * as ast from "../../syntax/ast.js";
import { declarationStatements } from "../../syntax/visit.js";
import { ConstantError } from "../bounds.js";
import type { Context } from "../context.js";
import { isNonEmptyConstant } from "../interpreted-bounds.js";

/**
 * Returns the `for` loops of a process whose first iteration needs no test. An outer loop may rely on the labels in
 * `for k in 1..MaxTries`, and only the model says whether that has an element.
 *
 * @throws ConstantError if a loop has a path without a label for these constants
 */
export function findEnteredLoops(process: ProcessSymbol, context: Context): Control["nonEmptyLoops"] {
  const { resolved } = context.typed;
  const routines = [process, ...proceduresBelow(process)].map(({ declaration }) => declaration);
  const errorsWith = (control: Control) => routines.flatMap(({ body }) => checkLoops(body, body, control));
  if (resolved.constantLoops.size === 0 || errorsWith(resolved).length === 0) return resolved.nonEmptyLoops;
  const entered = routines.flatMap(declarationStatements).filter((loop) => isEntered(loop, context));
  const nonEmptyLoops = new Set(entered);
  const [error] = errorsWith({ ...resolved, nonEmptyLoops });
  if (error !== undefined) throw new ConstantError(error);
  return nonEmptyLoops;
}

/** True for a `for` with steps that has an iteration in every state of this model. */
export function isEntered(loop: ast.Statement, context: Context): boolean {
  const { constantLoops, nonEmptyLoops } = context.typed.resolved;
  if (loop.kind !== "for" || !constantLoops.has(loop)) return nonEmptyLoops.has(loop);
  return isNonEmptyConstant(present(loop.binders[0]).set, context);
}
