import { quoteStart } from "../../core/contracts/arms.js";
import type { Formula, Formulas } from "../../core/contracts/ltl.js";
import type { Outline } from "../../core/contracts/outline.js";
import { type Remark, remarkOn } from "../../core/contracts/remark.js";
import type { Conjunct, Property } from "../../core/contracts/temporal.js";
import { FaultAt } from "../../core/contracts/transition-system.js";
import { claimOf } from "../../core/verdict/claim-outcome.js";
import type { PredicateTable } from "../liveness/product.js";
import type { StateGraph } from "../liveness/state-graph.js";

/**
 * Reports a conjunct like `p => eventually q` that each initial state satisfies by itself, although a later state would
 * not. All cases of a quantifier must be satisfied so.
 */
export function findLatePremise<S>(
  claim: number,
  model: Outline,
  { formulas, conjuncts }: Property<S>,
  graph: StateGraph<S>,
  table: PredicateTable,
): Remark[] {
  const isSettled = ({ formula }: Conjunct, state: number): boolean =>
    isTrueAtOnce(formula, formulas, (atom) => table.ofState(atom, state));
  const isIdle = (conjunct: Conjunct): boolean => graph.initial.every((state) => isSettled(conjunct, state));
  const mayApplyLater = (conjunct: Conjunct): boolean => {
    for (let state = 0; state < graph.states; state++)
      if (!graph.isOpen(state) && !isSettled(conjunct, state)) return true;
    return false;
  };
  try {
    if (!conjuncts.some(isIdle)) return [];
    const byText = new Map<string, Conjunct[]>();
    for (const conjunct of conjuncts) {
      const { kind, text } = conjunct.clause();
      if (kind !== "predicate") byText.getOrInsert(text, []).push(conjunct);
    }
    const [text] = [...byText].find(([, cases]) => cases.every(isIdle) && cases.some(mayApplyLater)) ?? [];
    if (text === undefined) return [];
    const { name, predicate, span } = claimOf(claim, model);
    const always = model.language.name === "tla" ? "`[](…)`" : "`always (…)`";
    const message =
      `in ${name}, ${quoteStart(text)} tests its condition only in the initial state, ` +
      `and so requires nothing. To test it in every state, put ${always} around it`;
    return [remarkOn("only the initial state", { claims: [name], span: predicate?.span ?? span, message })];
  } catch (error) {
    if (error instanceof FaultAt) return [];
    throw error;
  }
}

/** True if the predicates outside all temporal operators make the formula true. */
function isTrueAtOnce(whole: Formula, formulas: Formulas, isAtomTrue: (atom: number) => boolean): boolean {
  const known = new Map<Formula, boolean>();
  const isTrue = (formula: Formula): boolean =>
    known.getOrInsertComputed(formula, () => {
      const node = formulas.node(formula);
      if (node.kind === "literal") return node.about === "state" && isAtomTrue(node.atom) !== node.isNegated;
      if (node.kind === "and") return isTrue(node.left) && isTrue(node.right);
      if (node.kind === "or") return isTrue(node.left) || isTrue(node.right);
      return node.kind === "true";
    });
  return isTrue(whole);
}
