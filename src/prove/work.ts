/*
 * Counts the work of this thread's proofs. The counts are the same on every machine. Their prices only balance the
 * stages: a *second of work* takes about a second on a modest processor.
 */

import { interpretedWork } from "../typed/interpreter/semantics/work.js";

/** In nanoseconds. Sums of integers are exact, so earlier proofs have no effect on a difference. */
export const PRICES = {
  /** A unit of Z3's `rlimit`. */
  resource: 1000,
  context: 5_000_000,
  search: 300_000,
  sentCharacter: 300,
  readValue: 5000,
  builtTerm: 1000,
  visitedTerm: 200,
  /** A node that the search for instances of quantifiers evaluates. */
  instanceNode: 100,
  interpretedNode: 300,
  interpretedBranch: 12_000,
  sampledTerm: 300,
  comparedView: 20,
  compilation: 30_000_000,
  compiledStep: 200,
} as const;

export const SECOND = 1e9;

let spent = 0;

export function spend(kind: keyof typeof PRICES, count = 1): void {
  spent += Math.ceil(PRICES[kind] * count);
}

/** The difference between two calls is the price of the work between them. */
export const workDone = (): number => spent + PRICES.interpretedNode * interpretedWork();
