import { present } from "../../core/base/present.js";
import type { Engine, Symmetry } from "../../core/contracts/engine.js";
import { Permutations } from "../../core/contracts/permutations.js";
import {
  type Atom,
  type Fairness,
  NO_TRANSFERS,
  type Property,
  type TemporalSemantics,
  type Transfers,
} from "../../core/contracts/temporal.js";
import { FAULT, type LabelDecoder, labelWords, TRUE } from "../../speed/abi/abi.js";
import { type Action, memoize } from "../liveness/formula-orbits.js";
import { type Labels, STUTTERING } from "../liveness/orbit-product.js";
import type { EachStep } from "../liveness/state-graph.js";
import type { OrbitLabels } from "../outcome/search-result.js";

interface Label {
  readonly groups: readonly number[];
  readonly transfers: Transfers;
  readonly permutation: number;
  /** The truth of each step predicate. */
  readonly truths: readonly number[];
  readonly isStuttering?: true;
}

interface StepPredicate<S> {
  readonly claim: number;
  readonly property: Property<S>;
  readonly atom: number;
}

/**
 * Numbers the labels of a graph of orbits (check/liveness/orbit-product.ts). The target of a step is only the
 * representative of the successor, so the label also has the values of the predicates of steps.
 */
export class StepLabels<S> implements OrbitLabels<S>, LabelDecoder {
  readonly symmetry: Symmetry<S>;
  readonly permutations: Permutations;
  readonly permuteGroup: Action;
  readonly loss: Labels["loss"];
  /** What compiled code evaluates on each step: the predicates of steps, then the conditions of fairness. */
  readonly atoms: readonly Atom[];
  readonly #engine: Engine<S>;
  readonly #semantics: TemporalSemantics<S>;
  readonly #predicates: readonly StepPredicate<S>[];
  readonly #labels: Label[] = [{ groups: [], transfers: NO_TRANSFERS, permutation: 0, truths: [] }];
  readonly #numbers = new Map<string, number>();
  readonly #faultyClaims = new Set<number>();
  #hasFaultyCondition = false;

  constructor(engine: Engine<S>, semantics: TemporalSemantics<S>, symmetry: Symmetry<S>, claims: readonly number[]) {
    this.symmetry = symmetry;
    this.#engine = engine;
    this.#semantics = semantics;
    this.permutations = new Permutations(symmetry.types);
    this.permuteGroup = memoize((group, by) => semantics.fairness.permuteGroup(group, this.permutations.at(by)));
    const { loss } = semantics.fairness;
    const permute = memoize((message, by) => present(loss).permuteMessage(message, this.permutations.at(by)));
    const transfersOf = (label: number): Transfers => present(this.#labels[label]).transfers;
    const isStuttering = (label: number): boolean => present(this.#labels[label]).isStuttering === true;
    this.loss = loss && { channels: loss.channels, messages: loss.messages, transfersOf, isStuttering, permute };
    this.#predicates = claims.flatMap((claim) => {
      if (engine.model.claims[claim]?.kind !== "property") return [];
      const property = semantics.property(claim);
      return property.atoms.flatMap((_, atom) => (property.isStep(atom) ? [{ claim, property, atom }] : []));
    });
    const ofSteps = this.#predicates.flatMap(({ property, atom }) => property.atoms[atom] ?? []);
    this.atoms = [...ofSteps, ...semantics.fairness.conditions];
  }

  get groups(): Fairness["groups"] {
    return this.#semantics.fairness.groups;
  }

  groupsOf(label: number): readonly number[] {
    return this.#labels[label]?.groups ?? [];
  }

  permutationOf(label: number): number {
    return this.#labels[label]?.permutation ?? 0;
  }

  truthsOf(claim: number): (atom: number, label: number) => boolean {
    const indices: number[] = [];
    for (const [at, each] of this.#predicates.entries()) if (each.claim === claim) indices[each.atom] = at;
    return (atom, label) => this.#labels[label]?.truths[indices[atom] ?? -1] === TRUE;
  }

  hasFault(claim: number): boolean {
    return this.#hasFaultyCondition || this.#semantics.fairnessFault !== undefined || this.#faultyClaims.has(claim);
  }

  without(number: number, groups: readonly number[]): number {
    const label = present(this.#labels[number]);
    if (!label.groups.some((group) => groups.includes(group))) return number;
    return this.#numberOf({ ...label, groups: label.groups.filter((group) => !groups.includes(group)) });
  }

  decode(actor: number, words: Int32Array): number {
    const conditions = labelWords.truths + this.#predicates.length;
    const actorHere = this.#semantics.fairness.actorWhere(actor, (condition) => {
      this.#hasFaultyCondition ||= (words[conditions + condition] ?? FAULT) >= FAULT;
      return words[conditions + condition] === TRUE;
    });
    if (words[labelWords.isChanging] === 0) return this.#addStuttering(actor);
    const permutation = this.permutations.fromOrder(words.subarray(labelWords.truths + this.atoms.length));
    return this.#add(actorHere, permutation, [...words.subarray(labelWords.truths, conditions)]);
  }

  /** Enumerates the steps that have a label, with their representatives, in the interpreter. */
  readonly steps: EachStep<S> = (state, visit) =>
    this.#semantics.steps(state, (next, branch, actor) => {
      if (this.#engine.system.equals(state, next)) {
        const label = this.#addStuttering(actor);
        return label === STUTTERING || visit(state, branch, label);
      }
      const truths = this.#predicates.map(({ property, atom }) => {
        const truth = property.truth(atom, state, next);
        return typeof truth === "boolean" ? Number(truth) : FAULT;
      });
      const by = this.symmetry.toRepresentative(next);
      return visit(this.symmetry.permute(next, by), branch, this.#add(actor, this.permutations.numberOf(by), truths));
    });

  /** A stuttering step has a label of its own only if it receives a message. */
  #addStuttering(actor: number): number {
    const transfers = this.#semantics.fairness.loss?.transfersOf(actor) ?? NO_TRANSFERS;
    if (transfers.received.length === 0) return STUTTERING;
    return this.#numberOf({ groups: [], transfers, permutation: 0, truths: [], isStuttering: true });
  }

  #add(actor: number, permutation: number, truths: readonly number[]): number {
    for (const [at, { claim }] of this.#predicates.entries())
      if ((truths[at] ?? 0) >= FAULT) this.#faultyClaims.add(claim);
    const { fairness } = this.#semantics;
    const transfers = fairness.loss?.transfersOf(actor) ?? NO_TRANSFERS;
    return this.#numberOf({ groups: fairness.groupsOf(actor), transfers, permutation, truths });
  }

  #numberOf(label: Label): number {
    const { groups, transfers, permutation, truths, isStuttering } = label;
    const key = `${groups} ${transfers.lost} ${transfers.received} ${permutation} ${truths} ${isStuttering}`;
    return this.#numbers.getOrInsertComputed(key, () => this.#labels.push(label) - 1);
  }
}
