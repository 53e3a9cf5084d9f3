import { present } from "../../base/present.js";
import { addArms } from "../../contracts/arms.js";
import type { Draws } from "../../contracts/draws.js";
import {
  type Fault,
  resultOrFault,
  type StepVisitor,
  type Transition,
  type TransitionSystem,
  type Truth,
} from "../../contracts/transition-system.js";
import { hasCrashes } from "../../model/crashes.js";
import type { Expr, Model } from "../../model/ir.js";
import { fairChoicesOf, stutterWordOf } from "../../model/program/fair-choices.js";
import { armWordsOf, fullWordOf } from "../../model/program/full-mailboxes.js";
import type { Program, SiteCounters } from "../../model/program/program.js";
import type { Value } from "../../model/values/value.js";
import { holds } from "./expressions.js";
import { Frame, newEnvironment, State } from "./frame.js";
import { eachInitialBranch } from "./initial-states.js";
import { currentLabel, eachBranch, transitionSources } from "./successors.js";

const NO_CLAIMS = { invariants: [], reachables: [], stepInvariants: [] };

export class Interpreter implements TransitionSystem<State> {
  readonly transitions: readonly Transition[];
  readonly invariants: number;
  readonly reachables: number;
  readonly constraints: number;
  readonly stepInvariants: number;
  readonly hasCrashes: boolean;
  /** By transition: see `Counters`. */
  readonly tried: Uint32Array;
  readonly siteCounters: SiteCounters;
  readonly arms: Uint32Array;
  draws: Draws | undefined;
  readonly #model: Model;
  /** By transition. */
  readonly #isFairChoice: readonly boolean[];
  /** Shared by all predicates, which are evaluated one at a time. */
  readonly #environment: Value[];
  readonly #noteFull = (channel: number): void => {
    this.arms[fullWordOf(channel, this.#model)] = 1;
  };

  /** `claims`: indices into `Model.claims` of those that `invariant`, `reachable` and `stepInvariant` evaluate. */
  constructor(
    readonly program: Program,
    readonly claims: Readonly<Record<"invariants" | "reachables" | "stepInvariants", readonly number[]>> = NO_CLAIMS,
  ) {
    const { model } = program;
    this.#model = model;
    this.#environment = newEnvironment(program);
    const sources = transitionSources(model);
    this.transitions = sources.map((origin) => origin.transition);
    this.invariants = claims.invariants.length;
    this.reachables = claims.reachables.length;
    this.constraints = model.constraints.length;
    this.stepInvariants = claims.stepInvariants.length;
    this.hasCrashes = hasCrashes(model);
    this.tried = new Uint32Array(this.transitions.length);
    this.arms = new Uint32Array(armWordsOf(model));
    this.#isFairChoice = sources.map(({ body }) => fairChoicesOf(model).has(body));
    const { length } = model.sites;
    this.siteCounters = { evaluated: new Uint32Array(length), witnessed: new Uint32Array(length) };
  }

  initial(visitor: { state(state: State): boolean; fault(fault: Fault): boolean }): void {
    const { draws } = this;
    eachInitialBranch(this.program, {
      draws,
      full: this.#noteFull,
      end: (frame) => {
        if (draws !== undefined) draws.successors += 1;
        return visitor.state(new State(frame.values));
      },
      fault: (fault) => visitor.fault(fault),
    });
  }

  successors(state: State, visitor: StepVisitor<State>): void {
    const { tried } = this;
    const arms: number[] = [];
    eachBranch(this.#model, this.frame(state), {
      arms,
      full: this.#noteFull,
      draws: this.draws,
      omitsCrashes: visitor.omitsCrashes,
      tried: (transition) => {
        tried[transition] = (tried[transition] ?? 0) + 1;
      },
      end: (frame, transition) => {
        addArms(this.arms, arms);
        const next = new State(frame.values, state);
        if (this.#isFairChoice[transition] && next.equals(state)) this.arms[stutterWordOf(this.#model)] = 1;
        return visitor.step(next, transition);
      },
      fault: (fault, _, transition) => visitor.fault(fault, transition),
    });
  }

  hash(state: State): number {
    return state.hash;
  }

  equals(left: State, right: State): boolean {
    return left.equals(right);
  }

  invariant(index: number, state: State): Truth {
    return this.evaluate(this.#predicate(this.claims.invariants[index]), state);
  }

  reachable(index: number, state: State): Truth {
    return this.evaluate(this.#predicate(this.claims.reachables[index]), state);
  }

  constraint(index: number, state: State): Truth {
    return this.evaluate(present(this.#model.constraints[index]).predicate, state);
  }

  stepInvariant(index: number, before: State, after: State): Truth {
    return this.evaluate(this.#predicate(this.claims.stepInvariants[index]), before, after);
  }

  mayTerminate(state: State): Truth {
    const isDone = !this.#model.isDoneRequired && this.#isDone(state);
    if (isDone || (this.hasCrashes && this.#hasOrdinaryBranch(state))) return true;
    return this.#model.done === undefined ? false : this.evaluate(this.#model.done, state);
  }

  frame(state: State): Frame {
    return new Frame(this.program, state.values);
  }

  #predicate(claim: number | undefined): Expr {
    return present(present(this.#model.claims[present(claim)]).predicate);
  }

  /** Evaluates a predicate in a state, or on the step to `after`. */
  evaluate(predicate: Expr, state: State, after?: State | undefined): Truth {
    const frame = new Frame(this.program, state.values, this.#environment, after?.values, this.siteCounters);
    return resultOrFault(() => holds(predicate, frame));
  }

  #hasOrdinaryBranch(state: State): boolean {
    let isFound = false;
    const stop = (): boolean => {
      isFound = true;
      return false;
    };
    const { draws } = this;
    const search = (): boolean => {
      eachBranch(this.#model, this.frame(state), { omitsCrashes: true, draws, end: stop, fault: stop });
      return isFound;
    };
    return draws === undefined ? search() : draws.untilCertain(search, true);
  }

  #isDone(state: State): boolean {
    const { processes } = this.#model;
    const frame = this.frame(state);
    return (
      processes.length > 0 &&
      processes.every(({ pc, labels }, index) =>
        present(this.program.members[index]).every((member) => currentLabel(frame, pc, member) === labels.length - 1),
      )
    );
  }
}
