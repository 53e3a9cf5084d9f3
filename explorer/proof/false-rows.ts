/* What a false row means for the cells. Each cell assumes all invariants, so a false row can have only ticks. */

import { isArgued, type ProofTable, type TableCell, type TableRow } from "../../src/tools/prove/table/result.js";

type Grid = Pick<ProofTable, "columns" | "rows">;

export interface Place {
  readonly row: number;
  readonly column: number;
}

/** True for an invariant that only serves the proof. The others are requirements. */
export type IsLemma = (name: string) => boolean;

/**
 * `violated`: the step breaks the row in a real run. `unfounded`: it is kept, but on a false assumption.
 * `blank`: a line demands nothing there.
 */
export type CellKind = TableCell["status"] | "violated" | "unfounded" | "blank";

/** A false requirement matters more than a false lemma. */
export function falseRowOf({ rows }: Grid, isLemma: IsLemma): TableRow | undefined {
  const wrong = rows.filter(({ violation }) => violation);
  return wrong.find(({ name }) => !isLemma(name)) ?? wrong[0];
}

/** Returns the names of the false rows that the cells of the steps assume. */
export function falseAssumptionsOf({ rows }: Grid): readonly string[] {
  const assumed = rows.filter(({ kind, isStepInvariant }) => ["written", "found"].includes(kind) && !isStepInvariant);
  return assumed.filter(({ violation }) => violation).map(({ name }) => name);
}

/** Returns the column of the last step of the run that violates a row, or -1. */
export function lastColumnOf({ columns }: Grid, { cells, refutation, violation = refutation }: TableRow): number {
  if (violation === undefined) return -1;
  if (cells.length === 1) return 0;
  const step = violation.fault?.step ?? (violation.trace ?? violation.fault?.trace)?.states.at(-1)?.step;
  if (step === undefined) return 0;
  const labels = step.isCrash ? ["crash"] : [step.from, step.written?.from];
  const names = [step.name, ...labels.map((label) => `${step.name}.${label}`)];
  return columns.findIndex(({ name }) => names.includes(name));
}

export function kindOfCell(table: Grid, row: TableRow, column: number): CellKind {
  const { status = "working", firstState } = row.cells[column] ?? {};
  const isOfStates = row.line?.kind === "start" || row.line?.kind === "end";
  if (status === "kept") {
    if (column === 0 && !isOfStates) return row.line ? "blank" : status;
    return falseAssumptionsOf(table).length > 0 ? "unfounded" : status;
  }
  if ((row.violation ?? row.refutation) === undefined) return status;
  const last = lastColumnOf(table, row);
  if (column === last && status !== "working") return "violated";
  const isReached = column === 0 || firstState === "reachable" || (last < 0 && firstState !== "unreachable");
  return status === "broken" && isReached ? "violated" : status;
}

/** Returns the cell to look at first: a real violation, if possible of the row that the verdict names. */
export function firstFailure(table: ProofTable, isLemma: IsLemma): Place | undefined {
  if (table.status === "working") return undefined;
  const wrong = falseRowOf(table, isLemma);
  // Any other property is open only because of another row.
  const causes = table.rows.filter((row) => !isArgued(row) || row.draft || row.cells[0]?.refusal);
  const refused = causes.filter(({ line, cells }) => line && cells[0]?.refusal);
  const rows = [...(wrong ? [wrong] : []), ...refused, ...causes];
  for (const kind of ["violated", "broken", "undecided"]) {
    for (const row of rows) {
      const columns = [lastColumnOf(table, row), ...row.cells.keys()];
      const column = columns.find((each) => kindOfCell(table, row, each) === kind);
      if (column !== undefined) return { row: table.rows.indexOf(row), column };
    }
  }
  return wrong && endOfRun(table, wrong);
}

export function endOfRun(table: Grid, row: TableRow): Place {
  return { row: table.rows.indexOf(row), column: Math.max(0, lastColumnOf(table, row)) };
}
