import { cached } from "../../base/cached.js";
import { isStackOverflow } from "../../base/limits.js";
import { EvaluationFault } from "../../engine/transition-system.js";
import type { Expr, ExprNode } from "../core.js";
import { partOf } from "../engine/terms.js";
import { type Evaluator, Outcome, type StepTest, type StepTests, type Term } from "../evaluate/index.js";

interface StepAtom {
  readonly index: number;
  readonly term: Term;
  readonly isStep: boolean;
}

interface Member {
  readonly atom: number;
  readonly subscript: Subscript;
  readonly action: StepTest;
}

interface Subscript {
  readonly test: StepTest;
  isChanged: boolean;
}

/** Evaluates all atoms of steps. One whose guards are false in a state is skipped on its further steps. */
export class StepAtoms {
  /** Starts with the true atoms of the last step, in ascending order. */
  readonly found: Int32Array;
  readonly #tests: StepTests;
  readonly #subscripts: readonly Subscript[];
  readonly #members: readonly Member[];
  /** Starts with the indices of the members that may be true of a step of the present state. */
  readonly #open: Int32Array;
  #openCount = 0;
  /** By atom: 1 if its guards are false in the present state. */
  readonly #closed: Uint8Array;

  /** Undefined if each atom has to be evaluated by itself. */
  static of(evaluator: Evaluator, all: readonly StepAtom[]): StepAtoms | undefined {
    const tests = evaluator.stepTests();
    if (tests === undefined) return undefined;
    const atoms = all.filter(({ isStep }) => isStep);
    return atoms.some(({ term }) => evaluator.hasEffect(term)) ? undefined : new StepAtoms(tests, atoms);
  }

  private constructor(tests: StepTests, atoms: readonly StepAtom[]) {
    const subscripts = new Map<StepTest, Subscript>();
    this.#members = atoms.map(({ index, term }) => {
      const { action, subscript } = asAngle(term.expr);
      const test = tests.addUnchanged(partOf(term, subscript));
      return {
        atom: index,
        subscript: cached(subscripts, test, () => ({ test, isChanged: false })),
        action: tests.add(partOf(term, action)),
      };
    });
    this.#tests = tests;
    this.#subscripts = [...subscripts.values()];
    this.#open = new Int32Array(atoms.length);
    this.#closed = new Uint8Array((atoms.at(-1)?.index ?? 0) + 1);
    this.found = new Int32Array(atoms.length);
  }

  /** Returns the number of atoms that are true of the step from `now` to `next`; undefined after an error. */
  evaluate(): number | undefined {
    try {
      return this.#evaluate();
    } catch (error) {
      this.#tests.forget();
      if (!(error instanceof EvaluationFault || isStackOverflow(error))) throw error;
      return undefined;
    }
  }

  /** True if the steps so far have shown that the guards of an atom are false in `now`. */
  isDisabled(atom: number): boolean {
    return this.#closed[atom] === 1 && this.#tests.isAboutNow();
  }

  #evaluate(): number {
    const open = this.#open;
    if (this.#tests.begin()) {
      for (let at = 0; at < open.length; at++) open[at] = at;
      this.#openCount = open.length;
      this.#closed.fill(0);
    }
    // Also the subscript of an atom that is skipped can have an error.
    for (const subscript of this.#subscripts) subscript.isChanged = (subscript.test() & Outcome.no) !== 0;
    let kept = 0;
    let count = 0;
    for (let at = 0; at < this.#openCount; at++) {
      const index = open[at] as number;
      const { atom, subscript, action } = this.#members[index] as Member;
      const outcome = subscript.isChanged ? action() : Outcome.varies;
      if (outcome === Outcome.no) this.#closed[atom] = 1;
      else open[kept++] = index;
      if ((outcome & Outcome.yes) !== 0) this.found[count++] = atom;
    }
    this.#openCount = kept;
    return count;
  }
}

/** An atom is `<<A>>_v`, or `~[A]_v`, which is `<<~A>>_v`. */
function asAngle(expr: Expr): Pick<ExprNode<"angle">, "action" | "subscript"> {
  if (expr.kind === "angle") return expr;
  const negation = expr as ExprNode<"unary">;
  const { action, subscript } = negation.operand as ExprNode<"box">;
  return { action: { ...negation, operand: action }, subscript };
}
