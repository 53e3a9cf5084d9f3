import type { Expr, Parameter } from "../../core.js";
import { Cell } from "../../evaluate/context.js";
import { childrenOf, is, Level, part, type Term } from "../../evaluate/index.js";
import type { ConstantFlow } from "./constant-flow.js";

/* Recognises the spellings of `UNCHANGED`, by comparing the normal forms of both sides of an assignment. */

/** Two normal forms that a guard makes equal. */
export type Equation = readonly [string, string];

/** Returns the equations among the unprimed conjuncts of an action. */
export function equationsIn(written: Term, flow: ConstantFlow): readonly Equation[] {
  if (!flow.spend(0)) return [];
  const term = flow.resolve(written);
  const { expr } = term;
  if (expr.kind === "and") return expr.items.flatMap((item) => equationsIn(part(term, item), flow));
  if (expr.kind !== "binary" || expr.operator !== "equal" || flow.evaluator.level(term) > Level.state) return [];
  return [[formOf(part(term, expr.left), flow), formOf(part(term, expr.right), flow)]];
}

/** True for `x' = x`, `f' = [f EXCEPT ![i] = @]`, `f' = [i \in S |-> f[i]]`, and for `x' = 2` after `x = 2`. */
export function isKept(target: Term, value: Term, equations: readonly Equation[], flow: ConstantFlow): boolean {
  const keeps = (place: string, written: Term): boolean => {
    const term = flow.resolve(written);
    const { expr } = term;
    const within = (name: Parameter, body: Expr): Term => ({
      expr: body,
      scope: term.scope.with([[name, { kind: "cell", cell: new Cell() }]]),
    });
    const name = expr.kind === "function" && expr.binders.length === 1 ? expr.binders[0]?.names[0] : undefined;
    if (expr.kind === "function" && name) return keeps(`apply(${place},${name.name})`, within(name, expr.body));
    if (expr.kind === "record")
      return expr.fields.every((field) => keeps(`apply(${place},"${field.name}")`, part(term, field.value)));
    if (expr.kind === "except") {
      const areUpdatesIdle = expr.updates.every(({ path, old, value: update }) => {
        const inner = path.reduce((outer, key) => `apply(${outer},${formOf(part(term, key), flow)})`, place);
        return (update.kind === "call" && update.target === old) || keeps(inner, within(old, update));
      });
      return areUpdatesIdle && keeps(place, part(term, expr.function));
    }
    const form = formOf(term, flow);
    return form === place || equations.some((sides) => sides.includes(form) && sides.includes(place));
  };
  return keeps(formOf(target, flow), value);
}

/** Writes a term without definitions and primes. An operation is known only by its place in the text. */
function formOf(written: Term, flow: ConstantFlow): string {
  const term = flow.resolve(written);
  const { expr } = term;
  if (expr.kind === "unary" && expr.operator === "prime") return formOf(part(term, expr.operand), flow);
  if ("value" in expr) return JSON.stringify(expr.value);
  if (expr.kind === "modelValue") return expr.name;
  if (expr.kind === "call" && expr.args.length === 0) return expr.target.name;
  const isData = is(term, "apply") || is(term, "tuple") || is(term, "set");
  if (!isData || !flow.spend(0)) return `@${expr.span.start}-${expr.span.end}`;
  return `${expr.kind}(${childrenOf(expr).map((each) => formOf(part(term, each), flow))})`;
}
