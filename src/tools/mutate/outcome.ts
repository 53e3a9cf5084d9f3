import type { Mutant } from "./mutant.js";

/**
 * What noticed a mutant. `exact`: a model of a lab that requires the runs of the solution. `grade`: a test of a lab, a
 * case of its `@each`, or a label that is never reached.
 */
export interface Notice {
  readonly kind: "claim" | "deadlock" | "assertion" | "error" | "exact" | "grade";
  /** The name of the claim. */
  readonly name?: string | undefined;
  /** True if that claim fails, and has not only a weaker verdict. JSON leaves it out. */
  readonly isFailure?: boolean | undefined;
  readonly model: string | undefined;
  readonly message: string;
}

/** How an unnoticed mutant differs from the original. The effects about runs are those of a lab. */
export type Effect =
  | "same counts"
  | "fewer states"
  | "more states"
  | "fewer steps"
  | "more steps"
  | "other fairness"
  | "other claim"
  | "same runs"
  | "allows other runs"
  | "forbids runs";

export interface Size {
  readonly model: string | undefined;
  readonly states: number;
  readonly steps: number;
}

export interface Unnoticed extends Size {
  readonly status: "unnoticed";
  readonly effect: Effect;
  /** In a small model: the initial states and non-stuttering steps that only the original has, and only the mutant. */
  readonly difference?: { readonly lost: number; readonly added: number } | undefined;
  /** The claims that `check` newly reports as empty. Absent if there are none, or if the mutant allows more. */
  readonly emptied?: readonly string[] | undefined;
  /** True if the grade of a lab is `wrong` all the same, because of an expected count or length of a trace. */
  readonly isRejectedByCount?: boolean | undefined;
}

export type Outcome =
  | Unnoticed
  | { readonly status: "noticed"; readonly by: Notice }
  /** `undecided`: a limit was reached. `skipped`: the mutant has errors. */
  | { readonly status: "undecided" | "skipped"; readonly reason: string }
  /** The command was interrupted first. */
  | { readonly status: "not checked" };

export interface Tried {
  readonly mutant: Mutant;
  readonly outcome: Outcome;
}
