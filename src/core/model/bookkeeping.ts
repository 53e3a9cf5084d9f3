import type { Span } from "../base/source.js";
import { isTemporary } from "./analysis/scopes.js";
import type { Binding, Expr, Model, Type } from "./ir.js";
import { Terms } from "./terms.js";

/*
 * The rewriting for time adds counts to the state, which a step can restart although it changes nothing else. For
 * `taken`, fairness and properties, that is a stuttering step. So they compare states without these counts.
 */

/** A variable of the state. `hasCountdowns`: the second item of each message does not count. */
export interface VisiblePart {
  readonly value: Expr;
  readonly hasCountdowns: boolean;
}

export function listVisible({ variables }: Pick<Model, "variables">, t: Terms): VisiblePart[] {
  return variables.flatMap((variable, slot) =>
    variable.bookkeeping === "whole" || isTemporary(variable)
      ? []
      : { value: t.node("variable", variable.type, { slot }), hasCountdowns: variable.bookkeeping === "countdowns" },
  );
}

/** Returns "the part has this value after the step". */
export function endsAs({ value, hasCountdowns }: VisiblePart, other: Expr, t: Terms): Expr {
  const after = t.node("prime", value.type, { operand: value });
  return hasCountdowns ? haveSameMessages(after, other, t) : t.equal(after, other);
}

/** Returns "the step changes more than counts". */
export function changesVisibly(model: Pick<Model, "variables">, t: Terms): Expr {
  return t.not(t.join("and", ...listVisible(model, t).map((part) => endsAs(part, part.value, t))));
}

/** The same for a complete model. Its names get numbers that the model does not use. */
export function visibleChangeOf(model: Model, span: Span): Expr {
  return changesVisibly(model, new SpareTerms(model.bindings, span));
}

function haveSameMessages(one: Expr, other: Expr, t: Terms): Expr {
  const { type } = one;
  if (type.kind === "function")
    return t.quantify("forall", t.domain(type.key), (key) =>
      haveSameMessages(t.apply(one, key), t.apply(other, key), t),
    );
  const isSame = (index: Expr): Expr => t.equal(t.field(t.element(one, index), 0), t.field(t.element(other, index), 0));
  return t.join("and", t.equal(t.len(one), t.len(other)), t.quantify("forall", t.positions(one), isSame));
}

class SpareTerms extends Terms {
  constructor(
    public next: number,
    span: Span,
  ) {
    super(span);
  }

  protected newBinding(type: Type): Binding {
    return { number: this.next++, name: "", type };
  }
}
