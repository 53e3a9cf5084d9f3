import { EDITED_OVERRIDE, type Gap, gapsOf } from "../../core/contracts/remarks/gap.js";
import { type ClaimProof, type ProofResult, type ProofVerdict, worstOf } from "./result.js";

export function explainGap({ reason, code }: Gap): string {
  return /^W\d/.test(code) ? `${reason}: see the warning ${code}` : reason;
}

/** Leaves each proved verdict undecided that a gap concerns. An edited override also takes a violation. */
export function withoutProofsOf(result: ProofResult, gaps: readonly Gap[], explain: (gap: Gap) => string): ProofResult {
  if (gaps.length === 0) return result;
  const withheld = (verdict: ProofVerdict, name?: string): ProofVerdict | undefined => {
    const { status } = verdict;
    const gap = gapsOf(name, gaps).find(
      ({ code }) => status === "proved" || (status === "fails" && code === EDITED_OVERRIDE),
    );
    return gap && { status: "undecided", reason: explain(gap) };
  };
  const claims = result.claims.map((claim): ClaimProof => {
    const { kind, name, doc, span } = claim;
    const verdict = withheld(claim, name);
    return verdict ? { kind, name, doc, span, ...verdict } : claim;
  });
  const errors = withheld(result.errors) ?? result.errors;
  return { ...result, claims, errors, status: worstOf([...claims, errors]).status };
}
