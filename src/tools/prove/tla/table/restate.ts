/* Restates the table of a translation. Several of its rows or columns can stand for one of the module. */

import { present } from "../../../../core/base/present.js";
import type { Span } from "../../../../core/base/source.js";
import { printSize, type Size } from "../../problem.js";
import type { ProofVerdict } from "../../result.js";
import { undecided } from "../../table/cells.js";
import { worstOf } from "../../table/group-calls.js";
import type { ProofTable, TableCell, TableOutcome, TableRow } from "../../table/result.js";
import { ERRORS_ROW, type RowHead } from "../../table/rows.js";
import { cannotTake } from "../errors.js";
import { quote } from "../scope.js";
import { refusedVerdict, type TranslatedProof } from "../translated-proof.js";
import { integerOf, nameOf } from "../wording.js";

export interface TableTask {
  readonly proof: TranslatedProof;
  /** Those of the rows. */
  readonly names: readonly string[];
  /** The formulas of the rows that the user's module lacks. */
  readonly found: ReadonlyMap<string, string>;
  readonly leftOut: readonly string[];
}

const NOT_REPLAYED = "the solver found neither a proof nor a counterexample that can be replayed";

export function restateTable(table: ProofTable, task: TableTask): ProofTable {
  const { proof, names, leftOut } = task;
  const { claims, refusedClaims, actions } = proof.translation;
  const steps = table.columns.map(({ name }) => nameOf(name, proof.translation) ?? name);
  const columns = [...new Set(steps)].map((name) => ({
    name,
    span: ownSpan(actions.find((each) => each.name === name)?.span, proof),
  }));
  const merged = (head: RowHead, ids: readonly string[]): TableRow => {
    const parts = ids.map((id) => restateRow(present(table.rows.find(({ name }) => name === id)), table, proof));
    const refused = refusedClaims
      .filter(({ name }) => name === head.name)
      .map(({ what, span }) => undecided(reasonOf(refusedVerdict(cannotTake(what, span)), proof)));
    const cells = columns.map(({ name }) =>
      worstOf([...refused, ...parts.flatMap((part) => part.cells.filter((_, at) => steps[at] === name))]),
    );
    const { violation, violatedAt } = parts.find((part) => part.violation) ?? {};
    const searches = parts.length === 1 && refused.length === 0 ? parts[0]?.searches : [];
    return { ...head, cells, violation, violatedAt, searches };
  };
  const rows = [
    ...names.map((name) =>
      merged(
        headOf(name, task),
        claims.flatMap((each) => (each.name === name ? each.id : [])),
      ),
    ),
    merged({ ...ERRORS_ROW, formula: "no step reads a value that is an error" }, [ERRORS_ROW.name]),
  ];
  const activity = table.activity && proof.text(table.activity);
  return {
    ...proof.scope(table),
    noInitialState: undefined,
    remarks: [],
    ...outcomeOf(rows, table, proof),
    activity,
    pluscal: proof.model.tla?.pluscal,
    leftOut,
    room: table.room,
    columns,
    rows,
  };
}

function outcomeOf(rows: readonly TableRow[], table: ProofTable, proof: TranslatedProof): TableOutcome {
  if (rows.some(({ violation }) => violation)) return { status: "fails" };
  if (table.activity !== undefined) return { status: "working" };
  const worst = worstOf(rows.flatMap(({ cells }) => cells));
  if (worst.status === "broken") return { status: "not-inductive" };
  if (worst.status !== "kept") return { status: "undecided", reason: worst.reason };
  const given = { ...table, status: table.status === "proved" ? "proved" : "undecided" } as const;
  const { status, reason, unconfirmed, noInitialState, mayBeEmpty } = proof.verdict(given, undefined, table.every);
  return { status, reason, unconfirmed, noInitialState, mayBeEmpty };
}

/** Keeps only the traces and counterexamples that the evaluator of TLA+ replays. */
function restateRow(row: TableRow, table: ProofTable, proof: TranslatedProof): TableRow {
  const id = row.kind === "errors" ? undefined : row.name;
  const verdict = row.violation && proof.verdict(row.violation, id, table.every);
  const violation = verdict?.status === "fails" ? verdict : undefined;
  // A search misses the states behind a cut of `Nat`, and those behind an error that only the translation has.
  const isExact =
    table.status === "not-inductive" &&
    proof.translation.constants.every(({ kind }) => kind !== "cut") &&
    proof.doubt(table.every) === undefined;
  const cells = row.cells.map((cell, column): TableCell => {
    const { status, reason, cause, refusal, firstState } = cell;
    if (refusal) return undecided(reasonOf(refusedVerdict(proof.refusal(refusal)), proof));
    if (status !== "broken") return { status, reason: reason && proof.text(reason, cause) };
    if (table.activity !== undefined) return { status };
    const counterexample = cell.counterexample && proof.counterexample(cell.counterexample, id);
    if (column === 0 ? !violation : !counterexample) return undecided(reasonOf(verdict, proof));
    const isKnown = firstState === "reachable" ? violation !== undefined : isExact;
    return { status, counterexample, at: sizeOf(cell.at, proof), firstState: isKnown ? firstState : "unknown" };
  });
  const searches = (row.searches ?? []).map((each) => ({
    ...each,
    at: sizeOf(each.at, proof),
    isComplete: each.isComplete && isExact,
  }));
  const bySize = new Map(searches.map((each) => [printSize(each.at ?? {}), each]));
  return { ...row, cells, violation, violatedAt: sizeOf(row.violatedAt, proof), searches: [...bySize.values()] };
}

function headOf(name: string, { proof, found }: TableTask): RowHead {
  const formula = found.get(name);
  if (formula !== undefined) return { kind: "found", name, formula, span: undefined };
  const named = proof.model.spec.names.get(name);
  const text = named?.kind === "definition" ? quote(named.body.span, proof.model) : name;
  const isStepInvariant = proof.model.claims.some((each) => each.name === name && each.kind === "step invariant");
  const span = ownSpan(named?.span, proof);
  return { kind: "written", name, formula: text, span, ...(isStepInvariant && { isStepInvariant }) };
}

/** Returns undefined outside the root module. */
function ownSpan(span: Span | undefined, { model: { source } }: TranslatedProof): Span | undefined {
  const place = span && source.locate(span);
  return place?.source.name === source.name ? place.span : undefined;
}

function reasonOf(verdict: ProofVerdict | undefined, { model }: TranslatedProof): string {
  const { reason = NOT_REPLAYED, refusal } = verdict ?? {};
  const place = refusal?.span && model.source.locate(refusal.span);
  return place ? `${reason}, in line ${place.source.lineOf(place.span.start)} of ${place.source.name}` : reason;
}

function sizeOf(size: Size | undefined, { translation }: TranslatedProof): Size | undefined {
  const named = Object.entries(size ?? {}).map(([id, value]) => [integerOf(id, translation), value]);
  const entries = named.filter(([name]) => name !== undefined);
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}
