import type { Expr } from "../../../typed/ir/ir.js";
import type { ExprNode } from "../../core.js";
import { unfolded } from "../../engine/terms.js";
import { part, type Term } from "../../evaluate/index.js";
import { actionGroupsOf } from "../../temporal/action-groups.js";
import { livenessOf } from "../../temporal/liveness.js";
import type { LoweredCode } from "../code.js";

/** It is true of a step if all its tests are, and one of its instances has a branch to the same successor. */
export interface LoweredStepAtom {
  /** Indices into `LoweredAtoms.tests`. */
  readonly tests: readonly number[];
  /** Indices into `Machine.instances`. Undefined for all. */
  readonly instances: readonly number[] | undefined;
}

/** The atoms of the temporal formulas of a lowered model. */
export class LoweredAtoms {
  /** By `TlaAtom.index`. */
  readonly ofStates: readonly (Expr | undefined)[];
  readonly ofSteps: readonly LoweredStepAtom[];
  /** The predicates that are evaluated on each step. */
  readonly tests: Expr[] = [];
  readonly #lowered: LoweredCode;
  readonly #subscripts: (Term & { readonly test: number })[] = [];

  /** @throws Unsupported */
  constructor(lowered: LoweredCode) {
    const { all } = livenessOf(lowered.machine).atoms;
    const ofSteps = all.filter(({ isStep }) => isStep);
    const groups = actionGroupsOf(lowered.machine, ofSteps);
    this.#lowered = lowered;
    this.ofStates = all.map(({ term, isStep }) => (isStep ? undefined : lowered.predicate([term])));
    this.ofSteps = ofSteps.map(({ term }, at) => {
      const { guard, instances } = groups[at] ?? {};
      if (instances === undefined) return { tests: [this.#addTest(term)], instances };
      const change = this.#testOfChange(part(term, (term.expr as ExprNode<"angle">).subscript));
      return { tests: guard === undefined ? [change] : [change, this.#addTest(guard)], instances };
    });
  }

  #addTest(term: Term): number {
    return this.tests.push(this.#lowered.predicate([term])) - 1;
  }

  /** Atoms with the same subscript share its test. */
  #testOfChange(given: Term): number {
    const { expr, scope } = unfolded(this.#lowered.machine.evaluator, given);
    const known = this.#subscripts.find((each) => each.expr === expr && each.scope === scope);
    if (known !== undefined) return known.test;
    const { span } = expr;
    const action = { kind: "boolean", value: true, span } as const;
    const test = this.#addTest(part(given, { kind: "angle", action, subscript: given.expr, span }));
    this.#subscripts.push({ expr, scope, test });
    return test;
  }
}
