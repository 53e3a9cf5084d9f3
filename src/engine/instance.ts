import type { NamedValue } from "./result.js";

/** Values of constants, as the text after `--const`. */
export type GivenConstants = Readonly<Record<string, string>>;

/** The choices that make a model of a spec. */
export interface Instance {
  /** The file of a TLA+ configuration. */
  readonly config?: string | undefined;
  /** True if `--claim` has named claims, which the configuration may lack. */
  readonly addsClaims?: boolean;
  readonly given: GivenConstants;
  /** The constants whose values are written out, and so follow from no others. */
  readonly free: readonly NamedValue[];
  /**
   * Returns the values of all constants if these are given. Undefined if the spec then has an error or a false
   * assumption, or if a process loses its second member.
   */
  evaluate(given: GivenConstants): readonly NamedValue[] | undefined;
}
