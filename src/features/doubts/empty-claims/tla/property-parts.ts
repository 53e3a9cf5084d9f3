import type { Expr } from "../../../../tla/core.js";
import type { Machine } from "../../../../tla/engine/machine.js";
import { unfolded } from "../../../../tla/engine/terms.js";
import { Level } from "../../../../tla/evaluate/index.js";
import type { PropertyPart } from "../bare-conjuncts.js";
import { isAssumed } from "./assumed.js";

const ABOUT = { initial: "first state", always: "behaviour", step: "all steps", liveness: "behaviour" } as const;

/** See `ClaimTexts.partsOf`. */
export function partsOfProperty(machine: Machine, name: string): readonly PropertyPart[] {
  const { claims, evaluator } = machine;
  const levelOf = (expr: Expr): number => evaluator.level(evaluator.term(expr));
  const parts = claims.filter((claim) => claim.name === name && claim.section === "PROPERTY");
  // W0304 has reported such a property.
  if (evaluator.spec.properties.some((each) => each.name === name && levelOf(each.expr) <= Level.state)) return [];
  const isRepetition = isAssumed(machine, name);
  return parts.flatMap(({ part, conjuncts }) =>
    conjuncts
      .filter(({ term }) => evaluator.level(term) !== Level.constant)
      .map(({ term }) => ({
        about: ABOUT[part],
        isAssumed: isRepetition,
        span: term.expr.span,
        mayGiveValues: part === "initial" && mayGiveValues(unfolded(evaluator, term).expr),
      })),
  );
}

function mayGiveValues(expr: Expr): boolean {
  if (expr.kind === "binary") return ["equal", "in", "subsetEq"].includes(expr.operator);
  return !["unary", "forall", "native", "call"].includes(expr.kind);
}
