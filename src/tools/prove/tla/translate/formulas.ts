import type { Named } from "../../../../tla/core.js";
import { isTemporal } from "../../../../tla/evaluate/index.js";
import { flattened, open, type Scope, type Term, variableOf } from "./scope.js";
import { refuse } from "./translation.js";

/* Takes temporal formulas apart. */

export interface Behaviour {
  readonly name: string;
  readonly initial: readonly Term[];
  readonly next: Term;
  /** The other temporal conjuncts, without those about fairness. */
  readonly dropped?: readonly Term[];
}

/** Returns `F` of `[]F`. */
function alwaysOperand({ expr, scope }: Term): Term | undefined {
  return expr.kind === "unary" && expr.operator === "always" ? open(expr.operand, scope) : undefined;
}

function isFairness(term: Term): boolean {
  return flattened("and", term.expr, term.scope).every(({ expr, scope }) =>
    expr.kind === "forall" ? isFairness({ expr: expr.body, scope }) : expr.kind === "fairness",
  );
}

/** Other temporal conjuncts, such as fairness, are dropped. That only adds behaviours. */
export function behaviourOf(scope: Scope): Behaviour {
  const { specification, init, next, variables } = scope.globals.spec;
  if (specification === undefined) {
    if (init === undefined || next === undefined) return refuse("a model without a specification");
    return {
      name: `${init.name} and ${next.name}`,
      initial: [{ expr: init.expr, scope }],
      next: { expr: next.expr, scope },
    };
  }
  const conjuncts = flattened("and", specification.expr, scope);
  const [box, second] = conjuncts.map(alwaysOperand).filter((term) => term?.expr.kind === "box");
  if (box?.expr.kind !== "box" || second !== undefined)
    return refuse("a specification without exactly one `[][Next]_v`", specification.span);
  const { action, subscript } = box.expr;
  const listed = flattened("tuple", subscript, box.scope).map((term) => variableOf(term.expr, term.scope));
  const missing = variables.find((variable) => !listed.includes(variable));
  if (missing !== undefined)
    refuse(
      `a subscript that omits \`${missing.name}\``,
      subscript.span,
      "a step may change such a variable in any way: list all variables",
    );
  return {
    name: specification.name,
    initial: conjuncts.filter((term) => !isTemporal(term.expr)),
    next: { expr: action, scope: box.scope },
    dropped: conjuncts.filter(
      (term) => isTemporal(term.expr) && alwaysOperand(term)?.expr !== box.expr && !isFairness(term),
    ),
  };
}

/** Returns the conjuncts `P` of a property `[]P`, or `[A]_v` of `[][A]_v`; undefined for any other form. */
export function safetyOf(property: Named, scope: Scope) {
  const terms = flattened("and", property.expr, scope).map(alwaysOperand);
  if (!terms.every((term) => term !== undefined) || terms.some(({ expr }) => isTemporal(expr))) return undefined;
  const steps = terms.filter(({ expr }) => expr.kind === "box").length;
  if (steps > 0 && steps < terms.length) return undefined;
  return { kind: steps > 0 ? "step invariant" : "invariant", terms } as const;
}
