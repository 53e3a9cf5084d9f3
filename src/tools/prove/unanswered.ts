import type { Goal, Obligation } from "./check/obligations.js";
import { type ClaimProof, NO_ANSWER, type ProofResult } from "./result.js";
import { UNFINISHED, type Verdicts } from "./verdicts.js";

/** A query that is running, or that has not shown its goal. */
export interface OpenQuery {
  readonly goal: Goal;
  readonly obligation: Obligation | undefined;
  isRefuted?: boolean;
}

export function describePlace(step: string | undefined): string {
  return step === undefined ? "the initial states" : `the step \`${step}\``;
}

/**
 * Names the first open query in the verdicts that have no explanation yet, in case the proof is stopped. A later query
 * may be hard only because the claim of the first was dropped.
 */
export function withOpenQuery(result: ProofResult, queries: Iterable<OpenQuery>, verdicts: Verdicts): ProofResult {
  const query = [...queries].find(({ goal }) => goal !== "room" && verdicts.of(goal).status === "undecided");
  if (query === undefined || query.goal === "room" || verdicts.of(query.goal) !== UNFINISHED) return result;
  const { goal, obligation, isRefuted } = query;
  const name = typeof goal === "number" ? verdicts.nameOf(goal) : undefined;
  const place = obligation ? describePlace(obligation.step?.name) : "the states that the invariants allow";
  const reason = `${isRefuted ? "induction fails" : NO_ANSWER} for ${place}`;
  const cause = isRefuted ? undefined : "no answer";
  if (name === undefined) return { ...result, errors: { ...result.errors, reason, cause } };
  const isSelected = result.claims.some((claim) => claim.name === name);
  const explain = (claim: ClaimProof): ClaimProof => {
    if (claim.name === name) return { ...claim, reason, cause };
    if (isSelected || claim.cause !== "unfinished") return claim;
    return { ...claim, reason: `${reason} and the lemma \`${name}\``, cause };
  };
  return { ...result, claims: result.claims.map(explain) };
}
