import { cached, present } from "../../values/value.js";
import type { Expr } from "../core.js";
import type { Machine, Predicate } from "../engine/machine.js";
import type { Term } from "../evaluate/index.js";

/** A state predicate, or a predicate of steps that is false on stuttering steps. */
export interface TlaAtom {
  /** The same in every thread. */
  readonly index: number;
  readonly term: Term;
  readonly isStep: boolean;
}

/** The atomic predicates of all temporal formulas of a model. */
export class Atoms {
  readonly all: TlaAtom[] = [];
  readonly #machine: Machine;
  readonly #byScope = new Map<Term["scope"], Map<Expr, number>>();
  readonly #codes: Predicate[] = [];

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  add(term: Term, isStep: boolean): number {
    const byExpr = cached(this.#byScope, term.scope, () => new Map<Expr, number>());
    return cached(byExpr, term.expr, () => this.all.push({ index: this.all.length, term, isStep }) - 1);
  }

  code(atom: number): Predicate {
    this.#codes[atom] ??= this.#machine.predicate([present(this.all[atom]).term]);
    return this.#codes[atom];
  }
}
