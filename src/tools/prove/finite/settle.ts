import { AFTER_ERROR, type ProofResult, type ProofVerdict, worstOf } from "../result.js";
import { ERRORS } from "./complete-search.js";

/** Fills in the verdicts that induction has left open, from those of a `CompleteSearch`. */
export function settle(result: ProofResult, searched: ReadonlyMap<string, ProofVerdict>): ProofResult {
  const choose = (verdict: ProofVerdict, name: string, needsInduction = false): ProofVerdict => {
    const found = searched.get(name);
    if (verdict.status === "fails") return verdict;
    if (found?.status === "fails") return found;
    if (searched.get(ERRORS)?.status === "fails") return AFTER_ERROR;
    if (verdict.status === "proved") return { method: "induction", ...verdict };
    if (found === undefined || needsInduction || result.errors.status === "fails") return verdict;
    return { ...found, counterexample: verdict.counterexample };
  };
  const errors = choose(result.errors, ERRORS);
  const claims = result.claims.map(({ kind, name, doc, span, ...verdict }) => {
    return { kind, name, doc, span, ...choose(verdict, name, kind === "inductive invariant") };
  });
  const all = [...claims, errors];
  const openLemmas = result.openLemmas?.filter(({ name }) => all.some(({ waitsFor }) => waitsFor?.includes(name)));
  const named = [...claims, { ...errors, name: "The absence of errors" }];
  const comments = named.flatMap(({ name, method, states }) =>
    method === "search" ? `; ${name} rests on a search of all ${states} states, and on no query of this file.\n` : [],
  );
  return {
    ...result,
    status: worstOf(all).status,
    claims,
    errors,
    openLemmas: openLemmas?.length ? openLemmas : undefined,
    conjectures: errors.method === "search" ? undefined : result.conjectures,
    cut: hasOpenVerdict({ claims, errors }) ? result.cut : undefined,
    ...(result.smt !== undefined && { smt: comments.join("") + result.smt }),
  };
}

/** After an error, nothing can be proved. */
export function hasOpenVerdict({ claims, errors }: Pick<ProofResult, "claims" | "errors">): boolean {
  return errors.status !== "fails" && [...claims, errors].some(({ status }) => status === "undecided");
}
