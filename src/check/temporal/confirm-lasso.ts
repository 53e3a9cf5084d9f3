import { present } from "../../core/base/present.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { InexactView } from "../../core/contracts/language.js";
import type { Formula } from "../../core/contracts/ltl.js";
import type { FairGroup, Property, TemporalSemantics } from "../../core/contracts/temporal.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import { FaultAt, type TransitionSystem, type Truth } from "../../core/contracts/transition-system.js";
import { stepTo } from "../../core/search/path.js";
import { confirmInside, unconfirmed } from "../../core/verdict/confirm.js";
import { Unreceived } from "../liveness/fair-loss.js";
import { FALSE, type Kleene, type Lasso, TRUE, truthsAlong } from "../liveness/lasso.js";
import type { PredicateTable } from "../liveness/product.js";
import type { StateGraph } from "../liveness/state-graph.js";

/*
 * Confirms a lasso of a compiled graph with the plain engine, which reads no table of that graph. `lassoTrace` confirms
 * the steps, since it has to find their branches.
 */

/** Throws unless the lasso keeps to the constraints, and is fair to the groups of `semantics`. */
export function* confirmBehaviour<S>(
  lasso: Lasso,
  graph: StateGraph<S>,
  system: TransitionSystem<S>,
  semantics: TemporalSemantics<S>,
): TimeSliced<void> {
  const states = lasso.states.map((number) => graph.state(number));
  for (const state of states.slice(0, lasso.steps.length)) confirmInside(system, state);
  const [starved] = yield* starvedBy(states.slice(lasso.start), system, semantics);
  if (starved !== undefined) throw unconfirmed(`that a loop is fair to ${starved.name}`);
}

/** Returns the inexact `VIEW` by which a step of the lasso leads to its next state, if one does not really. */
export function findJoiningView<S>(
  { states, steps, start }: Lasso,
  graph: StateGraph<S>,
  { system, model }: Engine<S>,
  claim: number,
): InexactView | undefined {
  const isReal = (step: number, at: number): boolean => {
    const [from, to] = [present(states[at]), present(states[at + 1] ?? states[start])];
    const found = step < 0 ? undefined : stepTo(system, graph.state(from), graph.branchOf(from, step));
    return found === undefined || ("state" in found && !system.haveOtherValues?.(found.state, graph.state(to)));
  };
  if (!graph.hasLoops || steps.every(isReal)) return undefined;
  return model.language.evaluating?.inexactView(model, [present(model.claims[claim]).name]);
}

/**
 * Returns the groups to which a loop of states is unfair, and the messages that it loses unfairly.
 *
 * @param isChosen true for the branch that the loop takes out of a position. Default: all that fit its states
 */
export function* starvedBy<S>(
  loop: readonly S[],
  system: TransitionSystem<S>,
  semantics: TemporalSemantics<S>,
  isChosen?: (at: number, branch: number) => boolean,
): TimeSliced<readonly Pick<FairGroup, "name">[]> {
  const { fairness } = semantics;
  const { loss } = fairness;
  const unreceived = new Unreceived();
  const taken = new Set<number>();
  const enabledAt = new Map<number, Set<number>>();
  for (const [at, state] of loop.entries()) {
    const after = present(loop[(at + 1) % loop.length]);
    semantics.steps(state, (next, branch, actor) => {
      // A behaviour can take any stuttering step on its way.
      const isTaken = isChosen?.(at, branch) ?? (system.equals(state, next) || system.equals(next, after));
      for (const group of system.equals(state, next) ? [] : fairness.groupsOf(actor)) {
        enabledAt.getOrInsertComputed(group, () => new Set()).add(at);
        if (isTaken) taken.add(group);
      }
      if (loss && isTaken) unreceived.add(loss.transfersOf(actor));
      return true;
    });
    yield;
  }
  const starved = fairness.groups.filter(({ strength }, group) => {
    const positions = enabledAt.get(group);
    return positions !== undefined && !taken.has(group) && (strength === "strong" || positions.size === loop.length);
  });
  return [...starved, ...(loss?.messages.filter((_, message) => unreceived.messages.has(message)) ?? [])];
}

/** Throws unless the lasso violates a formula of the property, and satisfies its assumptions. */
export function* confirmViolation<S>(
  lasso: Lasso,
  graph: StateGraph<S>,
  property: Property<S>,
  violated: Formula,
  assumed = property.assumptions?.conjuncts ?? [],
): TimeSliced<void> {
  const { formulas } = property;
  const confirm = (expected: Kleene, formula: Formula, along: Lasso, what: string): void => {
    const atoms = new PlainAtoms(property, graph);
    const [truth] = truthsAlong(along, formula, formulas, atoms);
    const isUnevaluable = atoms.hasFault && truth !== TRUE && truth !== FALSE;
    if (truth !== expected && !isUnevaluable) throw unconfirmed(what);
  };
  confirm(FALSE, formulas.withStutterValue(violated, true), lasso, "the violation of a property");
  // Weak and strong fairness depend only on the loop.
  const loop = { states: lasso.states.slice(lasso.start), steps: lasso.steps.slice(lasso.start), start: 0 };
  for (const { formula, name } of assumed) {
    yield;
    if (name === undefined) confirm(TRUE, formula, lasso, "that a lasso satisfies the specification");
    else confirm(TRUE, formula, loop, `that a loop is fair to ${name}`);
  }
}

/** Needs memory only for the states of a lasso, unlike `InterpretedPredicates`. */
class PlainAtoms<S> implements PredicateTable {
  hasFault = false;
  readonly #truths = new Map<string, Truth>();

  constructor(
    private readonly property: Property<S>,
    private readonly graph: StateGraph<S>,
  ) {}

  ofState(atom: number, state: number): boolean {
    return this.#evaluate(atom, state, undefined);
  }

  /** Under a view, the successor may differ from the state `to`. There, `branchOf` confirms the actor. */
  ofStep(atom: number, step: number, from: number, to: number): boolean {
    const { property, graph } = this;
    const ofActor = graph.hasLoops ? property.assumptions?.truthOfActor(atom, graph.actors.at(step)) : undefined;
    return ofActor ?? this.#evaluate(atom, from, to);
  }

  #evaluate(atom: number, from: number, to: number | undefined): boolean {
    const { property, graph } = this;
    const after = to === undefined ? undefined : graph.state(to);
    const truth = this.#truths.getOrInsertComputed(`${atom} ${from} ${to}`, () =>
      property.truth(atom, graph.state(from), after),
    );
    if (typeof truth === "boolean") return truth;
    this.hasFault = true;
    throw new FaultAt(truth, from, to);
  }
}
