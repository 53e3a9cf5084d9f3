/*
 * Skolemisation of the outermost existential quantifiers. The arms of a disjunction share their witnesses, because
 * (∃x. A) ∨ (∃x. B) is ∃x. A ∨ B. So the same instances of the hypotheses serve all parts of a goal.
 * The parts of a conjunction never share a witness.
 */

import { boolVariable, instantiate, intVariable, isNode, rebuild, type Term, type TermNode } from "../terms/term.js";

/** Quantifiers beyond these limits stay in the formula, and get witnesses of their own when they need them. */
const maxDepth = 200;
const maxWitnesses = 16;

export const newWitness = ({ sort }: TermNode): TermNode => (sort === "Int" ? intVariable : boolVariable)("witness");

export interface Opened {
  readonly formula: Term;
  /** The number of witnesses that are taken, with those of the formulas before this one. */
  readonly taken: number;
}

export class Witnesses {
  private readonly pool: Record<"Int" | "Bool", TermNode[]> = { Int: [], Bool: [] };
  private readonly known = new WeakMap<TermNode, Map<number, Opened>>();

  /** Returns a formula that is satisfiable in the same cases, and has none of the first `taken` witnesses. */
  open(formula: Term, taken: number, isTrue = true, depth = 0): Opened {
    if (!isNode(formula) || !formula.hasQuantifier || depth > maxDepth || taken > maxWitnesses)
      return { formula, taken };
    const results = this.known.getOrInsertComputed(formula, () => new Map<number, Opened>());
    const key = 2 * taken + Number(isTrue);
    return results.getOrInsertComputed(key, () => this.openNode(formula, taken, isTrue, depth + 1));
  }

  private openNode(node: TermNode, taken: number, isTrue: boolean, depth: number): Opened {
    const { operator, operands } = node;
    if (operator === "forall" && !isTrue) {
      const values = operands.slice(1).map((variable, index) => this.witness(variable as TermNode, taken + index));
      return this.open(instantiate(node, values), taken + values.length, false, depth);
    }
    if (operator !== "not" && operator !== "and" && operator !== "or") return { formula: node, taken };
    const isDisjunction = (operator === "or") === isTrue;
    let most = taken;
    const parts = operands.map((operand) => {
      const part = this.open(operand, isDisjunction ? taken : most, operator === "not" ? !isTrue : isTrue, depth);
      most = Math.max(most, part.taken);
      return part.formula;
    });
    return { formula: rebuild(node, parts), taken: most };
  }

  private witness(variable: TermNode, index: number): TermNode {
    const pool = this.pool[variable.sort];
    pool[index] ??= newWitness(variable);
    return pool[index];
  }
}
