import { present } from "../../../core/base/present.js";
import type { Bound } from "../../../core/contracts/types.js";
import { withTree } from "../../../core/language/model.js";
import { quoteOnOneLine } from "../../../core/language/quote.js";
import { printAtMost } from "../../../core/model/symbolic-bounds.js";
import type { System } from "../encode/encode.js";
import { mapInOrder, orderOf } from "../order/structural-order.js";
import type { EveryRange } from "../result.js";
import { all, ge, le, oldestFirst, type Term } from "../terms/term.js";

/** A condition on the integers of `--every`. */
export interface Restriction {
  readonly text: string;
  readonly term: Term;
}

/** Returns what a proof assumes about the integers: exactly what its verdict says. */
export function assumptionsOf(system: System, range: EveryRange): Term {
  const stated = restrictionsOf(system).filter(({ text }) => range.conditions.includes(text));
  return allOf([...floorsOf(system, range), ...stated]);
}

/** The terms of restrictions are made in structural order. */
export function allOf(restrictions: Iterable<Restriction>): Term {
  return all(oldestFirst(restrictions, ({ term }) => term).map(({ term }) => term));
}

export function floorsOf({ constants }: System, range: EveryRange): readonly Restriction[] {
  const floors = [range, ...(range.others ?? [])];
  const positions = oldestFirst(floors.keys(), (at) => present(constants.get(present(floors[at]).name)));
  return mapInOrder(floors, positions, ({ name, from }) => ({
    text: `${name} >= ${from}`,
    term: ge(present(constants.get(name)), from),
  }));
}

/** Returns the declared restrictions, and then those without which the spec does not compile. */
export function restrictionsOf(system: System): readonly Restriction[] {
  const conditions = system.model.proof?.conditions ?? [];
  return [...declaredRestrictions(system), ...conditions.map(({ low, high }) => atMost(low, high, system))];
}

export function declaredRestrictions(system: System): readonly Restriction[] {
  const assumed = orderOf(system.model).map(system.model.assumptions, ({ condition, span }) => ({
    text: quoteOnOneLine(span, withTree(system.model)),
    term: system.condition(condition, { values: [] }),
  }));
  return [...[...system.constants.keys()].flatMap((name) => typeRestrictions(system, name)), ...assumed];
}

/** Returns the lower and then the upper bound of the constant's type, as far as it has them. */
export function typeRestrictions(system: System, name: string): readonly Restriction[] {
  const { type } = present(system.model.constants.find((each) => each.name === name));
  if (type.kind !== "range") return [];
  const upper = type.isOpen ? [] : [atMost(name, type.highBound ?? type.high, system)];
  return [atMost(type.lowBound ?? type.low, name, system), ...upper];
}

function atMost(low: Bound, high: Bound, system: System): Restriction {
  const term = le(system.bound(low), system.bound(high));
  return { text: printAtMost(low, high), term };
}
