import type { Attempt, Checker } from "./check/checker.js";
import { findCounterexample } from "./check/counterexample.js";
import type { Sizes } from "./check/every.js";
import { type Effort, goalsOf } from "./check/induction.js";
import { isInvariant } from "./check/obligations.js";
import type { Deadline } from "./deadline.js";
import type { ProverOptions } from "./options.js";
import { type Problem, printSize, type Size } from "./problem.js";
import type { FoundInvariant, ProofResult, SmallSearch } from "./result.js";
import type { Schedule } from "./schedule.js";
import { withSize } from "./scope.js";
import type { Solver } from "./solver/session.js";
import { type OpenQuery, withOpenQuery } from "./unanswered.js";
import type { Subject, Verdicts } from "./verdicts.js";

/** A counterexample with more processes takes too long to encode. */
const MAX_SHOWN_SIZE = 16;

export function isSmall(size: Size): boolean {
  return Object.values(size).every((value) => value <= MAX_SHOWN_SIZE);
}

/** The checker of the spec with found lemmas, which are then its last claim, or without any. */
export interface Basis {
  readonly checker: Checker;
  readonly lemmas?: { readonly declared: FoundInvariant; readonly texts: readonly string[] } | undefined;
}

/** What the stages of a proof share. */
export interface ProofState {
  readonly problem: Problem;
  readonly solver: Solver;
  readonly options: ProverOptions;
  /** It has the time limit, and a limit on work only after a complete search. */
  deadline: Deadline;
  readonly schedule: Schedule;
  readonly verdicts: Verdicts;
  readonly sizes: Sizes | undefined;
  /** The checker of the spec as written. */
  readonly checker: Checker;
  /** The values of the symbolic constant in the solver's counterexamples. */
  readonly suspectSizes: Set<Size>;
  /** Those about the spec as written, in the order in which they were asked. */
  readonly openQueries: Set<OpenQuery>;
  /** The one inductive set behind all verdicts `proved`. Only a set that has all its claims replaces it. */
  proof?: Basis & Attempt;
  /** The latest lemmas that did not suffice for the absence of errors. The checker has not proved them. */
  proposal?: Basis;
  /** The latest attempt with all claims of the spec as written. */
  written?: Attempt;
  /** True if a complete search has shown that all open subjects are true. */
  isSearched?: boolean;
  smallSearch?: SmallSearch | undefined;
  /** The remarks of the searches that have visited only some states. */
  partialSearch?: SmallSearch | undefined;
  /** Why `proved` was withheld although the solver had discharged all obligations. */
  doubt?: string | undefined;
  /** Replaces `NO_BOUND` once walks have exceeded each room that the finder can take. */
  growth?: string | undefined;
}

export function problemAt({ problem, sizes }: ProofState, size: Size | undefined): Problem {
  return size === undefined ? problem : problem.instanceAt(size, sizes?.confirming);
}

/** Each activity of a stage, and whether it belongs to the induction. */
const IS_INDUCTION = {
  "checking the inductive step": true,
  "searching for lemmas": true,
  "checking the lemmas": true,
  "searching all states": false,
  "searching all behaviours": false,
  "searching for empty claims": false,
  "searching for a violation": false,
  "searching for a fair loop": false,
  "shrinking the violation": false,
};

export type Activity = keyof typeof IS_INDUCTION;

export function announce(state: ProofState, activity: Activity, size?: Size): void {
  const at = size === undefined ? "" : ` at ${printSize(size)}`;
  state.options.onProgress?.({ activity: activity + at, isInduction: IS_INDUCTION[activity], result: resultOf(state) });
}

export function resultOf({ verdicts, sizes, proof, proposal, schedule, openQueries }: ProofState): ProofResult {
  const { status, noInitialState } = verdicts.of("errors");
  const conjectures = status === "undecided" && !noInitialState ? proposal?.lemmas?.declared : undefined;
  const lemmas = noInitialState ? undefined : proof?.lemmas?.declared;
  const result = verdicts.result({ lemmas, conjectures, cut: undefined, stages: schedule.work }, sizes);
  return withOpenQuery(result, openQueries, verdicts);
}

/** Returns the open subjects, without those that are known to be true in all reachable states. */
export function possiblyFalse(state: ProofState): readonly Subject[] {
  return state.isSearched ? [] : outsideProof(state);
}

function outsideProof({ verdicts, proof }: ProofState): readonly Subject[] {
  const known = proof ? goalsOf(proof.claims) : [];
  return verdicts.open.filter((subject) => !known.includes(subject));
}

/** Returns the selected subjects that more work on a proof may decide. After an error, nothing can be proved. */
export function provableSubjects(state: ProofState): readonly Subject[] {
  const { verdicts } = state;
  return verdicts.of("errors").status === "fails"
    ? []
    : outsideProof(state).filter((each) => !verdicts.of(each).refusal);
}

export function isOpen(state: ProofState): boolean {
  return provableSubjects(state).length > 0;
}

export function lacksAnswer(attempt: Attempt | undefined): boolean {
  return [...(attempt?.failures.values() ?? [])].some(({ kind }) => kind === "unknown");
}

/** Returns the selected claims and the other invariants, without those that are false or cannot be encoded. */
export function candidatesOf({ problem: { model }, verdicts }: ProofState): readonly number[] {
  return [...model.claims.keys()].filter((claim) => {
    const { status, refusal } = verdicts.of(claim);
    if (status === "fails" || refusal || verdicts.isAbandoned(claim)) return false;
    return verdicts.selected.includes(claim) || isInvariant(claim, model);
  });
}

export function provedClaims({ proof, problem }: ProofState): readonly number[] {
  return proof?.claims.filter((claim) => claim < problem.model.claims.length) ?? [];
}

/** Checks some claims together with the proved ones and the lemmas, and keeps the proof if it is a better one. */
export function tryProof(state: ProofState, basis: Basis, claims: readonly number[], effort: Effort): Attempt {
  const { verdicts } = state;
  const lemma = state.problem.model.claims.length;
  const required = [...(basis.lemmas ? [lemma] : []), ...provedClaims(state)];
  const attempt = basis.checker.attempt([...new Set([...required, ...claims])], effort);
  const { induction, failures } = attempt;
  for (const failure of failures.values())
    if (failure.kind === "broken" && failure.size !== undefined) state.suspectSizes.add(failure.size);
  if (goalsOf(required).some((goal) => failures.has(goal))) return attempt;
  if (state.proof?.checker === basis.checker && attempt.claims.length === required.length) return attempt;
  const verdict = basis.checker.conclude(attempt, { deadline: state.deadline, querySeconds: Number.POSITIVE_INFINITY });
  // More work cannot change the verdict on claims that are true wherever there is an initial state.
  const isFinal = verdict.status === "proved" || verdict.noInitialState !== undefined;
  state.doubt = isFinal ? undefined : verdict.reason;
  if (!isFinal) return attempt;
  state.proof = { ...basis, ...attempt };
  for (const subject of ["errors" as const, ...provedClaims(state)]) {
    if (verdict.noInitialState) {
      verdicts.set(subject, verdict);
      continue;
    }
    const earlier = verdicts.of(subject);
    if (earlier.status === "proved" && !earlier.usesLemmas) continue;
    if (subject !== "errors" && state.problem.model.claims[subject]?.kind === "inductive invariant") {
      if (verdicts.selected.includes(subject)) checkAlone(state, subject, effort);
      continue;
    }
    const used = induction.usedBy(subject, attempt.claims);
    const usesLemmas = used.includes(lemma);
    const uses = used.filter((claim) => claim !== lemma).map((claim) => verdicts.nameOf(claim));
    const counterexample = usesLemmas ? earlier.counterexample : undefined;
    verdicts.set(subject, { ...verdict, uses, usesLemmas, counterexample });
  }
  return attempt;
}

/**
 * An `inductive invariant` is also about the unreachable states that satisfy it. So it gets the verdict of a proof only
 * if it needs no other hypothesis. The room of a sequence is one.
 */
function checkAlone({ checker, verdicts, sizes, deadline }: ProofState, claim: number, effort: Effort): void {
  const attempt = checker.attempt([claim], effort);
  const { induction, failures } = attempt;
  const { usesRoom, room } = induction.obligations.system;
  if (induction.isDischarged([claim]) && !usesRoom) {
    const verdict = checker.conclude(attempt, { deadline, querySeconds: Number.POSITIVE_INFINITY });
    verdicts.set(claim, { ...verdict, uses: [], usesLemmas: false });
    return;
  }
  const goal = failures.has(claim) ? claim : "errors";
  const failure = failures.get(goal);
  const broken = failure?.kind === "broken" ? failure.size : undefined;
  const size = broken !== undefined && isSmall(broken) ? broken : sizes?.confirming[0];
  const fixed = checker.induction(room, size);
  const found = findCounterexample({ induction: fixed, goal, deadline: effort.deadline.share(0.2) }, [claim]);
  const reason = "it is true in all reachable states, but not shown to be inductive by itself";
  const counterexample = found && withSize(found, size, { problem: checker.problem, sizes });
  verdicts.set(claim, { status: "undecided", reason, counterexample }, fixed.obligations.system.model.source);
}

/** Returns the obligations of the proof, and then those of the goals that the spec as written leaves open. */
export function smtOf({ proof, written, verdicts, problem }: ProofState): string {
  const proved = proof?.induction.scriptsOf(goalsOf(proof.claims), proof.claims) ?? [];
  const goals = [...(proof ? [] : ["room" as const]), ...verdicts.open.filter((each) => !verdicts.of(each).refusal)];
  const open = written?.induction.scriptsOf(goals, written.claims) ?? [];
  const head = [
    `; The obligations of ${problem.model.name}. A proof needs the answer unsat to each query.`,
    "; Obligations that simplify to true are left out.",
  ];
  const marked = open.map((script) => `; Not part of a proof.\n${script}`);
  return [...head, [...proved, ...marked].join("(reset)\n")].join("\n");
}
