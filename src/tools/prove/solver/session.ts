/* The interface to the SMT solver. All calls are synchronous. */

import type { FunctionSymbol, Scalar, Term } from "../terms/term.js";

/** The limits of one `check`. If it reaches one, the answer is `unknown`. */
export interface Limits {
  /** Of counted work, for all searches together. */
  readonly milliseconds?: number | undefined;
  /** See `Deadline`. It is observed between two searches. */
  readonly stopTime?: number | undefined;
  /** Z3's `rlimit` for each of its searches. It does not depend on the machine. */
  readonly resources?: number | undefined;
}

export interface Entry {
  readonly keys: readonly Scalar[];
  readonly value: Scalar;
}

/** Values for all symbols, within their bounds. It stays valid after further calls of its session. */
export interface Solution {
  /** Evaluates any term, also one that the query does not contain. A quantifier is tried on finitely many values. */
  value(term: Term): Scalar;
  values(terms: readonly Term[]): Scalar[];
  /** The arguments at which the query uses a function. Elsewhere it is false, or as near to 0 as its bounds allow. */
  entries(symbol: FunctionSymbol): readonly Entry[];
}

export type Answer =
  /** `core` is a part of the assumptions that contradicts the assertions. It need not be minimal. */
  | { readonly kind: "unsat"; readonly core: readonly Term[] }
  /** If `isReal` is false, only some instances of the quantifiers are satisfied, and the query may have no solution. */
  | { readonly kind: "sat"; readonly solution: Solution; readonly isReal: boolean }
  | { readonly kind: "unknown"; readonly reason: string };

export interface CheckOptions extends Limits {
  /** If true, the default, a doubtful `sat` leads to a search for a real solution, then to Z3's own quantifiers. */
  readonly confirm?: boolean | undefined;
  /** True to choose instances as for a query with counts, which follows long chains of witnesses. No `sat` is real. */
  readonly isDeep?: boolean | undefined;
}

/** A session declares symbols, asserts their bounds and instantiates quantifiers by itself. */
export interface Session {
  assert(formula: Term): void;
  /** Runs `body`, and then takes back what it has asserted. */
  scoped<Result>(body: () => Result): Result;
  /** Decides whether the assertions and the assumptions, which are any formulas, can be true together. */
  check(assumptions?: readonly Term[], options?: CheckOptions): Answer;
  /**
   * Returns the same query as standard SMT-LIB, from `set-logic` to `check-sat`. Call it after `check`, so that it has
   * the instances of quantifiers. Several scripts in one file need `(reset)` between them.
   */
  script(assumptions?: readonly Term[]): string;
  /** Frees the solver's memory. */
  close(): void;
}

export interface Solver {
  /** The options are the defaults of each `check`. */
  open(options?: CheckOptions): Session;
}

/** The solver has rejected a command or given an unexpected answer. Its session refuses all further queries. */
export class SolverError extends Error {}

/** Runs `body` with a new session, and closes that. */
export function withSession<Result>(
  solver: Solver,
  body: (session: Session) => Result,
  options?: CheckOptions,
): Result {
  const session = solver.open(options);
  try {
    return body(session);
  } finally {
    session.close();
  }
}
