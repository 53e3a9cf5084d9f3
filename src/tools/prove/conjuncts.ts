import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import type { Expr, ExprNode, Model } from "../../core/model/ir.js";

/** A part of a claim. A claim is true exactly if all its conjuncts are. */
export interface Conjunct {
  readonly span: Span;
  /** The part inside its quantifiers, premises and `let`s. It may be an error where an earlier conjunct is false. */
  readonly formula: Expr;
}

/** Definitions that call each other twice have exponentially many conjuncts. Further ones stay whole. */
const MAX_SPLITS = 500;

/** Returns the conjuncts of a claim in the order of their evaluation, or none if it has only one or no text. */
export function conjunctsOfClaim(claim: number, model: Model): readonly Conjunct[] {
  let splits = 0;
  const inside = (part: Expr, wrap: (formula: Expr) => Expr): readonly Conjunct[] =>
    split(part).map(({ span, formula }) => ({ span, formula: wrap(formula) }));
  const partsOf = (expr: Expr): readonly Conjunct[] => {
    switch (expr.kind) {
      case "and":
        return [...split(expr.left), ...split(expr.right)];
      case "implies":
        return inside(expr.right, (right) => ({ ...expr, right }));
      case "let":
        return inside(expr.body, (body) => ({ ...expr, body }));
      case "quantifier":
        return expr.quantifier === "forall" ? inside(expr.body, (body) => ({ ...expr, body })) : [];
      case "call":
        return model.definitions[expr.definition]?.result === undefined ? split(inlined(expr, model)) : [];
      default:
        return [];
    }
  };
  const split = (expr: Expr): readonly Conjunct[] => {
    const parts = ++splits > MAX_SPLITS ? [] : partsOf(expr);
    return parts.length > 1 ? parts : [{ span: expr.span, formula: expr }];
  };
  const { predicate, premiseOf } = present(model.claims[claim]);
  const conjuncts = predicate === undefined || premiseOf !== undefined ? [] : split(predicate);
  return conjuncts.length > 1 ? conjuncts : [];
}

function inlined(call: ExprNode<"call">, { definitions }: Model): Expr {
  const { parameters, body } = present(definitions[call.definition]);
  const { type, span } = call;
  // An argument may call the same definition, so all are evaluated before any is bound.
  const items = parameters.map((binding) => ({ kind: "binding", binding }) as const);
  const types = parameters.map((each) => each.type);
  const value: Expr = { kind: "tuple", items: call.arguments, type: { kind: "tuple", items: types }, span };
  return items.length === 0 ? body : { kind: "let", pattern: { kind: "tuple", items }, value, body, type, span };
}
