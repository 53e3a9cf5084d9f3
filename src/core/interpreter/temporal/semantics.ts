import { present } from "../../base/present.js";
import type { AssumedFairness } from "../../contracts/assumed.js";
import type { AvoidedBranch, Explanation } from "../../contracts/result.js";
import type { InductionOptions, Property, TemporalSemantics } from "../../contracts/temporal.js";
import { resultOrFault, type Truth } from "../../contracts/transition-system.js";
import type { Expr } from "../../model/ir.js";
import { type ExprAtom, type ExprPart, trueAtom } from "../../model/program/atoms.js";
import { decidingParts, explainPredicate } from "../explain/predicate.js";
import { InterpretedInduction } from "../induction/inductive-step.js";
import type { RunningProcess } from "../semantics/branches.js";
import { holds } from "../semantics/expressions.js";
import { Frame, State } from "../semantics/frame.js";
import type { Interpreter } from "../semantics/interpreter.js";
import { eachBranch, type TransitionSource, transitionSources } from "../semantics/successors.js";
import { findAvoidedBranches, findIdleWithoutFairness } from "./avoided-branches.js";
import { InterpretedChoices } from "./choices.js";
import { Actors, listDeclaredFairness, NO_ACTOR } from "./fairness.js";
import { finestPropertyOf, propertyOf } from "./property-to-ltl.js";
import { type EngineOfProgram, type InterpretedMapping, refinementOf } from "./refinement.js";

export class InterpretedSemantics implements TemporalSemantics<State> {
  readonly fairness: Actors;
  readonly choices: InterpretedChoices;
  fairnessFault: TemporalSemantics<State>["fairnessFault"];
  readonly #system: Interpreter;
  readonly #engineOf: EngineOfProgram;
  readonly #origins: readonly TransitionSource[];
  readonly #mayBeFair: readonly boolean[];
  readonly #isRecorded: boolean;
  readonly #isUnforced: boolean;

  /** @param unforced the fairness of the semantics whose `choices.unforced` this is */
  constructor(system: Interpreter, engineOf: EngineOfProgram, unforced?: Actors) {
    const { program } = system;
    this.#system = system;
    this.#engineOf = engineOf;
    this.#isUnforced = unforced !== undefined;
    this.fairness = unforced ?? new Actors(program);
    const weaken = () => new InterpretedSemantics(system, engineOf, this.fairness);
    this.choices = new InterpretedChoices(program, this.fairness, this.#actor.bind(this), weaken);
    this.fairnessFault = this.fairness.fault && { fault: this.fairness.fault, state: undefined };
    this.#origins = transitionSources(program.model);
    this.#mayBeFair = this.#origins.map(({ stepper }) => this.fairness.mayBeFair(stepper));
    this.#isRecorded =
      this.fairness.loss !== undefined ||
      this.#origins.some(({ stepper }, at) => (stepper.kind === "action" || system.hasCrashes) && this.#mayBeFair[at]);
  }

  declaredFairness(): readonly AssumedFairness[] {
    return listDeclaredFairness(this.#system.program);
  }

  /** A condition is evaluated when a step needs it. One about a state is evaluated once. */
  #actorsIn(state: State): (actor: number, next: State) => number {
    const { conditions } = this.fairness;
    if (conditions.length === 0) return (actor) => actor;
    const truths: (Truth | undefined)[] = [];
    const isTrue = (condition: number, next: State): boolean => {
      const truth = truths[condition] ?? this.conditionIn(state, condition, next);
      if (conditions[condition]?.about === "state") truths[condition] = truth;
      if (typeof truth !== "boolean") this.fairnessFault ??= { fault: truth, state };
      return truth === true;
    };
    return (actor, next) => this.fairness.actorWhere(actor, (condition) => isTrue(condition, next));
  }

  conditionIn(state: State, condition: number, next: State): Truth {
    const { expr, names, about } = present(this.fairness.conditions[condition]);
    if (about === "step" && state.equals(next)) return false;
    return resultOrFault(() => holds(expr, this.#frame(names, state, next)));
  }

  steps(state: State, visit: (next: State, branch: number, actor: number) => boolean): void {
    const actorIn = this.#actorsIn(state);
    const frame = this.#system.frame(state);
    const stuttering = this.#isUnforced ? this.choices.stutteringIn(state) : [];
    let branch = 0;
    eachBranch(this.#system.program.model, this.#isRecorded ? frame.startTrail() : frame, {
      end: (after, transition, running) => {
        const next = new State(after.values, state);
        const plain = this.#actor(after, transition, running);
        const actor = actorIn(this.fairness.withTransfers(plain, after.trail ?? []), next);
        return visit(next, branch++, this.fairness.actorWithout(actor, stuttering));
      },
      fault: () => {
        branch += 1;
        return true;
      },
    });
  }

  avoidedBranches(loop: readonly State[], end: State): readonly AvoidedBranch[] {
    return findAvoidedBranches(loop, end, this.#system.program, this.#mayBeFair);
  }

  idleWithoutFairness(loop: readonly State[], end: State): readonly string[] {
    return findIdleWithoutFairness(loop, end, this.#system.program, this.#mayBeFair);
  }

  stepInvariant(claim: number, before: State, after: State): Truth {
    return this.#system.evaluate(this.#predicate(claim), before, after);
  }

  holdsIn(claim: number, state: State): Truth {
    return this.#system.evaluate(this.#predicate(claim), state, undefined);
  }

  atomOf(claim: number): ExprAtom {
    return trueAtom(present(this.#system.program.model.claims[claim]?.predicate));
  }

  induction(claim: number, options: InductionOptions<State>): InterpretedInduction {
    const predicate = [claim, ...(options.lemmas ?? [])]
      .map((each) => this.#predicate(each))
      .reduce((left, right) => ({ kind: "and", left, right, type: left.type, span: left.span }));
    return new InterpretedInduction(predicate, this.#system.program, options);
  }

  slotsOfViolation(claim: number, state: State): readonly number[] | undefined {
    return this.induction(claim, {}).slotsOfViolation(state);
  }

  property(claim: number): Property<State> {
    return propertyOf(this.#predicate(claim), this.#system.program);
  }

  finestFormula(claim: number): Property<State> | undefined {
    return finestPropertyOf(this.#predicate(claim), this.#system.program);
  }

  refinement(claim: number): InterpretedMapping | undefined {
    const { program } = this.#system;
    const { refinement } = present(program.model.claims[claim]);
    return refinement && refinementOf(refinement, program, this.#engineOf);
  }

  explain(claim: number, before: State, after: State | undefined): Explanation {
    return explainPredicate(this.#predicate(claim), this.#frame([], before, after));
  }

  decidingParts({ expr, names }: ExprPart, before: State, after: State | undefined): Explanation["parts"] {
    return decidingParts(expr, this.#frame(names, before, after));
  }

  #frame(names: ExprPart["names"], before: State, after?: State): Frame {
    return new Frame(this.#system.program, before.values, undefined, after?.values).bindAll(names);
  }

  #actor(after: Frame, transition: number, running: RunningProcess | undefined): number {
    if (!this.#mayBeFair[transition] || after.isCrash) return NO_ACTOR;
    const { stepper } = present(this.#origins[transition]);
    if (running !== undefined) {
      return this.fairness.actor(stepper, running.instance === undefined ? [] : [running.instance]);
    }
    const trail = after.trail ?? [];
    return this.fairness.actor(
      stepper,
      trail.flatMap((event) => (event.kind === "argument" ? [event.value] : [])),
    );
  }

  #predicate(claim: number): Expr {
    return present(present(this.#system.program.model.claims[claim]).predicate);
  }
}
