import { present } from "../../core/base/present.js";
import { booleanLiteral } from "../../core/language/lower/patterns.js";
import type { Model } from "../../core/language/model.js";
import type { Expr } from "../../core/model/ir.js";
import { mayRead } from "../shared/set-reads.js";

/*
 * With fewer messages, `len(c) <= 1 and 1 div n == 0` also evaluates its right side. The probe of such an invariant
 * evaluates both sides with all messages: `(len(c) <= 1 or true) and (1 div n == 0 or true)`. So it has an error if the
 * invariant can have one after a removal, and is true otherwise. The cases are those of `Removal.keeps`.
 */

/** Returns a model with probes in place of these claims, which must stay true if messages leave the slots. */
export function withProbes(model: Model, claims: readonly number[], slots: readonly number[]): Model {
  const definitions = [...model.definitions];
  /** @param truth the value of the expression that a removal keeps */
  const probeOf = (expr: Expr, truth: boolean): Expr => {
    const { type, span } = expr;
    const whole: Expr = { kind: "or", left: expr, right: booleanLiteral(true, span), type, span };
    if (!mayRead(expr, slots, model)) return whole;
    switch (expr.kind) {
      case "not":
        return probeOf(expr.operand, !truth);
      case "and":
      case "or":
      case "implies": {
        const right = probeOf(expr.right, truth);
        const mayExposeRight = truth === (expr.kind === "and") && mayRead(expr.left, slots, model);
        if (!mayExposeRight)
          return expr.kind === "and" ? { ...expr, kind: "implies", right, site: undefined } : { ...expr, right };
        return { kind: "and", left: probeOf(expr.left, expr.kind === "implies" ? !truth : truth), right, type, span };
      }
      case "quantifier":
        return { ...expr, quantifier: "forall", body: probeOf(expr.body, truth) };
      case "call": {
        const called = present(definitions[expr.definition]);
        const body = probeOf(called.body, truth);
        return { ...expr, definition: definitions.push({ ...called, body }) - 1 };
      }
      default:
        return whole;
    }
  };
  const probes = model.claims.map((claim, at) =>
    claims.includes(at) ? { ...claim, predicate: claim.predicate && probeOf(claim.predicate, true) } : claim,
  );
  return { ...model, claims: probes, definitions };
}
