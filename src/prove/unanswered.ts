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
  const step = obligation?.step?.name;
  const place = obligation ? describePlace(step) : "the states that the invariants allow";
  const own = isRefuted
    ? { reason: `induction fails for ${place}` }
    : { reason: `${NO_ANSWER} for ${place}`, obstacle: obligation && { step, conjunct: undefined } };
  if (name === undefined) return { ...result, errors: { ...result.errors, ...own } };
  const isSelected = result.claims.some((claim) => claim.name === name);
  const explanationOf = (claim: ClaimProof) => {
    if (claim.name === name) return own;
    return isSelected || claim.reason !== UNFINISHED.reason
      ? {}
      : { reason: `${own.reason} and the lemma \`${name}\`` };
  };
  return { ...result, claims: result.claims.map((claim) => ({ ...claim, ...explanationOf(claim) })) };
}
