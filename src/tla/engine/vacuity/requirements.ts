import { cached } from "../../../base/cached.js";
import { present } from "../../../base/present.js";
import type { Definition, Expr, ExprNode } from "../../core.js";
import { armsOf } from "../../evaluate/arms.js";
import { type Evaluator, is, part, type Term, type TermOf } from "../../evaluate/index.js";
import { definitionOf, isRecursiveCall } from "../../evaluate/unfold.js";
import { openBodyOf } from "../arms/constant-flow.js";
import type { TlaClaim } from "../claims.js";

/*
 * Divides a claim into requirements, and the premises under which they apply. `\A m \in sent : ok => (P /\ Q)` has the
 * requirements P and Q, and two premises: `sent` has an element, and `ok` is true. Only parts that decide the claim are
 * entered, so no disjunct is. A claim that is true has thus evaluated all that its probes evaluate.
 */

export interface Premise {
  readonly index: number;
  readonly claim: number;
  /** What it takes to get past `subject`: a condition of this truth, an element, a change, or the choice of a case. */
  readonly kind: "true" | "false" | "element" | "change" | "case";
  readonly subject: Term;
  /** The `=>`, quantifier, `[A]_v`, `IF` or `CASE`. */
  readonly fork: Expr;
  readonly outer: Premise | undefined;
  /** A conjunction that is false exactly where the premise is met, together with the outer ones. */
  readonly probe: readonly Term[];
}

export interface Requirement {
  readonly claim: number;
  readonly term: Term;
  /** The innermost one. */
  readonly premise: Premise | undefined;
  /** The claim without its other requirements, as a conjunction. */
  readonly slice: readonly Term[];
}

/** A place in a claim. */
interface Position {
  readonly claim: number;
  /** The truth that the claim needs here. */
  readonly wanted: boolean;
  readonly premise: Premise | undefined;
  readonly depth: number;
  /** Returns the claim with another formula at this place, and without the conjuncts beside the path to it. */
  with(formula: Expr): readonly Term[];
}

/** Beyond these limits for one claim, a part stays whole. */
const MAX_PARTS = 1000;
const MAX_DEPTH = 40;

export class Requirements {
  readonly all: Requirement[] = [];
  /** Each after its outer ones. Checkpoints store a bit for each, so another numbering needs another place there. */
  readonly premises: Premise[] = [];
  #parts = 0;

  constructor(
    private readonly evaluator: Evaluator,
    claims: readonly TlaClaim[],
  ) {
    for (const [index, claim] of claims.entries()) this.#addClaim(index, claim);
  }

  #addClaim(claim: number, { part: kind, conjuncts }: TlaClaim): void {
    if (kind !== "always" && kind !== "step") return;
    if (conjuncts.some(({ term }) => this.evaluator.hasEffect(term))) return;
    this.#parts = 0;
    // `\A i \in S : []P(i)` has a conjunct for each `i`.
    const byExpr = new Map<Expr, Term[]>();
    for (const { term } of conjuncts) cached(byExpr, term.expr, () => []).push(term);
    for (const terms of byExpr.values()) {
      const whole = (formula: Expr) => terms.map((term) => part(term, formula));
      this.#add(present(terms[0]), { claim, wanted: true, premise: undefined, depth: 0, with: whole });
    }
  }

  #add(term: Term, position: Position): void {
    const mayDivide = ++this.#parts <= MAX_PARTS && position.depth < MAX_DEPTH && !this.evaluator.isClosed(term);
    if (mayDivide && this.#divide(term, position)) return;
    this.all.push({ claim: position.claim, term, premise: position.premise, slice: position.with(term.expr) });
  }

  /** Returns false if the term is one requirement. */
  #divide(term: Term, position: Position): boolean {
    const { expr } = term;
    const { wanted } = position;
    const enter = (kind: Premise["kind"], subject: Expr, body: Term, around: (formula: Expr) => Expr): void =>
      this.#addUnder({ kind, subject: part(term, subject), fork: expr }, body, within(position, around));
    if (expr.kind === (wanted ? "and" : "or")) {
      for (const item of expr.items) this.#add(part(term, item), position);
    } else if (expr.kind === "unary" && expr.operator === "not") {
      const inner = within(position, (operand) => ({ ...expr, operand }));
      this.#add(part(term, expr.operand), { ...inner, wanted: !wanted });
    } else if (expr.kind === "binary" && expr.operator === "implies" && wanted) {
      enter("true", expr.left, part(term, expr.right), (right) => ({ ...expr, right }));
    } else if (expr.kind === "box" && wanted) {
      enter("change", expr.subscript, part(term, expr.action), (action) => ({ ...expr, action }));
    } else if ((is(term, "forall") && wanted) || (is(term, "exists") && !wanted)) {
      enter("element", expr, openBodyOf(term), (body) => ({ ...term.expr, body }));
    } else if (expr.kind === "if") {
      const idle = truth(wanted, expr);
      enter("true", expr.condition, part(term, expr.then), (then) => ({ ...expr, then, else: idle }));
      enter("false", expr.condition, part(term, expr.else), (other) => ({ ...expr, then: idle, else: other }));
    } else if (expr.kind === "case") {
      for (const [at, arm] of armsOf(expr).entries())
        enter("case", expr.arms[at]?.guard ?? arm, part(term, arm), (value) => withOneArm(expr, at, value, wanted));
    } else return this.#unfold(term, position);
    return true;
  }

  #addUnder(about: Pick<Premise, "kind" | "subject" | "fork">, body: Term, position: Position): void {
    // `A => FALSE` claims that `A` is never true.
    if (this.evaluator.isClosed(body)) {
      this.#add(body, position);
      return;
    }
    const probe = position.with(truth(!position.wanted, body.expr));
    const premise = { ...about, index: this.premises.length, claim: position.claim, outer: position.premise, probe };
    this.premises.push(premise);
    this.#add(body, { ...position, premise });
  }

  #unfold(term: Term, position: Position): boolean {
    const { expr } = term;
    const inner = this.evaluator.unfold(term);
    if (inner === undefined) return false;
    if (expr.kind === "let" || expr.kind === "instance") {
      this.#add(
        inner,
        within(position, (body) => ({ ...expr, body })),
      );
      return true;
    }
    const call = term as TermOf<"call">;
    const definition = definitionOf(call);
    const isPlain = definition?.body === inner.expr && definition === call.expr.target;
    if (!isPlain || isRecursiveCall(term, this.evaluator.plainContext().run)) return false;
    this.#add(
      inner,
      within(position, (body) => callOf({ ...definition, body }, call.expr)),
    );
    return true;
  }
}

function within(outer: Position, around: (formula: Expr) => Expr): Position {
  return { ...outer, depth: outer.depth + 1, with: (formula) => outer.with(around(formula)) };
}

function truth(value: boolean, { span }: Expr): Expr {
  return { kind: "boolean", value, span };
}

function withOneArm(fork: ExprNode<"case">, index: number, formula: Expr, otherwise: boolean): Expr {
  const valueAt = (at: number): Expr => (at === index ? formula : truth(otherwise, fork));
  const arms = fork.arms.map(({ guard }, at) => ({ guard, value: valueAt(at) }));
  return { ...fork, arms, other: fork.other && valueAt(arms.length) };
}

function callOf(target: Definition, call: ExprNode<"call">): Expr {
  const body = { ...call, target };
  return target.isInLet ? { kind: "let", definitions: [target], body, span: call.span } : body;
}
