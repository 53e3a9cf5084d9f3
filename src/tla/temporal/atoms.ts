import { present } from "../../core/base/present.js";
import type { Expr } from "../core.js";
import type { Machine, Predicate } from "../engine/machine.js";
import type { Term } from "../evaluate/index.js";
import { StepAtoms } from "./step-atoms.js";

/** A state predicate, or a predicate of steps that is false on stuttering steps. */
export interface TlaAtom {
  /** The same in every thread. */
  readonly index: number;
  readonly term: Term;
  readonly isStep: boolean;
  /** True if it occurs only in a conjunct `WF` or `SF` of the specification. */
  isOfAssumedGroup?: boolean;
}

/** See `CompiledStatePredicates.unusedIfOpen`. */
export function unusedIfOpen(atoms: readonly TlaAtom[]): ReadonlySet<number> {
  return new Set(atoms.flatMap(({ isOfAssumedGroup }, index) => (isOfAssumedGroup ? [index] : [])));
}

/** The atomic predicates of all temporal formulas of a model. */
export class Atoms {
  readonly all: TlaAtom[] = [];
  readonly #machine: Machine;
  readonly #byScope = new Map<Term["scope"], Map<Expr, number>>();
  readonly #codes: Predicate[] = [];
  #together: StepAtoms | undefined;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  add(term: Term, isStep: boolean): number {
    const byExpr = this.#byScope.getOrInsertComputed(term.scope, () => new Map<Expr, number>());
    return byExpr.getOrInsertComputed(term.expr, () => this.all.push({ index: this.all.length, term, isStep }) - 1);
  }

  /** Evaluates all atoms of steps, if the machine keeps results. No atom may be added afterwards. */
  get together(): StepAtoms | undefined {
    this.#together ??= StepAtoms.of(this.#machine, this.all);
    return this.#together;
  }

  /** Enumerates the successors for a visitor that evaluates the atoms of each step. */
  get steps(): Pick<Machine, "successors"> {
    return this.together ?? this.#machine;
  }

  code(atom: number): Predicate {
    this.#codes[atom] ??= this.#compile(present(this.all[atom]).term);
    return this.#codes[atom];
  }

  #compile(term: Term): Predicate {
    const { expr, scope } = term;
    const code = this.#machine.predicate([term]);
    const isEnabled = expr.kind === "unary" && expr.operator === "enabled";
    const angle = isEnabled ? this.#byScope.get(scope)?.get(expr.operand) : undefined;
    const together = angle === undefined ? undefined : this.together;
    if (angle === undefined || together === undefined) return code;
    const { evaluator } = this.#machine;
    return () => (evaluator.isPlain ? code() : (together.isEnabled(angle) ?? code()));
  }
}
