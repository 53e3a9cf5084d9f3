import { present } from "../../../core/base/present.js";
import { componentsOf, type Type } from "../../../core/contracts/types.js";
import { hasSymbolicBound, substituteBound } from "../../../core/model/symbolic-bounds.js";
import { assumptionsOf } from "../check/restrictions.js";
import { leastSolution } from "../check/small-values.js";
import type { Deadline } from "../deadline.js";
import { encode, type System } from "../encode/encode.js";
import { type Problem, type Size, sizeFrom } from "../problem.js";
import type { EveryRange } from "../result.js";
import type { Session } from "../solver/session.js";
import { and, eq, ge, sub, sum } from "../terms/term.js";

const QUERY_SECONDS = 0.2;

export function changed(size: Size, names: readonly string[], change: (value: number) => number): Size {
  return sizeFrom(Object.entries(size).map(([name, value]) => [name, names.includes(name) ? change(value) : value]));
}

/** The sizes that a verdict of `--every` is about. */
export class SizeSpace {
  /** The constants, without the cut of `Nat`. */
  readonly names: readonly string[];
  /** The constants that change in one move: all together, and each alone. */
  readonly groups: readonly (readonly string[])[];
  readonly #system: System;

  constructor(
    problem: Problem,
    range: EveryRange,
    readonly session: Session,
    private readonly deadline: Deadline,
  ) {
    this.#system = encode(problem.modelForEvery([range, ...(range.others ?? [])].map(({ name }) => name)), {});
    this.names = [...this.#system.constants.keys()].filter((name) => name !== problem.input.cut);
    this.groups = [...(this.names.length > 1 ? [this.names] : []), ...this.names.map((name) => [name])];
    session.assert(and(this.#system.assumptions, assumptionsOf(this.#system, range)));
  }

  /** Returns the size if it is allowed. Otherwise its constants only rise, or only fall, as little as they can. */
  nearest(size: Size, direction: "up" | "down"): Size | undefined {
    const { session } = this;
    const deadline = this.deadline.renewed(QUERY_SECONDS);
    const constants = [...this.#system.constants];
    const gaps = constants.map(([name, term]) =>
      direction === "up" ? sub(term, present(size[name])) : sub(present(size[name]), term),
    );
    const [isSame, isBeyond] = [gaps.map((gap) => eq(gap, 0)), gaps.map((gap) => ge(gap, 0))];
    const limits = { ...deadline.limits, confirm: false };
    if (session.check(isSame, limits).kind === "sat") return size;
    const answer = session.check(isBeyond, limits);
    if (answer.kind !== "sat") return undefined;
    const solution = leastSolution(session, isBeyond, sum(gaps), answer.solution, deadline);
    return sizeFrom(constants.map(([name, term]) => [name, Number(solution.value(term))]));
  }

  /** Estimates the entries of the largest function in a state, without compiling. Only keys that can grow count. */
  entriesAt(size: Size): number {
    const values = new Map(Object.entries(size));
    const keysOf = (type: Type): number => {
      if (!hasSymbolicBound(type)) return 1;
      if (type.kind === "symmetric") return Number(substituteBound(type.sizeBound ?? type.size, values));
      if (type.kind !== "range") return componentsOf(type).reduce((count, part) => count * keysOf(part), 1);
      const { low, high, lowBound = low, highBound = high } = type;
      return Number(substituteBound(highBound, values)) - Number(substituteBound(lowBound, values)) + 1;
    };
    const entriesOf = (type: Type): number =>
      type.kind === "function"
        ? keysOf(type.key) * entriesOf(type.value)
        : Math.max(1, ...componentsOf(type).map(entriesOf));
    return Math.max(1, ...this.#system.model.variables.map(({ type }) => entriesOf(type)));
  }
}
