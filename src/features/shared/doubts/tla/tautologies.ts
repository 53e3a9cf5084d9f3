import { present } from "../../../../core/base/present.js";
import type { Expr } from "../../../../tla/core.js";
import { openBodyOf } from "../../../../tla/engine/vacuity/constant-flow.js";
import type { Requirement } from "../../../../tla/engine/vacuity/requirements.js";
import { literalOf } from "../../../../tla/evaluate/compile.js";
import { is, part, type Term, type TermOf } from "../../../../tla/evaluate/index.js";
import { isComparison } from "../../../../tla/evaluate/natives.js";
import { kindOf, TRUE, toInteger, UNSET } from "../../../../tla/values/index.js";
import type { Meanings } from "./meanings.js";
import { componentsOf } from "./strings.js";

/*
 * Decides whether a formula is true by its form alone. Each expression that it does not look into is a subject, and
 * gets the literals that it is compared with, and their neighbours, as values. Other literals than integers stand for
 * large numbers. Nothing is evaluated.
 */

interface Subject {
  readonly values: Set<number>;
  value?: number | undefined;
}

/** Returns the truth, or a subject that needs a value first. */
type Formula = () => boolean | Subject;

type Relation = "=" | "<" | ">" | "<=" | ">=";
const SIGNS: Record<Relation, readonly number[]> = { "=": [0], "<": [-1], ">": [1], "<=": [-1, 0], ">=": [0, 1] };

const FIRST_NON_INTEGER = 2 ** 40;
const MAX_PARTS = 200;
const MAX_CASES = 2000;

export class Tautologies {
  readonly #subjects = new Map<string, Subject>();
  readonly #quantifiers = new Map<number, Formula>();
  #parts = 0;
  #cases = 0;

  /** @param absent strings that are equal to nothing but a literal */
  constructor(
    private readonly meanings: Meanings,
    private readonly absent: Pick<ReadonlySet<string>, "has"> = new Set(),
  ) {}

  /** False if the term is no tautology, or too large to tell. */
  has(term: Term): boolean {
    this.#subjects.clear();
    this.#quantifiers.clear();
    this.#parts = 0;
    this.#cases = 0;
    return this.#isValid(this.#formula(term));
  }

  /** True if only a step that keeps the subscript can satisfy the requirement. */
  forbidsChange({ term, wanted }: Requirement, subscript: Term): boolean {
    const formula = this.#formula(term);
    return this.#isValid(any([wanted ? not(formula) : formula, this.#unchanged(subscript)]));
  }

  #isValid(formula: Formula): boolean {
    const subject = ++this.#cases <= MAX_CASES && formula();
    if (typeof subject === "boolean") return subject;
    const isValid = [...subject.values].every((value) => {
      subject.value = value;
      return this.#isValid(formula);
    });
    subject.value = undefined;
    return isValid;
  }

  #formula(given: Term): Formula {
    if (++this.#parts > MAX_PARTS) return this.#test(`part ${this.#parts}`, [0], 0);
    const term = this.meanings.evaluator.resolve(given);
    const { expr } = term;
    const of = (inner: Expr): Formula => this.#formula(part(term, inner));
    if (is(term, "forall") || is(term, "exists")) return this.#quantifier(term);
    if (is(term, "binary")) return this.#binary(term);
    switch (expr.kind) {
      case "and":
        return all(expr.items.map(of));
      case "or":
        return any(expr.items.map(of));
      case "if":
        return either(of(expr.condition), of(expr.then), of(expr.else));
      case "case": {
        const last = expr.other === undefined ? () => false : of(expr.other);
        return expr.arms.reduceRight((rest, { guard, value }) => either(of(guard), of(value), rest), last);
      }
      case "box":
        return any([of(expr.action), this.#unchanged(part(term, expr.subscript))]);
      case "unary":
        if (expr.operator === "unchanged") return this.#unchanged(part(term, expr.operand));
        return expr.operator === "not" ? not(of(expr.operand)) : this.#atom(term);
      case "native": {
        const [left, right] = expr.args.map((each) => part(term, each));
        if (!isComparison(expr)) return this.#atom(term);
        return this.#compare(present(left), expr.name as Relation, present(right));
      }
      default:
        return this.#atom(term);
    }
  }

  /** The bound names stand for an element that decides the quantifier, if there is one. */
  #quantifier(term: TermOf<"forall"> | TermOf<"exists">): Formula {
    const join = is(term, "forall") ? any : all;
    return this.#quantifiers.getOrInsertComputed(this.meanings.of(term), () =>
      join([this.#formula(openBodyOf(term)), this.#atom(term)]),
    );
  }

  #binary(term: TermOf<"binary">): Formula {
    const [left, right] = [part(term, term.expr.left), part(term, term.expr.right)];
    switch (term.expr.operator) {
      case "implies":
        return any([not(this.#formula(left)), this.#formula(right)]);
      case "equivalent": {
        const other = this.#formula(right);
        return either(this.#formula(left), other, not(other));
      }
      case "equal":
        return this.#compare(left, "=", right);
      case "unequal":
        return not(this.#compare(left, "=", right));
      case "in":
        return this.#member(left, right);
      case "notIn":
        return not(this.#member(left, right));
      case "subsetEq":
        if (this.#isEmpty(left) || this.#isFilterOf(left, right)) return () => true;
        return any([this.#compare(left, "=", right), this.#atom(term)]);
      default:
        return this.#atom(term);
    }
  }

  #unchanged(term: Term): Formula {
    const after = part(term, { kind: "unary", operator: "prime", operand: term.expr, span: term.expr.span });
    const whole = this.#compare(after, "=", term);
    const tuple = this.meanings.evaluator.resolve(term);
    if (!is(tuple, "tuple")) return whole;
    return any([whole, all(tuple.expr.items.map((item) => this.#unchanged(part(tuple, item))))]);
  }

  #member(element: Term, given: Term): Formula {
    const set = this.meanings.evaluator.resolve(given);
    if (is(set, "set") && set.expr.items.length < MAX_PARTS)
      return any(set.expr.items.map((item) => this.#compare(element, "=", part(set, item))));
    if (!is(set, "set") && !is(set, "builtinSet") && this.#isAbsent(element)) return () => false;
    return this.#test(`${this.meanings.of(element)} in ${this.meanings.of(set)}`, [0], 0);
  }

  #atom(term: Term): Formula {
    const wanted = FIRST_NON_INTEGER + TRUE;
    const literal = this.#literal(term);
    return literal === undefined ? this.#test(`${this.meanings.of(term)}`, [0], wanted) : () => literal === wanted;
  }

  #compare(left: Term, relation: Relation, right: Term): Formula {
    const signs = SIGNS[relation];
    const swapped = signs.map((sign) => -sign);
    const [first, second] = [this.#literal(left), this.#literal(right)];
    if (first !== undefined && second !== undefined) return () => signs.includes(Math.sign(first - second));
    if (this.#isAbsent(left) !== this.#isAbsent(right)) return () => false;
    if (this.#isEmpty(right) && this.#isEmpty(left)) return () => true;
    const [one, other] = [this.meanings.of(left), this.meanings.of(right)];
    if (second !== undefined) return this.#test(`${one}`, signs, second, this.#sizedBy(left) !== undefined);
    if (first !== undefined) return this.#test(`${other}`, swapped, first, this.#sizedBy(right) !== undefined);
    if (one === other) return () => signs.includes(0);
    return one < other ? this.#test(`${one} - ${other}`, signs, 0) : this.#test(`${other} - ${one}`, swapped, 0);
  }

  /** Tests the sign of the difference between a subject and a number. */
  #test(key: string, signs: readonly number[], number: number, isSize = false): Formula {
    const subject = this.#subjects.getOrInsertComputed(key, (): Subject => ({ values: new Set([0]) }));
    const near = number < FIRST_NON_INTEGER ? [number - 1, number, number + 1] : [number];
    for (const value of near) if (!isSize || value >= 0) subject.values.add(value);
    return () => (subject.value === undefined ? subject : signs.includes(Math.sign(subject.value - number)));
  }

  #literal(given: Term): number | undefined {
    const context = this.meanings.evaluator.plainContext();
    const { heap } = context.run;
    const term = this.meanings.evaluator.resolve(given);
    const counted = this.#sizedBy(term);
    if (counted !== undefined) return this.#isEmpty(counted) ? 0 : undefined;
    const value = literalOf(term, context);
    if (value === UNSET) return undefined;
    return kindOf(heap, value) === "integer" ? toInteger(heap, value) : FIRST_NON_INTEGER + (value >>> 0);
  }

  /** Returns the operand of `Cardinality` or `Len`. */
  #sizedBy(given: Term): Term | undefined {
    const term = this.meanings.evaluator.resolve(given);
    const isSize = is(term, "native") && ["Cardinality", "Len"].includes(term.expr.name);
    return isSize ? this.meanings.evaluator.resolve(part(term, present(term.expr.args[0]))) : undefined;
  }

  #isFilterOf(given: Term, whole: Term): boolean {
    const subset = this.meanings.evaluator.resolve(given);
    const set = is(subset, "filter") ? subset.expr.binder.set : undefined;
    return set !== undefined && this.meanings.of(part(subset, set)) === this.meanings.of(whole);
  }

  #isEmpty(given: Term): boolean {
    const set = this.meanings.evaluator.resolve(given);
    if (is(set, "set")) return set.expr.items.length === 0;
    if (!is(set, "filter")) return false;
    const { binder, body, span } = set.expr;
    return this.#isValid(not(this.#formula(part(set, { kind: "exists", binders: [binder], body, span }))));
  }

  #isAbsent(given: Term): boolean {
    const term = this.meanings.evaluator.resolve(given);
    if (is(term, "string")) return this.absent.has(term.expr.value);
    return componentsOf(term.expr).some((component) => this.#isAbsent(part(term, component)));
  }
}

function not(formula: Formula): Formula {
  return () => {
    const truth = formula();
    return typeof truth === "boolean" ? !truth : truth;
  };
}

function any(formulas: readonly Formula[]): Formula {
  return () => {
    const truths = formulas.map((formula) => formula());
    return truths.includes(true) || (truths.find((truth) => truth !== false) ?? false);
  };
}

function all(formulas: readonly Formula[]): Formula {
  return not(any(formulas.map(not)));
}

function either(condition: Formula, then: Formula, otherwise: Formula): Formula {
  return () => {
    const truth = condition();
    if (typeof truth !== "boolean") return truth;
    return truth ? then() : otherwise();
  };
}
