import type { ClaimKind } from "../../core/base/claims.js";
import type { Span } from "../../core/base/source.js";
import type { CrashEdit } from "../../core/contracts/crash-caveat.js";
import type { Caveat } from "../../core/contracts/remarks/caveat.js";
import type { Cut, Explanation, FaultResult, NamedValue, Trace, Wait } from "../../core/contracts/result.js";
import type { Model } from "../../core/language/model.js";

/** A doubt that a search cannot settle for all sizes, so that it proves the claims again in an edited text. */
export interface SecondProof {
  /** For `ProofProgress`. */
  readonly activity: string;
  appliesTo(model: Model): boolean;
  /** Returns the caveat to report if that proof never returns. */
  leaveOpen(proved: ProvedClaims): Caveat;
  /** Returns undefined if the claims are proved again. */
  answer(proved: ProvedClaims, prove: ProveEdited): Promise<Caveat | undefined>;
}

export interface ProvedClaims {
  /** The spec as written. */
  readonly model: Model;
  /** The spec, followed by the lemmas of its proof. */
  readonly problem: { readonly model: Model };
  readonly claims: readonly string[];
}

/** Proves the claims after edits of `ProvedClaims.problem`. Returns undefined if the prover refuses that text. */
export type ProveEdited = (edits: readonly CrashEdit[]) => Promise<EditedProof | undefined>;

/** The part of a `ProofResult` that a doubt reads. */
export interface EditedProof {
  readonly claims: readonly EditedClaim[];
  readonly errors: EditedVerdict;
  readonly every: { readonly name: string } | undefined;
  readonly cut: Cut | undefined;
}

export interface EditedVerdict {
  readonly status: "proved" | "fails" | "undecided";
  readonly trace?: Trace | undefined;
  readonly why?: Explanation | undefined;
  readonly waits?: readonly Wait[] | undefined;
  readonly fault?: FaultResult | undefined;
  readonly size?: number | undefined;
  readonly constants?: readonly NamedValue[] | undefined;
}

export interface EditedClaim extends EditedVerdict {
  readonly kind: ClaimKind;
  readonly name: string;
  readonly doc: string | undefined;
  readonly span: Span;
}
