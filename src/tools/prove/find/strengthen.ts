import type { Deadline } from "../deadline.js";
import type { Branches } from "../encode/system.js";
import type { Viewer } from "../samples/views.js";
import type { Solution } from "../solver/session.js";
import { refutingState } from "./candidates.js";
import type { Conjecture, ConjectureEncoder } from "./conjectures.js";
import type { Learner, Views } from "./learner.js";
import type { Lemma } from "./lemma.js";
import type { ProofGraph } from "./proof-graph.js";

/*
 * Houdini (Flanagan and Leino, FME 2001) with candidates on demand. The candidates are all cheap clauses that are true
 * in the samples, but a clause is made only when it excludes a counterexample to induction. If no clause excludes the
 * first state of a counterexample, every inductive set of clauses allows the second too, and that becomes a sample.
 */

/** The search gives up after this many queries for each goal. */
const MAX_ROUNDS = 1000;

export interface Search {
  readonly encoder: ConjectureEncoder;
  readonly graph: ProofGraph;
  readonly learner: Learner;
  readonly viewer: Viewer;
  /** A new lemma has to be true in the spare states of these. */
  readonly testers: readonly Viewer[];
  readonly deadline: Deadline;
  /** The texts of the lemmas made so far and not withdrawn. None of them is tried again. */
  readonly tried: Set<string>;
  /** The number of counterexamples to each lemma, by its text. */
  readonly doubts: Map<string, number>;
}

/** Adds lemmas until each goal is proved or removed. The goals take turns, so that a hard one blocks no other. */
export function strengthen(search: Search, goals: readonly Conjecture[]): void {
  const { graph, deadline } = search;
  const isOpen = (goal: Conjecture): boolean => graph.has(goal) && !graph.isProved(goal);
  for (let round = 0; round < MAX_ROUNDS && !deadline.isOver && goals.some(isOpen); round++) {
    for (const goal of goals) if (isOpen(goal)) advance(search, graph.firstOpen([goal]) as Conjecture, goals);
  }
}

/** Adds the lemmas that can be encoded and are true initially. Returns true if there is one. */
export function addLemmas(search: Search, lemmas: readonly Lemma[]): boolean {
  const { encoder, graph, learner, deadline, tried } = search;
  for (const { text } of lemmas) tried.add(text);
  const conjectures = encoder.lemmas(lemmas);
  const refused = lemmas.filter((lemma) => !conjectures.some((conjecture) => conjecture.lemma === lemma));
  for (const part of refused.flatMap((lemma) => learner.partsOf(lemma))) {
    if (encoder.lemmas([part]).length === 0) learner.banAtoms(part);
  }
  for (const conjecture of conjectures) {
    const answer = graph.add(conjecture, deadline);
    if (answer.kind === "sat") allow(search, viewsOf(search, answer.solution, encoder.obligations.initial));
  }
  return conjectures.some((conjecture) => graph.has(conjecture));
}

/** Finds a support for the target, or adds a lemma that it lacks, or removes it. */
function advance(search: Search, target: Conjecture, goals: readonly Conjecture[]): void {
  const { encoder, graph, deadline } = search;
  const answer = graph.support(target, deadline);
  if (answer.kind === "unsat" || isBypassed(search, target, goals)) return;
  const before = answer.kind === "sat" ? viewsOf(search, answer.solution) : [];
  if (exclude(search, before) || deadline.isOver) return;
  graph.remove(target);
  if (answer.kind !== "sat" || target.lemma === undefined) return;
  const step = encoder.obligations.steps[answer.solution.values(target.breaks).indexOf(true)];
  if (step !== undefined) allow(search, viewsOf(search, answer.solution, step));
}

/**
 * Unsat cores have needless members, and a false one would draw in lemmas without end. So a lemma with a counterexample
 * is withdrawn if its users can do without it. It may be made again, and keeps its count, so that this gets ever rarer.
 */
function isBypassed(search: Search, target: Conjecture, goals: readonly Conjecture[]): boolean {
  const { graph, doubts, tried, deadline } = search;
  if (goals.includes(target)) return false;
  const { text, origin } = target.lemma ?? { text: `hint ${target.claim}`, origin: undefined };
  const count = (doubts.get(text) ?? 0) + 1;
  doubts.set(text, count);
  if (!Number.isInteger(Math.log2(count))) return false;
  const others = graph.conjectures.filter((each) => each !== target);
  if (!graph.bypass(target, others, goals, deadline)) return false;
  // The learner could not bring a ready-made lemma back.
  if (origin !== undefined) {
    graph.remove(target);
    tried.delete(text);
  }
  return true;
}

function exclude(search: Search, views: Views): boolean {
  const isNew = ({ text }: Lemma): boolean => !search.tried.has(text);
  for (;;) {
    const lemma = search.learner.exclude(views, isNew, () => search.deadline.isOver);
    if (lemma === undefined) return false;
    if (!isRefuted(search, lemma) && addLemmas(search, [lemma])) return true;
  }
}

/** A spare state that refutes the lemma becomes a sample. */
function isRefuted(search: Search, lemma: Lemma): boolean {
  return search.testers.some((viewer) => {
    const state = refutingState(lemma, viewer.model, viewer.spareStates);
    if (state !== undefined) allow(search, viewer.viewsOf(state));
    return state !== undefined && search.learner.isRefuted(lemma);
  });
}

function allow({ graph, learner }: Search, views: Views): void {
  learner.allow(views);
  for (const conjecture of graph.conjectures) {
    if (conjecture.lemma !== undefined && learner.isRefuted(conjecture.lemma)) graph.remove(conjecture);
  }
}

function viewsOf({ encoder, viewer }: Search, solution: Solution, branches?: Branches): Views {
  const values = encoder.decode(solution, branches);
  return values === undefined ? [] : viewer.viewsOf({ values });
}
