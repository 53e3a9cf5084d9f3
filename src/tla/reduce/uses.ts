/* Finds how a branch of a labelled action uses the variables that may be locals of its process. */
import type { Declaration, Expr } from "../core.js";
import { bodyOf, childrenOf, isSameTree, reachedFrom, variableOf } from "../evaluate/index.js";
import { type Branch, variablesSetBy } from "./branch-tree.js";
import { type LabelledAction, newEntryOf } from "./control-flow.js";
import { isUseOf, primedVariableOf, variablesIn } from "./patterns.js";

/** The own part of a variable `v` is `v[self]` in an action with `self`, and otherwise all of it. */
export class Uses {
  /** The variables whose own part is read in the state before the step. */
  readonly read = new Set<Declaration>();
  readonly assigned = new Set<Declaration>();
  /** The expressions `v'` or `v'[self]` that read the own part after it has got its value. */
  readonly primed = new Map<Expr, Declaration>();
  /** The variables that are used in any other way, or that do not get a value exactly once. */
  readonly shared = new Set<Declaration>();
  readonly #unset: Set<Declaration>;
  readonly #self: Expr | undefined;

  constructor({ conjuncts }: Branch, { key, members }: LabelledAction, variables: readonly Declaration[]) {
    this.#self = members && key;
    this.#unset = new Set(variables);
    for (const conjunct of conjuncts) {
      if (conjunct.kind === "test") this.#evaluate(conjunct.expr);
      if (conjunct.kind === "assign") this.#assign(conjunct.variable, conjunct.value);
      for (const variable of variablesSetBy(conjunct)) if (!this.#unset.delete(variable)) this.shared.add(variable);
    }
    for (const variable of this.#unset) this.shared.add(variable);
  }

  #assign(variable: Declaration, value: Expr): void {
    const self = this.#self;
    this.assigned.add(variable);
    const isUpdate = value.kind === "except" && isUseOf(value.function, variable);
    if (self !== undefined && isUpdate && value.updates.every(({ path }) => isSameTree(path[0], self))) {
      if (newEntryOf(value, variable, self) === undefined) this.read.add(variable);
      for (const part of childrenOf(value).slice(1)) this.#evaluate(part);
      return;
    }
    if (self !== undefined) this.shared.add(variable);
    this.#evaluate(value);
  }

  #evaluate(root: Expr): void {
    if ([...reachedFrom([root])].some(mayReadOtherState)) this.#share(root);
    const pending = new Set([root]);
    for (const expr of pending) for (const part of this.#visit(expr)) pending.add(part);
  }

  /** Returns the parts that are still to be visited. */
  #visit(expr: Expr): readonly Expr[] {
    const isOwnEntry = expr.kind === "apply" && isSameTree(expr.key, this.#self);
    const whole = isOwnEntry ? expr.function : expr;
    const primed = primedVariableOf(whole);
    const variable = primed ?? variableOf(whole);
    if (variable !== undefined) {
      if ((this.#self !== undefined && !isOwnEntry) || (primed && this.#unset.has(primed))) this.shared.add(variable);
      else if (primed) this.primed.set(expr, variable);
      else this.read.add(variable);
      return [];
    }
    const body = bodyOf(expr);
    const isInLet = expr.kind === "call" && expr.target.kind === "definition" && expr.target.isInLet;
    if (expr.kind === "instance") this.#share(expr);
    if (body !== undefined && !isInLet) this.#share(body);
    return body !== undefined && isInLet ? [...childrenOf(expr), body] : childrenOf(expr);
  }

  #share(expr: Expr): void {
    for (const variable of variablesIn([expr])) this.shared.add(variable);
  }
}

/** True if a variable without a prime may stand for its value in another state, inside the expression. */
function mayReadOtherState(expr: Expr): boolean {
  if (expr.kind === "box" || expr.kind === "angle") return true;
  if (expr.kind === "instance") return [...reachedFrom([expr.body])].some((each) => primedVariableOf(each));
  if (!("operator" in expr) || primedVariableOf(expr) !== undefined) return false;
  return ["prime", "unchanged", "enabled", "compose"].includes(expr.operator);
}
