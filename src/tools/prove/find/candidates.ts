import { resultOrFault } from "../../../core/contracts/transition-system.js";
import { evaluateConstants } from "../../../core/interpreter/semantics/abstract-program.js";
import { holds } from "../../../core/interpreter/semantics/expressions.js";
import { Frame, type State } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { compileConditions } from "../../../core/language/compile-queries.js";
import type { Model } from "../../../core/language/model.js";
import type { Lemma } from "./lemma.js";

/** Returns the first state in which a lemma is not true. */
export function refutingState({ text }: Lemma, model: Model, states: readonly State[]): State | undefined {
  if (states.length === 0) return undefined;
  const { model: copy, expressions } = compileConditions(model, [text], evaluateConstants);
  const [expr] = expressions;
  if (copy === undefined || expr === undefined) return states[0];
  const program = programOf(copy);
  return states.find(({ values }) => resultOrFault(() => holds(expr, new Frame(program, values))) !== true);
}
