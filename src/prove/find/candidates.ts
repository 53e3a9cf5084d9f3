import { resultOrFault } from "../../engine/transition-system.js";
import { compileConditions } from "../../steps/compile-queries.js";
import type { Model } from "../../steps/model.js";
import { evaluateConstants } from "../../typed/interpreter/semantics/abstract-program.js";
import { holds } from "../../typed/interpreter/semantics/expressions.js";
import { Frame, type State } from "../../typed/interpreter/semantics/frame.js";
import { programOf } from "../../typed/interpreter/semantics/program.js";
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
