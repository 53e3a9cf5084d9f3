/* The places at which a quantifier uses its variables. They decide which terms are worth trying for each. */

import { add, type FunctionSymbol, isNode, nodesOf, sub, type Term, type TermNode } from "../terms/term.js";

/** Maps the value of an operand to the value of the variable in it. */
type Inverse = (term: Term) => Term;

export interface Pattern {
  /** The arguments of functions that are the variable, or the variable with an offset. */
  readonly positions: { readonly symbol: FunctionSymbol; readonly index: number; readonly inverse: Inverse }[];
  /** The terms that the variable is compared with by `=`. */
  readonly equals: Term[];
  /** The terms that the variable is compared with by `<=`. */
  readonly limits: Term[];
  /** In a formula with counts, the functions whose results the variable is compared with: `vote[p] == v`. */
  readonly results: FunctionSymbol[];
}

const isClosed = (term: Term) => !isNode(term) || term.loose.length === 0;

function inverseOf(node: TermNode, inverses: ReadonlyMap<Term, Inverse>): Inverse | undefined {
  const [a, b, c] = node.operands as [Term, Term, Term];
  if (node.operator === "ite") return inverses.get(b) ?? inverses.get(c);
  if (node.operator !== "+" && node.operator !== "-") return undefined;
  const [left, right, isSum] = [inverses.get(a), inverses.get(b), node.operator === "+"];
  if (left && isClosed(b)) return (term) => left(isSum ? sub(term, b) : add(term, b));
  return right && isClosed(a) ? (term) => right(isSum ? sub(term, a) : sub(a, term)) : undefined;
}

function patternOf(variable: TermNode, nodes: readonly TermNode[], hasCount: boolean): Pattern {
  const pattern: Pattern = { positions: [], equals: [], limits: [], results: [] };
  const inverses = new Map<Term, Inverse>([[variable, (term) => term]]);
  for (const node of nodes) {
    const own = inverseOf(node, inverses);
    if (own) inverses.set(node, own);
    node.operands.forEach((operand, index) => {
      const inverse = inverses.get(operand);
      if (!inverse) return;
      const other = node.operands[1 - index] as Term;
      if (node.symbol) pattern.positions.push({ symbol: node.symbol, index, inverse });
      else if (node.operator === "=" && isClosed(other)) pattern.equals.push(inverse(other));
      else if (node.operator === "<=" && isClosed(other)) pattern.limits.push(inverse(other));
      if (hasCount && node.operator === "=" && isNode(other) && other.symbol) pattern.results.push(other.symbol);
    });
  }
  return pattern;
}

const patterns = new WeakMap<TermNode, readonly Pattern[]>();

/** Returns a pattern for each variable of a quantifier. */
export function patternsOf(quantifier: TermNode): readonly Pattern[] {
  return patterns.getOrInsertComputed(quantifier, () => {
    const own = nodesOf(quantifier.operands, (node) => !isClosed(node));
    const members = own.flatMap(({ symbol, operands }) => symbol?.member?.(operands, operands[1] as Term) ?? []);
    const nodes = nodesOf([...own, ...members], (node) => !isClosed(node));
    return quantifier.operands.slice(1).map((variable) => patternOf(variable as TermNode, nodes, quantifier.hasCount));
  });
}
