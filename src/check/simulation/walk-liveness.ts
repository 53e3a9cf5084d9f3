import { present } from "../../core/base/present.js";
import { withDraw } from "../../core/contracts/draws.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { ClaimResult, FaultResult } from "../../core/contracts/result.js";
import type { TemporalSemantics, WalkSemantics } from "../../core/contracts/temporal.js";
import type { TimeSliced, Work } from "../../core/contracts/time-slices.js";
import { NOWHERE, VisitedSet } from "../../core/search/visited-set.js";
import { claimOf, claimResult } from "../../core/verdict/claim-outcome.js";
import { faultIn } from "../../core/verdict/trace.js";
import { InterpretedWalker, type WalkState } from "../../speed/search/walk/interpreted-walker.js";
import { Exploration } from "../liveness/explore.js";
import type { EachStep, StateGraph } from "../liveness/state-graph.js";
import { InterpretedPredicates } from "../temporal/interpreted-predicates.js";
import { checkProperty } from "../temporal/properties.js";

/*
 * Checks properties on the graph of the steps that a batch of walks has taken. Its lassos are behaviours of the spec,
 * and fairness is evaluated in the spec, not read from the graph. So a missing step can only hide a violation.
 */

/** Batches double up to this number of draws. */
const MAX_BATCH = 1 << 14;

export interface LivenessListener {
  /** Receives a property that cannot be checked, with the reason as a clause. */
  onSkipped(name: string, reason: string): void;
}

type Path<S> = readonly WalkState<S>[];

class RecordingWalker<S> extends InterpretedWalker<S> {
  /** The states inside the constraints. The last walk is the current one. */
  readonly walks: WalkState<S>[][] = [];
  /** By branch. */
  readonly #isInside: boolean[] = [];

  override restart(): void {
    super.restart();
    this.walks.push([]);
  }

  override check(branch: number): boolean {
    this.#isInside[branch] = super.check(branch);
    return this.#isInside[branch];
  }

  override move(branch: number): void {
    super.move(branch);
    if (this.#isInside[branch]) present(this.walks.at(-1)).push(this.last);
  }
}

export class WalkLiveness<S> {
  readonly walker: RecordingWalker<S>;
  readonly claims: ClaimResult[] = [];
  readonly faults: FaultResult[] = [];
  /** The properties that can be checked. */
  readonly checked: Set<number>;
  readonly #engine: Engine<S>;
  readonly #semantics: TemporalSemantics<S>;
  readonly #ofWalks: WalkSemantics<S>;
  readonly #listener: LivenessListener;
  #batch: number;
  #drawn = 0;
  #checking: TimeSliced<void> | undefined;

  /** @param length the most steps in a walk */
  constructor(
    engine: Engine<S>,
    properties: readonly number[],
    length: number,
    listener: LivenessListener,
    keptStates = 1,
  ) {
    this.walker = new RecordingWalker(engine.system, keptStates);
    this.#engine = engine;
    this.#semantics = engine.temporal();
    this.#ofWalks = present(this.#semantics.ofWalks);
    this.#listener = listener;
    this.checked = new Set(properties);
    // The first batch reaches into the second walk.
    this.#batch = Math.min(length + 3, MAX_BATCH);
    for (const claim of properties) {
      const reason = this.#ofWalks.obstacleTo(claim);
      if (reason !== undefined) this.#skip(claim, reason);
    }
  }

  get hasFailed(): boolean {
    return this.claims.length + this.faults.length > 0;
  }

  /** Advances a simulation that uses `walker`, or the check of its last batch. Returns false at the end. */
  advance(simulation: Work, draws: number): boolean {
    if (this.#drawn < this.#batch) {
      const count = Math.min(draws, this.#batch - this.#drawn);
      this.#drawn += count;
      return simulation.advance(count);
    }
    this.#checking ??= this.#checkBatch();
    for (let left = draws; left > 0 && this.#checking !== undefined; left--)
      if (this.#checking.next().done) this.#checking = undefined;
    return this.#checking !== undefined || !this.hasFailed;
  }

  /** Checks the walks that are left when the simulation has ended. */
  *conclude(): TimeSliced<void> {
    if (this.#checking !== undefined) yield* this.#checking;
    if (!this.hasFailed) yield* this.#check(this.walker.walks);
  }

  #skip(claim: number, reason: string): void {
    this.checked.delete(claim);
    this.#listener.onSkipped(claimOf(claim, this.#engine.model).name, reason);
  }

  /** The current walk may still violate an invariant, which comes first. So it waits, unless it is very long. */
  *#checkBatch(): TimeSliced<void> {
    const { walks } = this.walker;
    const ended = walks.splice(0, walks.length - 1);
    const current = present(walks[0]);
    yield* this.#check(current.length < MAX_BATCH ? ended : [...ended, current]);
    this.#batch = Math.max(Math.min(2 * this.#batch, MAX_BATCH), current.length);
    this.#drawn = 0;
  }

  *#check(walks: readonly Path<S>[]): TimeSliced<void> {
    if (this.checked.size === 0 || walks.every(({ length }) => length === 0)) return;
    const stepsFrom = stepsOf(walks, this.#ofWalks);
    const engine: Engine<S> = {
      ...this.#engine,
      describeStep: (state, index) => {
        const { draw, branch } = present(stepsFrom(state)[index]);
        return withDraw(engine.system, draw, () => this.#engine.describeStep(state, branch));
      },
    };
    const graph = yield* graphOf(walks, stepsFrom, this.#ofWalks);
    const predicates = new InterpretedPredicates(this.#semantics, graph);
    for (const claim of this.checked) {
      const outline = claimOf(claim, engine.model);
      const found = yield* checkProperty(claim, engine, this.#semantics, graph, predicates);
      if ("remarks" in found) continue;
      if (!("status" in found))
        this.faults.push(faultIn(engine, found.fault, { kind: "property", name: outline.name }, found.path));
      else if (found.status === "fails") this.claims.push(claimResult(outline, found));
      else this.#skip(claim, present(found.reason));
    }
  }
}

/** Returns a function that lists the steps of the walks from a state, one for each successor. */
function stepsOf<S>(walks: readonly Path<S>[], { hash, equals }: WalkSemantics<S>): (state: S) => Path<S> {
  const states = new VisitedSet({ hash, equals });
  const numberOf = (state: S): number => states.add(state, NOWHERE, 0);
  const successors = new Map<number, Map<number, WalkState<S>>>();
  const takenFrom = (state: S) =>
    successors.getOrInsertComputed(numberOf(state), () => new Map<number, WalkState<S>>());
  for (const walk of walks)
    for (const [at, next] of walk.slice(1).entries())
      takenFrom(present(walk[at]).state).set(numberOf(next.state), next);
  return (state) => [...takenFrom(state).values()];
}

/** A branch of the graph is an index into the result of `stepsFrom`. */
function* graphOf<S>(
  walks: readonly Path<S>[],
  stepsFrom: (state: S) => Path<S>,
  { hash, equals, actorOf }: WalkSemantics<S>,
): TimeSliced<StateGraph<S>> {
  const steps: EachStep<S> = (state, visit) =>
    stepsFrom(state).every(({ state: next }, index) => visit(next, index, actorOf(state, next)));
  const graph = new Exploration<S>(
    {
      hash,
      equals,
      constraints: 0,
      constraint: () => true,
      initial: (visitor) => walks.every(([first]) => first === undefined || visitor.state(first.state)),
    },
    steps,
    {},
  );
  while (graph.advance(1)) yield;
  graph.isComplete = false;
  return graph;
}
