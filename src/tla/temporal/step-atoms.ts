import { isStackOverflow } from "../../core/base/limits.js";
import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import type { Expr, ExprNode } from "../core.js";
import type { BranchVisitor, Machine } from "../engine/machine.js";
import { unfolded } from "../engine/terms.js";
import { Level, Outcome, part, type StepTest, type StepTests, type Term } from "../evaluate/index.js";
import { DisabledActions } from "../memo/index.js";
import { type ActionGroup, actionGroupsOf } from "./action-groups.js";
import type { TlaAtom } from "./atoms.js";
import { ListedSteps } from "./listed-steps.js";

interface Member {
  readonly atom: number;
  readonly subscript: Subscript;
  readonly action: StepTest;
  /** Replaces `action` on listed steps. */
  readonly byOrigin: StepTest | undefined;
  /** The first conjunct of the action, if it reads only one variable. */
  readonly firstGuard: { readonly test: StepTest; readonly variable: number } | undefined;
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
  /** Counts the changes of the present state. */
  #states = 0;
  /** By atom: the `Outcome` of its `ENABLED` in the present state, or 0 if that is not known. */
  readonly #enabled: Uint8Array;
  readonly #machine: Machine;
  /** By member. */
  readonly #disabled: DisabledActions;
  #listed: ListedSteps | undefined;

  /** Undefined if each atom has to be evaluated by itself. */
  static of(machine: Machine, all: readonly TlaAtom[]): StepAtoms | undefined {
    const { evaluator } = machine;
    const tests = evaluator.stepTests();
    if (tests === undefined) return undefined;
    const atoms = all.filter(({ isStep }) => isStep);
    return atoms.some(({ term }) => evaluator.hasUngatedEffect(term))
      ? undefined
      : new StepAtoms(machine, tests, atoms);
  }

  private constructor(machine: Machine, tests: StepTests, atoms: readonly TlaAtom[]) {
    this.#machine = machine;
    this.#tests = tests;
    this.#disabled = new DisabledActions(machine.now, atoms.length, machine.heap.cacheBytes);
    const keepsGuards = !isSwitchedOff("first-guards");
    const groups = actionGroupsOf(machine, atoms);
    const subscripts = new Map<StepTest, Subscript>();
    this.#members = atoms.map(({ index, term }, at) => {
      const { action, subscript } = asAngle(term.expr);
      const test = tests.addUnchanged(part(term, subscript));
      return {
        atom: index,
        subscript: subscripts.getOrInsert(test, { test, isChanged: false }),
        action: tests.add(part(term, action)),
        byOrigin: groups[at] && this.#testByOrigin(groups[at]),
        firstGuard: keepsGuards && !groups[at] ? this.#firstGuardOf(part(term, action)) : undefined,
      };
    });
    this.#subscripts = [...subscripts.values()];
    this.#open = new Int32Array(atoms.length);
    this.#enabled = new Uint8Array((atoms.at(-1)?.index ?? 0) + 1);
    this.found = new Int32Array(atoms.length);
  }

  #firstGuardOf(action: Term): Member["firstGuard"] {
    const { evaluator, spec } = this.#machine;
    const term = unfolded(evaluator, action);
    const guard = term.expr.kind === "and" && term.expr.items[0] && part(term, term.expr.items[0]);
    if (!guard || evaluator.level(guard) !== Level.state) return undefined;
    const [only, other] = evaluator.uses(guard);
    return only && !other ? { test: this.#tests.add(guard), variable: spec.variables.indexOf(only) } : undefined;
  }

  #testByOrigin({ guard, instances }: ActionGroup): StepTest {
    this.#listed ??= new ListedSteps(this.#machine);
    const test = this.#listed.testOf(instances);
    if (guard === undefined) return test;
    const condition = this.#tests.add(guard);
    let trueIn = -1;
    return () => {
      if (trueIn !== this.#states && condition() === Outcome.no) return Outcome.no;
      trueIn = this.#states;
      return test();
    };
  }

  /** Like `Machine.successors`. It makes `evaluate` faster for the visitor. */
  successors(visitor: BranchVisitor): boolean {
    return (this.#listed ?? this.#machine).successors(visitor);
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

  /** Returns the truth of `ENABLED` of an atom in `now`, if the steps so far have shown it. */
  isEnabled(atom: number): boolean | undefined {
    const outcome = this.#enabled[atom];
    return outcome !== 0 && this.#tests.isAboutNow() ? outcome === Outcome.yes : undefined;
  }

  #beginState(): void {
    const disabled = this.#disabled;
    this.#states += 1;
    this.#openCount = 0;
    disabled.look();
    for (let index = 0; index < this.#members.length; index++) {
      const { atom, firstGuard } = this.#members[index] as Member;
      this.#enabled[atom] = Outcome.no;
      if (disabled.has(index)) continue;
      if (firstGuard?.test() === Outcome.no) disabled.add(index, firstGuard.variable);
      else {
        this.#enabled[atom] = 0;
        this.#open[this.#openCount++] = index;
      }
    }
  }

  #evaluate(): number {
    const open = this.#open;
    if (this.#tests.begin()) this.#beginState();
    // Also the subscript of an atom that is skipped can have an error.
    for (const subscript of this.#subscripts) subscript.isChanged = (subscript.test() & Outcome.no) !== 0;
    const isListed = this.#listed?.isVisiting === true;
    let kept = 0;
    let count = 0;
    for (let at = 0; at < this.#openCount; at++) {
      const index = open[at] as number;
      const { atom, subscript, action, byOrigin } = this.#members[index] as Member;
      const test = (isListed && byOrigin) || action;
      const outcome = subscript.isChanged ? test() : Outcome.varies;
      if (outcome === Outcome.no) this.#enabled[atom] = Outcome.no;
      else open[kept++] = index;
      if ((outcome & Outcome.yes) === 0) continue;
      this.found[count++] = atom;
      if (test === byOrigin) this.#enabled[atom] = Outcome.yes;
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
