import { isNameOfData } from "../../../core/base/words.js";
import type { Binder, Expr } from "../../core.js";
import { childrenOf, type Evaluator } from "../../evaluate/index.js";
import type { NamedAction } from "../actions.js";
import { unfolded } from "../terms.js";

const knownBinders = new WeakMap<Expr, readonly Binder[]>();

/** Returns the positions of the arguments that are data by the name of their parameter or set: `\E d \in Data`. */
export function dataArgumentsOf(evaluator: Evaluator, action: NamedAction): readonly number[] {
  const binders: Binder[] = [];
  for (let { outer } = action; outer?.definition !== undefined; { outer } = outer)
    binders.push(...knownBinders.getOrInsertComputed(outer.definition.body, bindersIn));
  const parameters = action.definition?.parameters.filter(({ arity }) => arity === 0) ?? [];
  return action.arguments.flatMap((argument, at) => {
    const { expr } = unfolded(evaluator, argument);
    const set = binders.find(({ names }) => expr.kind === "call" && names.some((name) => name === expr.target))?.set;
    const names = [parameters[at]?.name ?? "", set?.kind === "call" ? set.target.name : ""];
    return names.some(isNameOfData) ? at : [];
  });
}

function bindersIn(expr: Expr): readonly Binder[] {
  return [...(expr.kind === "exists" ? expr.binders : []), ...childrenOf(expr).flatMap(bindersIn)];
}
