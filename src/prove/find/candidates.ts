import { resultOrFault } from "../../engine/transition-system.js";
import { compileConditions } from "../../steps/compile-queries.js";
import type { Model } from "../../steps/model.js";
import { evaluateConstants } from "../../typed/interpreter/semantics/abstract-program.js";
import { holds } from "../../typed/interpreter/semantics/expressions.js";
import { Frame, type State } from "../../typed/interpreter/semantics/frame.js";
import { programOf } from "../../typed/interpreter/semantics/program.js";
import type { Lemma } from "./lemma.js";

/**
 * Returns the ready-made lemmas that are false in one of the states. Views cannot refute them, and a search for the
 * support of a false lemma makes many useless ones.
 */
export function falseCandidates(candidates: readonly Lemma[], model: Model, states: readonly State[]): Lemma[] {
  return candidates.filter(({ text }) => {
    const { model: copy, expressions } = compileConditions(model, [text], evaluateConstants);
    const [expr] = expressions;
    if (copy === undefined || expr === undefined) return true;
    const program = programOf(copy);
    return states.some(({ values }) => resultOrFault(() => holds(expr, new Frame(program, values))) !== true);
  });
}
