import { Map as ImmutableMap } from "immutable";
import { present } from "../../base/present.js";
import { unlessThrown } from "../../base/unless-thrown.js";
import { type Formula, Formulas } from "../../contracts/ltl.js";
import {
  type Antecedent,
  type Clause,
  type Conjunct,
  type Property,
  TooManyCases,
  withBindings,
} from "../../contracts/temporal.js";
import { catchFault, EvaluationFault } from "../../contracts/transition-system.js";
import type { Binder, Expr, ExprNode, Pattern } from "../../model/ir.js";
import type { ExprAtom } from "../../model/program/atoms.js";
import type { Program } from "../../model/program/program.js";
import { freeNamesIn } from "../../model/values/evaluation-rules.js";
import type { Value } from "../../model/values/value.js";
import { namesOfBinders } from "../../model/visit.js";
import { matches } from "../semantics/binders.js";
import { evaluate } from "../semantics/expressions.js";
import { Frame, type State } from "../semantics/frame.js";
import { bindArguments, elementsIn } from "../semantics/sets.js";
import { literalWithTaken, usesTaken } from "./after-stop.js";
import { Atoms, type Meaning, meaningOf } from "./property-atoms.js";
import { atMostMaxCases, casesOf, isDefined, isMatched, MAX_CASES } from "./property-cases.js";
import { type BoundCall, type ClauseSource, clauseOf } from "./property-clauses.js";

/*
 * Translates a `property` to a temporal formula. A part without temporal operators becomes one atomic predicate, with
 * the names that are bound around it. Quantifiers with a temporal operator inside become conjunctions and disjunctions.
 * The set of a quantifier, the value of a `let` and the argument of a definition are evaluated at the moment at which
 * the formula applies. If they depend on the state, the formula has one case for each possible value, and an atomic
 * predicate selects the case.
 */

const MAX_PARTS = 5000;

export function propertyOf(predicate: Expr, program: Program): Property<State> {
  return new PropertyTranslator(program, false).property(predicate);
}

export function finestPropertyOf(predicate: Expr, program: Program): Property<State> | undefined {
  return unlessThrown([TooManyCases, EvaluationFault], () => new PropertyTranslator(program, true).property(predicate));
}

class PropertyTranslator {
  readonly #program: Program;
  readonly #formulas = new Formulas();
  readonly #atoms: Atoms;
  readonly #antecedents: Antecedent[] = [];
  /** Evaluates what depends on constants alone, and holds the bound names. */
  readonly #frame: Frame;
  /** True if `and`, `or` and `forall` of predicates are divided, too. This shows that `p or not p` is a tautology. */
  readonly #isFinest: boolean;
  /**
   * True if predicates of steps are not divided. If a predicate is divided, each part has a stutter value of its own
   * (see core/contracts/ltl.ts). This value is true, and no formula of the parts is true in more cases than the whole
   * predicate, except under `eventually` and in negated formulas.
   */
  #isWhole = false;
  /** True inside an odd number of negations. It only chooses between equivalent formulas. */
  #isNegated = false;
  /** True inside an operand that is evaluated on the stuttering step after a stop: see after-stop.ts. */
  #usesTaken = false;
  #parts = 0;
  readonly #equalities = ImmutableMap<Meaning, Map<unknown, Formula>>().asMutable();

  constructor(program: Program, isFine: boolean) {
    this.#program = program;
    this.#atoms = new Atoms(program);
    this.#isFinest = isFine;
    this.#frame = new Frame(program);
  }

  property(predicate: Expr): Property<State> {
    this.#usesTaken = usesTaken(predicate, this.#program.model);
    const conjuncts = this.#conjuncts(predicate, []);
    return {
      formulas: this.#formulas,
      conjuncts,
      antecedents: this.#antecedents,
      atoms: this.#atoms.all,
      isStep: (atom) => this.#frame.summaryOf(present(this.#atoms.all[atom]).expr).isStep,
      truth: (atom, before, after) => this.#atoms.evaluate(atom, before, after),
      permuteAtom: (atom, by) => this.#atoms.permute(atom, by),
    };
  }

  /** Divides a property into conjuncts, each with the bindings that identify it. */
  #conjuncts(expr: Expr, bindings: Conjunct["bindings"]): Conjunct[] {
    if (expr.kind === "and") return [...this.#conjuncts(expr.left, bindings), ...this.#conjuncts(expr.right, bindings)];
    if (expr.kind === "quantifier" && expr.quantifier === "forall") {
      const cases = this.#rigidChoices(expr.binders);
      if (cases !== undefined) {
        return cases.flatMap((environment) => {
          this.#rebind(environment);
          const bound = this.#frame.describeNames(namesOfBinders(expr.binders));
          return this.#conjuncts(expr.body, withBindings(bindings, bound));
        });
      }
    }
    const called = expr.kind === "call" ? this.#rigidCall(expr) : undefined;
    if (called !== undefined) return this.#conjuncts(called.body, withBindings(bindings, called.bindings));
    const formula = this.#formulas.withStutterValue(this.#translate(expr), true);
    const environment = this.#frame.environment.slice();
    const clause = (): Clause => {
      this.#rebind(environment);
      return clauseOf(expr, true, this.#source());
    };
    return [{ formula, bindings, clause }];
  }

  #rigidCall(expr: ExprNode<"call">): BoundCall | undefined {
    if (expr.arguments.some((argument) => this.#frame.summaryOf(argument).isFlexible)) return undefined;
    const { parameters, body } = present(this.#program.model.definitions[expr.definition]);
    return { bindings: bindArguments(expr, this.#frame).describeNames(parameters), body };
  }

  #source(): ClauseSource {
    return {
      frame: this.#frame,
      formula: (expr, isTrueOnStutter) => this.#formulas.withStutterValue(this.#translate(expr), isTrueOnStutter),
      choicesOf: (binders) => unlessThrown([EvaluationFault], () => this.#rigidChoices(binders)),
      inOperand: (operand, clause) => this.#inOperand(operand, clause),
      rebind: (environment) => this.#rebind(environment),
      bindCall: (expr) => unlessThrown([EvaluationFault], () => this.#rigidCall(expr)),
    };
  }

  #translate(expr: Expr): Formula {
    const formulas = this.#formulas;
    // A predicate and its negation are one atom, so that one of them is known to be true.
    if (expr.kind === "not") return formulas.not(this.#translateNegated(expr.operand));
    this.#count(expr);
    if (!this.#frame.summaryOf(expr).isTemporal && !(this.#isFinest && this.#isComposed(expr)))
      return this.#isFinest ? this.#smallestPredicate(expr) : this.#atom({ expr });
    switch (expr.kind) {
      case "and":
        return formulas.and(this.#translate(expr.left), this.#translate(expr.right));
      case "or":
        return formulas.or(this.#translate(expr.left), this.#translate(expr.right));
      case "implies":
        return formulas.implies(this.#translateAntecedent(expr), this.#translate(expr.right));
      case "iff":
        return formulas.iff(this.#translateNegated(expr.left), this.#translateNegated(expr.right));
      case "always":
        return formulas.always(this.#translateOperand(expr.operand));
      case "eventually":
        return formulas.eventually(this.#translateOperand(expr.operand, { isWhole: true }));
      case "until":
        return formulas.until(this.#translateOperand(expr.left), this.#translateOperand(expr.right, { isWhole: true }));
      case "leadsTo": {
        const left = this.#inOperand(expr.left, () => this.#translateAntecedent(expr));
        return formulas.leadsTo(left, this.#translateOperand(expr.right, { isWhole: true }));
      }
      case "if": {
        const condition = this.#translateNegated(expr.condition);
        const then = formulas.implies(condition, this.#translate(expr.then));
        return formulas.and(then, formulas.or(condition, this.#translate(expr.else)));
      }
      case "quantifier":
        return this.#translateQuantifier(expr, expr.binders);
      case "let":
        return this.#translateCases(expr.value, (value) => {
          const isMatch = matches(expr.pattern, value, this.#frame);
          return isMatch ? this.#translate(expr.body) : this.#atom({ expr: isMatched(expr) });
        });
      case "match":
        return this.#translateCases(expr.subject, (value) => {
          const arm = expr.arms.find(({ pattern }) => matches(pattern, value, this.#frame));
          return arm === undefined ? this.#atom({ expr: isMatched(expr) }) : this.#translate(arm.body);
        });
      case "call":
        return this.#translateCall(expr, []);
      default:
        throw new Error(`internal error: a temporal operator inside a ${expr.kind}`);
    }
  }

  #inOperand<T>(operand: Expr, translate: () => T): T {
    const outside = this.#usesTaken;
    this.#usesTaken = usesTaken(operand, this.#program.model);
    const result = translate();
    this.#usesTaken = outside;
    return result;
  }

  #translateOperand(operand: Expr, { isWhole } = { isWhole: false }): Formula {
    return this.#inOperand(operand, () => (isWhole ? this.#translateWhole(operand) : this.#translate(operand)));
  }

  /** Translates an operand that is negated, or may be. */
  #translateNegated(expr: Expr): Formula {
    this.#isNegated = !this.#isNegated;
    const formula = this.#frame.summaryOf(expr).isTemporal ? this.#translateWhole(expr) : this.#translate(expr);
    this.#isNegated = !this.#isNegated;
    return formula;
  }

  #translateWhole(expr: Expr): Formula {
    const isWholeOutside = this.#isWhole;
    this.#isWhole = true;
    const formula = this.#translate(expr);
    this.#isWhole = isWholeOutside;
    return formula;
  }

  #count(at: Expr): void {
    if (this.#isFinest && ++this.#parts > MAX_PARTS) throw new TooManyCases(this.#frame.text(at.span), MAX_PARTS);
  }

  /** True if a predicate consists of predicates whose names have known values. */
  #isComposed(expr: Expr): boolean {
    if (this.#isWhole && this.#frame.summaryOf(expr).isStep) return false;
    switch (expr.kind) {
      case "and":
      case "or":
      case "implies":
      case "iff":
      case "if":
        return true;
      case "quantifier":
        return expr.binders.every(({ set }) => !this.#frame.summaryOf(set).isFlexible);
      case "call":
        return expr.arguments.every((argument) => !this.#frame.summaryOf(argument).isFlexible);
      default:
        return false;
    }
  }

  /** Translates a predicate that is not divided. `a != b` is the negation of `a == b`, and `a > b` is `b < a`. */
  #smallestPredicate(expr: Expr): Formula {
    const formulas = this.#formulas;
    const negatedIf = (isNegated: boolean, formula: Formula): Formula => (isNegated ? formulas.not(formula) : formula);
    const meaning = (part: Expr): Meaning => meaningOf(part, this.#frame);
    const relation = (name: string, left: Expr, right: Expr): Formula =>
      this.#atom({ expr }, meaning(left).concat(name, meaning(right)));
    switch (expr.kind) {
      case "literal":
        return typeof expr.value === "boolean" ? formulas.constant(expr.value) : this.#atom({ expr });
      case "equal": {
        const { left, right, negated } = expr;
        if (meaning(left).equals(meaning(right))) return formulas.constant(!negated);
        const isSwapped = this.#frame.text(right.span) < this.#frame.text(left.span);
        const isEqual = isSwapped ? relation("==", right, left) : relation("==", left, right);
        return negatedIf(negated, this.#excludingOthers(right, left, this.#excludingOthers(left, right, isEqual)));
      }
      case "compare": {
        const isSwapped = expr.operator === ">" || expr.operator === "<=";
        const [low, high] = isSwapped ? [expr.right, expr.left] : [expr.left, expr.right];
        const less = meaning(low).equals(meaning(high)) ? formulas.false : relation("<", low, high);
        return negatedIf(expr.operator === "<=" || expr.operator === ">=", less);
      }
      case "member":
        return negatedIf(expr.negated, relation("in", expr.element, expr.set));
      default:
        return this.#atom({ expr });
    }
  }

  /** Adds to the atom of `s == B` that `s == A` is false, for each other literal that `s` was compared with. */
  #excludingOthers(subject: Expr, literal: Expr, isEqual: Formula): Formula {
    const isLiteral = literal.kind === "literal" || (literal.kind === "variant" && literal.arguments.length === 0);
    if (!isLiteral || this.#frame.summaryOf(subject).isStep) return isEqual;
    const formulas = this.#formulas;
    const value = literal.kind === "literal" ? literal.value : literal.variant;
    const meaning = meaningOf(subject, this.#frame);
    const byValue = this.#equalities.get(meaning) ?? new Map<unknown, Formula>();
    this.#equalities.set(meaning, byValue);
    const own = byValue.getOrInsert(value, isEqual);
    // With the exclusions of the earlier atoms too, each literal would double the formula.
    const earlier = [...byValue.values()].slice(0, [...byValue.keys()].indexOf(value));
    return earlier.reduce((formula, other) => formulas.and(formula, formulas.not(other)), own);
  }

  #translateAntecedent({ kind, left }: ExprNode<"implies" | "leadsTo">): Formula {
    const formula = this.#translateNegated(left);
    const node = this.#formulas.node(formula);
    if (node.kind === "literal" && node.about === "state") {
      this.#antecedents.push({ operator: kind, span: left.span, atom: node.atom });
    }
    return formula;
  }

  #translateCall(expr: ExprNode<"call">, values: readonly Value[]): Formula {
    const argument = expr.arguments[values.length];
    if (argument !== undefined)
      return this.#translateCases(argument, (value) => this.#translateCall(expr, [...values, value]));
    const { parameters, body } = present(this.#program.model.definitions[expr.definition]);
    parameters.forEach((parameter, at) => {
      this.#frame.bind(parameter, present(values[at]));
    });
    return this.#translate(body);
  }

  /**
   * Exactly one case applies, so the cases can form a conjunction or a disjunction. In the negated property they are a
   * disjunction: the automaton of a conjunction doubles with each case.
   */
  #translateCases(expr: Expr, formula: (value: Value) => Formula): Formula {
    const formulas = this.#formulas;
    if (!this.#frame.summaryOf(expr).isFlexible)
      return this.#withRigid(expr, () => evaluate(expr, this.#frame), formula);
    const isForall = !this.#isNegated;
    return this.#withCases(expr, "value", (values) =>
      values.reduce<Formula>(
        (others, is) => this.#addCase(isForall, others, this.#atom({ expr, is }), formula(is)),
        formulas.constant(isForall),
      ),
    );
  }

  #addCase(isForall: boolean, others: Formula, condition: Formula, formula: Formula): Formula {
    const formulas = this.#formulas;
    return isForall
      ? formulas.and(others, formulas.implies(condition, formula))
      : formulas.or(others, formulas.and(condition, formula));
  }

  /** An error in the value counts only if a behaviour reaches this case, so it becomes an atom. */
  #withRigid<T>(expr: Expr, value: () => T, formula: (value: T) => Formula): Formula {
    const result = catchFault(value, () => undefined);
    return result === undefined ? this.#atom({ expr: isDefined(expr) }) : formula(result);
  }

  #withCases(expr: Expr, of: "value" | "elements", formula: (values: readonly Value[]) => Formula): Formula {
    const formulas = this.#formulas;
    const { values, guard } = casesOf(expr, of, this.#frame) ?? this.#refuse(expr);
    if (guard === undefined) return formula(values);
    // Two atoms, so that no simplification removes the guard from the formula or from its negation.
    const [isFalse, isTrue] = [this.#atom({ expr: guard, is: false }), this.#atom({ expr: guard })];
    return formulas.or(isFalse, formulas.and(isTrue, formula(values)));
  }

  #translateQuantifier(expr: ExprNode<"quantifier">, binders: readonly Binder[]): Formula {
    const [binder, ...inner] = binders;
    if (binder === undefined) return this.#translate(expr.body);
    return this.#eachElement(expr, binder, binder.patterns, () => this.#translateQuantifier(expr, inner));
  }

  #eachElement(
    expr: ExprNode<"quantifier">,
    { set }: Binder,
    patterns: readonly Pattern[],
    body: () => Formula,
  ): Formula {
    const [pattern, ...inner] = patterns;
    if (pattern === undefined) return body();
    const formulas = this.#formulas;
    const isForall = expr.quantifier === "forall";
    const isFlexible = this.#frame.summaryOf(set).isFlexible;
    const over = (elements: readonly Value[]): Formula =>
      elements.reduce<Formula>((others, element) => {
        // A set that depends on the state has cases for elements that the pattern skips.
        if (!matches(pattern, element, this.#frame)) return others;
        const inside = isFlexible ? this.#atom({ expr: set, has: element }) : formulas.true;
        const one = this.#eachElement(expr, { patterns, set }, inner, body);
        return this.#addCase(isForall, others, inside, one);
      }, formulas.constant(isForall));
    return isFlexible
      ? this.#withCases(set, "elements", over)
      : this.#withRigid(set, () => this.#elementsOf(set), over);
  }

  /** Returns the environments for all choices of binders; undefined if a set depends on the state. */
  #rigidChoices(binders: readonly Binder[]): readonly (readonly Value[])[] | undefined {
    if (binders.some(({ set }) => this.#frame.summaryOf(set).isFlexible)) return undefined;
    const binderSets = binders.flatMap(({ patterns, set }) => patterns.map((pattern) => ({ pattern, set })));
    return binderSets.reduce<readonly (readonly Value[])[]>(
      (environments, { pattern, set }) =>
        environments.flatMap((environment) => {
          this.#rebind(environment);
          return this.#elementsOf(set).map((element) => {
            this.#count(set);
            matches(pattern, element, this.#frame);
            return this.#frame.environment.slice();
          });
        }),
      [this.#frame.environment.slice()],
    );
  }

  #rebind(environment: readonly Value[]): void {
    environment.forEach((value, number) => {
      this.#frame.environment[number] = value;
    });
  }

  #elementsOf(set: Expr): readonly Value[] {
    return atMostMaxCases(elementsIn(set, this.#frame)) ?? this.#refuse(set);
  }

  #refuse({ span }: Expr): never {
    throw new TooManyCases(this.#frame.text(span), MAX_CASES);
  }

  #atom({ expr, is, has }: AtomTest, meaning = meaningOf(expr, this.#frame)): Formula {
    const { isStep } = this.#frame.summaryOf(expr);
    const atom = { expr, names: this.#frame.boundOf(freeNamesIn(expr)), is, has };
    const number = this.#atoms.add(atom, meaning);
    if (isStep && this.#usesTaken) return literalWithTaken(number, atom, this.#formulas);
    return this.#formulas.literal(isStep ? "step" : "state", number);
  }
}

type AtomTest = Pick<ExprAtom, "expr"> & Partial<Pick<ExprAtom, "is" | "has">>;
