import { isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Formula, Formulas } from "../../core/contracts/ltl.js";
import type { Assumptions, FairGroup } from "../../core/contracts/temporal.js";
import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import { Numbers } from "../../speed/search/storage/paged-list.js";
import { automatonOf } from "./buchi.js";
import { bitsOf, type FairGroups, type NamedGroups } from "./fairness.js";
import { casesOf, type FormulaGroup, groupOf, operandsOf, sortConjuncts, stateAtomsIn } from "./formula-groups.js";
import { FALSE, isPrefix, type Lasso, TRUE, truthsAlong } from "./lasso.js";
import { isPersistent, persistenceOf, predicateOf } from "./persistence.js";
import type { PredicateTable } from "./product.js";
import { hasSelfLoop, refute } from "./refute.js";
import { singleStepPart } from "./safety.js";
import type { Graph } from "./state-graph.js";

/*
 * Searches the behaviours of a graph that satisfy assumed formulas. Those that have the form of fairness become groups.
 * Any other one joins the automaton only after a lasso has violated it.
 */

/** Some seconds. */
const MAX_EFFORT = 1 << 19;

/** A formula with fewer atoms has a small automaton. */
const MIN_ATOMS = 8;

/**
 * Builds the automata that `AssumedBehaviours.refute` needs for a formula on every graph. A pretest may spare others.
 *
 * @throws AutomatonTooLarge
 */
export function tryAutomata(formula: Formula, formulas: Formulas): void {
  if (stateAtomsIn(formula, formulas).length < MIN_ATOMS) return;
  for (const each of casesOf(formulas.not(formula), formulas)) {
    const { isAboutLoop, rest } = sortConjuncts(each, formulas);
    const negation = formulas.not(formulas.withStutterValue(formulas.not(rest), true));
    const pretested = persistenceOf(negation, formulas) ?? singleStepPart(negation, formulas);
    if (!isAboutLoop && pretested === undefined) automatonOf(negation, formulas, MAX_EFFORT);
  }
}

/** The first step of an actor between states that are not open. */
interface Example {
  readonly step: number;
  readonly from: number;
}

export class AssumedBehaviours {
  /** The groups that are written as weak or strong fairness. */
  readonly named: NamedGroups;
  readonly truths: PredicateTable;
  readonly assumptions: Assumptions;
  readonly #graph: Graph;
  readonly #formulas: Formulas;
  /** The named ones come first. */
  readonly #groups: readonly FormulaGroup[];
  readonly #fair: FairGroups;
  readonly #others: Formula[] = [];
  readonly #words: number;
  /** By state: `#words` words of the groups that are enabled. */
  readonly #enabled: Numbers;
  readonly #everEnabled: Int32Array;
  readonly #examples = new Map<number, Example>();
  readonly #groupsOfActors: (readonly number[])[] = [];

  /** The other methods need `prepare`. */
  constructor(graph: Graph, formulas: Formulas, assumptions: Assumptions, truths: PredicateTable) {
    this.#graph = graph;
    this.#formulas = formulas;
    this.assumptions = assumptions;
    this.truths = truths;
    const named: (FormulaGroup & FairGroup)[] = [];
    const unnamed: FormulaGroup[] = [];
    for (const { formula, name, span } of assumptions.conjuncts) {
      for (const conjunct of operandsOf("and", formula, formulas)) {
        const group = groupOf(conjunct, formulas);
        if (group === undefined) this.#others.push(conjunct);
        else if (name === undefined) unnamed.push(group);
        else named.push({ ...group, name, declared: span });
      }
    }
    this.#groups = [...named, ...unnamed];
    const words = Math.max(1, Math.ceil(this.#groups.length / 32));
    this.#words = words;
    const enabled = new Numbers(graph.arena, graph.states * words);
    this.#enabled = enabled;
    this.#everEnabled = new Int32Array(words);
    const enabledIn = (state: number, word: number): number => enabled.at(state * words + word) | 0;
    const groupsOf = (actor: number): readonly number[] => this.#groupsOfActors[actor] ?? [];
    this.#fair = { groups: this.#groups, groupsOf, enabledIn };
    this.named = { groups: named, groupsOf, enabledIn };
  }

  /** Evaluates the groups in all states that are not open, and on the steps between them. Throws `FaultAt`. */
  *prepare(): TimeSliced<void> {
    const graph = this.#graph;
    const { offsets, targets, actors } = graph;
    const predicates = this.#predicatesOf(this.#groups);
    const isSeen: boolean[] = [];
    for (let from = 0; from < graph.states; from++) {
      if (from % NODES_PER_SLICE === 0) yield;
      if (graph.isOpen(from)) continue;
      for (let word = 0; word < this.#words; word++) {
        const bits = wordOf(predicates, 0, from, word);
        this.#enabled.set(from * this.#words + word, bits >>> 0);
        this.#everEnabled[word] = (this.#everEnabled[word] ?? 0) | bits;
      }
      for (let step = offsets.at(from), end = offsets.at(from + 1); step < end; step++) {
        const actor = actors.at(step);
        if (isSeen[actor] || graph.isOpen(targets.at(step))) continue;
        isSeen[actor] = true;
        this.#examples.set(actor, { step, from });
        this.#groupsOfActors[actor] = this.#takenOn({ step, from }, this.#groups, 0);
      }
    }
  }

  isEverEnabled(group: number): boolean {
    return ((this.#everEnabled[group >> 5] ?? 0) & (1 << group)) !== 0;
  }

  isEverTaken(group: number): boolean {
    return this.#groupsOfActors.some((groups) => groups.includes(group));
  }

  /** True if some behaviour satisfies the assumptions without an open state. */
  *exist(): TimeSliced<boolean> {
    const formulas = this.#formulas;
    if (this.#others.length > 0 || (yield* hasSelfLoop(this.#graph)))
      return (yield* this.refute(formulas.false, false)) !== undefined;
    return yield* this.#hasLoop(formulas.true, [], this.#fair, "");
  }

  /**
   * Returns a behaviour that satisfies the assumptions and violates the formula, as `refute` does. A bad prefix needs a
   * spec without assumptions, whose behaviours may stop anywhere.
   *
   * @throws AutomatonTooLarge
   */
  *refute(formula: Formula, allowsPrefix: boolean, onFairCycle?: () => void): TimeSliced<Lasso | undefined> {
    const formulas = this.#formulas;
    const { conjuncts } = this.assumptions;
    const unused = new Set(this.#others);
    for (let wanted = formulas.not(formula); ;) {
      // A cycle may still break an unused assumption.
      const onCertain = unused.size === 0 ? onFairCycle : undefined;
      const lasso = yield* this.#satisfy(wanted, allowsPrefix && conjuncts.length === 0, onCertain);
      if (lasso === undefined) return undefined;
      const truthOf = (each: Formula) => truthsAlong(lasso, each, formulas, this.truths)[0];
      const broken = [...unused].find((each) => truthOf(each) !== TRUE);
      if (broken === undefined) {
        if (truthOf(formula) === FALSE && conjuncts.every((each) => truthOf(each.formula) === TRUE)) return lasso;
        throw new Error("internal error: a lasso that refutes nothing");
      }
      unused.delete(broken);
      wanted = formulas.and(wanted, broken);
    }
  }

  /** Returns a behaviour that is fair to the groups and satisfies the formula. A lasso is preferred to a prefix. */
  *#satisfy(formula: Formula, allowsPrefix: boolean, onFairCycle?: () => void): TimeSliced<Lasso | undefined> {
    const [formulas, graph] = [this.#formulas, this.#graph];
    const mayPretest = !graph.hasLoops && !isSwitchedOff("pretests");
    let prefix: Lasso | undefined;
    for (const each of casesOf(formula, formulas)) {
      if (each === formulas.false) continue;
      const { groups, within, avoided, isAboutLoop, rest } = sortConjuncts(each, formulas);
      const fair = this.#withGroups(groups);
      if (isAboutLoop && mayPretest && !(yield* this.#hasLoop(within, avoided, fair, `loop ${each}`))) continue;
      const options = { allowsPrefix: allowsPrefix && groups.length === 0, maxEffort: MAX_EFFORT, onFairCycle };
      const lasso = yield* refute(formulas.not(rest), formulas, graph, fair, this.truths, `case ${each}`, options);
      if (lasso !== undefined && !isPrefix(lasso)) return lasso;
      prefix ??= lasso;
    }
    return prefix;
  }

  /** True if a fair behaviour eventually stays `within`, and takes no step of which an atom of `avoided` is true. */
  #hasLoop(within: Formula, avoided: readonly number[], fair: FairGroups, key: string): TimeSliced<boolean> {
    const graph = this.#graph;
    // An error counts as false here. The product reports it if it matters.
    const isOfActor: boolean[] = [];
    for (const actor of this.#examples.keys())
      isOfActor[actor] = avoided.some((atom) => this.assumptions.truthOfActor(atom, actor) === true);
    const isAvoided = avoided.length === 0 ? undefined : (step: number) => isOfActor[graph.actors.at(step)] === true;
    const persistence = { mayBeginAnywhere: true, from: [], within: [within], often: [], isAvoided };
    return isPersistent(persistence, this.#formulas, graph, bitsOf(graph, fair), this.truths, key);
  }

  #withGroups(more: readonly FormulaGroup[]): FairGroups {
    if (more.length === 0) return this.#fair;
    const first = this.#groups.length;
    const predicates = this.#predicatesOf(more);
    const ofActors: (readonly number[])[] = [];
    for (const [actor, example] of this.#examples)
      ofActors[actor] = [...this.#fair.groupsOf(actor), ...this.#takenOn(example, more, first)];
    const assumedIn = (state: number, word: number): number =>
      word < this.#words ? this.#enabled.at(state * this.#words + word) : 0;
    return {
      groups: [...this.#groups, ...more],
      groupsOf: (actor) => ofActors[actor] ?? [],
      enabledIn: (state, word) =>
        this.#graph.isOpen(state) ? 0 : assumedIn(state, word) | wordOf(predicates, first, state, word),
    };
  }

  #predicatesOf(groups: readonly FormulaGroup[]): readonly ((state: number) => boolean)[] {
    return groups.map(({ enabled }) => predicateOf(enabled, this.#formulas, this.truths));
  }

  /** Returns the groups to which a step belongs. They are numbered from `first` on. */
  #takenOn({ step, from }: Example, groups: readonly FormulaGroup[], first: number): number[] {
    const isTrue = (atom: number): boolean => this.truths.ofStep(atom, step, from, this.#graph.targets.at(step));
    return groups.flatMap(({ taken }, at) => (taken.some(isTrue) ? [first + at] : []));
  }
}

/** Returns a word of the truths of predicates in a state. Their bits are numbered from `first` on. */
function wordOf(
  predicates: readonly ((state: number) => boolean)[],
  first: number,
  state: number,
  word: number,
): number {
  const end = Math.min(first + predicates.length, 32 * word + 32);
  let bits = 0;
  for (let bit = Math.max(first, 32 * word); bit < end; bit++) if (predicates[bit - first]?.(state)) bits |= 1 << bit;
  return bits;
}
