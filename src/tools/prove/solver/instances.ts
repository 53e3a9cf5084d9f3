/*
 * Model-based quantifier instantiation, after Ge and de Moura, "Complete Instantiation for Quantified Formulas in
 * Satisfiability Modulo Theories" (CAV 2009). The solver sees a formula Q = ∀x. B(x) as an atom, with two kinds of
 * axioms: Q ⇒ B(t) for any term t, and B(w) ⇒ Q for a new variable w. Every solution of a query extends to these
 * axioms, so `unsat` is right however the terms are chosen.
 */

import { closureOf } from "../../../core/base/closure.js";
import {
  hasQuantifier,
  implies,
  instantiate,
  isNode,
  keyOf,
  nodesOf,
  type Term,
  type TermNode,
  variablesOf,
} from "../terms/term.js";
import type { Assignment } from "./assignment.js";
import { Candidates } from "./candidates.js";
import { ViolationSearch } from "./violations.js";
import { newWitness } from "./witnesses.js";

/**
 * The terms to try, from few to many: the arguments in the query, also those in the axioms, also variables and
 * limits, and also any number.
 */
export type Reach = "query" | "axioms" | "limits" | "numbers";

const maxTuples = 24;
const maxAxiomsPerRound = 1500;

/** A formula whose value matters only if some nodes do. */
export interface Dependent {
  readonly formula: Term;
  readonly needs: readonly TermNode[];
}

export class Instances {
  private readonly bodies = new WeakMap<TermNode, Map<string, Dependent>>();

  /** `asserted` has the axioms that the solver already has. */
  constructor(private readonly asserted: ReadonlySet<Term>) {}

  /** Lists the nodes that the truth of the formulas rests on. One true part is enough for a disjunction. */
  relevantNodes(formulas: readonly Term[], assignment: Assignment): TermNode[] {
    return [...closureOf(formulas.filter(isNode), (node) => this.reasonsFor(node, assignment).filter(isNode))];
  }

  /**
   * Like `relevantNodes`, with the instances and the further facts whose needs are relevant. So the witnesses of a case
   * that the solver has left get no more instances.
   */
  deepNodes(formulas: readonly Term[], facts: readonly Dependent[], assignment: Assignment): TermNode[] {
    const found = new Set<TermNode>();
    const waiting = new Set(facts);
    for (let due = formulas; due.length > 0;) {
      const queue = [...due];
      for (const node of queue) {
        if (!isNode(node) || found.has(node)) continue;
        found.add(node);
        if (node.operator !== "forall" || !assignment.value(node)) queue.push(...this.reasonsFor(node, assignment));
        else
          for (const each of this.bodies.get(node)?.values() ?? [])
            if (this.asserted.has(implies(node, each.formula))) waiting.add(each);
      }
      const ready = [...waiting].filter(({ needs }) => needs.every((each) => found.has(each)));
      for (const each of ready) waiting.delete(each);
      due = ready.map(({ formula }) => formula);
    }
    return [...found];
  }

  /** Returns new axioms against an assignment that gives a relevant quantified formula the wrong value. */
  axiomsAgainst(assignment: Assignment, relevant: readonly TermNode[], reach: Reach, doubtsCounts = false): Term[] {
    const variables = relevant.filter(({ operator, sort }) => operator === "variable" && sort === "Int");
    const extras = reach === "limits" ? variables : reach === "numbers" ? [] : undefined;
    const candidates = new Candidates(assignment, reach === "query" ? relevant : assignment.constants.keys(), extras);
    const search = new ViolationSearch(assignment, candidates, reach === "numbers", doubtsCounts);
    const axioms = new Set<Term>();
    const goals = new Goals();
    const require = (axiom: Term, body: Term, isTrue: boolean) => {
      if (axiom !== true && !this.asserted.has(axiom)) axioms.add(axiom);
      goals.add(body, isTrue);
    };
    for (const node of relevant) if (node.operator === "forall") goals.add(node, assignment.value(node) === true);
    for (const [node, isTrue] of goals.list) {
      if (axioms.size > maxAxiomsPerRound) break;
      if (node.operator !== "forall") goals.addOperands(node, isTrue);
      else if (!isTrue) require(implies(this.body(node), node), this.body(node), false);
      else if (!doubtsCounts || node.hasCount) {
        const bodies = search
          .violations(node, doubtsCounts ? 4 * maxTuples : maxTuples)
          .map((tuple) => this.body(node, tuple));
        for (const body of bodies) require(implies(node, body), body, true);
      }
    }
    return [...axioms];
  }

  /** Returns the body of a quantifier for the tuple, or else for its own witnesses. */
  private body(quantifier: TermNode, tuple?: readonly Term[]): Term {
    const known = this.bodies.getOrInsertComputed(quantifier, () => new Map<string, Dependent>());
    return known.getOrInsertComputed(tuple?.map(keyOf).join() ?? "", () => ({
      formula: instantiate(quantifier, tuple ?? (quantifier.operands.slice(1) as TermNode[]).map(newWitness)),
      needs: variablesOf(tuple ?? []),
    })).formula;
  }

  private reasonsFor(node: TermNode, assignment: Assignment): readonly Term[] {
    const { operator, operands } = node;
    const value = assignment.value(node);
    if (operator === "forall") {
      if (!value) return this.asserted.has(implies(this.body(node), node)) ? [this.body(node)] : [];
      const open = nodesOf(operands, ({ loose }) => loose.length > 0);
      return open.flatMap((part) => part.operands.filter((operand) => isNode(operand) && operand.loose.length === 0));
    }
    if (operator === "ite") return [operands[0], operands[assignment.value(operands[0] as Term) ? 1 : 2]] as Term[];
    if (operator !== (value ? "or" : "and")) return operands;
    const reasons = operands.filter((operand) => assignment.value(operand) === value);
    const plain = reasons.filter((reason) => !hasQuantifier(reason));
    return [plain.find((reason) => !isNode(reason) || !reason.hasCount) ?? plain[0] ?? (reasons[0] as Term)];
  }
}

/** A queue of terms with quantifiers, each with the truth value that it should have. */
class Goals {
  readonly list: [TermNode, boolean][] = [];
  private readonly seen = new Set<number>();

  add(term: Term, isTrue: boolean): void {
    if (!isNode(term) || !term.hasQuantifier || this.seen.has(2 * term.id + Number(isTrue))) return;
    this.seen.add(2 * term.id + Number(isTrue));
    this.list.push([term, isTrue]);
  }

  addOperands({ operator, operands }: TermNode, isTrue: boolean): void {
    for (const operand of operands) {
      if (operator !== "not") this.add(operand, isTrue);
      if (operator !== "and" && operator !== "or") this.add(operand, !isTrue);
    }
  }
}
