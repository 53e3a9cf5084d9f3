import { present } from "../../../core/base/present.js";
import type { RefinementMapping } from "../../../core/contracts/temporal.js";
import type { Fault, Truth } from "../../../core/contracts/transition-system.js";
import { type InterpretedEngine, interpret } from "../../../core/interpreter/engine.js";
import { type Frame, State } from "../../../core/interpreter/semantics/frame.js";
import { eachInitialBranch } from "../../../core/interpreter/semantics/initial-states.js";
import { Interpreter } from "../../../core/interpreter/semantics/interpreter.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { eachBranch, transitionSources, withBlockingFaults } from "../../../core/interpreter/semantics/successors.js";
import { withinWork } from "../../../core/interpreter/semantics/work.js";
import { withTree } from "../../../core/language/model.js";
import type { Model, Stepper } from "../../../core/model/ir.js";
import type { Value } from "../../../core/model/values/value.js";
import { boundedOverflowsOf } from "../encode/overflows.js";
import { spend } from "../work.js";
import { withFewChoices, withWideInts } from "./large-numbers.js";

/** The most work of the interpreter for one list of branches or one claim. */
const MAX_WORK = 2_000_000;
const MAX_BRANCHES = 2000;

/** An action, a lossy channel, or one member of a process. */
export interface Actor {
  readonly stepper: Stepper;
  /** The model without the other sources of steps. */
  readonly model: Model;
  readonly member: Value | undefined;
  readonly firstTransition: number;
}

/** The end of a branch. The transition of an initial state is 0. */
export interface End<Result = State | Fault> {
  readonly transition: number;
  readonly result: Result;
}

export interface Expansion {
  readonly ends: readonly End[];
  /** False if branches are missing, because of their number or of a limit of the interpreter. */
  readonly isComplete: boolean;
  /** True if they are missing because of their number or their work. */
  readonly isTooLarge?: boolean;
}

export function statesOf({ ends }: Expansion): State[] {
  return ends.map(({ result }) => result).filter((result) => result instanceof State);
}

/** Runs a model in the interpreter with bounded work, as a proof reads it: with wide ints and no constraints. */
export class Runner {
  readonly model: Model;
  readonly engine: InterpretedEngine;
  readonly actors: readonly Actor[];
  readonly #interpreter: Interpreter;
  readonly #mappings = new Map<number, RefinementMapping<State> | undefined>();

  /**
   * @param numbers if given, only these and the ends are chosen from a large range
   * @param states as for `withFewChoices`
   */
  constructor(
    model: Model,
    numbers?: readonly number[],
    readonly overflows = boundedOverflowsOf(model),
    states: readonly State[] = [],
  ) {
    this.model = numbers === undefined ? withWideInts(model) : withFewChoices(withWideInts(model), numbers, states);
    this.engine = interpret(withTree(this.model), []);
    this.#interpreter = new Interpreter(programOf(this.model));
    this.actors = this.model.steppers.flatMap((stepper) => this.#actorsOf(stepper));
  }

  /** True for an error that the spec does not have in a proof. */
  isLimitOfEngine({ kind, span }: Fault): boolean {
    return kind === "overflow" ? !this.overflows.has(span) : kind === "limit" || kind === "recursion";
  }

  #actorsOf(stepper: Stepper): Actor[] {
    const model = { ...this.model, steppers: [stepper] };
    const firstTransition = transitionSources(this.model).findIndex((source) => source.stepper === stepper);
    const members = stepper.kind === "process" ? this.#interpreter.program.members[stepper.process] : [undefined];
    return present(members).map((member) => ({ stepper, model, member, firstTransition }));
  }

  /** Lists the branches out of a state, or without one the initial states. Blocked ones count towards `limit`. */
  expand(from: State | undefined, actor?: Actor, limit = MAX_BRANCHES): Expansion {
    const ends: End[] = [];
    let [left, isComplete] = [limit, true];
    const add = (result: State | Fault, transition: number): boolean => {
      if (result instanceof State || !this.isLimitOfEngine(result))
        ends.push({ result, transition: transition + (actor?.firstTransition ?? 0) });
      else isComplete = false;
      return --left > 0;
    };
    const visitor = {
      end: (frame: Frame, transition = 0) => add(new State(frame.values, from), transition),
      fault: (fault: Fault, _: Frame, transition = 0) => add(fault, transition),
      blocked: () => --left > 0,
    };
    const hasEnded = withinWork(MAX_WORK, () => {
      if (from === undefined) eachInitialBranch(this.#interpreter.program, visitor);
      else eachBranch(actor?.model ?? this.model, this.#interpreter.frame(from), visitor, [actor?.member]);
      return left > 0;
    });
    spend("interpretedBranch", 1 + limit - left);
    return { ends, isComplete: isComplete && hasEnded === true, isTooLarge: hasEnded !== true };
  }

  /**
   * Evaluates a claim on the arrival in a state, which is an initial one if there is none before it. Returns undefined
   * at a limit of the interpreter, also if that has blocked a branch for `enabled` or `taken`.
   */
  truthOf(claim: number, before: State | undefined, state: State): Truth | undefined {
    const { truth, isAtLimit } = this.attempt(() => this.#evaluate(claim, before, state));
    return isAtLimit ? undefined : truth;
  }

  #evaluate(claim: number, before: State | undefined, state: State): Truth | undefined {
    const { kind, predicate } = present(this.model.claims[claim]);
    if (predicate === undefined) return this.#refines(claim, before, state);
    if (kind !== "step invariant") return this.#interpreter.evaluate(predicate, state);
    return before === undefined || this.#interpreter.evaluate(predicate, before, state);
  }

  /** `truth` is undefined after too much work. `isAtLimit`: a limit of the engine has ended it, or blocked a branch. */
  attempt(evaluate: () => Truth | undefined): { readonly truth: Truth | undefined; readonly isAtLimit: boolean } {
    const { result: truth, faults } = withBlockingFaults(() => withinWork(MAX_WORK, evaluate));
    const all = typeof truth === "object" ? [...faults, truth] : faults;
    return { truth, isAtLimit: all.some((fault) => this.isLimitOfEngine(fault)) };
  }

  mappingOf(claim: number): RefinementMapping<State> | undefined {
    return this.#mappings.getOrInsertComputed(claim, () => this.engine.temporal().refinement(claim));
  }

  #refines(claim: number, before: State | undefined, state: State): Truth | undefined {
    const mapping = this.mappingOf(claim);
    if (mapping === undefined || mapping.falseAssumption !== undefined) return undefined;
    const [from, to] = [before && mapping.mapped(before), mapping.mapped(state)];
    if (from !== undefined && !(from instanceof State)) return from;
    if (!(to instanceof State)) return to;
    if (from?.equals(to)) return true;
    let truth: Truth | undefined = false;
    let left = 10 * MAX_BRANCHES;
    const step = (next: State): boolean => {
      truth = next.equals(to) || (--left > 0 ? truth : undefined);
      return truth === false;
    };
    const fault = (error: Fault): boolean => {
      if (this.isLimitOfEngine(error)) truth = error;
      return truth === false;
    };
    if (from === undefined) mapping.engine.system.initial({ state: step, fault });
    else mapping.engine.system.successors(from, { step, fault });
    return truth;
  }
}
