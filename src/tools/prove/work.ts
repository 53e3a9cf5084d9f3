/*
 * Counts the work of this thread's proofs. The counts are the same on every machine. Their prices only balance the
 * stages: a *second of work* takes about a second on a modest processor.
 */

import { interpretedWork } from "../../core/interpreter/semantics/work.js";

/** In nanoseconds. Sums of integers are exact, so earlier proofs have no effect on a difference. */
export const PRICES = {
  /** A unit of Z3's `rlimit`. */
  resource: 3000,
  context: 15_000_000,
  search: 1_000_000,
  sentCharacter: 300,
  readValue: 5000,
  builtTerm: 2000,
  visitedTerm: 1000,
  /** A node that the search for instances of quantifiers evaluates. */
  instanceNode: 300,
  interpretedNode: 200,
  interpretedBranch: 5000,
  sampledTerm: 300,
  comparedView: 20,
  compilation: 80_000_000,
  compiledStep: 200,
  compiledNode: 3,
  /** One of any loop in compiled code. Only walks count them. */
  compiledIteration: 5,
} as const;

export const SECOND = 1e9;

let spent = 0;

export function spend(kind: keyof typeof PRICES, count = 1): void {
  spent += Math.ceil(PRICES[kind] * count);
}

/** Runs a task that only some calls request, so that it does not change their results. */
export function uncounted<Result>(task: () => Result): Result {
  const before = workDone();
  const result = task();
  spent -= workDone() - before;
  return result;
}

/** The difference between two calls is the price of the work between them. */
export const workDone = (): number => spent + PRICES.interpretedNode * interpretedWork();
