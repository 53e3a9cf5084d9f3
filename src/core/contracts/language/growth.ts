/*
 * What the notes on growing variables read of the text of a spec. For example, `when round < MAX` is a `Comparison`
 * that may end the growth of `round`.
 */

/** The two sides of an order comparison with a constant expression in a step, as written. */
export interface Comparison {
  readonly subject: string;
  readonly constant: string;
}

/** `limit`: it can end a growth, like a comparison or `min`. `bound`: a parameter, or another local name. */
export type TermKind = "limit" | "mod" | "div" | "*" | "arithmetic" | "variable" | "bound";

/** The expressions of all steps, for check/growth/limits.ts. */
export interface StepTerms<T = unknown> {
  readonly roots: readonly T[];
  /** The values that steps assign or send, each with the last name of its variable. */
  readonly stores: readonly { readonly name: string; readonly value: T }[];
  describe(term: T): {
    readonly kind?: TermKind | undefined;
    /** Of the variable or the field that it reads. */
    readonly name?: string | undefined;
    /** Its operands, without the key of an entry. A bound name has its set or value here, if that is known. */
    readonly operands: readonly T[];
    /** Of the definition or the constant that it names. */
    readonly body?: T | undefined;
  };
  /** Evaluates a term that reads no variable, or returns a query that does. Undefined unless it may be a number. */
  numberOf(term: T): number | string | undefined;
}
