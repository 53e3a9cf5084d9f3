import { present } from "../../../../core/base/present.js";
import { unlessThrown } from "../../../../core/base/unless-thrown.js";
import { type Property, type TemporalSemantics, TooManyCases } from "../../../../core/contracts/temporal.js";
import { EvaluationFault } from "../../../../core/contracts/transition-system.js";
import type { State } from "../../../../core/interpreter/semantics/frame.js";
import { withinWork } from "../../../../core/interpreter/semantics/work.js";
import { first, habitual, uniform } from "../../../../speed/search/walk/policies.js";
import { Random } from "../../../../speed/search/walk/random-walk.js";
import { walkFrom } from "../../../../speed/search/walk/take-steps.js";
import type { Runner } from "../../concrete/runner.js";
import type { Deadline } from "../../deadline.js";
import type { ProofVerdict } from "../../result.js";
import { PRICES, SECOND, spend } from "../../work.js";
import { PartialGraph, type Step } from "./partial-graph.js";

/*
 * Finds loops and stops that are too deep for a breadth-first search. A random walk among many processes hardly ever
 * returns to a state. So after a random start, each actor repeats its choices at a fixed rate.
 */

/** Walks have ever rarer multiples of this length. */
const SHORTEST_WALK = 40;
/** The walks of a batch share a graph. Batches double up to this size. */
const MAX_BATCH = 16;
/** A first return to a state may close a loop in which some actor has had no turn. */
const MAX_VISITS = 4;
/** The work that the last batch may take beyond the deadline. */
const SPARE_SECONDS = 1;

/** Each call of `search` continues the last one. */
export class FairWalks {
  readonly #random = new Random(1);
  readonly #semantics: TemporalSemantics<State>;
  #walks = 0;

  constructor(
    private readonly runner: Runner,
    private readonly claim: number,
  ) {
    this.#semantics = runner.engine.temporal();
  }

  /** Walks on from the ends of some paths, each of which begins in an initial state. */
  search(paths: readonly (readonly State[])[], deadline: Deadline): ProofVerdict | undefined {
    if (paths.length === 0) return undefined;
    const nodes = (SECOND * (deadline.secondsLeft + SPARE_SECONDS)) / PRICES.interpretedNode;
    return unlessThrown([TooManyCases, EvaluationFault], () =>
      withinWork(nodes, () => this.#searchInBatches(paths, deadline)),
    );
  }

  #searchInBatches(paths: readonly (readonly State[])[], deadline: Deadline): ProofVerdict | undefined {
    const property = this.#semantics.property(this.claim);
    for (let batch = 1; !deadline.isOver; batch = Math.min(2 * batch, MAX_BATCH)) {
      const graph = new PartialGraph(this.runner, this.#semantics);
      for (let count = 0; count < batch && !deadline.isOver; count++) {
        const path = present(this.#choose(paths));
        graph.initial.add(present(path[0]));
        for (const state of path) graph.expand(state);
        this.#walks += 1;
        const length = SHORTEST_WALK * (this.#walks & -this.#walks);
        const start = this.#wander(present(path.at(-1)), this.#random.below(2) * this.#random.below(length), graph);
        this.#circle(start, length, this.#newScheduler(property), graph);
      }
      const found = graph.refute(this.claim, deadline);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  #wander(start: State, length: number, graph: PartialGraph): State {
    const successorsOf = (state: State): State[] => graph.expand(state).map(({ next }) => next);
    return [...walkFrom(start, successorsOf, uniform(this.#random), length)].at(-1) ?? start;
  }

  #circle(start: State, length: number, schedule: Scheduler, graph: PartialGraph): void {
    const visits = new Map<State, number>();
    const scheduled = (state: State): State[] => {
      spend("interpretedBranch");
      visits.set(state, (visits.get(state) ?? 0) + 1);
      return schedule(state, graph.expand(state));
    };
    for (const state of walkFrom(start, scheduled, first, length)) if (visits.get(state) === MAX_VISITS) return;
  }

  /** Like an adversary, it avoids the steps that change one predicate of the property, such as `P(2) at cs`. */
  #newScheduler(property: Property<State>): Scheduler {
    const random = this.#random;
    const kept = this.#choose([...property.atoms.keys()].filter((atom) => !property.isStep(atom)));
    const truthIn = (state: State) => kept !== undefined && property.truth(kept, state, undefined);
    const takesUnfairSteps = random.below(2) === 0;
    const isTaken = ({ actor }: Step) => takesUnfairSteps || this.#semantics.fairness.groupsOf(actor).length > 0;
    const choose = habitual(random, ({ actor }: Step) => actor);
    return (state, steps) => {
      const truth = truthIn(state);
      const step = choose(steps.filter(isTaken), ({ next }) => truthIn(next) === truth);
      return step ? [step.next] : [];
    };
  }

  #choose<Item>(items: readonly Item[]): Item | undefined {
    return items.length === 0 ? undefined : items[this.#random.below(items.length)];
  }
}

/** Returns the next state, if there is one. */
type Scheduler = (state: State, steps: readonly Step[]) => State[];
