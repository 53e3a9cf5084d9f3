import { present } from "../../../core/base/present.js";
import type { Definition, Expr, ExprNode } from "../../core.js";
import { armsOf, type Evaluator, is, Level, part, type Term, type TermOf } from "../../evaluate/index.js";
import { definitionOf } from "../../evaluate/unfold.js";
import type { TlaClaim } from "../claims.js";
import { openBodyOf } from "./constant-flow.js";
import { mayBeEndless } from "./endless.js";

/*
 * Divides a claim into requirements, and the premises under which they apply. `\A m \in sent : ok => (P /\ Q)` has the
 * requirements P and Q, and two premises: `sent` has an element, and `ok` is true. Only parts that decide the claim are
 * entered, so no disjunct is. A claim that is true has thus evaluated all that its probes evaluate.
 *
 * In `[A]_v`, a premise without primes is probed in states, not on steps: `[done => UNCHANGED x]_v` can fail once
 * `done` is true, although no step may leave such a state.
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
  readonly isOfStep: boolean;
  /** The next outer one with the same `isOfStep`. The probe waits until it is met. */
  readonly awaited: Premise | undefined;
  /** A conjunction that is false exactly where the premise is met, together with the outer ones. */
  readonly probe: readonly Term[];
  /** The same, without some of the forks. */
  probeWithout(omits: Omits): readonly Term[];
}

export type Fork = Pick<Premise, "kind" | "subject" | "fork">;

/** True to leave out a fork, and keep the formula inside it. */
type Omits = (fork: Fork, inside: Expr) => boolean;

export const isBox = ({ kind }: Fork): boolean => kind === "change";

export interface Requirement {
  readonly claim: number;
  readonly term: Term;
  /** The truth that the claim needs of `term`. */
  readonly wanted: boolean;
  /** The innermost one. */
  readonly premise: Premise | undefined;
  /** The claim without its other requirements, as a conjunction. */
  readonly slice: readonly Term[];
  /** A conjunction that is false exactly where the premises but `[A]_v` are met, and the requirement is too. */
  probeOfSuccess(): readonly Term[];
}

/** A place in a claim. */
interface Position {
  readonly claim: number;
  /** The truth that the claim needs here. */
  readonly wanted: boolean;
  readonly premise: Premise | undefined;
  readonly depth: number;
  /** Returns the claim with another formula at this place, and without the conjuncts beside the path to it. */
  with(formula: Expr, omits?: Omits): readonly Term[];
}

/** Returns a part of a claim, changed so that the claim is false where one of the premises is met. */
type Forbidding = (premises: ReadonlySet<Premise>) => Expr;

/** Beyond these limits for one claim, a part stays whole. */
const MAX_PARTS = 1000;
const MAX_DEPTH = 40;

export class Requirements {
  readonly all: Requirement[] = [];
  /** Each after its outer ones. Checkpoints store a bit for each, so another numbering needs another place there. */
  readonly premises: Premise[] = [];
  /** By claim, and by the expression of a conjunct. */
  readonly #forbidding = new Map<number, Map<Expr, Forbidding>>();
  #parts = 0;

  constructor(
    private readonly evaluator: Evaluator,
    private readonly claims: readonly TlaClaim[],
  ) {
    for (const [index, claim] of claims.entries()) this.#addClaim(index, claim);
  }

  /** Returns a conjunction that is true if the claim is true and none of the premises is met. It costs no more. */
  forbidding(claim: number, premises: ReadonlySet<Premise>): readonly Term[] {
    const byExpr = [...present(this.#forbidding.get(claim))];
    const changed = new Map(byExpr.map(([expr, forbid]) => [expr, forbid(premises)]));
    return present(this.claims[claim]).conjuncts.map(({ term }) => part(term, present(changed.get(term.expr))));
  }

  #addClaim(claim: number, { part: kind, conjuncts }: TlaClaim): void {
    if (kind !== "always" && kind !== "step") return;
    if (conjuncts.some(({ term }) => this.evaluator.hasEffect(term))) return;
    this.#parts = 0;
    // `\A i \in S : []P(i)` has a conjunct for each `i`.
    const byExpr = new Map<Expr, Term[]>();
    for (const { term } of conjuncts) byExpr.getOrInsert(term.expr, []).push(term);
    for (const [expr, terms] of byExpr) {
      const whole = (formula: Expr) => terms.map((term) => part(term, formula));
      const position = { claim, wanted: true, premise: undefined, depth: 0, with: whole };
      this.#forbidding.getOrInsertComputed(claim, () => new Map()).set(expr, this.#add(present(terms[0]), position));
    }
  }

  #add(term: Term, position: Position): Forbidding {
    const mayDivide = ++this.#parts <= MAX_PARTS && position.depth < MAX_DEPTH && !this.evaluator.isClosed(term);
    const first = this.premises.length;
    const forbid = mayDivide ? this.#divide(term, position) : undefined;
    if (forbid !== undefined) {
      const inside = this.premises.slice(first);
      // Claims share the memoised results of a part that stays the same.
      return (premises) => (inside.some((each) => premises.has(each)) ? forbid(premises) : term.expr);
    }
    return this.#addWhole(term, position);
  }

  #addWhole(term: Term, position: Position): Forbidding {
    const { claim, wanted, premise } = position;
    const opposite: Expr = { kind: "unary", operator: "not", operand: term.expr, span: term.expr.span };
    const probeOfSuccess = () => position.with(opposite, isBox);
    this.all.push({ claim, term, wanted, premise, slice: position.with(term.expr), probeOfSuccess });
    return () => term.expr;
  }

  /** Returns undefined if the term is one requirement. */
  #divide(term: Term, position: Position): Forbidding | undefined {
    const { expr } = term;
    const { wanted } = position;
    const enterArm = (kind: Premise["kind"], subject: Expr, body: Term, around: Around): Forbidding => {
      const fork = { kind, subject: part(term, subject), fork: expr };
      return this.#addUnder(fork, body, within(position, around, fork));
    };
    const enter: typeof enterArm = (kind, subject, body, around) => {
      const forbid = enterArm(kind, subject, body, around);
      return (premises) => around(forbid(premises));
    };
    if (expr.kind === (wanted ? "and" : "or")) {
      const items = expr.items.map((item) => this.#add(part(term, item), position));
      return (premises) => ({ ...expr, items: items.map((forbid) => forbid(premises)) });
    }
    if (expr.kind === "unary" && expr.operator === "not") {
      const negated = { ...position, wanted: !wanted };
      return this.#addWithin(part(term, expr.operand), negated, (operand) => ({ ...expr, operand }));
    }
    if (expr.kind === "binary" && expr.operator === "implies" && wanted)
      return enter("true", expr.left, part(term, expr.right), (right) => ({ ...expr, right }));
    if (expr.kind === "box" && wanted)
      return enter("change", expr.subscript, part(term, expr.action), (action) => ({ ...expr, action }));
    if ((is(term, "forall") && wanted) || (is(term, "exists") && !wanted))
      return enter("element", expr, openBodyOf(term), (body) => ({ ...term.expr, body }));
    if (expr.kind !== "if" && expr.kind !== "case") return this.#unfold(term, position);
    const arms = armsOf(expr).map((arm, index) => {
      const alone: Around = (formula) => withArms(expr, (at) => (at === index ? formula : truth(wanted, expr)));
      if (expr.kind === "if") return enterArm(index === 0 ? "true" : "false", expr.condition, part(term, arm), alone);
      return enterArm("case", expr.arms[index]?.guard ?? arm, part(term, arm), alone);
    });
    return (premises) => withArms(expr, (at) => present(arms[at])(premises));
  }

  #addUnder(about: Fork, body: Term, position: Position): Forbidding {
    // `A => FALSE` claims that `A` is never true.
    if (this.evaluator.isClosed(body)) return this.#add(body, position);
    const { claim, premise: outer } = position;
    const failure = truth(!position.wanted, body.expr);
    const plain = position.with(failure, isBox);
    const isOfStep = about.kind === "change" || plain.some((term) => this.evaluator.level(term) > Level.state);
    const isBeyondClaim = !isOfStep && this.claims[claim]?.part === "step";
    if (isBeyondClaim && mayBeEndless(this.evaluator, present(plain[0]))) return this.#addWhole(body, position);
    const probe = isOfStep ? position.with(failure) : plain;
    const awaited = premisesOf(position).findLast((each) => each.isOfStep === isOfStep);
    const probeWithout = (omits: Omits) => position.with(failure, omits);
    const premise = { ...about, index: this.premises.length, claim, outer, isOfStep, awaited, probe, probeWithout };
    this.premises.push(premise);
    const forbid = this.#add(body, { ...position, premise });
    return (premises) => (premises.has(premise) ? failure : forbid(premises));
  }

  #addWithin(term: Term, outer: Position, around: Around): Forbidding {
    const forbid = this.#add(term, within(outer, around));
    return (premises) => around(forbid(premises));
  }

  #unfold(term: Term, position: Position): Forbidding | undefined {
    const { expr } = term;
    const inner = this.evaluator.unfold(term);
    if (inner === undefined) return undefined;
    if (expr.kind === "let" || expr.kind === "instance")
      return this.#addWithin(inner, position, (body) => ({ ...expr, body }));
    const call = term as TermOf<"call">;
    const definition = definitionOf(call);
    const isPlain = definition?.body === inner.expr && definition === call.expr.target;
    if (!isPlain || this.evaluator.isRecursiveCall(term)) return undefined;
    return this.#addWithin(inner, position, (body) => callOf({ ...definition, body }, call.expr));
  }
}

/** The outermost first. */
export function premisesOf({ premise }: Pick<Requirement, "premise">): readonly Premise[] {
  return premise === undefined ? [] : [...premisesOf({ premise: premise.outer }), premise];
}

type Around = (formula: Expr) => Expr;

function within(outer: Position, around: Around, fork?: Fork): Position {
  return {
    ...outer,
    depth: outer.depth + 1,
    with: (formula, omits) => outer.with(fork && omits?.(fork, formula) ? formula : around(formula), omits),
  };
}

export function truth(value: boolean, { span }: Expr): Expr {
  return { kind: "boolean", value, span };
}

export function withArms(fork: ExprNode<"if" | "case">, valueAt: (index: number) => Expr): Expr {
  if (fork.kind === "if") {
    const then = valueAt(0);
    return { ...fork, then, else: valueAt(1) };
  }
  const arms = fork.arms.map(({ guard }, at) => ({ guard, value: valueAt(at) }));
  return { ...fork, arms, other: fork.other && valueAt(arms.length) };
}

export function callOf(target: Definition, call: ExprNode<"call">): Expr {
  const body = { ...call, target };
  return target.isInLet ? { kind: "let", definitions: [target], body, span: call.span } : body;
}
