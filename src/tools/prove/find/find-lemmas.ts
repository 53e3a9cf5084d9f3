import type { Model } from "../../../core/language/model.js";
import { takeName } from "../../../core/language/syntax/fresh-names.js";
import { hasTooManySets } from "../check/arbitrary-sets.js";
import { isPremise } from "../check/obligations.js";
import type { Deadline } from "../deadline.js";
import { LISTS } from "../encode/system.js";
import type { Problem } from "../problem.js";
import type { FoundInvariant } from "../result.js";
import { Viewer } from "../samples/views.js";
import { type Solver, withSession } from "../solver/session.js";
import { mayWiden, type Vocabulary, vocabularyOf } from "../vocabulary/vocabulary.js";
import { refutingState } from "./candidates.js";
import { type Conjecture, ConjectureEncoder } from "./conjectures.js";
import { formatInvariant } from "./format-invariant.js";
import { Learner } from "./learner.js";
import { type Lemma, lemmaOfText } from "./lemma.js";
import { ProofGraph } from "./proof-graph.js";
import { addLemmas, type Search, strengthen } from "./strengthen.js";

/** The rest of the time is for finding out which lemmas are inductive by themselves. */
const SEARCH_SHARE = 0.85;
/** If the lemmas of this many sizes do not hold for every size, the plain vocabulary lacks something. */
const MAX_PLAIN_SIZES = 2;

export interface FindOptions {
  /** The goals: indices of invariants, step invariants and step refinements. Absence of errors is always a goal. */
  readonly claims: readonly number[];
  /** Indices of proved invariants, which are assumed. */
  readonly known?: readonly number[] | undefined;
  /** Indices of unproved invariants. Each is pursued only while a goal needs it. */
  readonly hints?: readonly number[] | undefined;
  /** See `EncodeOptions.room`. */
  readonly room?: number | undefined;
  readonly deadline: Deadline;
}

export interface Found {
  /** Expressions that are inductive together with `claims` and the known invariants. */
  readonly lemmas: readonly string[];
  /** The goals and hints that were reached. */
  readonly claims: readonly number[];
  readonly isErrorFree: boolean;
  /** True if more time might reach more goals. */
  readonly isCut: boolean;
}

/**
 * Searches for lemmas about one spec. It keeps samples and lemmas between calls, which may differ in the constant of
 * `every`. Its results are proposals: the checker proves the printed text like a user's.
 */
export class LemmaFinder {
  #language: { readonly vocabulary: Vocabulary; readonly learner: Learner } | undefined;
  /** By the value of the constant of `every`. */
  readonly #viewers = new Map<number | undefined, Viewer>();
  readonly #returned = new Map<string, Lemma>();
  /** The lemmas with which the next call starts. */
  #pool: readonly Lemma[] = [];
  readonly #searched = new Set<Problem>();
  #isWide = false;
  #hasLists = false;
  #general: Model | undefined;

  /** `every` is the constant that counts processes, among the symbolic `integers`. */
  constructor(
    readonly solver: Solver,
    readonly options: {
      readonly every?: string | undefined;
      readonly isLean?: boolean;
      readonly integers?: readonly string[];
    } = {},
  ) {}

  /** `problem` has fixed constants. If the plain vocabulary does not suffice, the search goes on with the wide one. */
  find(problem: Problem, options: FindOptions): Found {
    if (this.#hasLists !== (options.room === LISTS)) {
      this.#hasLists = options.room === LISTS;
      this.#forgetVocabulary();
    }
    // For a premise, the wide vocabulary offers counts that imply it at each size, but give no proof for every size.
    const written = options.claims.filter((claim) => !isPremise(claim, problem.model));
    const isForPremises = written.length === 0 && options.claims.length > 0;
    if (this.#searched.add(problem).size > MAX_PLAIN_SIZES && !isForPremises) this.#widen(problem);
    const plain = this.#search(problem, options);
    const reachedBy = ({ claims }: Found): number => claims.filter((claim) => options.claims.includes(claim)).length;
    const isComplete = plain.isErrorFree && written.every((claim) => plain.claims.includes(claim));
    if (isComplete || plain.isCut || !this.#widen(problem)) return plain;
    const wide = this.#search(problem, options);
    const isBetter = wide.isErrorFree && (!plain.isErrorFree || reachedBy(wide) > reachedBy(plain));
    return isBetter ? wide : { ...plain, isCut: wide.isCut };
  }

  #widen(problem: Problem): boolean {
    if (this.#isWide || this.options.isLean || !mayWiden(problem.model, { general: this.#generalModel(problem) }))
      return false;
    this.#isWide = true;
    this.#forgetVocabulary();
    return true;
  }

  #forgetVocabulary(): void {
    this.#language = undefined;
    this.#viewers.clear();
  }

  #generalModel(problem: Problem): Model | undefined {
    const { every, integers } = this.options;
    if (every !== undefined) this.#general ??= problem.modelForEvery(integers ?? every);
    return this.#general;
  }

  #search(problem: Problem, { claims, known = [], hints = [], room, deadline }: FindOptions): Found {
    const encoder = new ConjectureEncoder(problem.model, room, this.#generalModel(problem));
    const { learner } = this.#languageOf(problem);
    const viewer = this.#sampleSizes(problem, deadline.share(0.5));
    const errors = encoder.absenceOfErrors();
    const conjecturesOf = (some: readonly number[]) =>
      encoder.obligations.sorted(some).flatMap((claim) => encoder.claim(claim) ?? []);
    const first = [errors, ...conjecturesOf(claims)];
    const start = this.#pool.filter((lemma) => !learner.isRefuted(lemma));
    return withSession(this.solver, (session) => {
      const { obligations } = encoder;
      session.assert(obligations.assumptions);
      session.assert(obligations.before.wellFormed);
      for (const claim of obligations.sorted(known)) session.assert(obligations.hypothesis(claim));
      const graph = new ProofGraph(session, encoder.hasFewCopies);
      const search: Search = {
        encoder,
        graph,
        learner,
        viewer,
        testers: [...new Set([viewer, ...[...this.#viewers.values()].slice(-1)])],
        deadline: deadline.share(SEARCH_SHARE),
        tried: new Set(),
        doubts: new Map(),
      };
      for (const each of [...first, ...conjecturesOf(hints)]) graph.add(each, deadline);
      addLemmas(search, start);
      strengthen(search, first);
      const goals = first.map((goal) => (graph.has(goal) ? goal : (goal.byInduction ?? goal)));
      const replacements = goals.filter((goal) => !first.includes(goal));
      for (const goal of replacements) graph.add(goal, deadline);
      if (replacements.length > 0) strengthen(search, goals);
      this.#pool = lemmasOf(graph.conjectures);
      const isCut = search.deadline.isOver;
      const proved = conclude(graph, goals, deadline);
      for (const lemma of lemmasOf(proved)) this.#returned.set(lemma.text, lemma);
      return {
        lemmas: lemmasOf(proved).map(({ text }) => text),
        claims: proved.flatMap(({ claim }) => claim ?? []),
        isErrorFree: proved.includes(errors),
        isCut,
      };
    });
  }

  /** Prints lemmas as one invariant, under a name that no file of the spec contains. */
  declare({ input }: Problem, texts: readonly string[]): FoundInvariant {
    const words = new Set([input, ...(input.files ?? [])].flatMap(({ text }) => text?.match(/\bReason\d*\b/g) ?? []));
    const name = takeName("Reason", words);
    const lemmas = texts.map((text) => this.#returned.get(text) ?? lemmaOfText(text, 0));
    return { name, count: lemmas.length, text: formatInvariant(name, lemmas) };
  }

  #languageOf(problem: Problem) {
    if (this.#language === undefined) {
      const vocabulary = vocabularyOf(problem.model, {
        limits: problem.input.vocabulary,
        general: this.#generalModel(problem),
        isWide: this.#isWide,
        hasLists: this.#hasLists,
        isLean: this.options.isLean,
      });
      this.#pool = vocabulary.candidates.map(({ text, cost }) => lemmaOfText(text, cost));
      this.#language = { vocabulary, learner: new Learner(vocabulary.scopes, vocabulary.isDeep) };
    }
    return this.#language;
  }

  /** For `every`, it also samples the neighbouring sizes, which refute the coincidences of this one. */
  #sampleSizes(problem: Problem, deadline: Deadline): Viewer {
    const { every } = this.options;
    if (every === undefined) return this.#sample(problem, undefined, deadline);
    const size = Number(problem.input.constants?.[every]);
    const viewer = this.#sample(problem, size, deadline);
    for (const other of [size - 2, size - 1, size + 1]) {
      if (!(other >= 1) || this.#viewers.has(other)) continue;
      const resized = problem.at({ [every]: other });
      const { model } = resized.compilation;
      if (model !== undefined && !hasTooManySets(model)) this.#sample(resized, other, deadline);
    }
    return viewer;
  }

  #sample(problem: Problem, size: number | undefined, deadline: Deadline): Viewer {
    const sampled = this.#viewers.get(size);
    if (sampled !== undefined) return sampled;
    const { vocabulary, learner } = this.#languageOf(problem);
    const viewer = new Viewer(vocabulary, problem.model);
    const { views, states } = viewer.sample(vocabulary.isDeep ? 0.5 : 1, () => deadline.isOver);
    learner.allow(views);
    // Views cannot refute ready-made lemmas, and a search for the support of a false lemma makes many useless ones.
    this.#pool = this.#pool.filter((lemma) => lemma.origin || !refutingState(lemma, problem.model, states));
    if (!deadline.isOver) this.#viewers.set(size, viewer);
    return viewer;
  }
}

/** Returns an inductive set: a small one if it has all the goals, and otherwise a strong one. */
function conclude(graph: ProofGraph, goals: readonly Conjecture[], deadline: Deadline): readonly Conjecture[] {
  const isComplete = (): boolean => goals.every((goal) => graph.isProved(goal));
  if (!isComplete()) graph.keepInductive(deadline);
  if (!isComplete()) return graph.withoutImplied(deadline);
  graph.minimise(goals, deadline.share(0.5));
  return graph.conjectures;
}

function lemmasOf(conjectures: readonly Conjecture[]): Lemma[] {
  return conjectures.flatMap(({ lemma }) => lemma ?? []);
}
