import { cached } from "../../values/value.js";
import type { Expr } from "../core.js";
import { splitNext } from "../engine/actions.js";
import { valueIn } from "../engine/explain/parts.js";
import type { Machine } from "../engine/machine.js";
import { isConstant, partOf, unfolded } from "../engine/terms.js";
import type { Evaluator, Term } from "../evaluate/index.js";

/*
 * An action that draws a random value, or reads a register that it writes, need not be true of its own step if it is
 * evaluated again. So it counts as true of the steps that it has made. That needs an action that consists of disjuncts
 * of `Next`, perhaps with further conjuncts that have no effect. All its steps are then among those of the search.
 */

/** Tests the step from `now` to `next`. `instances`: those of `Machine.instances` that have made this step. */
export type OriginTest = (instances: ReadonlySet<number>) => boolean;

export class Origins {
  readonly #evaluator: Evaluator;
  readonly #numbers = new Map<Expr, number>();
  /** Indices into `Machine.instances`, by their meaning. */
  readonly #instances = new Map<string, number[]>();

  constructor({ evaluator, instances }: Machine) {
    this.#evaluator = evaluator;
    for (const [index, { term }] of instances.entries())
      cached(this.#instances, this.#meaningOf(term), () => []).push(index);
  }

  /** Undefined if the action has another form. */
  testOf(action: Term): OriginTest | undefined {
    const term = unfolded(this.#evaluator, action);
    const { expr } = term;
    if (expr.kind === "angle") {
      const kept: Expr = { kind: "unary", operator: "unchanged", operand: expr.subscript, span: expr.subscript.span };
      const [isKept, test] = [this.#evaluator.truth(partOf(term, kept)), this.testOf(partOf(term, expr.action))];
      return test && ((instances) => !isKept() && test(instances));
    }
    const { instances: disjuncts } = splitNext(this.#evaluator, { term: action, name: "", span: expr.span });
    const tests = disjuncts.map((each) => this.#ofDisjunct(each.term));
    if (!tests.every((test) => test !== undefined)) return undefined;
    return (instances) => tests.some((test) => test(instances));
  }

  #ofDisjunct(given: Term): OriginTest | undefined {
    const own = this.#instances.get(this.#meaningOf(given));
    if (own !== undefined) return (instances) => own.some((index) => instances.has(index));
    const evaluator = this.#evaluator;
    const term = unfolded(evaluator, given);
    if (term.expr.kind !== "and" || !evaluator.hasEffect(term)) return undefined;
    const items = term.expr.items.map((item) => partOf(term, item));
    const tests = items.map((item) => (evaluator.hasEffect(item) ? this.testOf(item) : evaluator.truth(item)));
    if (!tests.every((test) => test !== undefined)) return undefined;
    return (instances) => tests.every((test) => test(instances));
  }

  /** Returns a text that is the same for terms with the same expression, whose names have the same meanings. */
  #meaningOf(term: Term, open: readonly Term[] = []): string {
    const evaluator = this.#evaluator;
    const names = evaluator.freeNames(term).map(({ use, meaning }) => {
      const isValue = meaning?.expr.kind !== "lambda" && isConstant(evaluator, use);
      const value = isValue ? valueIn(evaluator, use) : undefined;
      if (value !== undefined || meaning === undefined) return value;
      return open.includes(meaning) ? "itself" : this.#meaningOf(meaning, [...open, meaning]);
    });
    return `#${cached(this.#numbers, term.expr, () => this.#numbers.size)}(${names.join()})`;
  }
}
