import type { Formula, Formulas } from "../../core/contracts/ltl.js";
import type { Failing } from "../../core/contracts/result.js";
import { type Case, type Clause, withBindings } from "../../core/contracts/temporal.js";
import { FALSE, type Kleene, type Lasso, TRUE, truthsAlong } from "../liveness/lasso.js";
import type { PredicateTable } from "../liveness/product.js";

/*
 * Explains how a behaviour violates a formula, from the outermost operator inwards. A false `always` leads to the first
 * state in which its operand is false, a false `p => q` to q where p is true, and a false `exists` to each of its
 * cases. The explanation ends at an `eventually`, a `~>` or an `until` whose right side is never true, or at a
 * predicate that is false in a state. A predicate of steps is about the step out of that state.
 */
export function explainFailure(clause: Clause, lasso: Lasso, formulas: Formulas, table: PredicateTable): Failure {
  if (clause.kind === "other") return { failing: [], predicate: undefined };
  const explainer = new FailureExplainer(lasso, formulas, table);
  const failing = explainer.explain(clause, 0);
  const [predicate, ...others] = explainer.predicates;
  return { failing, predicate: others.length === 0 ? predicate : undefined };
}

/** `predicate`: the only false predicate, if the violation depends on one alone. */
export interface Failure {
  readonly failing: readonly Failing[];
  readonly predicate: FalsePredicate | undefined;
}

type Predicate = Extract<Clause, { kind: "predicate" }>;

interface FalsePredicate {
  readonly clause: Predicate;
  readonly state: number;
}

class FailureExplainer {
  readonly #lasso: Lasso;
  readonly #formulas: Formulas;
  readonly #table: PredicateTable;
  readonly #values = new Map<Formula, readonly Kleene[]>();
  readonly predicates: FalsePredicate[] = [];

  constructor(lasso: Lasso, formulas: Formulas, table: PredicateTable) {
    this.#lasso = lasso;
    this.#formulas = formulas;
    this.#table = table;
  }

  /** Explains why a clause is false from a state on. `from` is the index of the state. */
  explain(clause: Clause, from: number): readonly Failing[] {
    switch (clause.kind) {
      case "predicate":
        this.predicates.push({ clause, state: from });
        return [falseAt(clause, from)];
      case "not":
        return this.#explainTrue(clause.operand, from);
      case "always":
        return this.#always(clause.operand, from);
      case "eventually":
        return this.#eventually(clause.operand, from);
      case "until":
        return this.#until(clause.left, clause.right, from);
      case "leadsTo":
        return this.#leadsTo(clause.left, clause.right, from);
      case "implies":
        // The premise that time goes on has no text.
        if (clause.left.text === "") return this.explain(clause.right, from);
        return [...this.#explainTrue(clause.left, from), ...this.explain(clause.right, from)];
      case "and":
        return this.explain(this.#isFalse(clause.left, from) ? clause.left : clause.right, from);
      case "or":
        return [...this.explain(clause.left, from), ...this.explain(clause.right, from)];
      case "if": {
        const { condition } = clause;
        if (this.#isTrue(condition, from)) return [trueAt(condition, from), ...this.explain(clause.then, from)];
        return [falseAt(condition, from), ...this.explain(clause.else, from)];
      }
      case "forall": {
        const first = clause.cases.find((each) => this.#isFalse(each.clause, from));
        return first === undefined ? [] : this.#case(first, from);
      }
      case "exists": {
        if (clause.cases.length === 0) return [falseAt(clause, from)];
        const rest: readonly Failing[] = clause.omitted === 0 ? [] : [{ kind: "and so on", count: clause.omitted }];
        return [...clause.cases.flatMap((each) => this.#case(each, from)), ...rest];
      }
      case "other":
        return [falseAt(clause, from)];
    }
  }

  #case(each: Case, from: number): readonly Failing[] {
    return withCaseBindings(each, this.explain(each.clause, from));
  }

  /** Explains why a clause is true, as far as that depends on single states of the behaviour. */
  #explainTrue(clause: Clause, from: number): readonly Failing[] {
    switch (clause.kind) {
      case "and":
        return [...this.#explainTrue(clause.left, from), ...this.#explainTrue(clause.right, from)];
      case "eventually": {
        const { operand } = clause;
        return this.#explainFirst(
          from,
          (state) => this.#isTrue(operand, state),
          (state) => this.#explainTrue(operand, state),
        );
      }
      case "exists": {
        const first = clause.cases.find((each) => this.#isTrue(each.clause, from));
        if (first === undefined) return [trueAt(clause, from)];
        return withCaseBindings(first, this.#explainTrue(first.clause, from));
      }
      default:
        return [trueAt(clause, from)];
    }
  }

  #always(operand: Clause, from: number): readonly Failing[] {
    if (operand.kind === "eventually" && operand.operand.kind === "predicate") {
      const { text, formula, isOfStep } = operand.operand;
      const isEver = this.#valuesOf(formula).some((truth, at) => truth === TRUE && at >= from);
      if (!isEver) return [this.#never(operand.operand, from)];
      return [{ kind: isOfStep ? "no more of step" : "no more", text }];
    }
    return this.#explainFirst(
      from,
      (state) => this.#isFalse(operand, state),
      (state) => this.explain(operand, state),
    );
  }

  #eventually(operand: Clause, from: number): readonly Failing[] {
    if (operand.kind !== "always" || operand.operand.kind !== "predicate") return [this.#never(operand, from)];
    const inner = operand.operand;
    const state = this.#findNext(this.#lasso.start, (at) => this.#isFalse(inner, at)) ?? from;
    this.predicates.push({ clause: inner, state });
    return [{ kind: inner.isOfStep ? "false again of step" : "false again", state, text: inner.text }];
  }

  #until(left: Clause, right: Clause, from: number): readonly Failing[] {
    const state = this.#findNext(from, (at) => this.#isFalse(left, at));
    if (state === undefined) return [this.#never(right, from)];
    if (isOfState(left) && !isOfStep(right)) {
      return [{ kind: "not until", from, state, left: left.text, right: right.text }];
    }
    const kind = isOfStep(right) ? "not before of step" : "not before";
    return [falseAt(left, state), { kind, from, state, text: right.text }];
  }

  #leadsTo(left: Clause, right: Clause, from: number): readonly Failing[] {
    const isFulfilled = this.#valuesOf(this.#formulas.eventually(right.formula));
    const state = this.#findNext(from, (at) => this.#isTrue(left, at) && isFulfilled[at] === FALSE) ?? from;
    if (!isOfState(left) || isOfStep(right)) return [...this.#explainTrue(left, state), this.#never(right, state)];
    return [{ kind: "leads to nothing", state, left: left.text, right: right.text }];
  }

  /** Says that a clause is never true from a state on. If one part of it is never true, only that part is reported. */
  #never(clause: Clause, from: number): Failing {
    if (clause.kind === "eventually") return this.#never(clause.operand, from);
    const isNever = (part: Clause): boolean => this.#findNext(from, (state) => this.#isTrue(part, state)) === undefined;
    const part = clause.kind === "and" ? [clause.left, clause.right].find(isNever) : undefined;
    return part === undefined ? neverTrue(clause, from) : this.#never(part, from);
  }

  #explainFirst(
    from: number,
    isMatch: (state: number) => boolean,
    explain: (state: number) => readonly Failing[],
  ): readonly Failing[] {
    const state = this.#findNext(from, isMatch) ?? from;
    return state < from ? explain(state).map((each) => ({ ...each, again: true })) : explain(state);
  }

  #findNext(from: number, isMatch: (state: number) => boolean): number | undefined {
    const { states, start } = this.#lasso;
    const all = [...states.keys()];
    return [...all.slice(from), ...all.slice(Math.min(start, from), from)].find(isMatch);
  }

  #isTrue({ formula }: Clause, from: number): boolean {
    return this.#valuesOf(formula)[from] === TRUE;
  }

  #isFalse({ formula }: Clause, from: number): boolean {
    return this.#valuesOf(formula)[from] === FALSE;
  }

  #valuesOf(formula: Formula): readonly Kleene[] {
    return this.#values.getOrInsertComputed(formula, () =>
      truthsAlong(this.#lasso, formula, this.#formulas, this.#table),
    );
  }
}

function isOfStep(clause: Clause): boolean {
  return clause.kind === "predicate" && clause.isOfStep;
}

function isOfState(clause: Clause): boolean {
  return clause.kind === "predicate" && !clause.isOfStep;
}

function withCaseBindings({ bindings }: Case, failing: readonly Failing[]): readonly Failing[] {
  if (bindings.length === 0) return failing;
  return failing.map((each) => ({ ...each, bindings: withBindings(bindings, each.bindings ?? []) }));
}

function trueAt(clause: Clause, state: number): Failing {
  const { text } = clause;
  if (clause.kind !== "predicate") return { kind: "true from here", state, text };
  return { kind: clause.isOfStep ? "true of step" : "true", state, text };
}

function falseAt(clause: Clause, state: number): Failing {
  const { text } = clause;
  if (clause.kind !== "predicate") return { kind: "false from here", state, text };
  return { kind: clause.isOfStep ? "false of step" : "false", state, text };
}

function neverTrue(clause: Clause, state: number): Failing {
  return { kind: isOfStep(clause) ? "never true of step" : "never true", state, text: clause.text };
}
