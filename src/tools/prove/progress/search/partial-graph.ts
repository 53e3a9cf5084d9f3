import { Exploration } from "../../../../check/liveness/explore.js";
import type { EachStep } from "../../../../check/liveness/state-graph.js";
import { InterpretedPredicates } from "../../../../check/temporal/interpreted-predicates.js";
import { checkProperty } from "../../../../check/temporal/properties.js";
import { present } from "../../../../core/base/present.js";
import type { TemporalSemantics } from "../../../../core/contracts/temporal.js";
import { State } from "../../../../core/interpreter/semantics/frame.js";
import { NOWHERE, VisitedSet } from "../../../../core/search/visited-set.js";
import type { StateSpace } from "../../../../speed/search/traversal.js";
import { restsOnLimit } from "../../concrete/engine-limits.js";
import type { Runner } from "../../concrete/runner.js";
import type { Deadline } from "../../deadline.js";
import type { ProofVerdict } from "../../result.js";
import { spend } from "../../work.js";

export interface Step {
  /** Equal states are the same object. */
  readonly next: State;
  readonly branch: number;
  /** See `Fairness`. */
  readonly actor: number;
}

const IDENTITY = { hash: ({ hash }: State) => hash, equals: (one: State, other: State) => one.equals(other) };

/**
 * Some states with all their steps, so that it is known what fairness demands in them. Any other state is open, and no
 * counterexample loops or stops there. So the choice of states can only hide a violation.
 */
export class PartialGraph {
  /** The caller adds initial states of the spec. */
  readonly initial = new Set<State>();
  readonly #states = new VisitedSet(IDENTITY);
  readonly #steps = new Map<State, readonly Step[] | undefined>();

  constructor(
    private readonly runner: Runner,
    private readonly semantics: TemporalSemantics<State>,
  ) {}

  /** Adds a state, and returns its steps that change it. It stays open if a branch ends in an error or at a limit. */
  expand(state: State): readonly Step[] {
    const shared = this.#shared(state);
    if (!this.#steps.has(shared)) this.#steps.set(shared, this.#listSteps(shared));
    return this.#steps.get(shared)?.filter(({ next }) => next !== shared) ?? [];
  }

  /** Returns the counterexample that a check finds in this graph. */
  refute(claim: number, deadline: Deadline): ProofVerdict | undefined {
    const { semantics, runner } = this;
    if (semantics.fairnessFault !== undefined) return undefined;
    const graph = this.#explore();
    const work = checkProperty(claim, runner.engine, semantics, graph, new InterpretedPredicates(semantics, graph));
    let slice = work.next();
    for (; !slice.done; slice = work.next()) deadline.throwIfOutOfTime();
    const found = slice.value;
    if (!("status" in found) || found.status !== "fails") return undefined;
    if (found.trace && restsOnLimit(present(runner.model.claims[claim]).name, found.trace, runner)) return undefined;
    return { status: "fails", trace: found.trace, why: found.why };
  }

  #shared(state: State): State {
    return this.#states.state(this.#states.add(state, NOWHERE, 0));
  }

  #listSteps(state: State): readonly Step[] | undefined {
    const { ends, isComplete } = this.runner.expand(state);
    if (!isComplete || !ends.every(({ result }) => result instanceof State)) return undefined;
    const steps: Step[] = [];
    this.semantics.steps(state, (next, branch, actor) => {
      steps.push({ next: this.#shared(next), branch, actor });
      return true;
    });
    spend("interpretedBranch", 2 * ends.length);
    return steps;
  }

  #explore(): Exploration<State> {
    const space: StateSpace<State> = {
      ...IDENTITY,
      constraints: 1,
      constraint: (_, state) => this.#steps.get(state) !== undefined,
      initial: (visitor) => [...this.initial].every((state) => visitor.state(this.#shared(state))),
    };
    const eachStep: EachStep<State> = (state, visit) =>
      present(this.#steps.get(state)).every(({ next, branch, actor }) => visit(next, branch, actor));
    const graph = new Exploration(space, eachStep, { loss: this.semantics.fairness.loss });
    while (graph.advance(1));
    graph.isComplete = false;
    return graph;
  }
}
