import { Deadline } from "../../../../src/tools/prove/deadline.js";
import { BRIEF } from "../../../../src/tools/prove/finite/budget.js";
import { CompleteSearch, ERRORS, type Unbounded } from "../../../../src/tools/prove/finite/complete-search.js";

/* The search runs alone here. In a whole proof, another stage would find these violations first. */

export async function searchOf(unbounded: Unbounded, claims = ["Inv"]): Promise<CompleteSearch> {
  const search = new CompleteSearch(claims, () => unbounded);
  await search.run(BRIEF, new Deadline(Number.POSITIVE_INFINITY));
  return search;
}

/** The number of states stands for a proof. */
export function outcomeOf({ verdicts }: CompleteSearch, claim = "Inv"): number | string {
  const verdict = verdicts.get(claim);
  return verdict?.states ?? verdict?.status ?? (verdicts.get(ERRORS)?.status === "fails" ? "error" : "open");
}
