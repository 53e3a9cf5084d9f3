import { present } from "../core/base/present.js";
import type { Engine, Symmetry } from "../core/contracts/engine.js";
import type { Permutation } from "../core/contracts/permutations.js";
import type { Property, TemporalSemantics } from "../core/contracts/temporal.js";
import type { Truth } from "../core/contracts/transition-system.js";
import { VisitedSet } from "../core/search/visited-set.js";
import { claimOf } from "../core/verdict/claim-outcome.js";
import type { SearchResult } from "./outcome/search-result.js";
import { type RefinementCheck, refinementChecks } from "./temporal/refinement.js";

/*
 * Tests the assumption of the symmetry reduction on a sample of the visited states: the steps and claims of a permuted
 * state are those of the state, permuted. It shares nothing with the static rules of symmetry/, which it backs up.
 */

/** The interpreter evaluates this many steps, and one more for each `STEPS_PER_SAMPLED` steps of the search. */
const MIN_SAMPLED_STEPS = 100;
const STEPS_PER_SAMPLED = 100_000;

/** This many states are checked however many steps they have. */
const MIN_STATES = 4;

/** The steps of a state are not compared if it has more. */
const MAX_SUCCESSORS = 10_000;

/**
 * Returns the step or claim that distinguishes symmetric values in a sampled state, or undefined if there is none.
 *
 * @param engine evaluates like that of the search, without permuting successors
 */
export function findAsymmetry<S>(
  engine: Engine<S>,
  symmetry: Symmetry<S>,
  selected: readonly number[],
  search: SearchResult<S>,
): string | undefined {
  const check = new SymmetryCheck(engine, symmetry, selected);
  const budget = MIN_SAMPLED_STEPS + search.counters.steps / STEPS_PER_SAMPLED;
  const sample = spread(search.sample());
  const permutations = permutationsOf(symmetry);
  // Each round applies another permutation to each state.
  for (let at = 0; at < sample.length * permutations.length && (at < MIN_STATES || check.steps < budget); at++) {
    const [round, index] = [Math.floor(at / sample.length), at % sample.length];
    const found = check.compare(present(sample[index])(), present(permutations[(round + index) % permutations.length]));
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns the reversal of all types, which swaps any two members' order, and two generators for each type. */
function permutationsOf({ types }: Pick<Symmetry<never>, "types">): readonly Permutation[] {
  const images = (size: number, of: (member: number) => number) => Array.from({ length: size }, (_, at) => of(at));
  const reversal = new Map(types.map(({ name, size }) => [name, images(size, (at) => size - 1 - at)]));
  const generators = types.flatMap(({ name, size }) => [
    new Map([[name, images(size, (at) => (at + 1) % size)]]),
    new Map([[name, images(size, (at) => (at < 2 ? 1 - at : at))]]),
  ]);
  return [...new Map([reversal, ...generators].map((by) => [[...by].join(), by])).values()];
}

/** Reorders a list so that each of its prefixes is spread over all of it: last, first, middle, quarters. */
function spread<T>(items: readonly T[]): readonly T[] {
  const order = new Set([items.length - 1, 0]);
  for (let stride = 2 ** Math.ceil(Math.log2(items.length)); stride >= 1; stride /= 2)
    for (let at = 0; at < items.length; at += stride) order.add(at);
  return [...order].flatMap((at) => items.slice(at, at + 1));
}

/** The ends of the branches of one action or label. */
interface Branches<S> {
  readonly successors: S[];
  hasFault: boolean;
}

class SymmetryCheck<S> {
  /** The number of steps that were evaluated, and one for each state. */
  steps = 0;
  readonly #engine: Engine<S>;
  readonly #symmetry: Symmetry<S>;
  readonly #selected: readonly number[];
  readonly #semantics: TemporalSemantics<S>;
  readonly #properties = new Map<number, Property<S>>();
  readonly #refinements: readonly RefinementCheck<S>[];
  readonly #numbers: VisitedSet<S>;
  readonly #images = new Map<Permutation, Map<number, number>>();

  constructor(engine: Engine<S>, symmetry: Symmetry<S>, selected: readonly number[]) {
    this.#engine = engine;
    this.#symmetry = symmetry;
    this.#selected = selected;
    this.#semantics = engine.temporal();
    this.#refinements = refinementChecks(engine, selected);
    this.#numbers = new VisitedSet(engine.system);
  }

  /** Returns what differs between a state and its permutation. */
  compare(state: S, by: Permutation): string | undefined {
    const { system, model } = this.#engine;
    const image = this.#symmetry.permute(state, by);
    const claim = this.#selected.find((each) => !this.#isSameInState(each, state, image, by));
    if (claim !== undefined) return claimOf(claim, model).name;
    for (const [index, { name }] of model.constraints.entries()) {
      const truth = system.constraint(index, state);
      if (!isSame(truth, system.constraint(index, image))) return name;
      if (truth !== true) return undefined;
    }
    const ours = this.#branchesOf(state);
    const theirs = ours && this.#branchesOf(image);
    if (ours === undefined || theirs === undefined) return undefined;
    for (const [transition, { successors, hasFault }] of ours.entries()) {
      const other = present(theirs[transition]);
      // The order decides which branches an error cuts off.
      if (hasFault ? other.hasFault : !other.hasFault && this.#isImage(successors, other.successors, by)) continue;
      return `the step ${present(system.transitions[transition]).name}`;
    }
    if (ours.some(({ hasFault }) => hasFault)) return undefined;
    const successors = ours.flatMap((each) => each.successors);
    if (
      (successors.length === 0 || system.hasCrashes) &&
      !isSame(system.mayTerminate(state), system.mayTerminate(image))
    )
      return "`done when`";
    const ofSteps = this.#selected.find((each) => !this.#isSameOnSteps(each, state, image, successors, by));
    if (ofSteps !== undefined) return claimOf(ofSteps, model).name;
    return this.#isSameFairness(state, image, by) ? undefined : "fairness";
  }

  #branchesOf(state: S): readonly Branches<S>[] | undefined {
    const all = this.#engine.system.transitions.map((): Branches<S> => ({ successors: [], hasFault: false }));
    let count = 0;
    this.#engine.system.successors(state, {
      step: (next, transition) => {
        present(all[transition]).successors.push(next);
        return ++count <= MAX_SUCCESSORS;
      },
      fault: (_, transition) => {
        present(all[transition]).hasFault = true;
        return true;
      },
    });
    this.steps += count + 1;
    return count <= MAX_SUCCESSORS ? all : undefined;
  }

  #numberOf(state: S): number {
    return this.#numbers.add(state, 0, 0);
  }

  /** Many steps have the same successor, and permuting it takes longer than the step. */
  #numberOfImage(state: S, by: Permutation): number {
    const images = this.#images.getOrInsertComputed(by, () => new Map<number, number>());
    return images.getOrInsertComputed(this.#numberOf(state), () => this.#numberOf(this.#symmetry.permute(state, by)));
  }

  #isImage(states: readonly S[], images: readonly S[], by: Permutation): boolean {
    const permuted = states.map((state) => this.#numberOfImage(state, by));
    return isSameSet(
      permuted,
      images.map((state) => this.#numberOf(state)),
    );
  }

  #isSameInState(claim: number, state: S, image: S, by: Permutation): boolean {
    const { kind, predicate } = claimOf(claim, this.#engine.model);
    if (kind === "property") return this.#hasSameAtoms(claim, [state], [image], by);
    if (kind === "step invariant" || predicate === undefined) return true;
    return isSame(this.#semantics.holdsIn(claim, state), this.#semantics.holdsIn(claim, image));
  }

  #isSameOnSteps(claim: number, state: S, image: S, successors: readonly S[], by: Permutation): boolean {
    const { kind } = claimOf(claim, this.#engine.model);
    const refinement = this.#refinements.find((each) => each.claim === claim);
    const onEach = (isSameOn: (next: S, nextImage: S) => boolean): boolean =>
      successors.every((next) => isSameOn(next, this.#symmetry.permute(next, by)));
    if (refinement !== undefined) {
      const ours = successors.map((next) => refinement.isStep(state, next));
      return successors.every((next, at) => refinement.isStep(image, this.#symmetry.permute(next, by)) === ours[at]);
    }
    if (kind === "property") return onEach((next, its) => this.#hasSameAtoms(claim, [state, next], [image, its], by));
    const truth = (before: S, after: S): Truth => this.#semantics.stepInvariant(claim, before, after);
    return kind !== "step invariant" || onEach((next, its) => isSame(truth(state, next), truth(image, its)));
  }

  /** Compares the predicates of a property in a state, or on a step if there is a second state. */
  #hasSameAtoms(claim: number, [state, next]: [S, S?], [image, nextImage]: [S, S?], by: Permutation): boolean {
    const property = this.#properties.getOrInsertComputed(claim, () => this.#semantics.property(claim));
    return property.atoms.every((_, atom) => {
      if (property.isStep(atom) !== (next !== undefined)) return true;
      // An atom that a simplification has removed from the formula may have no image.
      const other = property.permuteAtom(atom, by);
      return other === undefined || isSame(property.truth(atom, state, next), property.truth(other, image, nextImage));
    });
  }

  /** Compares the successors of each fair group with those of its image. */
  #isSameFairness(state: S, image: S, by: Permutation): boolean {
    const { model } = this.#engine;
    if (!this.#selected.some((claim) => ["property", "refines"].includes(claimOf(claim, model).kind))) return true;
    const { fairness } = this.#semantics;
    const stepsOf = (from: S): readonly (readonly [group: number, next: S])[] => {
      const steps: [number, S][] = [];
      this.#semantics.steps(from, (next, _, actor) => {
        for (const group of fairness.groupsOf(actor)) steps.push([group, next]);
        return true;
      });
      return steps;
    };
    const [ours, theirs] = [stepsOf(state), stepsOf(image)];
    // After an error in fairness, every state is visited.
    if (this.#semantics.fairnessFault !== undefined) return true;
    return isSameSet(
      ours.map(([group, next]) => `${fairness.permuteGroup(group, by)} ${this.#numberOfImage(next, by)}`),
      theirs.map(([group, next]) => `${group} ${this.#numberOf(next)}`),
    );
  }
}

/** Errors count as one value: the order decides which of several is found. */
function isSame(one: Truth, other: Truth): boolean {
  return typeof one === "boolean" ? one === other : typeof other !== "boolean";
}

function isSameSet<T>(one: readonly T[], other: readonly T[]): boolean {
  const [first, second] = [new Set(one), new Set(other)];
  return first.size === second.size && one.every((each) => second.has(each));
}
