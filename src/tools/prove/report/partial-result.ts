import type { Outline } from "../../../core/contracts/outline.js";
import { listRemarks } from "../../../core/contracts/remark.js";
import type { Cut } from "../../../core/contracts/result.js";
import { formatTimeLimit } from "../../../core/report/phrases.js";
import type { ClaimProof, LineProof, ProofProgress, ProofResult, ProofVerdict } from "../result.js";

/** Returns the result of a proof that has reported nothing yet. */
export function emptyResult(model: Outline, names: readonly string[] = []): ProofResult {
  const status = "undecided";
  const claims = model.claims.filter(({ name }) => names.includes(name));
  return {
    spec: model.name,
    file: model.source.name,
    remarks: [],
    ...(model.language.name === "tla" && { language: "tla" }),
    ...(model.tla?.pluscal && { pluscal: model.tla.pluscal }),
    model: model.chosen?.name || undefined,
    constants: [],
    every: undefined,
    status,
    claims: claims.map(({ kind, name, doc, span }) => ({ kind, name, doc, span, status })),
    errors: { status },
    lemmas: undefined,
    notProved: [],
    ignoredConstraints: [],
    cut: undefined,
    seconds: 0,
  };
}

/** Returns the result of a proof that was ended from outside. If memory ran out, no answer of the solver counts. */
export function cutShort(known: ProofResult, cut: Cut): ProofResult {
  // The proof had ended, and only the one for the caveat was running.
  if (listRemarks("caveat", known).length > 0 && known.cut === undefined) return known;
  const isTrusted = cut.kind !== "memory";
  const isSearched = [...known.claims, known.errors].every(({ method }) => method === "search");
  if (known.status === "proved" && isSearched) return known;
  if (isTrusted && isSettled(known)) return known;
  const open = { status: "undecided", reason: describeCut(cut), cause: undefined } as const;
  const settle = <Verdict extends ProofVerdict>(verdict: Verdict): Verdict => {
    const lacksBound = verdict.cause === "no bound";
    const namesCause = verdict.waitsFor || isUnanswered(verdict);
    const isFinal = verdict.refusal || verdict.noInitialState || lacksBound || (isTrusted && namesCause);
    if (verdict.status === "undecided") return isFinal ? verdict : { ...verdict, ...open };
    if (verdict.status === "fails" || verdict.method === "search" || isTrusted) return verdict;
    return {
      ...verdict,
      ...open,
      method: undefined,
      uses: undefined,
      usesLemmas: undefined,
      counterexample: undefined,
    };
  };
  // The reason of a line says which step is hard, or what the line lacks.
  const isExplained = (line: LineProof): boolean => isTrusted && line.obstacle !== undefined;
  const settleClaim = (claim: ClaimProof): ClaimProof => {
    const { lines } = claim;
    if (lines === undefined) return settle(claim);
    // A report does not list a single line, as that of deadlock. Its claim has its reason.
    if (lines.length === 1 && lines.every(isExplained)) return claim;
    return { ...settle(claim), lines: lines.map((line) => (isExplained(line) ? line : settle(line))) };
  };
  return {
    ...known,
    status: known.status === "fails" ? "fails" : "undecided",
    claims: known.claims.map(settleClaim),
    errors: settle(known.errors),
    lemmas: isTrusted ? known.lemmas : undefined,
    cut,
  };
}

/** True if a complete search has settled the verdicts and their findings, and induction has taken over. */
export function seeksOnlyLemmas({ isInduction = false, result }: ProofProgress): boolean {
  const isSearched = result.claims.some(({ method }) => method === "search");
  return isSearched && isSettled(result) && isInduction;
}

function isSettled({ claims, errors }: ProofResult): boolean {
  return [...claims, errors].every(({ status }) => status !== "undecided");
}

/** True if the verdict names a step for which the solver has found neither a proof nor a counterexample. */
export function isUnanswered({ status, cause, obstacle, counterexample }: ProofVerdict): boolean {
  if (status !== "undecided" || counterexample !== undefined) return false;
  return obstacle !== undefined || cause === "no answer";
}

export function describeCut(cut: Cut): string {
  if (cut.kind === "time") return `the time limit of ${formatTimeLimit(cut.seconds)} was reached`;
  return cut.kind === "memory" ? "memory ran out" : "the proof was interrupted";
}
