import { Set as ImmutableSet } from "immutable";
import { present } from "../../../../core/base/present.js";
import { State } from "../../../../core/interpreter/semantics/frame.js";
import { FunctionValue, SparseMap, type Value } from "../../../../core/model/values/value.js";
import type { Random } from "../../../../speed/search/walk/random-walk.js";
import { RandomStates } from "../../guard/random-states.js";
import { workDone } from "../../work.js";
import type { Comparer, Sample, Step } from "./compare.js";

/*
 * Chooses the states of a comparison. Random states rarely satisfy an invariant or pass a guard. So most samples are
 * small changes of earlier ones, and each kind of step is equally likely to supply the earlier one.
 */

/** Further rounds follow while an action or a claim has no agreement. */
const [MIN_ROUNDS, ROUNDS, MAX_ROUNDS] = [3, 120, 600];
/** So many rounds in a row without a new state end the comparison. */
const MAX_IDLE_ROUNDS = 12;
const MAX_DRAWS = 20;
const SEQUENCE_ROOM = 3;

export class Samples {
  readonly #states: RandomStates;
  readonly #seen = new Set<string>();
  /** Compared states, by the truth of the claims and a kind of step that they have. */
  readonly #parents = new Map<string, Sample[]>();
  /** Reachable states that are not compared yet, by the kind of their last step. */
  readonly #frontier = new Map<string, Sample[]>();

  constructor(
    readonly comparer: Comparer,
    readonly random: Random,
  ) {
    this.#states = new RandomStates(comparer.model, SEQUENCE_ROOM, random, comparer.original.literals);
  }

  /** @throws Difference */
  compare(work: number): void {
    const { all, agreed } = this.comparer.coverage;
    const starts = this.comparer.compareSteps(undefined);
    if (starts.length > 0) this.#frontier.set("", [...starts]);
    const end = workDone() + work;
    for (let round = 0, idle = 0; round < (all.isSubsetOf(agreed) ? ROUNDS : MAX_ROUNDS); round++) {
      if (idle === MAX_IDLE_ROUNDS || (round >= MIN_ROUNDS && workDone() > end)) return;
      const { size } = this.#seen;
      this.#visit(this.#nextReachable());
      const steps = this.#visit(this.#changed(1));
      if (steps.length > 0) this.#visit(this.random.oneOf(steps));
      this.#visit(this.#changed(round % 4 === 0 ? 3 * this.comparer.model.variables.length : 2));
      idle = this.#seen.size > size ? 0 : idle + 1;
    }
  }

  #nextReachable(): Sample | undefined {
    while (this.#frontier.size > 0) {
      const [kind, samples] = this.random.oneOf([...this.#frontier]);
      const [sample] = samples.splice(this.random.below(2) === 0 ? -1 : this.random.below(samples.length), 1);
      if (samples.length === 0) this.#frontier.delete(kind);
      if (sample && !this.#seen.has(keyOf(sample))) return sample;
    }
    return undefined;
  }

  #visit(sample: Sample | undefined): readonly Step[] {
    if (sample === undefined || this.#seen.has(keyOf(sample))) return [];
    this.#seen.add(keyOf(sample));
    const { comparer } = this;
    const holds = comparer.compareClaims(sample);
    const steps = comparer.compareSteps(sample, holds);
    const kindOf = ({ action, image }: Step): string =>
      `${action} ${image.values.map((value, at) => Number(value === sample.image.values[at])).join("")}`;
    for (const kind of new Set(["", ...steps.map(kindOf)])) this.#parents.getOrInsert(holds + kind, []).push(sample);
    if (sample.isReachable) for (const step of steps) this.#frontier.getOrInsert(kindOf(step), []).push(step);
    if (comparer.translation.claims.some(({ kind }) => kind === "step invariant"))
      for (const after of [this.random.oneOf([sample, ...steps]), this.#changed(1, sample) ?? sample])
        comparer.compareClaims(sample, after);
    return steps;
  }

  #changed(changes: number, from?: Sample): Sample | undefined {
    const { model, start } = this.comparer;
    const slots = [...model.variables.keys()].filter((slot) => !model.proof?.sets?.slots.includes(slot));
    let sample =
      from ?? (this.#parents.size > 0 ? this.random.oneOf(this.random.oneOf([...this.#parents.values()])) : undefined);
    for (let draws = 0, left = changes; left > 0 && slots.length > 0 && draws < changes + MAX_DRAWS; draws++) {
      const slot = this.random.oneOf(slots);
      const values = sample?.state.values ?? start.values.map((old, at) => (slots.includes(at) ? this.#draw(at) : old));
      const state = new State(values.with(slot, this.#mixed(values[slot] ?? null, this.#draw(slot))));
      const image = sample?.state.equals(state) ? "same" : this.comparer.imageOf(state);
      if (typeof image === "string") continue;
      sample = { state, image, isReachable: false };
      left -= 1;
    }
    return sample;
  }

  #draw(slot: number): Value {
    return this.#states.value(present(this.comparer.model.variables[slot]).type);
  }

  /** Usually changes only one entry of a function, or one element of a set. */
  #mixed(old: Value, drawn: Value): Value {
    if (this.random.below(8) === 0 || old instanceof SparseMap) return drawn;
    if (old instanceof FunctionValue && drawn instanceof FunctionValue && old.entries.size > 0) {
      const [key, item] = this.random.oneOf([...old.entries]);
      return new FunctionValue(old.entries.set(key, this.#mixed(item, drawn.entries.get(key) ?? null)));
    }
    if (!ImmutableSet.isSet(old) || !ImmutableSet.isSet(drawn) || drawn.size === 0) return drawn;
    const element = this.random.oneOf([...old, ...drawn]);
    return old.has(element) ? old.delete(element) : old.add(element);
  }
}

const keyOf = ({ image, isReachable }: Sample): string => `${isReachable} ${image.values.join()}`;
