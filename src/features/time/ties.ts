import { present } from "../../core/base/present.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import type { Model } from "../../core/language/model.js";
import type { Builder } from "../../core/model/build/terms.js";
import type { Binder, Block, Comparison, Expr, ExprNode, Statement } from "../../core/model/ir.js";
import { withBodies } from "../../core/model/steps.js";
import { hasPart, withChildren, withParts } from "../../core/model/visit.js";
import { isTotal } from "../../speed/symmetry/totality.js";

/*
 * Round all instants of a run in continuous time at the same fraction of a tick. Two instants then keep their order,
 * unless they become equal: a *tie*. So a condition on rounded instants needs only a rule for its ties (T. Henzinger,
 * Z. Manna and A. Pnueli, "What good are digital clocks?", ICALP 1992). See docs/internals/time.md.
 *
 *     when now < ends             →     when now <= ends
 *     if now >= t { A } else { B }  →   either { when now >= t  A } or { when now <= t  B }
 */

/**
 * Marks an expression that rounding can change. For a comparison, it is the side that has `now`, or else `neither`.
 * No rule for ties covers an `opaque` one, such as `min(now - t, 3)`. A `deadline` is `deadline of A` with its test
 * for `none`, where A waits for an instant. In a closed spec, rounding can only make A enabled earlier in its tick.
 */
export type Tie = "left" | "right" | "neither" | "opaque" | "deadline";

export function tieOf(expr: Expr): Tie | undefined {
  return (expr as { readonly tie?: Tie }).tie;
}

/** The signs that `now - t` can have in a tie. `now` may be known to be the last or the first instant of its tick. */
const SIGNS = { any: [-1, 0, 1], last: [0, 1], first: [-1, 0] } as const;

export type Phase = keyof typeof SIGNS;

const ACCEPTED: Readonly<Record<Comparison | "==" | "!=", readonly number[]>> = {
  "<": [-1],
  "<=": [-1, 0],
  ">": [1],
  ">=": [0, 1],
  "==": [0],
  "!=": [-1, 1],
};

/** A tie decides more than whether a condition is true, as in `size({c in Client: now < ends[c]})`. */
export class Unresolvable extends Error {}

export class Ties {
  /** How many changed comparisons one outcome can need at once. 2 stands for any greater number too. */
  changes = 0;

  /** The number of enclosing operands whose value in doubt does not decide the whole condition. */
  #undecisive = 0;

  /** @param errorsOf if present, a result also evaluates each operand that a tie would skip, and that can fail */
  constructor(
    readonly t: Builder,
    readonly phase: Phase = "any",
    readonly errorsOf?: "steps" | "claims",
  ) {}

  isTimed(expr: Expr): boolean {
    return hasPart(expr, this.t.definitions, (part) => tieOf(part) !== undefined);
  }

  /**
   * Returns a condition or a set on rounded instants, without marks.
   *
   * @param inDoubt its value if a tie leaves that open. Undefined if it has to be exact
   */
  resolve(expr: Expr, inDoubt: boolean | undefined): Expr {
    if (!this.isTimed(expr)) return expr;
    const { t } = this;
    const resolved = this.#resolveParts(expr, inDoubt);
    if (inDoubt === undefined || !this.#maySkipError(expr, inDoubt)) return resolved;
    // With the opposite rule, no tie skips that operand. Its value decides only if `resolved` has it too.
    const opposite = new Ties(t, this.phase, "steps");
    const sure = opposite.resolve(t.renamed(expr), !inDoubt);
    // The written condition has the error in whole ticks if some rounding keeps the operands before it.
    if (this.errorsOf === "claims") this.changes += opposite.changes;
    else if (!resolveClaim(inDoubt ? expr : t.not(expr), t).isExact) this.changes += 1;
    return t.join(inDoubt ? "or" : "and", sure, resolved);
  }

  #maySkipError(expr: Expr, inDoubt: boolean): boolean {
    if (this.errorsOf === undefined || this.#decidesClaim()) return false;
    const maySkip = (first: Expr, later: Expr): boolean => this.isTimed(first) && this.#mayFail(later);
    if (expr.kind === "quantifier") return (expr.quantifier === "exists") === inDoubt && maySkip(expr, expr.body);
    const isConnective = expr.kind === "and" || expr.kind === "or" || expr.kind === "implies";
    return isConnective && (expr.kind !== "and") === inDoubt && maySkip(expr.left, expr.right);
  }

  /** A tie that makes a claim false hides nothing. */
  #decidesClaim(): boolean {
    return this.errorsOf === "claims" && this.#undecisive === 0;
  }

  /** `isTotal` knows only one value of each constant. */
  #mayFail(expr: Expr): boolean {
    const { model } = this.t;
    return (model.proof?.every.length ?? 0) > 0 || !isTotal(expr, programOf(model));
  }

  /** No rule reaches the error of an element that a tie leaves out, or that follows one which a tie adds. */
  #refuseHiddenErrors(binders: readonly Binder[], body: Expr): void {
    const sets = binders.map(({ set }) => set);
    const first = this.errorsOf === undefined ? -1 : sets.findIndex((set) => !this.#isExact(set));
    if (first >= 0 && [...sets.slice(first + 1), body].some((each) => this.#mayFail(each))) throw new Unresolvable();
  }

  #resolveParts(expr: Expr, inDoubt: boolean | undefined): Expr {
    const { t } = this;
    const exact = (part: Expr): Expr => this.resolve(part, undefined);
    const alike = (part: Expr): Expr => this.resolve(part, inDoubt);
    const opposite = (part: Expr): Expr => this.resolve(part, inDoubt === undefined ? undefined : !inDoubt);
    if (tieOf(expr) !== undefined) return this.#comparison(withChildren(expr, exact), inDoubt);
    switch (expr.kind) {
      case "not":
        return withChildren(expr, opposite);
      case "and":
      case "or":
      case "implies": {
        const before = this.changes;
        const needsBoth = (expr.kind === "and") === inDoubt;
        const left = this.#within(needsBoth, () => (expr.kind === "implies" ? opposite : alike)(expr.left));
        const afterLeft = this.changes;
        if (!needsBoth) this.changes = before;
        const right = alike(expr.right);
        this.changes = Math.max(this.changes, afterLeft);
        return { ...expr, left, right };
      }
      case "quantifier": {
        const before = this.changes;
        const isUniversal = expr.quantifier === "forall";
        const needsAll = isUniversal === inDoubt;
        if (needsAll || !this.#decidesClaim()) this.#refuseHiddenErrors(expr.binders, expr.body);
        const resolved = withChildren(expr, (part) =>
          part === expr.body ? this.#within(needsAll, () => alike(part)) : (isUniversal ? opposite : alike)(part),
        );
        // `forall i, j in S` can need two elements of S.
        const sharesSet = expr.binders.some(({ patterns, set }) => patterns.length > 1 && this.isTimed(set));
        if ((needsAll || sharesSet) && this.changes > before) this.changes += 1;
        return resolved;
      }
      case "filter":
        if (!inDoubt) this.#refuseHiddenErrors([expr.binder], expr.predicate);
        return this.#within(true, () => withChildren(expr, alike));
      case "let":
        return { ...expr, value: exact(expr.value), body: alike(expr.body) };
      case "match":
        return withChildren(expr, (part) => (part === expr.subject ? exact : alike)(part));
      case "if": {
        if (expr.type.kind !== "bool" || inDoubt === undefined || this.#isExact(expr.condition))
          return { ...expr, condition: exact(expr.condition), then: alike(expr.then), else: alike(expr.else) };
        const { condition } = expr;
        const cases = inDoubt
          ? t.join("or", t.join("and", condition, expr.then), t.join("and", t.not(t.renamed(condition)), expr.else))
          : t.join("and", t.join("or", t.not(condition), expr.then), t.join("or", t.renamed(condition), expr.else));
        return alike(cases);
      }
      case "call":
      case "recursiveCall":
        if (expr.kind === "recursiveCall" || present(t.definitions[expr.definition]).result) throw new Unresolvable();
        return alike(t.inlined(expr));
      default:
        return withChildren(expr, exact);
    }
  }

  #within(isUndecisive: boolean, resolve: () => Expr): Expr {
    this.#undecisive += Number(isUndecisive);
    const resolved = resolve();
    this.#undecisive -= Number(isUndecisive);
    return resolved;
  }

  #isExact(expr: Expr): boolean {
    return unlessThrown([Unresolvable], () => new Ties(this.t, this.phase).resolve(expr, undefined)) !== undefined;
  }

  #comparison(marked: Expr, inDoubt: boolean | undefined): Expr {
    const { tie, ...expr } = marked as ExprNode<"compare" | "equal"> & { readonly tie: Tie };
    if (tie === "deadline" && (expr.kind !== "equal" || expr.negated === inDoubt || this.phase === "last")) return expr;
    if (tie === "opaque" || tie === "deadline") throw new Unresolvable();
    const accepted = ACCEPTED[expr.kind === "compare" ? expr.operator : expr.negated ? "!=" : "=="];
    const signs = SIGNS[tie === "neither" ? "any" : this.phase];
    const outcomes = new Set(signs.map((sign) => accepted.includes(tie === "right" ? 0 - sign : sign)));
    const atTie = outcomes.size === 1 ? outcomes.has(true) : inDoubt;
    if (atTie === undefined) throw new Unresolvable();
    if (atTie === accepted.includes(0)) return expr;
    this.changes += 1;
    if (expr.kind === "equal") return this.t.join(atTie ? "or" : "and", expr, this.t.truth(atTie));
    return { ...expr, operator: `${expr.operator[0]}${atTie ? "=" : ""}` as Comparison };
  }

  /** Returns the model with each step that some outcomes of its ties allow. */
  openSteps(model: Model): Model {
    const actions = model.actions.map((each) => ({ ...each, parameters: this.#openSets(each.parameters) }));
    return withBodies({ ...model, actions }, (body) => this.#openBlock(body));
  }

  #openSets(binders: readonly Binder[]): readonly Binder[] {
    return binders.map((binder) => ({ ...binder, set: this.resolve(binder.set, true) }));
  }

  #openBlock(block: Block): Block {
    return block.map((statement) => this.t.at(statement.span, () => this.#open(statement)));
  }

  #open(statement: Statement): Statement {
    const { t } = this;
    const exact = (part: Expr): Expr => this.resolve(part, undefined);
    if (statement.kind === "when") return { ...statement, condition: this.resolve(statement.condition, true) };
    if (statement.kind === "pick")
      return { ...statement, binders: this.#openSets(statement.binders), body: this.#openBlock(statement.body) };
    if (statement.kind === "assert") {
      const { predicate, isExact } = resolveClaim(statement.condition, t);
      if (!isExact) this.changes += 1;
      return { ...statement, condition: predicate };
    }
    if (statement.kind !== "if" || !this.isTimed(statement.condition))
      return withParts(statement, exact, (inner) => this.#openBlock(inner));
    const arm = (condition: Expr, body: Block): Block => this.#openBlock([t.when(condition), ...body]);
    const { condition } = statement;
    const branches = [arm(condition, statement.then), arm(t.not(t.renamed(condition)), statement.else)];
    return t.statement("either", { branches });
  }
}

/**
 * Returns a predicate that is false in some rounding of each state in which the claim is false. `isExact`: the claim
 * itself is such a predicate. The fraction at which a run is rounded is free. So it can make `now` the last or the
 * first instant of its tick in that state, or keep any one pair of instants apart.
 *
 * @throws Unresolvable
 */
export function resolveClaim(claim: Expr, t: Builder): { readonly predicate: Expr; readonly isExact: boolean } {
  const attempts = (["any", "last", "first"] as const).flatMap((phase) => {
    const ties = new Ties(t, phase, "claims");
    const predicate = unlessThrown([Unresolvable], () => ties.resolve(claim, false));
    return predicate ? { predicate, changes: ties.changes, isExact: ties.changes <= (phase === "any" ? 1 : 0) } : [];
  });
  if (attempts.some(({ isExact }) => isExact)) return { predicate: claim, isExact: true };
  const [best] = attempts.toSorted((one, other) => one.changes - other.changes);
  if (best === undefined) throw new Unresolvable();
  return best;
}
