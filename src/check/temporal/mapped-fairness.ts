import { present } from "../../core/base/present.js";
import type { Permutation } from "../../core/contracts/permutations.js";
import {
  type FairGroup,
  type Fairness,
  NO_TRANSFERS,
  type RefinementMapping,
  type TemporalSemantics,
} from "../../core/contracts/temporal.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import type { Fault } from "../../core/contracts/transition-system.js";
import { Numbers } from "../../speed/search/storage/paged-list.js";
import { StutteringReceptions } from "../liveness/fair-loss.js";
import type { PredicateTable } from "../liveness/product.js";
import type { MappedGroups } from "../liveness/starvation.js";
import { eachIndex, type StateGraph } from "../liveness/state-graph.js";
import type { AbstractSteps } from "../outcome/search-result.js";
import { isFault } from "./refinement.js";

/*
 * The fairness of an abstract spec as predicates of the spec that refines it. A group is enabled in a state if the
 * mapped state has a step of the group that changes it. A step takes a group if it changes the mapped state as a step
 * of the group does. It loses or receives a message in the same sense. Behaviours are compared up to stuttering, so a
 * step also receives what a stuttering step of the mapped state can. Each group is an atom, and then each message of a
 * `fair lossy` channel is two. So their numbers are known only once all groups are.
 */

const ANY_SUCCESSOR = -1;

/** Evaluates these predicates. The interpreter finds the groups of each actor once. */
export class MappedFairness<S> implements MappedGroups, PredicateTable {
  readonly #semantics: TemporalSemantics<S>;
  readonly #mapped: AbstractSteps;
  readonly #mapping: RefinementMapping<S>;
  readonly #graph: StateGraph<S>;
  /** The interpreter's actor for each actor of `AbstractSteps`. */
  readonly #knownActors = new Map<number, number>();
  /** For each number of a mapped state, its index plus one, or 0 if it is not expanded. */
  readonly #indices: Numbers;
  /** For each state, the index of its mapped state plus one, or 0 if it is not known. */
  readonly #indexOf: Numbers;
  /** By index: the number of steps up to its last one. Each has a successor, and an actor that matters. */
  readonly #ends: Numbers;
  readonly #successors: Numbers;
  readonly #actors: Numbers;
  /** By index: the first word of the groups that are enabled. */
  readonly #enabled: Numbers;
  /** By index. */
  readonly #receptions: StutteringReceptions | undefined;

  constructor(mapping: RefinementMapping<S>, mapped: AbstractSteps, graph: StateGraph<S>) {
    this.#semantics = mapping.engine.temporal();
    this.#mapping = mapping;
    this.#mapped = mapped;
    this.#graph = graph;
    this.#indexOf = new Numbers(graph.arena, graph.states);
    this.#indices = new Numbers(graph.arena);
    this.#ends = new Numbers(graph.arena);
    this.#successors = new Numbers(graph.arena);
    this.#actors = new Numbers(graph.arena);
    this.#enabled = new Numbers(graph.arena);
    this.#receptions = this.fairness.loss && new StutteringReceptions(this.fairness.loss, graph.arena);
  }

  get fairness(): Fairness {
    return this.#semantics.fairness;
  }

  /** The first error in a condition of fairness so far. */
  get fault(): Fault | undefined {
    return this.#semantics.fairnessFault?.fault;
  }

  get groups(): readonly FairGroup[] {
    return this.#semantics.fairness.groups;
  }

  get mappedStates(): number {
    return this.#ends.length;
  }

  findGroups(state: number): void {
    this.#find(state);
  }

  findAllGroups(): TimeSliced<void> {
    return eachIndex(this.#graph.states, (state) => this.#find(state));
  }

  hasEnabled(state: number): boolean {
    const index = this.#indexOfMapped(state);
    return this.#ends.at(index) > (index && this.#ends.at(index - 1));
  }

  enabledIn(state: number, word: number): number {
    return word === 0 ? this.#enabled.at(this.#find(state)) | 0 : this.#groupsFrom(state, ANY_SUCCESSOR, word);
  }

  takenBy(from: number, to: number, word: number): number {
    return this.#indexOf.at(to) === this.#find(from) + 1 ? 0 : this.#groupsFrom(from, this.#mapped.numberOf(to), word);
  }

  ofState(group: number, state: number): boolean {
    return this.isTaken(group, state, ANY_SUCCESSOR);
  }

  ofStep(group: number, _step: number, from: number, to: number): boolean {
    return this.isTaken(group, from, this.#mapped.numberOf(to));
  }

  /** True if a step of the atom leads from the mapped state of a state to the mapped state with a number. */
  isTaken(atom: number, from: number, successor: number): boolean {
    if (atom < this.groups.length) return (this.#groupsFrom(from, successor, atom >> 5) & (1 << (atom % 32))) !== 0;
    const { message, isLoss } = this.#transferOf(atom);
    const index = this.#find(from);
    if (!isLoss && this.#receptions?.at(index).received.includes(message)) return true;
    for (let step = index && this.#ends.at(index - 1), end = this.#ends.at(index); step < end; step++) {
      if (this.#successors.at(step) !== successor) continue;
      const { lost, received } = present(this.fairness.loss).transfersOf(this.#actors.at(step));
      if (isLoss ? lost === message : received.includes(message)) return true;
    }
    return false;
  }

  atomsOf(message: number): { readonly lost: number; readonly received: number } {
    const lost = this.groups.length + 2 * message;
    return { lost, received: lost + 1 };
  }

  permuteAtom(atom: number, by: Permutation): number {
    if (atom < this.groups.length) return this.fairness.permuteGroup(atom, by);
    const { message, isLoss } = this.#transferOf(atom);
    const { lost, received } = this.atomsOf(present(this.fairness.loss).permuteMessage(message, by));
    return isLoss ? lost : received;
  }

  #transferOf(atom: number): { readonly message: number; readonly isLoss: boolean } {
    const offset = atom - this.groups.length;
    return { message: offset >> 1, isLoss: offset % 2 === 0 };
  }

  #groupsFrom(state: number, successor: number, word: number): number {
    const index = this.#find(state);
    let groups = 0;
    for (let step = index && this.#ends.at(index - 1), end = this.#ends.at(index); step < end; step++) {
      if (successor !== ANY_SUCCESSOR && this.#successors.at(step) !== successor) continue;
      for (const group of this.fairness.groupsOf(this.#actors.at(step))) if (group >> 5 === word) groups |= 1 << group;
    }
    return groups;
  }

  /** Returns the index of the mapped state of a state, and expands it if it is new. */
  #find(state: number): number {
    const known = this.#indexOf.at(state);
    if (known > 0) return known - 1;
    const index = this.#indexOfMapped(state);
    this.#indexOf.set(state, index + 1);
    return index;
  }

  #indexOfMapped(state: number): number {
    const number = this.#mapped.numberOf(state);
    const entry = this.#indices.at(number);
    return entry > 0 ? entry - 1 : this.#expand(number, state);
  }

  /** Stores the steps that belong to groups or have transfers, and change the mapped state. */
  #expand(number: number, state: number): number {
    const index = this.#ends.length;
    let enabled = 0;
    const steps = number === 0 ? [] : this.#mapped.stepsOf(number);
    for (let step = 0; step < steps.length; step += 2) {
      const successor = (steps[step] ?? 0) >>> 0;
      const known = this.#knownActors.getOrInsertComputed(steps[step + 1] ?? 0, () => this.#findActor(state, step / 2));
      const actor = this.fairness.actorWhere(known, (condition) => {
        if (successor === number && this.fairness.conditions[condition]?.about === "step") return false;
        const isTrue = this.#mapped.conditionIn(number, condition, successor);
        // The interpreter finds the same error, and describes it.
        if (isTrue === undefined && this.fault === undefined) this.#findActor(state, step / 2);
        return isTrue === true;
      });
      if (successor === number) this.#receptions?.take(index, index, actor);
      const hasTransfers = (this.fairness.loss?.transfersOf(actor) ?? NO_TRANSFERS) !== NO_TRANSFERS;
      if (successor === number || (this.fairness.groupsOf(actor).length === 0 && !hasTransfers)) continue;
      this.#successors.push(successor);
      this.#actors.push(actor);
      for (const group of this.fairness.groupsOf(actor)) if (group < 32) enabled |= 1 << group;
    }
    this.#enabled.push(enabled);
    this.#ends.push(this.#successors.length);
    this.#indices.set(number, index + 1);
    return index;
  }

  /** Returns the actor of a step, given by its index among those of the mapped state of a state. */
  #findActor(state: number, step: number): number {
    const actors: number[] = [];
    const mapped = this.#mapping.mapped(this.#graph.state(state));
    if (!isFault(mapped)) this.#semantics.steps(mapped, (_, __, actor) => actors.push(actor) <= step);
    const actor = actors[step];
    if (actor === undefined) throw new Error("internal error: a step that only compiled code takes");
    return actor;
  }
}
