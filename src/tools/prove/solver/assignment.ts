import { checkedValue, operate } from "../terms/evaluate.js";
import { type FunctionSymbol, isNode, nodesOf, type Scalar, type Term, type TermNode } from "../terms/term.js";
import type { Entry } from "./session.js";

export const defaultOf = ({ sort, low, high }: FunctionSymbol | TermNode): Scalar =>
  sort === "Int" && Math.min(Math.max(0, low), high);

/** The solver's values for a query in which quantified formulas are atoms. All else has its default value. */
export class Assignment {
  private readonly known: Map<TermNode, Scalar>;
  private readonly tables = new Map<FunctionSymbol, Map<string, Entry>>();

  constructor(readonly constants: ReadonlyMap<TermNode, Scalar>) {
    this.known = new Map(constants);
    for (const [node, value] of constants) {
      checkedValue(node, value);
      if (!node.symbol) continue;
      const keys = node.operands.map((operand) => this.value(operand));
      this.tables.getOrInsertComputed(node.symbol, () => new Map()).set(keys.join(), { keys, value });
    }
  }

  entries(symbol: FunctionSymbol): Iterable<Entry> {
    return this.tables.get(symbol)?.values() ?? [];
  }

  call(symbol: FunctionSymbol, keys: readonly Scalar[]): Scalar {
    return this.tables.get(symbol)?.get(keys.join())?.value ?? defaultOf(symbol);
  }

  /** A quantified formula has the value of its atom, which may be wrong. */
  value(term: Term): Scalar {
    return isNode(term) ? (this.known.get(term) ?? this.evaluate(term, this.known, () => true)) : term;
  }

  /** Evaluates a term, with `decide` for the quantified formulas that are not `known`. Adds to `known`. */
  evaluate(term: Term, known: Map<TermNode, Scalar>, decide: (quantifier: TermNode) => boolean): Scalar {
    const read = (operand: Term) => (isNode(operand) ? (known.get(operand) as Scalar) : operand);
    for (const node of nodesOf([term], (node) => node.loose.length === 0 && !known.has(node))) {
      if (node.symbol) known.set(node, this.call(node.symbol, node.operands.map(read)));
      else if (node.operator === "variable") known.set(node, this.constants.get(node) ?? defaultOf(node));
      else known.set(node, node.operator === "forall" ? decide(node) : operate(node.operator, node.operands, read));
    }
    return read(term);
  }
}
