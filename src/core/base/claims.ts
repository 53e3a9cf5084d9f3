import type { Bounds } from "./bounds.js";
import type { Span } from "./source.js";

/* What a spec claims and a model expects, in any language. */

export type ClaimKind =
  | "invariant"
  | "inductive invariant"
  | "step invariant"
  | "property"
  | "reachable"
  | "always possible"
  | "refines"
  | "step refines";

/** What was being evaluated when an error occurred, if that is neither a step nor the initial values. */
export interface FaultSubject {
  readonly kind: ClaimKind | "constraint" | "postcondition" | "done when";
  /** Empty for `done when`. */
  readonly name: string;
}

/** Returns the members of an error's result that say where it occurred. */
export function faultPlace({ kind, name }: FaultSubject): { during: string; subject: FaultSubject } {
  return { during: `${kind} ${name}`.trimEnd(), subject: { kind, name } };
}

export function isFaultOf(
  { subject }: { readonly subject?: FaultSubject | undefined },
  { kind, name }: { readonly kind: string; readonly name: string },
): boolean {
  return subject?.kind === kind && subject.name === name;
}

export type Expectation =
  | { readonly kind: "holds"; readonly claim: string; readonly within: readonly string[]; readonly span: Span }
  | { readonly kind: "fails"; readonly claim: string; readonly steps: number | undefined; readonly span: Span }
  | { readonly kind: "deadlock"; readonly span: Span }
  | { readonly kind: "states" | "steps" | "depth"; readonly count: number; readonly span: Span };

/** `proved A for every N`. No search decides it. */
export interface ExpectedProof {
  readonly claim: string;
  readonly every: readonly string[];
  readonly span: Span;
}

/** The chosen model of the spec. Its constants are already among those of the outline. */
export interface ChosenModel {
  readonly name: string;
  readonly doc?: string | undefined;
  readonly expectations: readonly Expectation[];
  /** Present if it has the word `reduced`. */
  readonly isReduced?: true;
  /** Present if it has the line `bounded`. Its expectations are then about that rung. */
  readonly bounds?: Bounds;
  /** That line, which may be in the model after `like`. */
  readonly boundsSpan?: Span;
  /** Absent if there are none. */
  readonly proofs?: readonly ExpectedProof[];
  /** If it expects a failure: a model that expects none, and the failing claims that the latter omits. */
  readonly holding?: { readonly name: string; readonly omitted: readonly string[] };
  readonly comparison?: DeclaredComparison | undefined;
  readonly span: Span;
}

/** The second run that a model lays beside its counterexample. Expressions are given as text. */
export interface DeclaredComparison {
  readonly title: string;
  /** The model of the second run; undefined for the same one. */
  readonly model: string | undefined;
  /** What has the same values in both runs. Without it, the second run is a replay. */
  readonly view: string | undefined;
  /** What is true in the last state of the second run. */
  readonly ends: string | undefined;
}

/** The position of an implication or a quantifier in a claim. */
export interface Site {
  readonly kind: "implies" | "quantifier";
  /** The left side of an implication, or the whole quantifier. */
  readonly span: Span;
  /** Index into `Model.claims`. For a site in a definition, the first claim that uses it. */
  readonly claim: number;
}

/** True for claims that compare the behaviours or the steps of the spec with those of an abstract one. */
export function isRefinement(kind: string | undefined): boolean {
  return kind === "refines" || kind === "step refines";
}

/** The code of the error that a TLA+ module lacks a claim. */
export const UNKNOWN_TLA_CLAIM = "E1006";
