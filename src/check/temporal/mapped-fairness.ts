import type { FairGroup, RefinementMapping, TemporalSemantics } from "../../engine/temporal.js";
import type { MappedGroups } from "../../liveness/starvation.js";
import { Numbers } from "../../search/storage/paged-list.js";
import type { AbstractSteps } from "../outcome/search-result.js";

/*
 * The fairness of an abstract spec as predicates of the spec that refines it. A group is enabled in a state if the
 * mapped state has a step of the group that changes it. A step takes a group if it changes the mapped state as a step
 * of the group does.
 */

/** Evaluates these predicates by compiled code. The interpreter finds the groups of each actor once. */
export class CompiledMappedFairness<S> implements MappedGroups {
  /** Only conditions of fairness can fail, and there are none. */
  readonly fault = undefined;
  readonly #semantics: TemporalSemantics<S>;
  readonly #mapped: AbstractSteps;
  readonly #mappedState: (state: number) => S;
  /** The groups of each actor of the compiled code. */
  readonly #groupsOf: (readonly number[] | undefined)[] = [];
  /** The indices of mapped states, by their numbers. */
  readonly #indices = new Map<number, number>();
  /** For each state, the index of its mapped state plus one, or 0 if it is not known. */
  readonly #indexOf: Uint32Array;
  /** By index: the number of steps up to its last one. Each step has a successor and an actor with a group. */
  readonly #ends = new Numbers();
  readonly #successors = new Numbers();
  readonly #actors = new Numbers();

  /** @param mappedState returns the mapped state of a state */
  constructor(
    { engine }: RefinementMapping<S>,
    mapped: AbstractSteps,
    states: number,
    mappedState: (state: number) => S,
  ) {
    this.#semantics = engine.temporal();
    this.#mapped = mapped;
    this.#indexOf = new Uint32Array(states);
    this.#mappedState = mappedState;
  }

  get groups(): readonly FairGroup[] {
    return this.#semantics.fairness.groups;
  }

  findGroups(state: number): void {
    this.#find(state);
  }

  ofState(group: number, state: number): boolean {
    const index = this.#find(state);
    const end = this.#ends.at(index);
    for (let step = this.#startOf(index); step < end; step++) if (this.#takes(step, group)) return true;
    return false;
  }

  ofStep(group: number, _step: number, from: number, to: number): boolean {
    const index = this.#find(from);
    const successor = this.#mapped.numberOf(to);
    const end = this.#ends.at(index);
    for (let step = this.#startOf(index); step < end; step++)
      if (this.#successors.at(step) === successor && this.#takes(step, group)) return true;
    return false;
  }

  #startOf(index: number): number {
    return index === 0 ? 0 : this.#ends.at(index - 1);
  }

  #takes(step: number, group: number): boolean {
    return this.#groupsOf[this.#actors.at(step)]?.includes(group) === true;
  }

  /** Returns the index of the mapped state of a state, and expands it if it is new. */
  #find(state: number): number {
    const known = this.#indexOf[state] ?? 0;
    if (known > 0) return known - 1;
    const number = this.#mapped.numberOf(state);
    const index = this.#indices.get(number) ?? this.#expand(number, state);
    this.#indexOf[state] = index + 1;
    return index;
  }

  /** Stores the steps that belong to groups and change the mapped state. */
  #expand(number: number, state: number): number {
    const index = this.#ends.length;
    const steps = this.#mapped.stepsOf(number);
    for (let step = 0; step < steps.length; step += 2) {
      const successor = (steps[step] ?? 0) >>> 0;
      const actor = steps[step + 1] ?? 0;
      this.#groupsOf[actor] ??= this.#findGroupsOf(state, step / 2);
      if (successor === number || this.#groupsOf[actor].length === 0) continue;
      this.#successors.push(successor);
      this.#actors.push(actor);
    }
    this.#ends.push(this.#successors.length);
    this.#indices.set(number, index);
    return index;
  }

  /** Returns the groups of a step, given by its index among those of the mapped state of a state. */
  #findGroupsOf(state: number, step: number): readonly number[] {
    const actors: number[] = [];
    this.#semantics.steps(this.#mappedState(state), (_, __, actor) => actors.push(actor) <= step);
    const actor = actors[step];
    if (actor === undefined) throw new Error("internal error: a step that only compiled code takes");
    return this.#semantics.fairness.groupsOf(actor);
  }
}
