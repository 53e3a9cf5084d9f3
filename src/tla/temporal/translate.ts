import { present } from "../../core/base/present.js";
import { type Formula, Formulas } from "../../core/contracts/ltl.js";
import type { Antecedent, Case, Clause } from "../../core/contracts/temporal.js";
import { catchFault } from "../../core/contracts/transition-system.js";
import type { Expr, ExprNode } from "../core.js";
import { namedValues, valueIn } from "../engine/explain/parts.js";
import { oneLine, terminationText } from "../engine/explain/text.js";
import type { Machine } from "../engine/machine.js";
import { type Binding, calledDefinition, constantTruth, isConstant, Refusal } from "../engine/terms.js";
import { type Evaluator, Level, part, type Term } from "../evaluate/index.js";
import { argumentOf } from "../evaluate/unfold.js";
import { Atoms } from "./atoms.js";
import * as errors from "./errors.js";

/*
 * Translates temporal formulas of TLA+. Each part without temporal operators and actions becomes one atom.
 *
 * The graph has no stuttering steps, so a formula must not depend on their number. It does not if `[A]_v` occurs only
 * directly under `[]`, and `<<A>>_v` only directly under `<>`. Boolean operators may stand between them, and a negation
 * swaps the two. Any other action is refused.
 */

/** The form of action that is allowed at a place. */
type Allowed = "box" | "angle" | "none";

const NEGATED = { box: "angle", angle: "box", none: "none" } as const;

/** Only a recursive definition, or a quantifier over a huge set, reaches these limits. */
const MAX_DEPTH = 400;
const MAX_PARTS = 50_000;

/** An explanation lists this many cases of a false `\E`. */
const SHOWN_CASES = 4;

export class Translator {
  readonly formulas = new Formulas();
  readonly atoms: Atoms;
  /** Those of all formulas so far. */
  readonly antecedents: Antecedent[] = [];
  /** The atoms so far with an `ENABLED` that TLC evaluates in every state: in fairness, and under `[]<>` or `<>[]`. */
  readonly enablings: number[] = [];
  readonly #evaluator: Evaluator;
  #depth = 0;
  #parts = 0;

  constructor(machine: Machine) {
    this.atoms = new Atoms(machine);
    this.#evaluator = machine.evaluator;
  }

  /** @throws Refusal */
  translate(term: Term, allowed: Allowed = "none"): Clause {
    const { span } = term.expr;
    if (++this.#parts > MAX_PARTS) throw new Refusal(errors.tooLarge(span, `${MAX_PARTS} parts`));
    if (++this.#depth > MAX_DEPTH) throw new Refusal(errors.tooLarge(span, `${MAX_DEPTH} levels`));
    const level = this.#evaluator.level(term);
    const clause = level <= Level.state ? this.#predicate(term) : this.#composed(term, allowed);
    this.#depth -= 1;
    if (clause !== undefined) return clause;
    if (level === Level.action) throw new Refusal(errors.bareAction(span, undefined));
    const what = term.expr.kind === "unsupported" ? term.expr.what : "a temporal formula inside this expression";
    throw new Refusal(errors.unsupported(span, what));
  }

  #text(expr: Expr): string {
    return terminationText(this.#evaluator, expr) ?? oneLine(this.#evaluator, expr);
  }

  #predicate(given: Term): Clause {
    const term = argumentOf(given);
    // An error is reported if the check comes to evaluate the atom.
    const truth = constantTruth(this.#evaluator, term);
    const formula = truth === undefined ? this.#stateLiteral(term) : this.formulas.constant(truth);
    return { kind: "predicate", text: this.#text(term.expr), formula, isOfStep: false, part: term };
  }

  #stateLiteral(term: Term): Formula {
    return this.formulas.literal("state", this.atoms.add(term, false));
  }

  #stepLiteral(term: Term): Formula {
    return this.formulas.withStutterValue(this.formulas.literal("step", this.atoms.add(term, true)), false);
  }

  #composed(term: Term, allowed: Allowed): Clause | undefined {
    const { expr } = term;
    const text = this.#text(expr);
    switch (expr.kind) {
      case "box":
      case "angle": {
        const isBox = expr.kind === "box";
        if (allowed !== expr.kind) throw new Refusal(errors.bareAction(expr.span, isBox));
        const literal = this.#stepLiteral(isBox ? part(term, unary("not", expr)) : term);
        const formula = isBox ? this.formulas.not(literal) : literal;
        return { kind: "predicate", text, formula, isOfStep: true, part: term };
      }
      case "fairness":
        return this.#fairness(term, expr);
      case "and":
      case "or":
        return this.#junction(term, expr, allowed);
      case "forall":
      case "exists":
        return this.#quantifier(term, expr, allowed);
      case "if":
        return this.#conditional(term, expr.condition, expr.then, expr.else, allowed);
      case "case": {
        const [arm, ...arms] = expr.arms;
        // Without an arm, the whole is a predicate whose evaluation fails.
        const none: Expr = { ...expr, arms: expr.arms.map(({ guard }) => ({ guard, value: guard })) };
        const rest = arms.length > 0 ? { ...expr, arms } : (expr.other ?? none);
        return arm && this.#conditional(term, arm.guard, arm.value, rest, allowed);
      }
      case "unary":
        return this.#unary(term, expr, allowed);
      case "binary":
        return this.#binary(term, expr, allowed);
      default:
        return this.#call(term, allowed);
    }
  }

  #unary(term: Term, { operator, operand }: ExprNode<"unary">, allowed: Allowed): Clause | undefined {
    if (operator !== "not" && operator !== "always" && operator !== "eventually") return undefined;
    const inner = operator === "not" ? NEGATED[allowed] : operator === "always" ? "box" : "angle";
    const known = this.atoms.all.length;
    const clause = this.translate(part(term, operand), inner);
    if (operator !== "not" && clause.kind === (operator === "always" ? "eventually" : "always")) {
      for (const atom of this.atoms.all.slice(known))
        if (!atom.isStep && this.#evaluator.hasEnabled(atom.term)) this.enablings.push(atom.index);
    }
    return this.#prefixed(operator, clause, this.#text(term.expr));
  }

  #prefixed(kind: "not" | "always" | "eventually", operand: Clause, text: string): Clause {
    return { kind, text, operand, formula: this.formulas[kind](operand.formula) };
  }

  #binary(term: Term, expr: ExprNode<"binary">, allowed: Allowed): Clause | undefined {
    const { formulas } = this;
    const { operator } = expr;
    const text = this.#text(expr);
    const side = (inner: Expr, place: Allowed): Clause => this.translate(part(term, inner), place);
    if (operator === "equivalent") {
      const [left, right] = [side(expr.left, "none"), side(expr.right, "none")];
      return { kind: "other", text, formula: formulas.iff(left.formula, right.formula) };
    }
    if (operator !== "implies" && operator !== "leadsTo") return undefined;
    const left = side(expr.left, operator === "implies" ? NEGATED[allowed] : "angle");
    if (operator === "implies" && left.formula === formulas.false)
      return { kind: "predicate", text, formula: formulas.true, isOfStep: false, part: term };
    const right = side(expr.right, operator === "implies" ? allowed : "angle");
    const node = formulas.node(left.formula);
    if (node.kind === "literal" && node.about === "state" && !node.isNegated)
      this.antecedents.push({ operator, span: expr.left.span, atom: node.atom });
    return { kind: operator, text, left, right, formula: formulas[operator](left.formula, right.formula) };
  }

  /** Stops at a constant that decides the value, so that a recursion ends. */
  #junction(term: Term, { kind, items, span }: ExprNode<"and" | "or">, allowed: Allowed): Clause {
    let left = this.translate(part(term, present(items[0])), allowed);
    for (const item of items.slice(1)) {
      if (left.formula === this.formulas.constant(kind === "or")) break;
      const right = this.translate(part(term, item), allowed);
      const text = this.#text({ ...term.expr, span: item === items.at(-1) ? span : { ...span, end: item.span.end } });
      left = { kind, text, left, right, formula: this.formulas[kind](left.formula, right.formula) };
    }
    return left;
  }

  #conditional(term: Term, guard: Expr, ifTrue: Expr, ifFalse: Expr, allowed: Allowed): Clause {
    const { formulas } = this;
    const branch = (expr: Expr): Clause => this.translate(part(term, expr), allowed);
    const condition = this.translate(part(term, guard));
    if (condition.formula === formulas.true) return branch(ifTrue);
    if (condition.formula === formulas.false) return branch(ifFalse);
    const [then, other] = [branch(ifTrue), branch(ifFalse)];
    const first = formulas.implies(condition.formula, then.formula);
    const formula = formulas.and(first, formulas.or(condition.formula, other.formula));
    return { kind: "if", text: this.#text(term.expr), formula, condition, then, else: other };
  }

  #quantifier(
    term: Term,
    { kind, binders, span }: ExprNode<"forall" | "exists">,
    allowed: Allowed,
  ): Clause | undefined {
    for (const { set } of binders) {
      if (set === undefined) throw new Refusal(errors.endlessSet(span, "write `\\in` and a finite set after the name"));
      const range = part(term, set);
      if (this.#evaluator.level(range) === Level.constant && !this.#evaluator.usesRegisters(range)) continue;
      if (this.#evaluator.level(term) === Level.action) return undefined;
      throw new Refusal(errors.changingSet(set.span));
    }
    const instances = catchFault(
      () => this.#evaluator.cases(term),
      (fault) => {
        throw new Refusal(errors.endlessSet(fault.span, fault.message));
      },
    );
    const all = instances.map(
      (each): Case => ({
        bindings: namedValues(this.#evaluator, each.bindings),
        clause: this.translate(each.term, allowed),
      }),
    );
    const formula = this.#joined(
      kind === "forall" ? "and" : "or",
      all.map(({ clause }) => clause.formula),
    );
    const cases = kind === "forall" ? all : all.slice(0, SHOWN_CASES);
    return { kind, text: this.#text(term.expr), formula, cases, omitted: all.length - cases.length };
  }

  /** Builds a balanced tree, so that no recursion over it is deep. */
  #joined(kind: "and" | "or", all: readonly Formula[]): Formula {
    if (all.length <= 1) return all[0] ?? this.formulas.constant(kind === "and");
    const half = all.length >> 1;
    return this.formulas[kind](this.#joined(kind, all.slice(0, half)), this.#joined(kind, all.slice(half)));
  }

  /** The formula has the form that check/liveness/formula-groups.ts takes for a group. The clause is the definition. */
  #fairness(term: Term, { strength, action, subscript, span }: ExprNode<"fairness">): Clause {
    const { formulas } = this;
    const angle = part(term, { kind: "angle", action, subscript, span });
    const enabled = part(term, unary("enabled", angle.expr));
    const [isEnabled, isTaken] = [this.#stateLiteral(enabled), this.#stepLiteral(angle)];
    this.enablings.push(this.atoms.add(enabled, false));
    const written = `<<${this.#text(action)}>>_${this.#text(subscript)}`;
    const once = (kind: "always" | "eventually", operand: Clause): Clause =>
      this.#prefixed(kind, operand, (kind === "always" ? "[]" : "<>") + operand.text);
    const twice: typeof once = (outer, operand) =>
      once(outer, once(outer === "always" ? "eventually" : "always", operand));
    const left = twice(strength === "weak" ? "eventually" : "always", {
      kind: "predicate",
      text: `ENABLED ${written}`,
      formula: isEnabled,
      isOfStep: false,
      part: enabled,
    });
    const right = twice("always", { kind: "predicate", text: written, formula: isTaken, isOfStep: true, part: angle });
    const formula =
      strength === "weak"
        ? formulas.always(formulas.eventually(formulas.implies(isEnabled, isTaken)))
        : formulas.implies(left.formula, right.formula);
    return { kind: "implies", text: this.#text(term.expr), formula, left, right };
  }

  /** An explanation shows the constant arguments of a call as the only case of a quantifier. */
  #call(term: Term, allowed: Allowed): Clause | undefined {
    const inner = this.#evaluator.unfold(term);
    if (inner === undefined) return undefined;
    const clause = this.translate(inner, allowed);
    const bindings = namedValues(this.#evaluator, this.#constantArguments(term));
    if (bindings.length === 0 || clause.kind === "predicate") return clause;
    const { formula } = clause;
    return { kind: "forall", text: this.#text(term.expr), formula, cases: [{ bindings, clause }], omitted: 0 };
  }

  #constantArguments(term: Term): readonly Binding[] {
    const args = term.expr.kind === "call" ? term.expr.args : [];
    return (calledDefinition(term)?.parameters ?? []).flatMap(({ name, arity }, at) => {
      const argument = args[at] && part(term, args[at]);
      if (argument === undefined || arity > 0 || !isConstant(this.#evaluator, argument)) return [];
      const value = valueIn(this.#evaluator, argument);
      return value === undefined ? [] : [{ name, value }];
    });
  }
}

function unary(operator: "not" | "enabled", operand: Expr): Expr {
  return { kind: "unary", operator, operand, span: operand.span };
}
