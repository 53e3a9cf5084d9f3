import type { Binding, Expr, Model } from "../../model/ir.js";
import { eachExpr } from "../../model/visit.js";
import { present } from "../../values/value.js";

/** The level of an expression, with definitions expanded, as in TLA+: constant, state, step or temporal. */
interface Level {
  readonly isFlexible: boolean;
  readonly isStep: boolean;
  readonly isTemporal: boolean;
}

export class Levels {
  readonly #model: Model;
  readonly #levels = new Map<Expr, Level>();

  constructor(model: Model) {
    this.#model = model;
  }

  /** True if the value depends on the state or the step. */
  isFlexible(expr: Expr): boolean {
    return this.#levelOf(expr).isFlexible;
  }

  /** True if the value depends on the state after a step. */
  isStep(expr: Expr): boolean {
    return this.#levelOf(expr).isStep;
  }

  isTemporal(expr: Expr): boolean {
    return this.#levelOf(expr).isTemporal;
  }

  namesIn(expr: Expr): readonly Binding[] {
    const names = new Set<Binding>();
    eachExpr(expr, (part) => {
      if (part.kind === "binding") names.add(part.binding);
    });
    return [...names];
  }

  #levelOf(expr: Expr): Level {
    const existing = this.#levels.get(expr);
    if (existing !== undefined) return existing;
    let [isFlexible, isStep, isTemporal] = [false, false, false];
    eachExpr(expr, (part) => {
      if (part.kind === "call") {
        const inner = this.#levelOf(present(this.#model.definitions[part.definition]).body);
        isFlexible ||= inner.isFlexible;
        isStep ||= inner.isStep;
        isTemporal ||= inner.isTemporal;
      }
      isFlexible ||= part.kind === "variable" || part.kind === "at" || part.kind === "enabled" || part.kind === "prime";
      isStep ||= part.kind === "prime";
      isTemporal ||= isTemporalOperator(part);
    });
    const level = { isFlexible, isStep, isTemporal };
    this.#levels.set(expr, level);
    return level;
  }
}

function isTemporalOperator({ kind }: Expr): boolean {
  return kind === "always" || kind === "eventually" || kind === "until" || kind === "leadsTo";
}
