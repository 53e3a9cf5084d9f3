import { present } from "../../base/present.js";
import type { Bound } from "../../engine/types.js";
import { programOf } from "../../typed/interpreter/semantics/program.js";
import { printBound } from "../../typed/ir/symbolic-bounds.js";
import { asInteger } from "../../typed/values/value.js";
import type { Deadline } from "../deadline.js";
import { encode } from "../encode/encode.js";
import type { System } from "../encode/system.js";
import { unknownRange } from "../errors.js";
import type { Problem } from "../problem.js";
import type { EveryRange } from "../result.js";
import { type Session, type Solver, withSession } from "../solver/session.js";
import { add, all, and, div, ge, le, max, min, mod, mul, not, sub, type Term } from "../terms/term.js";
import { leastValue } from "./small-values.js";

/** The values of the constant of `--every`. */
export interface Sizes {
  readonly range: EveryRange;
  /** The least values of the range, in ascending order. */
  readonly least: readonly number[];
  /** Those at which each proof is repeated without a symbolic constant: two, if the range has two. */
  readonly confirming: readonly number[];
}

interface Restriction {
  readonly text: string;
  readonly term: Term;
}

const LISTED_SIZES = 8;
const FEW_SIZES = 3;
/** If the `assume`s allow this value or a smaller one, they count as having no lower bound. */
const FAR_BELOW = -(2 ** 30);

/** Returns what a proof assumes about the constant: exactly what its verdict says. */
export function assumptionsOf(system: System, { name, from, conditions }: EveryRange): Term {
  const stated = restrictionsOf(system, name).filter(({ text }) => conditions.includes(text));
  return and(ge(present(system.constants.get(name)), from), ...stated.map(({ term }) => term));
}

/**
 * Returns the values that satisfy the `assume`s and for which the spec is valid. Without a lower bound in the `assume`s
 * or in the type of the constant, they are at least 1.
 *
 * @throws ProofRefused if that leaves out the model's own value, or if the solver cannot describe them
 */
export function sizesOf(problem: Problem, name: string, solver: Solver, deadline: Deadline): Sizes {
  const system = encode(problem.modelForEvery(name), {});
  const constant = present(system.constants.get(name));
  const restrictions = restrictionsOf(system, name);
  return withSession(solver, (session) => {
    const isImpossible = (...formulas: Term[]) => session.check(formulas, deadline.limits).kind === "unsat";
    const declared = declaredRestrictions(system, name).map(({ term }) => term);
    const floor = isImpossible(...declared, le(constant, FAR_BELOW)) ? FAR_BELOW : 1;
    const allowed = and(system.assumptions, all(restrictions.map(({ term }) => term)));
    const values = leastValues(session, allowed, constant, floor, deadline);
    const least = values.filter((size) => problem.withConstant(name, size).compilation.model !== undefined);
    const [from] = least;
    if (from === undefined || from > ownValue(problem, name)) throw unknownRange(name);
    // The solver asserts the bounds of the variable, so it would call the upper bound of its type implied.
    const stated = new Set(typeRestrictions(system, name).slice(1));
    for (const each of restrictions)
      if (!isImpossible(ge(constant, from), ...[...stated].map(({ term }) => term), not(each.term))) stated.add(each);
    const isListed = values.length <= FEW_SIZES && isImpossible(allowed, not(le(constant, present(values.at(-1)))));
    const range = { name, from, conditions: [...stated].map(({ text }) => text), ...(isListed && { only: least }) };
    if (!isImpossible(assumptionsOf(system, range), not(allowed))) throw unknownRange(name);
    const telling = least.filter((size) => size >= 2);
    return { range, least, confirming: telling.length >= 2 ? telling.slice(0, 2) : least.slice(-2) };
  });
}

function ownValue({ model }: Problem, name: string): number {
  return asInteger(present(programOf(model).constants[model.constants.findIndex((each) => each.name === name)]));
}

function leastValues(session: Session, allowed: Term, constant: Term, floor: number, deadline: Deadline): number[] {
  const values: number[] = [];
  for (let next = floor; values.length < LISTED_SIZES && Number.isSafeInteger(next); ) {
    const formulas = [allowed, ge(constant, next)];
    const answer = session.check(formulas, deadline.limits);
    if (answer.kind !== "sat") break;
    const value = leastValue(session, formulas, constant, answer.solution, deadline);
    values.push(value);
    next = value + 1;
  }
  return values;
}

function restrictionsOf(system: System, name: string): readonly Restriction[] {
  const conditions = system.model.proof?.conditions ?? [];
  return [...declaredRestrictions(system, name), ...conditions.map(({ low, high }) => atMost(low, high, system))];
}

function declaredRestrictions(system: System, name: string): readonly Restriction[] {
  const { assumptions, source } = system.model;
  const assumed = assumptions.map(({ condition, span }) => ({
    text: source
      .slice(span)
      .replace(/^assume\b|\/\/.*/g, "")
      .replace(/\s+/g, " ")
      .trim(),
    term: system.condition(condition, { values: [] }).holds,
  }));
  return [...typeRestrictions(system, name), ...assumed];
}

/** Returns the lower and then the upper bound of the constant's type, as far as it has them. */
function typeRestrictions(system: System, name: string): readonly Restriction[] {
  const { type } = present(system.model.constants.find((each) => each.name === name));
  if (type.kind !== "range") return [];
  return [atMost(type.low, name, system), ...(type.isOpen ? [] : [atMost(name, type.high, system)])];
}

const OPERATORS = { "+": add, "-": sub, "*": mul, div, mod, min, max };

function atMost(low: Bound, high: Bound, { constants }: System): Restriction {
  const termOf = (bound: Bound): Term => {
    if (typeof bound === "object") return OPERATORS[bound.operator](termOf(bound.left), termOf(bound.right));
    return typeof bound === "number" ? bound : present(constants.get(bound));
  };
  return { text: `${printBound(low)} <= ${printBound(high)}`, term: le(termOf(low), termOf(high)) };
}
