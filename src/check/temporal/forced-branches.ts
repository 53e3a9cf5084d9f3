import { present } from "../../core/base/present.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { Trace } from "../../core/contracts/result.js";
import type { TemporalSemantics } from "../../core/contracts/temporal.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import { claimOf } from "../../core/verdict/claim-outcome.js";
import { Bytes, Numbers, type PagedList } from "../../speed/search/storage/paged-list.js";
import type { StateGraph } from "../liveness/state-graph.js";
import type { GraphWithPredicates, SearchResult } from "../outcome/search-result.js";
import { checkAbstractFairness } from "./abstract-fairness.js";
import { OrbitClaims } from "./orbit-claims.js";
import { checkProperty } from "./properties.js";
import { refinementChecks } from "./refinement.js";

/*
 * Fairness ignores stuttering steps. So if a fair group has a stuttering and a changing branch in a state, fairness
 * forces the change. Here the steps of such a state leave that group, and claims are checked again. The graph keeps its
 * states, steps and predicates. Only its actors are new.
 */

/** A graph on which some claims that depend on fairness have no counterexample. */
interface CheckedGraph<S> extends GraphWithPredicates<S, StateGraph<S>> {
  readonly engine: Engine<S>;
  readonly semantics: TemporalSemantics<S>;
  readonly search: SearchResult<S>;
}

export class ForcedBranches<S> {
  readonly #checked: CheckedGraph<S>;
  readonly #open: Set<number>;
  /** The claims that fail under weaker fairness. */
  readonly failed: { readonly name: string; readonly trace: Trace }[] = [];

  constructor(checked: CheckedGraph<S>, claims: readonly number[]) {
    this.#checked = checked;
    this.#open = new Set(claims);
  }

  /** The claims that `find` has not yet examined. */
  get open(): readonly number[] {
    return [...this.#open];
  }

  *find(): TimeSliced<void> {
    const weaker = yield* withWeakerFairness(this.#checked);
    for (const claim of this.#open) {
      const trace = weaker && (yield* findCounterexample(claim, weaker));
      if (trace !== undefined) this.failed.push({ name: claimOf(claim, this.#checked.engine.model).name, trace });
      this.#open.delete(claim);
    }
  }
}

/** Returns undefined if no group has a choice in any state. */
function* withWeakerFairness<S>(checked: CheckedGraph<S>): TimeSliced<CheckedGraph<S> | undefined> {
  const { engine, semantics, graph, predicates, labels } = checked;
  const choices = present(semantics.choices);
  const numbering = labels ?? choices;
  let { actors } = graph;
  const leaveGroups = (state: number, groups: readonly number[]): void => {
    const end = graph.offsets.at(state + 1);
    for (let step = graph.offsets.at(state); step < end; step++) {
      const actor = actors.at(step);
      const weaker = numbering.without(actor, groups);
      if (weaker === actor) continue;
      if (actors === graph.actors) actors = copyActors(graph);
      if (weaker > 255 && actors instanceof Bytes) actors = Numbers.from(actors, graph.arena);
      actors.set(step, weaker);
    }
  };
  yield* predicates.findStutteringGroups(choices, leaveGroups);
  if (actors === graph.actors) return undefined;
  return {
    ...checked,
    engine: { ...engine, temporal: () => present(engine.temporal().choices).unforced() },
    semantics: choices.unforced(),
    graph: withActors(graph, actors),
  };
}

const STEPS_PER_COPY = 1 << 12;

function copyActors<S>({ actors, arena }: StateGraph<S>): PagedList {
  const copy = actors instanceof Bytes ? new Bytes(arena) : new Numbers(arena);
  const buffer = actors instanceof Bytes ? new Uint8Array(STEPS_PER_COPY) : new Uint32Array(STEPS_PER_COPY);
  while (copy.length < actors.length) {
    const part = buffer.subarray(0, actors.length - copy.length);
    actors.read(copy.length, part);
    copy.append(part);
  }
  return copy;
}

/** The result has no `growth`, because those results depend on the actors. */
function withActors<S>(graph: StateGraph<S>, actors: PagedList): StateGraph<S> {
  const { states, initial, offsets, targets, receptions, arena, isComplete, isCompiled = false } = graph;
  return {
    ...{ states, initial, offsets, targets, actors, receptions, arena, isComplete, isCompiled },
    isOpen: (state) => graph.isOpen(state),
    state: (number) => graph.state(number),
    path: (number) => graph.path(number),
    branchOf: (from, step) => graph.branchOf(from, step),
  };
}

function* findCounterexample<S>(claim: number, checked: CheckedGraph<S>): TimeSliced<Trace | undefined> {
  const { engine, semantics, search, graph, predicates, labels } = checked;
  const orbits = labels && new OrbitClaims(engine, checked, labels);
  const [refinement] = refinementChecks(engine, [claim]);
  const mapped = refinement && search.abstractSteps?.(refinement.mapping.spec);
  const found = refinement
    ? yield* orbits?.checkAbstractFairness(refinement, mapped) ??
        checkAbstractFairness(refinement, engine, graph, semantics, mapped)
    : yield* orbits?.checkProperty(claim, semantics.property(claim)) ??
        checkProperty(claim, engine, semantics, graph, predicates);
  return typeof found === "object" && "status" in found ? found.trace : undefined;
}
