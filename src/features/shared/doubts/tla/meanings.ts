import { childrenOf, type Evaluator, namesBoundBy, part, type Term } from "../../../../tla/evaluate/index.js";
import type { Value } from "../../../../tla/values/index.js";

/** Numbers terms. Two with the same number have the same value in every state and on every step. */
export class Meanings {
  readonly #numbers = new Map<unknown, number>();
  readonly #ofArguments = new Map<Term, number>();

  /** @param valueOfTerm returns the value of a term whose text is not to matter */
  constructor(
    readonly evaluator: Evaluator,
    private readonly valueOfTerm?: (term: Term) => Value | undefined,
  ) {}

  of(term: Term): number {
    return this.ofText(this.evaluator.resolve(term));
  }

  /** Unfolds no definition. */
  ofText(term: Term): number {
    const value = this.valueOfTerm?.(term);
    if (value !== undefined) return this.#number(`value ${value}`);
    const { expr, scope } = term;
    const operands = childrenOf(expr).map((child) => this.ofText(part(term, child)));
    if (expr.kind !== "call") return this.#number(`${expr.kind} ${operands} ${this.#detailsOf(term)}`);
    const { target } = expr;
    const binding = target.kind === "parameter" || target.kind === "definition" ? scope.find(target) : undefined;
    if (target.kind === "parameter") {
      // The term itself binds the name.
      if (binding === undefined) return this.#number(`name ${operands} ${target.name}`);
      if (binding.kind === "term" && operands.length === 0)
        return this.#ofArguments.getOrInsertComputed(binding.term, () => this.ofText(binding.term));
    }
    return this.#number(`call ${operands} ${this.#number(binding ?? target)} ${this.#number(scope.module)}`);
  }

  /** Describes all of a node but its kind and its operands. */
  #detailsOf({ expr, scope }: Term): unknown {
    if (expr.kind === "let" || expr.kind === "instance") return [this.#number(expr), this.#number(scope)];
    if (expr.kind === "except") return expr.updates.map(({ path }) => path.length);
    if (expr.kind === "fairness" || expr.kind === "unsupported") return this.#number(expr);
    if ("operator" in expr) return expr.operator;
    if ("value" in expr) return expr.value;
    if ("name" in expr) return expr.name;
    if ("of" in expr) return expr.of;
    return ("fields" in expr ? expr.fields : namesBoundBy(expr)).map(({ name }) => name);
  }

  #number(key: unknown): number {
    return this.#numbers.getOrInsert(key, this.#numbers.size);
  }
}
