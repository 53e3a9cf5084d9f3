/* A proof as a table of invariants against steps, as plain data. Spans are as in `ProofResult`. */

import type { Span } from "../../../core/base/source.js";
import type { ProofOptions } from "../options.js";
import type { Size } from "../problem.js";
import type { CounterexampleToInduction, LineProof, ProofResult, ProofVerdict } from "../result.js";

export interface TableOptions extends Pick<ProofOptions, "every" | "seconds"> {
  /**
   * Default: all invariants and step invariants, except those that only another model names, and expects to fail.
   * Properties and `deadlock` are chosen as by `prove`.
   */
  readonly claims?: readonly string[] | undefined;
  /** Names of further properties, or `deadlock`. Unknown names are ignored. */
  readonly also?: readonly string[] | undefined;
  /** Names of claims that get no row. Unknown names are ignored. */
  readonly without?: readonly string[] | undefined;
  /** `FoundInvariant.text`. Each of its conjuncts gets a row. */
  readonly lemmas?: string | undefined;
  readonly onProgress?: ((table: ProofTable) => void) | undefined;
}

export interface ProofTable
  extends Pick<ProofResult, "constants" | "derived" | "every" | "scope" | "basis" | "pluscal" | "remarks">,
    Pick<ProofResult, "smallSearch" | "boundedChannels">,
    Pick<ProofVerdict, "noInitialState" | "mayBeEmpty"> {
  /** Only `proved` is a proof: all cells can be `kept` while the guard is still working. */
  readonly status: "working" | "proved" | "not-inductive" | "fails" | "undecided";
  /** If undecided: why, as a clause. */
  readonly reason?: string | undefined;
  readonly cause?: ProofVerdict["cause"];
  /** Present until the table is final: "checking each step". The status can be `fails` before that. */
  readonly activity?: string | undefined;
  /** Names of the spec's invariants and step invariants that have no row. */
  readonly leftOut?: readonly string[] | undefined;
  /** The properties that have no row, and `deadlock` if it has none. */
  readonly untried?: readonly Pick<TableRow, "kind" | "name" | "title">[] | undefined;
  /** If present, the cells assume that no sequence without `max` is longer. The row `errors` has to show that. */
  readonly room?: number | undefined;
  /** See `ProofVerdict`. */
  readonly unconfirmed?: readonly string[] | undefined;
  /** The sizes at which all rows have a proof with further lemmas. */
  readonly provedAt?: readonly Size[] | undefined;
  /** The first one stands for the initial states. */
  readonly columns: readonly TableColumn[];
  readonly rows: readonly TableRow[];
}

export type TableOutcome = Pick<
  ProofTable,
  "status" | "reason" | "cause" | "unconfirmed" | "noInitialState" | "mayBeEmpty"
>;

export interface TableColumn {
  /** `P.wait`. One column stands for a step of all members of a process. */
  readonly name: string;
  /** For a label of a procedure: the name that its calls share, `P.acquire.wait`. See `groupCalls`. */
  readonly copyOf?: string;
  readonly span: Span | undefined;
}

export interface TableRow {
  /**
   * `errors` is "no step ends in an error". `found` is a lemma of the prover that is not in the spec. The `line`s of an
   * argument follow their `property` or `deadlock`.
   */
  readonly kind: "written" | "found" | "errors" | "property" | "deadlock" | "line";
  readonly name: string;
  /** Present if the name is not for readers. */
  readonly title?: string | undefined;
  readonly line?: TableLine | undefined;
  readonly formula: string;
  /** No cell assumes such a row. */
  readonly isStepInvariant?: boolean | undefined;
  /** The whole declaration. */
  readonly span: Span | undefined;
  /** One for each column. A row of an argument that is not about steps has only one. */
  readonly cells: readonly TableCell[];
  /** Present if the row is false, and is no line. It has the trace. */
  readonly violation?: ProofVerdict | undefined;
  /** Present if a run breaks a line. Its claim may still be true. */
  readonly refutation?: (ProofVerdict & LineFlaw) | undefined;
  /** See `ClaimProof`. */
  readonly fairness?: readonly string[] | undefined;
  readonly draft?: string | undefined;
  /** The values of the integers of `every` in `violation`. */
  readonly violatedAt?: Size | undefined;
  /** True if the chosen model says that the claim fails. */
  readonly isExpectedToFail?: boolean | undefined;
  /** The searches that found no violation of the row, smallest size first. */
  readonly searches?: readonly TableSearch[] | undefined;
}

export interface TableLine {
  /** The name of a property, or `deadlock`. */
  readonly claim: string;
  readonly kind: LineProof["kind"] | "least";
}

export type LineFlaw = Pick<LineProof, "flaw" | "advice">;

export function isArgued({ kind }: TableRow): boolean {
  return kind === "property" || kind === "deadlock";
}

/** Returns the rows that `prove` takes as claims. */
export function claimRowsOf({ rows }: Pick<ProofTable, "rows">): readonly TableRow[] {
  return rows.filter((row) => row.kind === "written" || isArgued(row));
}

export interface TableSearch {
  /** The values of the integers of `every`. */
  readonly at: Size | undefined;
  readonly states: number;
  /** True if these are all reachable states. Otherwise they are the first ones, breadth first. */
  readonly isComplete: boolean;
}

export interface TableCell extends LineFlaw {
  /** Whether the step preserves the row, out of each state that satisfies all invariants. */
  readonly status: "working" | "kept" | "broken" | "undecided";
  readonly reason?: string | undefined;
  readonly cause?: ProofVerdict["cause"];
  readonly refusal?: ProofVerdict["refusal"];
  /** In a final table, a broken cell has one, or its row has a `violation`. A `start` or `end` has a single state. */
  readonly counterexample?: CounterexampleToInduction | undefined;
  /** If broken: the values of the integers of `every` at which it is. */
  readonly at?: Size | undefined;
  /** Whether the first state of the counterexample is reachable, at its constants. */
  readonly firstState?: "reachable" | "unreachable" | "unknown" | undefined;
}

export interface HintOptions extends Omit<TableOptions, "lemmas" | "onProgress"> {
  /** The final table of the same text and options. It saves making it again. */
  readonly table?: ProofTable | undefined;
  /** The names of the cell whose counterexample the lemma should exclude. */
  readonly cell?: CellName | undefined;
  readonly onProgress?: ((activity: string) => void) | undefined;
}

export interface CellName {
  readonly row: string;
  readonly column: string;
}

export type Hint =
  /** `invariant name: formula` compiles. It is false in the first states of the counterexamples of `excludes`. */
  | { readonly kind: "lemma"; readonly name: string; readonly formula: string; readonly excludes: readonly CellName[] }
  /** `reason` is a clause. `violation` is present if a row is false. */
  | { readonly kind: "none"; readonly reason: string; readonly violation?: ProofVerdict | undefined };

/** Returns the claims of the spec that a table proves. */
export function provedClaimsOf(table: ProofTable): (Pick<TableRow, "kind" | "name"> & ProofVerdict)[] {
  if (table.status !== "proved") return [];
  return claimRowsOf(table).map(({ kind, name }) => ({ kind, name, status: "proved" }));
}
