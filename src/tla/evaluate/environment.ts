import { bodyOf } from "../expressions.js";
import { kindOf, textOf, type Value } from "../values/index.js";
import type { Context } from "./context.js";
import { isEnvironment } from "./data.js";
import type { Term } from "./scope.js";

/** Follows parameters, and definitions without any. */
function meaningOf(term: Term, { run }: Context): Term {
  const seen = new Set<unknown>();
  let found = term;
  while (found.expr.kind === "call" && found.expr.args.length === 0 && !seen.has(found.expr)) {
    seen.add(found.expr);
    const { target } = found.expr;
    const binding = target.kind === "definition" ? undefined : run.analysis.bindingOf(target, found.scope);
    found = binding?.kind === "term" ? binding.term : { ...found, expr: bodyOf(found.expr) ?? found.expr };
  }
  return found;
}

/** If the set is `DOMAIN IOEnv`, the host can refuse each name that is looked up in it, even a computed one. */
export function reportingLookUps(element: () => Value, set: Term, context: Context): () => Value {
  const { heap, natives } = context.run;
  if (!natives.data.mayHideVariables) return element;
  const { expr, scope } = meaningOf(set, context);
  if (expr.kind !== "unary" || expr.operator !== "domain") return element;
  if (!isEnvironment(meaningOf({ expr: expr.operand, scope }, context).expr)) return element;
  return () => {
    const name = element();
    if (kindOf(heap, name) === "string") natives.data.lookUp(textOf(heap, name));
    return name;
  };
}
