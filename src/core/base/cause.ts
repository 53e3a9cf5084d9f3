/*
 * A cause tells apart diagnostics of one code, or faults of one kind, so that no decision reads their words. Its key
 * is a symbol. A spread keeps it, but JSON, a checkpoint and a message to another thread drop it.
 * So only the thread that has made an object may ask for its cause.
 */

export type Cause =
  | "level of invariant" // `INVARIANT` names an action or a temporal formula
  | "invariant in specification"
  | "mixed comparison" // `1 = "a"`
  | "mixed membership" // `"a" \in Nat`
  | "limit of checker" // a constant is too large, or its recursion too deep
  | "missing module" // no module has that name, or a similar one
  | "no host" // a module reads data where there are no files
  | "collection in a key" // this and the next six: the prover cannot encode it
  | "sequence in a key"
  | "unlisted set"
  | "subsets of unlisted set"
  | "size of unlisted set"
  | "fold of unlisted set"
  | "choice from unlisted set"
  | "open choice" // a `CHOOSE` may lack a unique candidate
  | "other choice"; // any other doubt about a `CHOOSE`

const CAUSE = Symbol("cause");

/** Marks a new object, and returns it. */
export function withCause<T extends object>(made: T, cause: Cause | undefined): T {
  return cause === undefined ? made : Object.assign(made, { [CAUSE]: cause });
}

export function causeOf(marked: object | undefined): Cause | undefined {
  return (marked as { readonly [CAUSE]?: Cause } | undefined)?.[CAUSE];
}
