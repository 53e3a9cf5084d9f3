/* Random formulas. Each comes as a term, and as SMT-LIB text that owes nothing to folding or to the printer. */

import * as terms from "../../../src/tools/prove/terms/term.js";
import { oneOf, type Random } from "../../support/mutations.js";

export interface Sample {
  readonly term: terms.Term;
  readonly text: string;
}

export const numeral = (value: terms.Scalar): string => String(value).replace(/^-(.*)/, "(- $1)");

export class RandomTerms {
  readonly variables = [terms.intVariable("x", -2, 3), terms.intVariable("y", 0), terms.intVariable("z")];
  readonly table = terms.functionSymbol("f", ["Int"], "Int", 1, 4);
  readonly relation = terms.functionSymbol("r", ["Int", "Int"], "Bool");
  readonly declarations = `(set-logic ALL)(declare-const x Int)(declare-const y Int)(declare-const z Int)
    (assert (and (<= (- 2) x 3) (<= 0 y)))(declare-fun g (Int) Int)(declare-fun r (Int Int) Bool)
    (define-fun f ((a Int)) Int (ite (<= 1 (g a) 4) (g a) 1))
    (define-fun quotient ((a Int) (b Int)) Int (ite (= b 0) 0 (div a b)))
    (define-fun remainder ((a Int) (b Int)) Int (ite (= b 0) 0 (mod a b)))`;
  private readonly bound: terms.Variable[] = [];

  constructor(
    private readonly random: Random,
    private readonly kind: "arithmetic" | "quantifiers",
  ) {}

  integer(depth: number): Sample {
    const { random, bound } = this;
    if (depth <= 0 && random(3) > 0) {
      const term = oneOf(random, [...this.variables, ...bound, ...bound, ...bound]);
      return { term, text: term.name };
    }
    if (depth <= 0) {
      const isLarge = this.kind === "arithmetic" && random(3) === 0;
      const term = isLarge ? oneOf(random, [2 ** 53 - 1, 2 - 2 ** 53, 2 ** 31 + 1]) : random(7) - 3;
      return { term, text: numeral(term) };
    }
    const [a, b] = [this.integer(depth - 1), this.integer(random(depth))];
    if (random(6) === 0) return combine("ite", terms.ite, this.formula(depth - 1), a, b);
    if (this.kind === "quantifiers" && random(3) > 0) return combine("f", (key) => terms.apply(this.table, [key]), a);
    const operators = Object.entries({
      "+": terms.add,
      "-": terms.sub,
      "*": terms.mul,
      quotient: terms.div,
      remainder: terms.mod,
    });
    return combine(...oneOf(random, this.kind === "arithmetic" ? operators : operators.slice(0, 2)), a, b);
  }

  formula(depth: number): Sample {
    const { random } = this;
    if (depth <= 0) {
      const [a, b] = [this.integer(random(2)), this.integer(random(2))];
      if (this.kind === "quantifiers" && random(3) === 0)
        return combine("r", (...keys) => terms.apply(this.relation, keys), a, b);
      return combine(...oneOf(random, Object.entries({ "=": terms.eq, "<=": terms.le, "<": terms.lt })), a, b);
    }
    if (this.kind === "quantifiers" && random(2) === 0) return this.quantified(depth);
    const [a, b] = [this.formula(depth - 1), this.formula(random(depth))];
    if (random(6) === 0) return combine("ite", terms.ite, a, b, this.formula(0));
    const connectives = { and: terms.and, or: terms.or, "=>": terms.implies, distinct: terms.ne };
    return combine(...oneOf(random, Object.entries(connectives)), a, b);
  }

  /** The range is 0..x, which can be empty. The text spells out its four possible values. */
  private quantified(depth: number): Sample {
    const variable = terms.intVariable(`k${this.bound.length}`, 0);
    this.bound.push(variable);
    const body = this.formula(depth - 1);
    this.bound.pop();
    const term = terms.forall(
      [variable],
      terms.implies(terms.le(variable, this.variables[0] as terms.Term), body.term),
    );
    const cases = [0, 1, 2, 3].map((value) => `(=> (<= ${value} x) (let ((${variable.name} ${value})) ${body.text}))`);
    const sample = { term, text: `(and ${cases.join(" ")})` };
    return this.random(2) === 0 ? sample : combine("not", terms.not, sample);
  }
}

function combine(name: string, build: (...operands: terms.Term[]) => terms.Term, ...parts: Sample[]): Sample {
  return {
    term: build(...parts.map(({ term }) => term)),
    text: `(${name} ${parts.map(({ text }) => text).join(" ")})`,
  };
}
