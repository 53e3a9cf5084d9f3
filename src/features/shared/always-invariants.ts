import { present } from "../../core/base/present.js";
import type { AlwaysInvariants } from "../../core/contracts/language.js";
import type { Model } from "../../core/language/model.js";
import { type Level, ownLevelOf } from "../../core/model/analysis/levels.js";
import type { Definition, Expr } from "../../core/model/ir.js";
import { hasPart } from "../../core/model/visit.js";

/** A predicate that is true in every state of a behaviour if a formula is true of that behaviour. */
interface Implied {
  readonly predicate: Expr;
  /** True if the formula says no more. */
  readonly isWhole: boolean;
}

/** See `Rewriting.alwaysInvariants`. */
export function alwaysInvariants(model: Model, selected: readonly number[]): AlwaysInvariants {
  const finder = new InvariantFinder([...model.definitions]);
  const found = model.claims.map(({ kind, predicate }, at) =>
    kind === "property" && predicate && selected.includes(at) ? finder.impliedBy(predicate, false) : undefined,
  );
  if (found.every((each) => each === undefined)) return { model, partial: [] };
  const claims = model.claims.map((claim, at) => {
    const predicate = found[at]?.predicate;
    return predicate === undefined ? claim : { ...claim, kind: "invariant" as const, predicate };
  });
  const changed: Model = { ...model, claims, definitions: finder.definitions };
  return { model: changed, partial: selected.filter((claim) => found[claim]?.isWhole === false) };
}

class InvariantFinder {
  /** @param definitions receives a copy of each temporal definition that is called, with the predicate as its body */
  constructor(readonly definitions: Definition[]) {}

  /** @param isAlways true if the formula is required in every state, and not only in the first */
  impliedBy(expr: Expr, isAlways: boolean): Implied | undefined {
    if (this.#isOfState(expr)) return isAlways ? { predicate: expr, isWhole: true } : undefined;
    switch (expr.kind) {
      case "always":
        return this.impliedBy(expr.operand, true);
      case "not":
        if (expr.operand.kind !== "eventually") return undefined;
        return this.impliedBy({ ...expr, operand: expr.operand.operand }, true);
      case "and": {
        const [left, right] = [this.impliedBy(expr.left, isAlways), this.impliedBy(expr.right, isAlways)];
        const one = left ?? right;
        if (left === undefined || right === undefined) return one && { ...one, isWhole: false };
        const predicate = { ...expr, left: left.predicate, right: right.predicate };
        return { predicate, isWhole: left.isWhole && right.isWhole };
      }
      case "implies":
        return this.#inside([expr.left], expr.right, isAlways, (right) => ({ ...expr, right }));
      case "let":
        return this.#inside([expr.value], expr.body, isAlways, (body) => ({ ...expr, body }));
      case "quantifier": {
        if (expr.quantifier !== "forall") return undefined;
        const sets = expr.binders.map(({ set }) => set);
        return this.#inside(sets, expr.body, isAlways, (body) => ({ ...expr, body }));
      }
      case "call": {
        const called = present(this.definitions[expr.definition]);
        const callOf = (body: Expr): Expr => ({ ...expr, definition: this.definitions.push({ ...called, body }) - 1 });
        return this.#inside(expr.arguments, called.body, isAlways, callOf);
      }
      default:
        return undefined;
    }
  }

  /** `always` moves out of a construct only if its other `operands` have one value in all states. */
  #inside(operands: readonly Expr[], body: Expr, isAlways: boolean, around: (body: Expr) => Expr): Implied | undefined {
    if (!operands.every((each) => this.#hasOnly(["constant"], each))) return undefined;
    const inner = this.impliedBy(body, isAlways);
    return inner && { ...inner, predicate: around(inner.predicate) };
  }

  #isOfState(expr: Expr): boolean {
    return this.#hasOnly(["constant", "state"], expr);
  }

  #hasOnly(levels: readonly Level[], expr: Expr): boolean {
    return !hasPart(expr, this.definitions, (part) => !levels.includes(ownLevelOf(part)));
  }
}
