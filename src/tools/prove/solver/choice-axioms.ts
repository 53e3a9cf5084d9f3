/*
 * The two axioms of `CHOOSE`, for the functions of terms/choice.ts. If a condition has a solution, the chosen tuple is
 * one. Equivalent conditions have the same chosen tuple.
 */

import { present } from "../../../core/base/present.js";
import type { Choice, Term, TermNode, Variable } from "../terms/term.js";
import {
  all,
  apply,
  boolVariable,
  eq,
  exists,
  forall,
  implies,
  intVariable,
  keyOf,
  nodesOf,
  replace,
} from "../terms/term.js";
import type { Session, Solver } from "./session.js";

/** The second axiom is stated for all pairs among this many choices of a query. */
const MAX_COMPARED = 8;

/** A choice for some arguments. `variables` replace those that a quantifier around it binds. */
interface Use {
  readonly choice: Choice;
  readonly variables: readonly Variable[];
  readonly operands: readonly Term[];
  readonly tuple: readonly Term[];
  readonly axiom: Term;
  readonly comparisons: Map<Use, Term>;
}

const idOf = ({ symbols }: Choice): number => present(symbols[0]).id;

function useOf(choice: Choice, call: TermNode): Use {
  const copies = new Map(call.loose.map((each) => [each, (each.sort === "Bool" ? boolVariable : intVariable)("x")]));
  const operands = call.operands.map((operand) => replace(operand, copies, ({ loose }) => loose.length > 0));
  const variables = [...copies.values()];
  const tuple = choice.symbols.map((symbol) => apply(symbol, operands));
  const condition = choice.conditionAt(operands, choice.unknowns);
  const axiom = forall(variables, implies(exists(choice.unknowns, condition), choice.conditionAt(operands, tuple)));
  return { choice, variables, operands, tuple, axiom, comparisons: new Map() };
}

function comparisonOf(one: Use, other: Use): Term {
  const { unknowns } = one.choice;
  const conditionOf = ({ choice, operands }: Use): Term => choice.conditionAt(operands, unknowns);
  const areEquivalent = forall(unknowns, eq(conditionOf(one), conditionOf(other)));
  const areEqual = all(one.tuple.map((item, at) => eq(item, present(other.tuple[at]))));
  return forall([...one.variables, ...other.variables], implies(areEquivalent, areEqual));
}

class Axioms {
  readonly #byCall = new Map<string, Use>();
  readonly #byFormula = new Map<Term, readonly Use[]>();

  of(formulas: readonly Term[]): readonly Term[] {
    const uses = new Set(formulas.flatMap((formula) => this.#usesIn(formula)));
    // A condition can contain further choices, which are older.
    for (const { axiom, choice } of uses)
      for (const inner of this.#usesIn(axiom)) if (idOf(inner.choice) < idOf(choice)) uses.add(inner);
    const compared = [...uses].slice(0, MAX_COMPARED);
    const comparisons = compared.flatMap((one, at) =>
      compared
        .slice(0, at)
        .filter(({ choice }) => choice.chooser === one.choice.chooser)
        .map((other) => one.comparisons.getOrInsertComputed(other, () => comparisonOf(one, other))),
    );
    return [...[...uses].map(({ axiom }) => axiom), ...comparisons];
  }

  #usesIn(formula: Term): readonly Use[] {
    return this.#byFormula.getOrInsertComputed(formula, () =>
      nodesOf([formula]).flatMap((node) => {
        const choice = node.symbol?.choice;
        if (choice === undefined) return [];
        const key = [idOf(choice), ...node.operands.map((each) => textOf(each, node.loose))].join();
        return this.#byCall.getOrInsertComputed(key, () => useOf(choice, node));
      }),
    );
  }
}

/** Equal for terms that differ only in the variables of the quantifiers around them. */
function textOf(term: Term, loose: readonly Term[]): string {
  if (typeof term !== "object" || term.loose.length === 0) return keyOf(term);
  if (term.operator === "bound") return loose.includes(term) ? `x${loose.indexOf(term)}` : keyOf(term);
  return `(${term.symbol?.id ?? term.operator} ${term.operands.map((each) => textOf(each, loose)).join(" ")})`;
}

function withAxioms(session: Session): Session {
  const axioms = new Axioms();
  const asserted: Term[] = [];
  const extended = (assumptions: readonly Term[]) => [...assumptions, ...axioms.of([...assumptions, ...asserted])];
  return {
    assert(formula) {
      asserted.push(formula);
      session.assert(formula);
    },
    scoped(body) {
      const { length } = asserted;
      try {
        return session.scoped(body);
      } finally {
        asserted.length = length;
      }
    },
    check(assumptions = [], options) {
      const answer = session.check(extended(assumptions), options);
      if (answer.kind !== "unsat") return answer;
      return { ...answer, core: answer.core.filter((each) => assumptions.includes(each)) };
    },
    script: (assumptions = []) => session.script(extended(assumptions)),
    close: () => session.close(),
  };
}

/** Returns a solver that adds the axioms to each query. */
export function withChoiceAxioms(solver: Solver): Solver {
  return { open: (options) => withAxioms(solver.open(options)) };
}
