import { present } from "../../core/base/present.js";
import {
  EvaluationFault,
  type Fault,
  resultOrFault,
  type StepVisitor,
  type Truth,
} from "../../core/contracts/transition-system.js";
import { oneLine } from "../engine/explain/text.js";
import type { Machine, Predicate } from "../engine/machine.js";
import { mayDisagreeWithNext, type OriginTest, originsOf } from "../engine/origins.js";
import { load, type State } from "../engine/state.js";
import { type InitialVisitor, TlaSystem } from "../engine/system.js";
import { unfolded } from "../engine/terms.js";
import { part } from "../evaluate/index.js";
import type { TlaAtom } from "./atoms.js";
import { type Liveness, livenessOf } from "./liveness.js";

/*
 * A spec that reads counters or registers, or draws random values, can have other steps if it is evaluated again. So
 * its search is recorded, and the graph for liveness repeats the record. The graph finds the same objects in the same
 * order, so a state is looked up by its identity. After a depth-first search, it is looked up by its values.
 *
 * As in TLC, the atoms of a state and of its steps are evaluated when all its successors have been found.
 */

export interface RecordedStep {
  readonly next: State;
  readonly branch: number;
  readonly actor: number;
}

interface Entry {
  /** By atom, for the state predicates that have an effect. */
  readonly truths: ReadonlyMap<number, Truth>;
  readonly steps?: readonly RecordedStep[];
}

/** A successor, with all instances of actions that lead to its values. */
interface Made {
  readonly next: State;
  readonly branch: number;
  readonly instances: ReadonlySet<number>;
}

type InitialBranch = { readonly state: State } | { readonly fault: Fault };

export class RecordedSystem extends TlaSystem {
  /** Why the truth of some atom is not known, as a clause. */
  doubt: string | undefined;
  readonly #machine: Machine;
  readonly #liveness: Liveness;
  readonly #ofStates: readonly TlaAtom[];
  readonly #entries = new Map<State, Entry>();
  /** In a depth-first search: the keys of `#entries`, by their hashes. */
  readonly #keys = new Map<number, State[]>();
  readonly #tests = new Map<TlaAtom, OriginTest | undefined>();
  #initial: readonly InitialBranch[] | undefined;

  constructor(machine: Machine, invariants: readonly number[], stepInvariants: readonly number[]) {
    super(machine, invariants, stepInvariants);
    this.#machine = machine;
    this.#liveness = livenessOf(machine);
    this.#ofStates = this.#liveness.atoms.all.filter(
      ({ isStep, term }) => !isStep && machine.evaluator.hasEffect(term),
    );
  }

  /** Undefined if the search has not expanded the state. */
  stepsOf(state: State): readonly RecordedStep[] | undefined {
    return this.#entries.get(this.#keyOf(state))?.steps;
  }

  /** Undefined if it is not recorded. */
  truthOf(atom: number, state: State): Truth | undefined {
    return this.#entries.get(this.#keyOf(state))?.truths.get(atom);
  }

  override initial(visitor: InitialVisitor): void {
    if (this.#initial !== undefined) {
      this.#initial.every((each) => ("state" in each ? visitor.state(each.state) : visitor.fault(each.fault)));
      return;
    }
    const initial: InitialBranch[] = [];
    this.#initial = initial;
    super.initial({
      state: (state) => initial.push({ state }) > 0 && visitor.state(state),
      fault: (fault) => initial.push({ fault }) > 0 && visitor.fault(fault),
    });
  }

  override constraint(index: number, state: State): Truth {
    const truth = super.constraint(index, state);
    if (truth !== true && !this.#entries.has(this.#keyOf(state)))
      this.#entries.set(this.#keyOf(state), { truths: this.#truthsIn(state, undefined) });
    return truth;
  }

  override successors(state: State, visitor: StepVisitor<State>): void {
    const byValues = new Map<string, Set<number>>();
    const made: Made[] = [];
    let branch = 0;
    super.successors(state, {
      step: (next, transition) => {
        const instances = byValues.getOrInsertComputed(next.values.join(), () => new Set()).add(present(next.instance));
        made.push({ next, branch: branch++, instances });
        return visitor.step(next, transition);
      },
      fault: (fault, transition) => branch++ >= 0 && visitor.fault(fault, transition),
    });
    if (!this.#machine.effects.isSearching) return;
    const truths = this.#truthsIn(state, made);
    const steps = made.map((step) => ({ next: step.next, branch: step.branch, actor: this.#actorOf(state, step) }));
    this.#entries.set(this.#keyOf(state), { truths, steps });
  }

  #keyOf(state: State): State {
    if (!this.isNewestFirst) return state;
    const keys = this.#keys.getOrInsert(this.hash(state), []);
    const known = keys.find((key) => this.equals(key, state));
    if (known === undefined) keys.push(state);
    return known ?? state;
  }

  /** @param made undefined if the state is not expanded */
  #truthsIn(state: State, made: readonly Made[] | undefined): ReadonlyMap<number, Truth> {
    const isEnabled = (test: OriginTest): boolean =>
      present(made).some(({ next, instances }) => {
        load(this.#machine, state, next);
        return test(instances);
      });
    const truthOf = (atom: TlaAtom): boolean => {
      const code = this.#liveness.atoms.code(atom.index);
      load(this.#machine, state);
      const isOfActions = made !== undefined && this.#machine.evaluator.hasEnabled(atom.term);
      return this.#evaluate(atom, code, isOfActions ? isEnabled : undefined);
    };
    return new Map(this.#ofStates.map((atom) => [atom.index, resultOrFault(() => truthOf(atom))]));
  }

  #actorOf(state: State, { next, instances }: Made): number {
    const { actors, atoms } = this.#liveness;
    load(this.#machine, state, next);
    return actors.ofStep((atom, code) => this.#evaluate(present(atoms.all[atom]), code, (test) => test(instances)));
  }

  /** @param byOrigin decides an atom about actions if its evaluation may disagree with that of `Next` */
  #evaluate(atom: TlaAtom, code: Predicate, byOrigin: ((test: OriginTest) => boolean) | undefined): boolean {
    const { effects } = this.#machine;
    return effects.aside(() => {
      const reads = effects.volatileReads;
      effects.beginState();
      const truth = resultOrFault(code);
      const mayDisagree = mayDisagreeWithNext(this.#machine, reads);
      const test =
        mayDisagree && byOrigin ? this.#tests.getOrInsertComputed(atom, () => this.#testOf(atom)) : undefined;
      if (test !== undefined) return present(byOrigin)(test);
      if (typeof truth !== "boolean") throw new EvaluationFault(truth);
      return truth;
    });
  }

  #testOf({ term: given, isStep }: TlaAtom): OriginTest | undefined {
    const { evaluator } = this.#machine;
    const origins = originsOf(this.#machine);
    const term = unfolded(evaluator, given);
    const { expr } = term;
    const isEnabled = expr.kind === "unary" && expr.operator === "enabled";
    const test = isStep ? origins.truthOf(given) : isEnabled ? origins.stepsOf(part(term, expr.operand)) : undefined;
    const reason = "draws random values or uses `TLCGet`, and is not made of whole disjuncts of the next-state action";
    if (test === undefined) this.doubt ??= `\`${oneLine(evaluator, expr)}\` ${reason}`;
    return test;
  }
}
