/* A proof as a table of invariants against steps, as plain data. Spans are as in `ProofResult`. */

import type { Span } from "../../base/source.js";
import type { CounterexampleToInduction, ProofResult, ProofVerdict } from "../result.js";

export interface ProofTable extends Pick<ProofResult, "constants" | "derived" | "every" | "scope"> {
  /** Only `proved` is a proof: all cells can be `kept` while the guard is still working. */
  readonly status: "working" | "proved" | "not-inductive" | "fails" | "undecided";
  /** If undecided: why, as a clause. */
  readonly reason?: string | undefined;
  /** The first one stands for the initial states. */
  readonly columns: readonly TableColumn[];
  readonly rows: readonly TableRow[];
}

export interface TableColumn {
  /** `P.wait`. One column stands for a step of all members of a process. */
  readonly name: string;
  readonly span: Span | undefined;
}

export interface TableRow {
  /** `errors` is "no step ends in an error". `found` is a lemma of the prover that is not in the spec. */
  readonly kind: "written" | "found" | "errors";
  readonly name: string;
  readonly formula: string;
  /** The whole declaration. */
  readonly span: Span | undefined;
  /** One for each column. */
  readonly cells: readonly TableCell[];
  /** Present if the row is false in a reachable state. It has the trace. */
  readonly violation?: ProofVerdict | undefined;
}

export interface TableCell {
  /** Whether the step preserves the row, out of each state that satisfies all rows. */
  readonly status: "working" | "kept" | "broken" | "undecided";
  readonly reason?: string | undefined;
  readonly counterexample?: CounterexampleToInduction | undefined;
  /** Whether the first state of the counterexample is reachable, at its constants. */
  readonly firstState?: "reachable" | "unreachable" | "unknown" | undefined;
}
