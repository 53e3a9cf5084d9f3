import { present } from "../../../core/base/present.js";
import type { Conversion, MappedPart, Refinement } from "../../../core/model/ir.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { all, and, or, some, type Term } from "../terms/term.js";
import { equalLists } from "./compare.js";
import { tabulate } from "./comprehensions.js";
import { checked, evaluate } from "./expressions.js";
import { initialBranches } from "./initial.js";
import { holds } from "./quantifiers.js";
import { bind, newScope, type Scope } from "./scope.js";
import { Spec } from "./spec.js";
import { leadsTo, stepsFrom } from "./steps.js";
import type { SymbolicValue } from "./values.js";

/**
 * With a next state, true if the mapped step stutters or is a step of the abstract spec. Otherwise true if the mapped
 * state is an initial one, and the abstract `assume`s are true. As in check/temporal/refinement.ts, an abstract branch
 * with a fault is no step. The faults of the mapping are recorded in the scope.
 */
export function refines({ abstract: model, constants, parts }: Refinement, scope: Scope): Term {
  const given = constants.map(({ value, conversion }) => convert(evaluate(value, scope), conversion, scope));
  const abstract = new Spec(model, scope.spec.universe, given);
  const mapped = (state: Scope["state"]) =>
    parts.map((part, slot) => mapPart(part, slot, abstract, { ...scope, state }));
  const before = mapped(scope.state);
  if (scope.next === undefined) {
    const assumptions = model.assumptions.map(({ condition }) => holds(condition, newScope(abstract)));
    return and(all(assumptions), leadsTo(initialBranches(abstract, before), before));
  }
  const after = mapped(scope.next);
  const stutters = equalLists(before, after);
  if (stutters === true) return true;
  return or(stutters, some(stepsFrom(newScope(abstract, before)).map((step) => leadsTo(step, after))));
}

function convert(value: SymbolicValue, conversion: Conversion | undefined, scope: Scope): SymbolicValue {
  return conversion === undefined ? value : evaluate(conversion.body, bind(scope, conversion.parameter, value));
}

function mapPart({ value, conversion, member }: MappedPart, slot: number, abstract: Spec, scope: Scope): SymbolicValue {
  const whole = present(abstract.types[slot]);
  const type = member === undefined ? whole : kindOf(whole, "function").value;
  const valueIn = (inner: Scope) =>
    checked(convert(evaluate(value, inner), conversion, inner), type, value.span, inner);
  if (member === undefined) return valueIn(scope);
  return tabulate(present(abstract.membersOf(member.process)), scope, (key, inner) =>
    valueIn(bind(inner, member.parameter, convert(key, member.conversion, inner))),
  );
}
