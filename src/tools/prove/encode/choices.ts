import { present } from "../../../core/base/present.js";
import type { ExprNode, Type } from "../../../core/model/ir.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { Chooser } from "../terms/choice.js";
import { and, apply, eq, functionSymbol } from "../terms/term.js";
import { refuse } from "./errors.js";
import { evaluateSet } from "./expressions.js";
import { arbitraryValue } from "./layout.js";
import { demand, type Scope } from "./scope.js";
import { hasElement } from "./sets.js";
import { substituteIn } from "./substitution.js";
import { needsRoom, type Universe } from "./types.js";
import { firstOf, isConstant, NONE, type SymbolicSet, type SymbolicValue } from "./values.js";

/*
 * A free choice is an uninterpreted function of its set: see `ProofParts.freeChoice`. Every function that takes an
 * element from each nonempty set is among its interpretations. It is the same in all states and formulas.
 */

type Choose = (set: SymbolicSet) => SymbolicValue;

/** By the start of the expression. */
const functions = new WeakMap<Universe, Map<number, Choose>>();

export function isFreeChoice({ binder }: ExprNode<"the">, { spec }: Scope): boolean {
  const [pattern] = binder.patterns;
  return pattern?.kind === "binding" && pattern.binding.name === spec.model.proof?.freeChoice;
}

export function evaluateFreeChoice({ binder, span }: ExprNode<"the">, scope: Scope): SymbolicValue {
  const { universe } = scope.spec;
  const set = evaluateSet(binder.set, scope);
  demand(hasElement(set), "the", span, scope);
  const known = functions.getOrInsertComputed(universe, () => new Map<number, Choose>());
  return known.getOrInsertComputed(span.start, () => choiceAmong(kindOf(binder.set.type, "set").of, universe))(set);
}

function choiceAmong(type: Type, universe: Universe): Choose {
  if (needsRoom(type)) refuse("a choice among values with sequences of any length");
  const domain = universe.domainOf(type);
  return isConstant(domain)
    ? choiceByIndex(domain.members().map(({ value }) => value))
    : choiceByAxioms(type, universe);
}

/** The arguments say which values the set has. If the result is the index of no element, the first one is taken. */
function choiceByIndex(values: readonly SymbolicValue[]): Choose {
  const parameters = values.map(() => "Bool" as const);
  const symbol = functionSymbol("choice", parameters, "Int", 0, values.length - 1);
  return (set) => {
    const guards = values.map((value) => set.has(value));
    const index = apply(symbol, guards);
    const elements = values.map((value, at) => ({ guard: present(guards[at]), value }));
    const chosen = elements.map(({ guard, value }, at) => ({ guard: and(guard, eq(index, at)), value }));
    return firstOf([...chosen, ...elements]) ?? values[0] ?? NONE;
  };
}

function choiceByAxioms(type: Type, universe: Universe): Choose {
  const chooser = new Chooser();
  return (set) => {
    const { value, unknowns } = arbitraryValue(type, universe);
    const variables = unknowns.map((each) =>
      "operator" in each ? each : refuse("a choice among sets or functions of unbounded size"),
    );
    const solution = chooser.solutionOf(variables, and(universe.fits(value, type), set.has(value)));
    return substituteIn(value, new Map(variables.map((each, at) => [each, present(solution[at])])));
  };
}
