import { present } from "../../core/base/present.js";
import { isCall } from "../../core/model/analysis/call-graph.js";
import type {
  Binder,
  Binding,
  Block,
  Claim,
  Definition,
  Expr,
  ExprNode,
  Model,
  Statement,
  Type,
} from "../../core/model/ir.js";
import type { Program } from "../../core/model/program/program.js";
import { setOf } from "../../core/model/terms.js";
import { MAX_SET_SIZE } from "../../core/model/values/domain.js";
import { isLazy, summaryOf } from "../../core/model/values/evaluation-rules.js";
import { withChildren, withParts } from "../../core/model/visit.js";
import { aggregateOf } from "./expression-order.js";
import { mayEndAndFail } from "./loop-order.js";
import { isTotal, maxSizeOf } from "./totality.js";
import { boundOfTerm } from "./value-ranges.js";

/*
 * Eager evaluation, for a search that visits one state of each orbit.
 *
 * A quantifier stops at the first element that decides it (short-circuit evaluation). A permutation of symmetric values
 * changes the order of the elements. So an error that one element causes can occur in some states of an orbit and not
 * in others, and a representative that evaluates without an error does not prove that the other states do. The same is
 * true of a `for` in which one iteration ends the branch and another one fails, and of a sum whose partial sums
 * overflow in some order.
 *
 * In the eager model these places have no such order. `forall x in S: p` becomes `forall b in {p for x in S}: b`, which
 * evaluates p for every element. Beside a `for` there is a branch that takes one iteration of it and then ends. A term
 * of a sum is an error if it is large enough for an overflow.
 *
 * Let s be a representative and t a state of its orbit. By induction over expressions and statements:
 *
 * 1. Whatever is evaluated in t is, up to the permutation, also evaluated in s by the eager model.
 * 2. So if the eager model has no error in s, the spec has none in t, and both have the same values and steps.
 *
 * A reduced search of the eager model without an error is therefore right for every state. If it finds one, the spec
 * may or may not have it in some state of the orbit, and all states are searched again with the original model
 * (check/restarts.ts).
 */

export interface EvaluatedParts {
  readonly program: Program;
  readonly claims: readonly number[];
  /** True if the conditions of fairness are evaluated. */
  readonly hasFairness?: boolean;
  readonly hasSymmetricValues: (type: Type) => boolean;
}

/** Returns the eager model; undefined if no error can depend on the order of symmetric values. */
export function eagerModel(evaluated: EvaluatedParts): Model | undefined {
  const rewriting = new EagerRewriter(evaluated);
  const model = rewriting.rewriteModel();
  return rewriting.isOrderDependent ? model : undefined;
}

/** True if evaluating the quantifier may stop before an error, for some order of symmetric values. */
export function mayHideError(expr: ExprNode<"quantifier">, { program, hasSymmetricValues }: EvaluatedParts): boolean {
  const isOverMembers = expr.binders.some(({ set }) => hasSymmetricValues(set.type));
  // A temporal quantifier hides no error: all of its cases become predicates, and each is evaluated in every state.
  return isOverMembers && !isTotal(expr, program) && !summaryOf(expr, program.model).isTemporal;
}

/** Stands in for the number of terms if the text shows no smaller one. No search gets through sums that long. */
const MAX_TERMS = 2 ** 36;

class EagerRewriter {
  readonly #evaluated: EvaluatedParts;
  readonly #definitions: (Definition | undefined)[] = [];
  /** The greatest absolute value that a term of a sum may have, if the text does not show that it keeps it. */
  readonly #termLimits = new Map<Expr, number>();
  readonly #summed = new Set<Binder>();
  #bindings: number;
  isOrderDependent = false;

  constructor(evaluated: EvaluatedParts) {
    this.#evaluated = evaluated;
    this.#bindings = evaluated.program.model.bindings;
  }

  rewriteModel(): Model {
    const { program, claims, hasFairness } = this.#evaluated;
    const { model } = program;
    const rewritten = {
      initialisations: model.initialisations.map((each) => {
        const { initial } = each;
        if (initial.kind === "value") return { ...each, initial: { ...initial, value: this.#rewrite(initial.value) } };
        if (initial.kind === "any") return each;
        return { ...each, initial: { ...initial, set: this.#rewriteChoices(initial.set) } };
      }),
      init: this.#rewriteBlock(model.init),
      actions: model.actions.map((action) => ({
        ...action,
        parameters: this.#rewriteBinders(action.parameters),
        body: this.#rewriteBlock(action.body),
      })),
      processes: model.processes.map((process) => ({
        ...process,
        labels: process.labels.map((label) => ({ ...label, body: this.#rewriteBlock(label.body) })),
      })),
      claims: model.claims.map((claim, index) => (claims.includes(index) ? this.#rewriteClaim(claim) : claim)),
      fairness: model.fairness.map((each) =>
        hasFairness && each.condition ? { ...each, condition: this.#rewrite(each.condition) } : each,
      ),
      constraints: model.constraints.map((each) => ({ ...each, predicate: this.#rewrite(each.predicate) })),
      done: model.done && this.#rewrite(model.done),
    };
    const definitions = model.definitions.map((definition, index) => this.#definitions[index] ?? definition);
    return { ...model, ...rewritten, definitions, bindings: this.#bindings };
  }

  #rewriteClaim(claim: Claim): Claim {
    const { predicate, refinement } = claim;
    if (refinement === undefined) return { ...claim, predicate: predicate && this.#rewrite(predicate) };
    const parts = refinement.parts.map((part) => ({ ...part, value: this.#rewrite(part.value) }));
    return { ...claim, refinement: { ...refinement, parts } };
  }

  #rewrite(expr: Expr): Expr {
    const operand = this.#rewriteNode(expr);
    const limit = this.#termLimits.get(expr);
    if (limit === undefined) return operand;
    this.isOrderDependent = true;
    return { kind: "check", operand, type: { kind: "range", low: -limit, high: limit }, span: expr.span };
  }

  #rewriteNode(expr: Expr): Expr {
    if (expr.kind === "fold" && !this.#summed.has(expr.binder)) this.#limitTerms(expr);
    if (isCall(expr)) this.#rewriteDefinition(expr.definition);
    const whole = withChildren(expr, (child) => this.#rewrite(child));
    if (whole.kind === "enabled") return { ...whole, strict: true };
    if (expr.kind !== "quantifier" || whole.kind !== "quantifier" || !mayHideError(expr, this.#evaluated)) return whole;
    this.isOrderDependent = true;
    return this.#evaluateAll(whole);
  }

  #limitTerms(fold: ExprNode<"fold">): void {
    const { program, hasSymmetricValues } = this.#evaluated;
    const sum = aggregateOf(fold);
    if (!sum?.isSum || !sum.binders.some(({ set }) => hasSymmetricValues(set.type))) return;
    let count = sum.terms.length;
    for (const binder of sum.binders) {
      this.#summed.add(binder);
      const { set } = binder;
      const isBuilt = set.kind !== "interval" && set.kind !== "domain" && !isLazy(set, program.model);
      count *= Math.max(1, Math.min(maxSizeOf(set, program), isBuilt ? MAX_SET_SIZE : MAX_TERMS));
    }
    const limit = Math.floor(Number.MAX_SAFE_INTEGER / Math.min(count, MAX_TERMS));
    for (const term of sum.terms) {
      if ((boundOfTerm(term, program) ?? Number.POSITIVE_INFINITY) > limit) this.#termLimits.set(term, limit);
    }
  }

  /** Evaluates the body for all choices, from the first binder over symmetric values on. */
  #evaluateAll(expr: ExprNode<"quantifier">): Expr {
    const { binders, body, span } = expr;
    const first = binders.findIndex(({ set }) => this.#evaluated.hasSymmetricValues(set.type));
    const value: Binding = { number: this.#bindings++, name: "", type: body.type };
    const set: Expr = { kind: "map", binders: binders.slice(first), element: body, type: setOf(body.type), span };
    return {
      ...expr,
      binders: [...binders.slice(0, first), { patterns: [{ kind: "binding", binding: value }], set }],
      body: { kind: "binding", binding: value, type: body.type, span },
    };
  }

  #rewriteDefinition(index: number): void {
    if (this.#definitions[index] !== undefined) return;
    const definition = present(this.#evaluated.program.model.definitions[index]);
    this.#definitions[index] = definition;
    this.#definitions[index] = { ...definition, body: this.#rewrite(definition.body) };
  }

  #rewriteBlock(block: Block): Block {
    return block.map((statement) => this.#rewriteStatement(statement));
  }

  #rewriteStatement(statement: Statement): Statement {
    if (statement.kind === "pick") {
      return {
        ...statement,
        binders: this.#rewriteBinders(statement.binders),
        body: this.#rewriteBlock(statement.body),
      };
    }
    const whole = withParts(
      statement,
      (expr) => this.#rewrite(expr),
      (block) => this.#rewriteBlock(block),
    );
    if (statement.kind !== "for" || whole.kind !== "for") return whole;
    const { program, hasSymmetricValues } = this.#evaluated;
    if (!statement.binders.some(({ set }) => hasSymmetricValues(set.type)) || !mayEndAndFail(statement, program))
      return whole;
    this.isOrderDependent = true;
    const { binders, body, span } = whole;
    const never: Expr = { kind: "literal", value: false, type: { kind: "bool" }, span };
    const oneIteration: Block = [
      { kind: "pick", binders, body, span },
      { kind: "when", condition: never, span },
    ];
    return { kind: "either", branches: [oneIteration, [whole]], span };
  }

  #rewriteBinders(binders: readonly Binder[]): readonly Binder[] {
    return binders.map((binder) => ({ ...binder, set: this.#rewriteChoices(binder.set) }));
  }

  /**
   * If elements are produced one by one, an error ends the choices, and the order decides which come before it.
   * Expanding the state finds that error. Outside a constraint only `enabled` runs, and stops at the first step. So a
   * spec with constraints builds the set first.
   */
  #rewriteChoices(original: Expr): Expr {
    const { program, hasSymmetricValues } = this.#evaluated;
    const set = this.#rewrite(original);
    const { type, span } = set;
    if (!isLazy(original, program.model) || !hasSymmetricValues(type) || isTotal(original, program)) return set;
    this.isOrderDependent = true;
    if (program.model.constraints.length === 0 || type.kind !== "set") return set;
    const binding: Binding = { number: this.#bindings++, name: "", type: type.of };
    const element: Expr = { kind: "binding", binding, type: type.of, span };
    return { kind: "map", binders: [{ patterns: [{ kind: "binding", binding }], set }], element, type, span };
  }
}
