import { present } from "../../../core/base/present.js";
import { isStateInvariant } from "../../../core/contracts/outline.js";
import type { Model } from "../../../core/model/ir.js";
import type { System } from "../encode/encode.js";
import { conjunctsOf } from "../encode/logic.js";
import type { Branches, FreshState, SymbolicStep } from "../encode/system.js";
import { orderOf } from "../order/structural-order.js";
import { and, eq, isNode, nodesOf, not, some, substitute, type Term, type Variable } from "../terms/term.js";

/**
 * An index into `Model.claims`, or one of the two goals of every proof: no step ends in an error, and no sequence
 * exceeds the room of the encoding.
 */
export type Goal = number | "errors" | "room";

export interface Obligation {
  readonly title: string;
  /** Undefined for the base case, which may assume nothing about a state. */
  readonly step: SymbolicStep | undefined;
  /** Must have no solution. */
  readonly violation: Term;
  readonly isOfPremise?: boolean;
}

/** True for the claims about single states. */
export function isInvariant(claim: number, { claims }: Model): boolean {
  return isStateInvariant(present(claims[claim]));
}

export function isPremise(goal: Goal, { claims }: Model): boolean {
  return typeof goal === "number" && present(claims[goal]).premiseOf !== undefined;
}

/** True for the premises about single states. They usually follow from the invariants, without a step. */
export function isStatePremise(goal: Goal, model: Model): boolean {
  return typeof goal === "number" && isPremise(goal, model) && isInvariant(goal, model);
}

/** True for the claims that an inductive step may assume. A premise is large, so only its own steps assume it. */
export function isHypothesis(claim: number, model: Model): boolean {
  return isInvariant(claim, model) && !isPremise(claim, model);
}

export function isProvable(claim: number, model: Model): boolean {
  return isInvariant(claim, model) || ["step invariant", "step refines"].includes(present(model.claims[claim]).kind);
}

/** The formulas of a proof by induction. The constructor and the methods may throw `Unencodable`. */
export class Obligations {
  readonly initial: Branches;
  /** The arbitrary state in which each step starts. */
  readonly before: FreshState;
  /** In structural order, like the obligations of a goal. */
  readonly steps: readonly SymbolicStep[];
  readonly #hypotheses = new Map<number, Term>();
  readonly #byGoal = new Map<Goal, readonly Obligation[]>();

  /** `assumptions`: all that is known about the constants. */
  constructor(
    readonly system: System,
    readonly assumptions: Term,
  ) {
    this.initial = system.initial();
    this.before = system.freshState("before");
    this.steps = system.steps(this.before);
  }

  hypothesis(invariant: number): Term {
    return this.#hypotheses.getOrInsertComputed(invariant, () => this.system.claim(invariant, this.before));
  }

  /** The obligations of a claim cover only the branches without a fault. `errors` and `room` exclude the others. */
  of(goal: Goal): readonly Obligation[] {
    const isOfPremise = isPremise(goal, this.system.model);
    return this.#byGoal.getOrInsertComputed(goal, () =>
      [undefined, ...this.steps].flatMap((step) =>
        casesOf(this.violation(goal, step), step).map((violation) => ({
          title: `${this.#titleOf(goal)}: ${step?.name ?? "initial states"}`,
          step,
          violation: isOfPremise && step ? underGuard(violation, step) : violation,
          isOfPremise,
        })),
      ),
    );
  }

  /** Like `of`, in the order of the text. */
  asWritten(goal: Goal): readonly Obligation[] {
    return this.of(goal).toSorted((one, other) => (one.step?.transition ?? -1) - (other.step?.transition ?? -1));
  }

  /** Returns `room` and `errors` first, and the premises last. The claims are in structural order. */
  sorted<Some extends Goal>(goals: readonly Some[]): Some[] {
    const { model } = this.system;
    const claims = goals.filter((goal) => typeof goal === "number");
    const others = goals.filter((goal) => typeof goal !== "number");
    const ordered = [...others, ...orderOf(model).sortedBy(claims, (claim) => model.claims[Number(claim)])];
    return ordered.sort((one, other) => Number(isPremise(one, model)) - Number(isPremise(other, model)));
  }

  hypothesesAmong(claims: readonly number[]): readonly number[] {
    return this.sorted(claims).filter((claim) => isHypothesis(claim, this.system.model));
  }

  /** The disjunction of the obligations of a goal for one step, or for the initial states. */
  violation(goal: Goal, step: SymbolicStep | undefined): Term {
    const { faults, unblocked } = step ?? this.initial;
    if (typeof goal === "number") {
      const broken = and(unblocked, not(this.postcondition(goal, step)));
      return step && isStatePremise(goal, this.system.model) ? and(this.hypothesis(goal), broken) : broken;
    }
    return some(faults.filter(({ kind }) => (kind === "room") === (goal === "room")).map((each) => each.condition));
  }

  /** What a claim demands of each branch of a step, or of each initial state. */
  postcondition(claim: number, step: SymbolicStep | undefined): Term {
    const { system } = this;
    const { next } = step ?? this.initial;
    if (step === undefined && system.model.claims[claim]?.kind === "step invariant") return true;
    const isAboutState = step === undefined || isInvariant(claim, system.model);
    return isAboutState ? system.claim(claim, next) : system.claim(claim, this.before, next);
  }

  #titleOf(goal: Goal): string {
    if (typeof goal === "number") return present(this.system.model.claims[goal]).name;
    return goal === "errors" ? "no error" : "enough room";
  }
}

/**
 * Simplifies a formula that implies `unblocked`, with the numbers that this demands of variables. At a fixed size, one
 * is the label of the process that moves, which removes most cases of `enabled` and `taken`.
 */
function underGuard(formula: Term, { unblocked }: Branches): Term {
  const values = new Map<Variable, Term>();
  for (const conjunct of conjunctsOfAllBranches(unblocked)) {
    const sides = isNode(conjunct) && conjunct.operator === "=" ? conjunct.operands : [];
    const variable = sides.find((side) => isNode(side) && side.operator === "variable");
    const value = sides.find((side) => typeof side === "number");
    if (variable !== undefined && value !== undefined) values.set(variable as Variable, value);
  }
  if (values.size === 0) return formula;
  return and(...[...values].map(([variable, value]) => eq(variable, value)), substitute(formula, values));
}

function conjunctsOfAllBranches(guard: Term): readonly Term[] {
  const branches = (isNode(guard) && guard.operator === "or" ? guard.operands : [guard]).map(conjunctsOf);
  return [...present(branches[0])].filter((conjunct) => branches.every((each) => each.has(conjunct)));
}

const MAX_CASES = 16;
const MIN_NODES_TO_SPLIT = 500;

/**
 * Splits a large formula by the values of the step's choices. In each case, most of the state is plainly unchanged.
 * The disjunction of the cases is equivalent to the formula, because the bounds of a variable are part of its meaning.
 */
function casesOf(formula: Term, step: SymbolicStep | undefined): readonly Term[] {
  let cases = [formula];
  if (step === undefined || nodesOf(cases).length < MIN_NODES_TO_SPLIT) return cases;
  for (const choice of step.choices) {
    if (!("operator" in choice) || choice.sort !== "Int") continue;
    const length = choice.high - choice.low + 1;
    if (cases.length * length > MAX_CASES) continue;
    const values = Array.from({ length }, (_, index) => choice.low + index);
    cases = cases.flatMap((each) =>
      values.map((value) => and(eq(choice, value), substitute(each, new Map([[choice, value]])))),
    );
  }
  return cases;
}
