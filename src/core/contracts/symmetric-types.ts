import type { Line } from "../base/sources/locate.js";
import type { Outline } from "./outline.js";

/** The check in which further symmetric types have to save states. */
export interface SymmetryGoal {
  readonly claims: readonly string[];
  /** Returns the reason why this check of another model would visit every state, as a clause. */
  whyUnreduced(model: Outline): string | undefined;
}

/** A type that can be `symmetric`, or nearly so. `subject` is its name, or the text of a range without one. */
export type SymmetricType = { readonly subject: string } & (
  | SymmetryProposal
  | { readonly kind: "blocked"; readonly obstacle: SymmetryObstacle }
  | { readonly kind: "unreduced"; readonly reason: string }
);

export interface SymmetryProposal {
  readonly kind: "proposal";
  readonly name: string;
  readonly declaration: string;
  /** The declarations that it replaces. Empty if it is a new one. */
  readonly replaced: readonly (Line & { readonly lastLine: number })[];
  /** The old text of its values, and the lines in which `name` has to replace that. */
  readonly values: string;
  readonly repeats: readonly Line[];
  /** The loops with labels that would take their values in every order. */
  readonly loops: readonly Line[];
  /** The lines that have to change too, but that the check does not need. */
  readonly incidental: readonly Line[];
}

export interface SymmetryObstacle extends Line {
  readonly text: string;
  /** True if the line would still compile, but with another meaning. */
  readonly isSilent: boolean;
  /** Where a label would remove the obstacle. */
  readonly hint?: string | undefined;
}
