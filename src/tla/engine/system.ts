import { present } from "../../core/base/present.js";
import { type Draws, keyAt, mix } from "../../core/contracts/draws.js";
import {
  type Fault,
  resultOrFault,
  type StepVisitor,
  type Transition,
  type TransitionSystem,
  type Truth,
} from "../../core/contracts/transition-system.js";
import type { Term } from "../evaluate/index.js";
import { UNSET } from "../values/index.js";
import { defersConstraints, levelCall, mayReadCounts, unrepeatableCall } from "./findings.js";
import { identified } from "./identity.js";
import type { Machine, Predicate } from "./machine.js";
import { mayDisagreeWithNext, originsOf } from "./origins.js";
import { type CountPossible, compilePossible } from "./possible.js";
import { hashValues, haveSameValues, load, type State, successorOf } from "./state.js";
import { probedClaims, stateProbesOf } from "./vacuity/probes.js";

/** A walk draws again this often while its random values rule out all initial states. */
const MAX_INITIAL_DRAWS = 1000;

export type InitialVisitor = Parameters<TransitionSystem<State>["initial"]>[0];

/** A branch out of a state. `instance` is an index into `Machine.instances`. */
export type Ending = { readonly transition: number; readonly instance: number } & (
  | { readonly next: State; readonly fault: undefined }
  | { readonly next: undefined; readonly fault: Fault }
);

/** Lists the branches out of a state, up to a number of them. */
export function endingsOf(machine: Machine, state: State, most = Number.POSITIVE_INFINITY): readonly Ending[] {
  const endings: Ending[] = [];
  forEachEnding(machine, state, (ending) => endings.push(ending) < most);
  return endings;
}

function forEachEnding(machine: Machine, state: State, visit: (ending: Ending) => boolean): void {
  load(machine, state);
  machine.successors({
    state: (transition) =>
      visit({ transition, instance: machine.instance, next: successorOf(machine, state), fault: undefined }),
    fault: (fault, transition) => visit({ transition, instance: machine.instance, next: undefined, fault }),
  });
}

interface ViolatingSteps {
  readonly endings: readonly Ending[];
  readonly steps: { readonly index: number; readonly after: State; readonly truth: Truth }[];
}

/** A trace takes a violating step again. With effects, it needs what the search has found in that state. */
const violating = new WeakMap<State, ViolatingSteps>();

/** The states and steps of a machine. Its action constraints follow its constraints. */
export class TlaSystem implements TransitionSystem<State> {
  readonly transitions: readonly Transition[];
  readonly invariants: number;
  readonly reachables = 0;
  readonly constraints: number;
  readonly stepInvariants: number;
  readonly isNewestFirst: boolean;
  hasVolatileInvariants = false;
  readonly #machine: Machine;
  readonly #invariants: readonly Predicate[];
  readonly #stepInvariants: readonly Predicate[];
  readonly #stateProbes: Predicate | undefined;
  readonly #stepTerms: readonly (readonly Term[])[];
  readonly #constraints: readonly Predicate[];
  /** Defined if `defersConstraints`. */
  readonly #actionConstraints: readonly Predicate[] | undefined;
  /** True if one of the deferred constraints has excluded the successor that is being checked. */
  #isExcluded = false;
  readonly #countPossible: CountPossible | undefined;
  readonly #hasEffects: boolean;
  readonly #boundsLevel: boolean;
  /** With effects: the branches so far of the state that the search is expanding. */
  #endings: Ending[] = [];
  /** By invariant: true if it may read a count, which omits a state outside the constraints. */
  readonly #seesOutside: readonly boolean[];
  readonly #claims: { readonly invariants: readonly number[]; readonly stepInvariants: readonly number[] };

  /** Claims are indices into `Machine.claims`. */
  constructor(machine: Machine, invariants: readonly number[], stepInvariants: readonly number[]) {
    this.#machine = machine;
    this.#claims = { invariants, stepInvariants };
    this.#invariants = probedClaims(machine, invariants);
    this.#hasEffects = unrepeatableCall(machine) !== undefined;
    this.#boundsLevel = levelCall(machine) !== undefined;
    this.isNewestFirst = machine.options.isNewestFirst === true;
    this.#stepInvariants = probedClaims(machine, stepInvariants);
    this.#stateProbes = stateProbesOf(machine, stepInvariants);
    this.#stepTerms = stepInvariants.map((claim) => present(machine.claims[claim]).conjuncts.map(({ term }) => term));
    this.#constraints = machine.constraints();
    this.#actionConstraints = defersConstraints(machine) ? machine.actionConstraints() : undefined;
    this.#countPossible = compilePossible(machine);
    this.transitions = machine.transitions;
    this.invariants = invariants.length;
    this.stepInvariants = stepInvariants.length;
    this.constraints = this.#constraints.length + machine.spec.actionConstraints.length;
    const hasEffect = (claim: number): boolean =>
      present(machine.claims[claim]).conjuncts.some(({ term }) => machine.evaluator.hasEffect(term));
    const mayDiffer = this.#hasEffects && this.constraints > 0 && mayReadCounts(machine);
    this.#seesOutside = invariants.map((claim) => mayDiffer && hasEffect(claim));
  }

  initial(visitor: InitialVisitor): void {
    if (this.draws !== undefined && this.#hasEffects) this.#beginWalk(this.draws, visitor);
    else this.#listInitial(visitor);
  }

  #beginWalk(draws: Draws, visitor: InitialVisitor): void {
    const { effects, options } = this.#machine;
    const { successors } = draws;
    if (options.mode === "simulate") effects.walk = draws;
    try {
      for (let tries = 0; tries < MAX_INITIAL_DRAWS; tries++) {
        const { randomNumbers } = effects;
        effects.walkKey = mix(keyAt(draws.seed, draws.start), tries);
        this.#listInitial(visitor);
        if (draws.successors > successors || effects.randomNumbers === randomNumbers) return;
      }
    } finally {
      effects.walkKey = undefined;
    }
  }

  #listInitial(visitor: InitialVisitor): void {
    const machine = this.#machine;
    const { now, effects } = machine;
    const visit = (): boolean => {
      const values = now.slice();
      effects.countInitial();
      const state = identified(machine, { values, level: 1, walkKey: effects.walkKey }, true);
      const goesOn = effects.aside(() => {
        const fault = this.#countPossible?.(state);
        return fault === undefined ? visitor.state(state) : visitor.fault(fault);
      });
      now.set(values);
      return goesOn;
    };
    effects.initially(() => machine.initial({ state: visit, fault: (fault) => visitor.fault(fault) }));
  }

  successors(state: State, visitor: StepVisitor<State>): void {
    if (this.constraints === 0) this.#probe(state);
    const machine = this.#machine;
    const { now, next, effects } = machine;
    const visit = ({ next: target, fault, transition, instance }: Ending): boolean => {
      if (this.draws) Object.assign(this.draws.origin, machine.instances[instance]?.origin);
      const wrong = target === undefined ? fault : this.#countPossible?.(target);
      return wrong === undefined ? visitor.step(present(target), transition) : visitor.fault(wrong, transition);
    };
    if (!this.#hasEffects || !effects.isSearching) {
      (violating.get(state)?.endings ?? effects.searching(() => endingsOf(machine, state))).every(visit);
      return;
    }
    this.#endings = [];
    // As in TLC, a successor is checked before the effects of the next branch take place.
    const visitAtOnce = (ending: Ending): boolean => {
      this.#endings.push(ending);
      const goesOn = effects.aside(() => visit(ending));
      now.set(state.values);
      if (ending.next !== undefined) next.set(ending.next.values);
      return goesOn;
    };
    effects.live(() => forEachEnding(machine, state, visitAtOnce));
  }

  get draws(): Draws | undefined {
    return this.#machine.evaluator.wideSets.draws;
  }

  set draws(draws: Draws | undefined) {
    this.#machine.evaluator.wideSets.draws = draws;
  }

  get hasEffects(): boolean {
    return this.#hasEffects;
  }

  isExitRequested(): boolean {
    return this.#machine.effects.isExitRequested;
  }

  save(): () => void {
    return this.#machine.effects.saveRegisters();
  }

  hash({ values, identity }: State): number {
    return hashValues(identity === undefined || identity.key === UNSET ? values : Int32Array.of(identity.key));
  }

  equals(left: State, right: State): boolean {
    const [one, other] = [left.identity, right.identity];
    if (one !== undefined && one.key !== UNSET) return one.key === other?.key && one.isOutside === other.isOutside;
    return (
      one?.dropped === other?.dropped &&
      !one?.excluded === !other?.excluded &&
      haveSameValues(left.values, right.values)
    );
  }

  haveOtherValues(left: State, right: State): boolean {
    return !haveSameValues(left.values, right.values);
  }

  invariant(index: number, state: State): Truth {
    const { effects } = this.#machine;
    const isOutside = this.#seesOutside[index] === true && effects.isSearching && this.#isOutside(state);
    const { accesses } = effects;
    effects.pending = isOutside ? undefined : "found";
    const truth = this.#evaluateClaim(this.#claims.invariants[index], this.#invariants[index], state);
    effects.pending = undefined;
    if (this.#hasEffects && effects.accesses > accesses) this.hasVolatileInvariants = true;
    return truth;
  }

  isOutsideNow(state: State): boolean {
    return this.hasVolatileInvariants && this.#boundsLevel && this.#isOutside(state);
  }

  #isOutside(state: State): boolean {
    const { dropped = 0, excluded } = state.identity ?? {};
    if (dropped > 0) return true;
    if (excluded !== undefined) return excluded !== null;
    load(this.#machine, state);
    return this.#machine.effects.aside(() => this.#constraints.some((each) => resultOrFault(each) !== true));
  }

  reachable(): Truth {
    return false;
  }

  constraint(index: number, state: State): Truth {
    if (index === 0) this.#probe(state);
    if (this.#actionConstraints && state.before) return this.#deferredConstraint(index, state.before, state);
    const { length } = this.#constraints;
    if (index >= length) return state.identity?.dropped !== index - length + 1;
    const excluded = state.identity?.excluded;
    if (excluded !== undefined) return excluded?.index === index ? excluded.truth : true;
    return this.#evaluate(this.#constraints[index], state);
  }

  /** As in TLC, none is evaluated after the first one that is not true. */
  #deferredConstraint(index: number, before: State, after: State): Truth {
    if (index > 0 && this.#isExcluded) return true;
    const ofStep = this.#actionConstraints?.[index - this.#constraints.length];
    const truth = ofStep ? this.#evaluate(ofStep, before, after) : this.#evaluate(this.#constraints[index], after);
    this.#isExcluded = truth !== true;
    return truth;
  }

  stepInvariant(index: number, before: State, after: State): Truth {
    const known = violating.get(before)?.steps.find((step) => step.index === index && step.after === after);
    if (known !== undefined) return known.truth;
    const truth = this.#truthOfStep(index, before, after);
    if (truth !== true && this.#hasEffects && this.#machine.effects.isSearching)
      violating
        .getOrInsertComputed(before, () => ({ endings: this.#endings, steps: [] }))
        .steps.push({ index, after, truth });
    return truth;
  }

  #truthOfStep(index: number, before: State, after: State): Truth {
    const machine = this.#machine;
    const reads = machine.effects.volatileReads;
    const truth = this.#evaluateClaim(this.#claims.stepInvariants[index], this.#stepInvariants[index], before, after);
    if (!mayDisagreeWithNext(machine, reads) || after.instance === undefined) return truth;
    const tests = present(this.#stepTerms[index]).map((term) => originsOf(machine).truthOf(term));
    const instances = new Set([after.instance]);
    return tests.includes(undefined) ? truth : resultOrFault(() => tests.every((test) => test?.(instances)));
  }

  mayTerminate(): Truth {
    return !this.#machine.checksDeadlock;
  }

  /** Each state gets here: a search tests its constraints, or expands it if there are none. */
  #probe(state: State): void {
    if (this.#stateProbes !== undefined) this.#evaluate(this.#stateProbes, state);
  }

  #evaluateClaim(claim: number | undefined, predicate: Predicate | undefined, state: State, after?: State): Truth {
    if (!this.#hasEffects) return this.#evaluate(predicate, state, after);
    const { failedReads } = this.#machine.effects;
    return failedReads.record(present(claim), after ?? state, () => this.#evaluate(predicate, state, after));
  }

  #evaluate(predicate: Predicate | undefined, state: State, after?: State): Truth {
    load(this.#machine, state, after);
    const { effects } = this.#machine;
    const evaluate = () => resultOrFault(present(predicate));
    return state.level === 1 && after === undefined ? effects.initially(evaluate) : effects.searching(evaluate);
  }
}
