/*
 * Some solution of a condition, like Hilbert's epsilon. A solution is a tuple, and each of its items is a call of an
 * uninterpreted function. The arguments are the parts of the condition without the unknowns. So each binding of a
 * quantifier around it has its own solution, and conditions of one shape share their functions.
 */

import { present } from "../../../core/base/present.js";
import type { Choice, FunctionSymbol, Term, TermNode, Variable } from "./term.js";
import { apply, functionSymbol, isNode, keyOf, nodesOf, replace, sortOf } from "./term.js";

/** Chooses among the tuples that represent the values of one type. */
export class Chooser {
  readonly #byShape = new Map<string, Choice>();

  /** Returns a term for each unknown. Only `withChoiceAxioms` tells a solver that they satisfy the condition. */
  solutionOf(unknowns: readonly Variable[], condition: Term): readonly Term[] {
    const { shape, parts } = shapeOf(condition, unknowns);
    const { symbols } = this.#byShape.getOrInsertComputed(shape, () => this.#newChoice(unknowns, condition, parts));
    return symbols.map((symbol) => apply(symbol, parts));
  }

  #newChoice(unknowns: readonly Variable[], condition: Term, parts: readonly TermNode[]): Choice {
    const symbols: FunctionSymbol[] = [];
    const conditionAt = (operands: readonly Term[], tuple: readonly Term[]): Term => {
      const values = [...operands, ...tuple];
      return replace(condition, new Map([...parts, ...unknowns].map((old, at) => [old, present(values[at])])), isNode);
    };
    const choice = { chooser: this, unknowns, symbols, conditionAt };
    for (const { sort, low, high } of unknowns)
      symbols.push({ ...functionSymbol("choice", parts.map(sortOf), sort, low, high), choice });
    return choice;
  }
}

/** Two conditions have the same shape only if they are equal apart from their parts and their bound variables. */
function shapeOf(condition: Term, unknowns: readonly Variable[]) {
  const open = new Set<Term>(unknowns);
  for (const node of nodesOf([condition]))
    if (node.loose.length > 0 || node.operands.some((operand) => open.has(operand))) open.add(node);
  const parts: TermNode[] = [];
  const lines: string[] = [];
  const names = new Map<Term, string>(unknowns.map((each, at) => [each, `x${at}`]));
  const define = (node: TermNode): string => {
    if (!open.has(node)) return `${node.sort}${parts.push(node)}`;
    const line = [node.symbol?.id ?? node.operator, node.sort, ...node.operands.map(nameOf)].join(" ");
    return `t${lines.push(line)}`;
  };
  const nameOf = (term: Term): string =>
    isNode(term) ? names.getOrInsertComputed(term, () => define(term)) : keyOf(term);
  const root = nameOf(condition);
  return { shape: [...lines, root].join(), parts };
}
