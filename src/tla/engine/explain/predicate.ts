import type { IsPassed } from "../../../core/contracts/engine.js";
import type { Explanation } from "../../../core/contracts/result.js";
import type { Part } from "../../../core/contracts/transition-system.js";
import type { Expr, ExprNode } from "../../core.js";
import { type Evaluator, Level, part, setsOf, type Term } from "../../evaluate/index.js";
import { type Binding, type Conjunct, calledDefinition, MAX_DEPTH, unfolded } from "../terms.js";
import { closestFirst, MAX_EVALUATIONS } from "./closest.js";
import { explainMembership } from "./membership.js";
import { attempt, datumOf, namedValues, Parts, truthOf, valueIn } from "./parts.js";
import { oneLine, textOf } from "./text.js";

/*
 * Explains the value of a predicate in `now`, or on the step to `next`, by the parts that decide it. A false
 * conjunction leads to its first false item, a false `\A` to a counterexample, and a call into its definition. A part
 * that is not divided further is reported with the values of its operands.
 */

/** Explains a conjunction by its first false conjunct, narrowed through conjunctions and definitions. */
export function explainConjuncts(
  evaluator: Evaluator,
  conjuncts: readonly Conjunct[],
  isPassed?: IsPassed,
): Explanation {
  const found = conjuncts.find(
    ({ term, bindings }) => truthOf(evaluator, term) === false && !isPassed?.(namedValues(evaluator, bindings)),
  );
  const conjunct = found ?? conjuncts[0];
  if (conjunct === undefined) return { text: "TRUE", value: true, bindings: [], parts: [] };
  const explainer = new Explainer(evaluator, conjunct.bindings, false, isPassed);
  const term = found === undefined ? conjunct.term : explainer.narrow(conjunct.term);
  explainer.explain(term);
  const text = textOf(evaluator, term.expr);
  const parts = withoutWhole(oneLine(evaluator, term.expr), explainer.list);
  return { text, value: found === undefined, bindings: namedValues(evaluator, explainer.bindings), parts };
}

/** Returns the false part of a false predicate that `explainConjuncts` quotes. */
export function falsePartOf(evaluator: Evaluator, term: Term): Term {
  return new Explainer(evaluator, []).narrow(term);
}

/** Returns the witnesses and the deciding parts of a predicate in one list. */
export function decidingParts(evaluator: Evaluator, term: Term): readonly Part[] {
  const explainer = new Explainer(evaluator, []);
  explainer.explain(term);
  const witnesses = namedValues(evaluator, explainer.bindings).map(({ name, value }) => ({ text: name, value }));
  return [...witnesses, ...withoutWhole(oneLine(evaluator, term.expr), explainer.list)];
}

function withoutWhole(whole: string, parts: readonly Part[]): readonly Part[] {
  const others = parts.filter(({ text }) => text !== whole);
  return others.length === 0 ? parts : others;
}

class Explainer {
  readonly bindings: Binding[];
  readonly #parts: Parts;
  /** The names that a conclusion is going to bind. */
  readonly #reserved: Binding[] = [];
  #depth = 0;
  /** True once the closest case of an action is listed. The names of another case would be ambiguous. */
  #hasClosestCase = false;

  constructor(
    readonly evaluator: Evaluator,
    bindings: readonly Binding[],
    readonly skipsPremises = false,
    readonly isPassed?: IsPassed,
  ) {
    this.bindings = [...bindings];
    this.#parts = new Parts(evaluator);
  }

  get list(): readonly Part[] {
    return this.#parts.list.filter(({ text }) => !this.bindings.some(({ name }) => name === text));
  }

  /** Goes into a false term, as long as no name is bound. It lists the definitions on the way, except the first. */
  narrow(whole: Term): Term {
    let term = whole;
    for (let depth = 0; depth < MAX_DEPTH; depth++) {
      const { expr } = term;
      const items = expr.kind === "and" ? expr.items.map((item) => part(term, item)) : undefined;
      if (expr.kind === "call" && expr.args.length > 0) break;
      const inner = items?.find((item) => truthOf(this.evaluator, item) === false) ?? this.evaluator.unfold(term);
      if (inner === undefined || inner.expr.kind === "native") break;
      if (depth > 0) this.#addCall(term);
      term = inner;
    }
    return term;
  }

  explain(term: Term): void {
    const truth = this.#parts.isFull ? undefined : truthOf(this.evaluator, term);
    if (truth === undefined) return;
    this.#depth += 1;
    if (this.#depth > MAX_DEPTH || !this.#divide(term, truth)) this.#parts.addWhole(term);
    this.#depth -= 1;
  }

  /** Explains the parts of a term. Returns false if it has none that can be explained. */
  #divide(term: Term, truth: boolean): boolean {
    const { expr } = term;
    const explain = (inner: Expr | undefined): boolean => {
      if (inner !== undefined) this.explain(part(term, inner));
      return inner !== undefined;
    };
    const isTrue = (inner: Expr): boolean => truthOf(this.evaluator, part(term, inner)) === true;
    switch (expr.kind) {
      case "and":
      case "or": {
        if (expr.kind === "or" && !truth && this.evaluator.level(term) === Level.action) {
          const items = expr.items.map((item) => ({ term: part(term, item) }));
          return closestFirst(this.evaluator, items).every((item) => explain(item.term.expr));
        }
        if (truth !== (expr.kind === "or")) return expr.items.every((item) => explain(item));
        const deciding = expr.items.find((item) => isTrue(item) === truth);
        return explain(deciding);
      }
      case "unary":
        if (expr.operator === "unchanged") return !truth && this.#addChanges(part(term, expr.operand));
        if (expr.operator === "enabled") return !truth && this.#explainDisabled(term, part(term, expr.operand));
        return expr.operator === "not" && explain(expr.operand);
      case "binary":
        if (expr.operator === "in" || expr.operator === "subsetEq")
          return !truth && explainMembership(this.#parts, term, expr);
        if (expr.operator === "equivalent") return explain(expr.left) && explain(expr.right);
        if (expr.operator !== "implies") return false;
        if (truth) return explain(isTrue(expr.left) ? expr.right : expr.left);
        return this.#explainWithPremise(term, expr.left, expr.right);
      case "if":
        return this.#explainWithPremise(term, expr.condition, isTrue(expr.condition) ? expr.then : expr.else);
      case "case": {
        const arm = expr.arms.find(({ guard }) => isTrue(guard));
        explain(arm?.guard);
        return explain(arm?.value ?? expr.other);
      }
      case "box":
      case "angle":
        if (!this.#addChanges(part(term, expr.subscript))) this.#addUnchanged(term, expr);
        else explain(expr.action);
        return true;
      case "forall":
      case "exists":
        return this.#explainQuantifier(term, truth);
      default:
        return this.#explainCall(term);
    }
  }

  #explainDisabled(term: Term, action: Term): true {
    this.#parts.addWhole(term);
    for (const guard of this.#falseGuardsOf(action, { calls: MAX_DEPTH })) this.explain(guard);
    return true;
  }

  /** Returns false state predicates that together rule out an action. Empty if it finds none. */
  #falseGuardsOf(action: Term, budget: { calls: number }): readonly Term[] {
    const { evaluator } = this;
    const { expr } = action;
    if (evaluator.level(action) < Level.action) return truthOf(evaluator, action) === false ? [action] : [];
    if (expr.kind === "and" || expr.kind === "or") {
      const guards = expr.items.map((item) => this.#falseGuardsOf(part(action, item), budget));
      if (expr.kind === "and") return guards.find(({ length }) => length > 0) ?? [];
      return guards.every(({ length }) => length > 0) ? guards.flat() : [];
    }
    const inner = expr.kind === "angle" ? part(action, expr.action) : attempt(() => evaluator.unfold(action));
    if (inner === undefined || inner.expr.kind === "native" || budget.calls-- <= 0) return [];
    for (const each of calledDefinition(action)?.parameters ?? []) if (each.arity === 0) this.#parts.replaced.add(each);
    return this.#falseGuardsOf(inner, budget);
  }

  /** If both bind a name, the conclusion gets it. */
  #explainWithPremise(term: Term, premise: Expr, conclusion: Expr): true {
    if (!this.skipsPremises) {
      const taken = [...this.bindings, ...this.#reserved];
      const trial = new Explainer(this.evaluator, taken, true, this.isPassed);
      trial.#depth = this.#depth;
      trial.explain(part(term, conclusion));
      this.#reserved.push(...trial.bindings.slice(taken.length));
      this.explain(part(term, premise));
    }
    this.explain(part(term, conclusion));
    return true;
  }

  #explainQuantifier(term: Term, truth: boolean): boolean {
    const cases = attempt(() => this.evaluator.cases(term, MAX_EVALUATIONS)) ?? [];
    const isDecidedByOne = truth === (term.expr.kind === "exists") || cases.length === 1;
    if (!isDecidedByOne && !truth && this.evaluator.level(term) === Level.action) return this.#explainClosest(cases);
    const most = this.isPassed ? MAX_EVALUATIONS : 1;
    const deciding = isDecidedByOne ? attempt(() => this.evaluator.cases(term, most, truth)) : undefined;
    const found = deciding?.find(({ bindings }) => !this.isPassed?.(namedValues(this.evaluator, bindings)));
    if (found === undefined || !this.#tryBind(found.bindings)) return false;
    // In `\A p, q \in crit : p = q`, only the set depends on the state.
    if ("binders" in term.expr && this.evaluator.level(found.term) === Level.constant) {
      const sets = setsOf(term.expr.binders).map((set) => part(term, set));
      for (const set of sets) if (this.evaluator.level(set) > Level.constant) this.#parts.add(set);
    }
    this.explain(found.term);
    return true;
  }

  /** Explains a false `\E` of actions by the case that comes closest to the step. */
  #explainClosest(cases: readonly Conjunct[]): boolean {
    const [closest] = this.#hasClosestCase ? [] : closestFirst(this.evaluator, cases);
    if (closest === undefined || closest.bindings.some(({ name }) => this.bindings.some((each) => each.name === name)))
      return false;
    for (const { name, value } of namedValues(this.evaluator, closest.bindings)) {
      this.#parts.addValue(`${name}, in the closest case,`, value);
      this.#parts.known.add(name);
    }
    this.explain(closest.term);
    this.#hasClosestCase = true;
    return true;
  }

  /** Lists a call. That inside the definition of an instance has the text of another expression. */
  #addCall(term: Term): void {
    const name = calledDefinition(term)?.name.split("!").at(-1);
    if (name !== undefined && oneLine(this.evaluator, term.expr).includes(name)) this.#parts.add(term);
  }

  #explainCall(term: Term): boolean {
    const inner = this.evaluator.unfold(term);
    if (inner === undefined || inner.expr.kind === "native") return false;
    const definition = calledDefinition(term);
    this.#addCall(term);
    for (const each of definition?.parameters ?? []) if (each.arity === 0) this.#parts.replaced.add(each);
    this.explain(inner);
    return true;
  }

  /** Lists the items of a tuple that the step changes, with both values. Returns false if there are none. */
  #addChanges(term: Term): boolean {
    const inner = unfolded(this.evaluator, term);
    const isVariable = term.expr.kind === "call" && term.expr.target.kind === "variable";
    if (inner.expr.kind === "tuple" && !isVariable)
      return inner.expr.items.map((item) => this.#addChanges(part(inner, item))).includes(true);
    const { expr } = term;
    const primed = part(term, { kind: "unary", operator: "prime", operand: expr, span: expr.span });
    if (valueIn(this.evaluator, term) === valueIn(this.evaluator, primed)) return false;
    const text = this.#parts.textOf(term);
    this.#parts.addValue(text, datumOf(this.evaluator, term));
    this.#parts.addValue(expr.kind === "call" ? `${text}'` : `(${text})'`, datumOf(this.evaluator, primed));
    return true;
  }

  #addUnchanged(term: Term, { subscript }: ExprNode<"box" | "angle">): void {
    if (valueIn(this.evaluator, part(term, subscript)) === undefined) return;
    this.#parts.addValue(`UNCHANGED ${this.#parts.textOf(part(term, subscript))}`, true);
  }

  /** Records the values of names. Returns false and records nothing if one of them already has another value. */
  #tryBind(bindings: readonly Binding[]): boolean {
    if (this.#reserved.some(({ name, value }) => bindings.some((each) => each.name === name && each.value !== value)))
      return false;
    const shown = (name: string) => this.bindings.find((each) => each.name === name)?.value;
    const isListed = (name: string): boolean => this.#parts.known.has(name);
    if (bindings.some(({ name, value }) => (shown(name) === undefined ? isListed(name) : shown(name) !== value)))
      return false;
    this.bindings.push(...bindings.filter(({ name }) => shown(name) === undefined));
    return true;
  }
}
