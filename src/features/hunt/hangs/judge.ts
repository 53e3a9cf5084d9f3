import { StutteringReceptions } from "../../../check/liveness/fair-loss.js";
import { stateAtomsIn } from "../../../check/liveness/formula-groups.js";
import { FALSE, type Lasso, TRUE } from "../../../check/liveness/lasso.js";
import { isFair } from "../../../check/liveness/refute.js";
import type { StateGraph } from "../../../check/liveness/state-graph.js";
import type { Failures } from "../../../check/monitor/monitored.js";
import { withFairness } from "../../../check/outcome/assumed.js";
import { InterpretedPredicates } from "../../../check/temporal/interpreted-predicates.js";
import { checkProperty } from "../../../check/temporal/properties.js";
import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { Engine } from "../../../core/contracts/engine.js";
import type { RealLoop, RisingRule } from "../../../core/contracts/language/loops.js";
import type { Rising } from "../../../core/contracts/result.js";
import { type Atom, type Property, type TemporalSemantics, TooManyCases } from "../../../core/contracts/temporal.js";
import type { TimeSliced } from "../../../core/contracts/time-slices.js";
import { EvaluationFault, type Truth, visitBranches } from "../../../core/contracts/transition-system.js";
import { claimOf, claimResult } from "../../../core/verdict/claim-outcome.js";
import { faultIn } from "../../../core/verdict/trace.js";
import { languageOf } from "../../../speed/language.js";
import { Arena, Numbers } from "../../../speed/search/storage/paged-list.js";
import { type AtomTruth, lassoOf, truthAfterAnyPrefix, truthOn, violatedOn } from "./truth-on-loop.js";

/*
 * Decides whether a loop is a hang: with the reference interpreter, by the definitions, and without an automaton. It
 * trusts nothing that a search has guessed. See docs/internals/hangs.md.
 *
 *   if (judge.refutes(claim, loop) && judge.isRun(claim, loop)) report(yield* judge.describe(claim, loop));
 */

/** The work of a step or of a predicate. */
export const EVALUATION = 100;

interface Step<S> {
  readonly next: S;
  readonly branch: number;
  /** See `Fairness`. */
  readonly actor: number;
  readonly isStuttering: boolean;
}

interface Known<S> {
  steps?: readonly Step<S>[];
  readonly truths: Map<Atom, Truth>;
}

export class HangJudge<S> {
  /** In the unit of check/agenda/work.ts. */
  work = 0;
  readonly semantics: TemporalSemantics<S>;
  readonly #properties = new Map<number, Property<S>>();
  readonly #atoms = new Map<number, readonly number[]>();
  readonly #known = new WeakMap<object, Known<S>>();

  constructor(readonly engine: Engine<S>) {
    this.semantics = engine.temporal();
  }

  /** False if the property has too many cases, an error in its sets, or a value that depends on the path. */
  mayJudge(claim: number): boolean {
    const property = unlessThrown([TooManyCases, EvaluationFault], () => this.propertyOf(claim));
    return property !== undefined && !this.semantics.ofWalks?.obstacleTo(claim);
  }

  propertyOf(claim: number): Property<S> {
    return this.#properties.getOrInsertComputed(claim, () => this.semantics.property(claim));
  }

  /** Returns the predicates of states that the property itself reads. Those of TLA+ include the fairness too. */
  stateAtomsOf(claim: number): readonly number[] {
    const { conjuncts, formulas } = this.propertyOf(claim);
    return this.#atoms.getOrInsertComputed(claim, () => [
      ...new Set(conjuncts.flatMap(({ formula }) => stateAtomsIn(formula, formulas))),
    ]);
  }

  /** Compares whole states, without regard to a view or symmetry. */
  equals(one: S, other: S): boolean {
    return (this.semantics.ofWalks ?? this.engine.system).equals(one, other);
  }

  truthsOf(claim: number): AtomTruth<S> {
    const property = this.propertyOf(claim);
    return (atom, state, next) => {
      const evaluate = (): Truth => {
        this.work += EVALUATION;
        return property.truth(atom, state, next);
      };
      return next === undefined
        ? this.#knownOf(state).truths.getOrInsertComputed(present(property.atoms[atom]), evaluate)
        : evaluate();
    };
  }

  stepsOf(state: S): readonly Step<S>[] {
    const known = this.#knownOf(state);
    if (known.steps !== undefined) return known.steps;
    const steps: Step<S>[] = [];
    this.semantics.steps(
      state,
      (next, branch, actor) => steps.push({ next, branch, actor, isStuttering: this.equals(state, next) }) > 0,
    );
    this.work += EVALUATION * (1 + steps.length);
    known.steps = steps;
    return steps;
  }

  /** True if the behaviour is fair and violates the property. It takes the last state for the state `start`. */
  refutes(claim: number, loop: RealLoop<S>): boolean {
    const [property, truthOf] = [this.propertyOf(claim), this.truthsOf(claim)];
    const assumed = property.assumptions?.conjuncts ?? [];
    return (
      violatedOn(loop, property, truthOf) !== undefined &&
      this.mayBeFair(claim, loop) &&
      assumed.every(({ formula }) => truthOn(loop, formula, property.formulas, truthOf) === TRUE)
    );
  }

  /** Reads no prefix. That decides all but those temporal conjuncts of a TLA+ specification that are no fairness. */
  mayBeFair(claim: number, { states, start }: RealLoop<S>): boolean {
    const cycle = { states: states.slice(start), start: 0 };
    const [{ assumptions, formulas }, truthOf] = [this.propertyOf(claim), this.truthsOf(claim)];
    if (assumptions !== undefined)
      return assumptions.conjuncts.every(
        ({ formula }) => truthAfterAnyPrefix(cycle, formula, formulas, truthOf) !== FALSE,
      );
    const built = this.#graphOf(cycle);
    return (
      built !== undefined && isFair(built.lasso, built.graph, this.semantics.fairness) && !this.semantics.fairnessFault
    );
  }

  /** True if it begins in an initial state, takes steps of the spec, keeps to the constraints, and closes or rises. */
  isRun(claim: number, loop: RealLoop<S>): boolean {
    const { states, start } = loop;
    const rising = this.#risingOf(claim, loop);
    if (rising === undefined && !this.#isClosed(loop)) return false;
    const { system, model } = this.engine;
    const all = Array.from({ length: system.constraints }, (_, at) => at);
    const kept = all.filter((at) => !rising?.leaves?.includes(present(model.constraints[at]).name));
    const isStep = (state: S, at: number): boolean => this.#leadsTo(states[at - 1], state, kept);
    return states.every(isStep) && states.slice(start).every((state) => !this.hasFault(state));
  }

  ruleOf(claim: number): RisingRule<S> | undefined {
    const { model } = this.engine;
    return languageOf(model).bounding?.risingRule(model, [claim]) as RisingRule<S> | undefined;
  }

  /** A branch that ends in an error might be one that fairness demands. */
  hasFault(state: S): boolean {
    let isFound = false;
    const onFault = (): boolean => {
      isFound = true;
      return false;
    };
    visitBranches(this.engine.system, state, () => true, onFault);
    this.work += EVALUATION;
    return isFound;
  }

  /** Describes a confirmed hang as a complete check does. That can meet an error in a formula. */
  *describe(claim: number, loop: RealLoop<S>): TimeSliced<Failures> {
    const { engine, semantics } = this;
    const { graph, lasso } = present(this.#graphOf(loop));
    const conjunct = present(violatedOn(loop, this.propertyOf(claim), this.truthsOf(claim)));
    const predicates = new InterpretedPredicates(semantics, graph);
    const raised = this.#risingOf(claim, loop);
    const rising = raised && { raised, end: present(loop.states.at(-1)) };
    const found = yield* checkProperty(claim, engine, semantics, graph, predicates, { conjunct, lasso, rising });
    const outline = claimOf(claim, engine.model);
    if ("fault" in found) return { claims: [], faults: [faultIn(engine, found.fault, outline, found.path)] };
    return { claims: "status" in found ? [withFairness(claimResult(outline, found), engine)] : [], faults: [] };
  }

  #isClosed({ states, start }: RealLoop<S>): boolean {
    return this.equals(present(states[start]), present(states.at(-1)));
  }

  #risingOf(claim: number, loop: RealLoop<S>): Omit<Rising, "to"> | undefined {
    return this.#isClosed(loop) ? undefined : this.ruleOf(claim)?.risingOf(loop);
  }

  #knownOf(state: S): Known<S> {
    return this.#known.getOrInsertComputed(state as object, () => ({ truths: new Map() }));
  }

  /** Asks the constraints about the successor itself, because an action constraint marks that. */
  #leadsTo(before: S | undefined, state: S, constraints: readonly number[]): boolean {
    const { system } = this.engine;
    let isFound = false;
    visitBranches(system, before, (next) => {
      this.work += EVALUATION;
      isFound = this.equals(next, state) && constraints.every((at) => system.constraint(at, next) === true);
      return !isFound;
    });
    return isFound;
  }

  /**
   * Returns a graph with a state for each position, or undefined if a step is missing. All steps that leave the lasso
   * end in one open state, so that they count as enabled.
   */
  #graphOf(loop: RealLoop<S>): { readonly graph: StateGraph<S>; readonly lasso: Lasso } | undefined {
    const { states, start } = loop;
    const { fairness } = this.semantics;
    const bare = lassoOf(loop);
    const open = bare.states.length;
    const arena = new Arena();
    const receptions = fairness.loss && new StutteringReceptions(fairness.loss, arena);
    const [offsets, targets, taken, all] = [[0], [] as number[], [...bare.steps], [] as Step<S>[]];
    const served = new Set<number>();
    for (const at of bare.states) {
      const steps = this.stepsOf(present(states[at]));
      for (const { actor, isStuttering } of steps) if (isStuttering) receptions?.take(at, at, actor);
      const changing = steps.filter(({ isStuttering }) => !isStuttering);
      const after = states[at + 1];
      const chosen = after === undefined ? undefined : this.#fairestOf(changing, after, served);
      if (chosen === undefined && after !== undefined) return undefined;
      if (chosen !== undefined) taken[at] = all.length + changing.indexOf(chosen);
      if (chosen !== undefined && at >= start) for (const group of fairness.groupsOf(chosen.actor)) served.add(group);
      for (const step of changing) targets.push(step !== chosen ? open : at + 1 < open ? at + 1 : start);
      for (const step of changing) all.push(step);
      offsets.push(all.length);
    }
    const branchTo = (at: number): number => all[taken[at - 1] ?? -1]?.branch ?? 0;
    const graph: StateGraph<S> = {
      ...{ states: open + 1, initial: [0], arena, receptions, isComplete: false },
      offsets: Numbers.from([...offsets, all.length]),
      targets: Numbers.from(targets),
      actors: Numbers.from(all.map(({ actor }) => actor)),
      isOpen: (at) => at === open,
      state: (at) => present(states[at]),
      path: (last) => states.slice(0, last + 1).map((state, at) => ({ state, branch: branchTo(at) })),
      branchOf: (_, step) => present(all[step]).branch,
    };
    return { graph, lasso: { ...bare, steps: taken } };
  }

  /** Of several steps to one state, a loop takes one. Those of groups without a step so far come first, losses last. */
  #fairestOf(steps: readonly Step<S>[], after: S, served: ReadonlySet<number>): Step<S> | undefined {
    const { fairness } = this.semantics;
    const rate = ({ actor }: Step<S>): number =>
      fairness.groupsOf(actor).filter((group) => !served.has(group)).length -
      Number(fairness.loss?.transfersOf(actor).lost !== undefined);
    return steps.filter(({ next }) => this.equals(next, after)).sort((one, other) => rate(other) - rate(one))[0];
  }
}
