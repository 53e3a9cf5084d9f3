import { add, type FunctionSymbol, isNode, type Term, type TermNode } from "../terms/term.js";
import type { Assignment } from "./assignment.js";
import { type Pattern, patternsOf } from "./patterns.js";

/** The terms to try for the variables of quantifiers: one for each value that they have under an assignment. */
export class Candidates {
  private readonly applications = new Map<FunctionSymbol, TermNode[]>();
  private readonly known = new Map<Pattern, Map<number, Term>>();

  /**
   * A variable gets the arguments of the applications in `nodes` at its own positions. If there are `extras`, it also
   * gets those and its limits, each with its two neighbours.
   */
  constructor(
    private readonly assignment: Assignment,
    nodes: Iterable<TermNode>,
    private readonly extras?: readonly Term[],
  ) {
    for (const node of nodes) if (node.symbol) this.applications.getOrInsert(node.symbol, []).push(node);
  }

  of(quantifier: TermNode, index: number): ReadonlyMap<number, Term> {
    const pattern = patternsOf(quantifier)[index] as Pattern;
    let byValue = this.known.get(pattern);
    if (byValue) return byValue;
    byValue = new Map();
    const isBoolean = (quantifier.operands[index + 1] as TermNode).sort === "Bool";
    for (const term of isBoolean ? [false, true] : this.termsFor(pattern)) {
      const value = Number(this.assignment.value(term));
      if (Number.isSafeInteger(value) && !byValue.has(value)) byValue.set(value, term);
    }
    this.known.set(pattern, byValue);
    return byValue;
  }

  private termsFor({ positions, equals, limits, results }: Pattern): Term[] {
    const matches = new Set(equals);
    for (const { symbol, index, inverse } of positions) {
      for (const { operands } of this.applications.get(symbol) ?? []) {
        const argument = operands[index] as Term;
        if (!isNode(argument) || argument.loose.length === 0) matches.add(inverse(argument));
      }
    }
    for (const symbol of results) for (const node of this.applications.get(symbol) ?? []) matches.add(node);
    const age = (term: Term) => (isNode(term) ? term.id : Number.MAX_SAFE_INTEGER);
    const further = this.extras ? [...this.extras, ...limits] : [];
    const neighbours = further.flatMap((term) => [add(term, 1), add(term, -1)]);
    return [...[...matches].sort((a, b) => age(a) - age(b)), ...further, ...neighbours];
  }
}
