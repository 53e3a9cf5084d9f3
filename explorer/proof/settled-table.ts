/* No search ends if numbers grow for ever. A proof at one size then tells a weak invariant from a bug. */

import type { Size } from "../../src/tools/prove/problem.js";
import type { ProofResult, ProofVerdict } from "../../src/tools/prove/result.js";
import type { ProofTable, TableRow } from "../../src/tools/prove/table/result.js";

const keyOf = (size: Size = {}): string => JSON.stringify(size);

/** Returns the size of a counterexample whose first state may be reachable. It is empty if no integer varies. */
export function unsettledSize({ status, rows }: ProofTable): Size | undefined {
  const cell = rows.flatMap(({ cells }) => cells).find(({ firstState }) => firstState === "unknown");
  const isOpen = status === "not-inductive" && rows.every(({ kind, refutation }) => kind !== "found" && !refutation);
  return isOpen && cell ? (cell.at ?? {}) : undefined;
}

/** Adds the runs by which the prover refutes claims or lines. Returns undefined if the table has them all. */
export function withNewRuns<T extends ProofTable>(table: T, { claims, errors }: ProofResult): T | undefined {
  const rows = table.rows.map((row): TableRow => {
    const claim = claims.find(({ name }) => name === (row.line?.claim ?? row.name));
    if (row.line === undefined) {
      const violation = row.kind === "errors" ? errors : claim;
      return isViolation(violation) ? { ...row, violation, draft: undefined } : row;
    }
    const checked = table.rows.filter(({ line }) => line?.claim === claim?.name && line?.kind !== "least");
    const refutation = claim?.lines?.[checked.indexOf(row)];
    return isViolation(refutation) && !row.refutation ? { ...row, refutation } : row;
  });
  if (rows.every((row) => table.rows.includes(row))) return undefined;
  return { ...table, rows, status: rows.some(({ violation }) => violation) ? "fails" : "not-inductive" };
}

function isViolation(verdict: ProofVerdict | undefined): boolean {
  return verdict?.status === "fails" && !(verdict.trace ?? verdict.fault?.trace)?.arbitrary;
}

/** Records that all rows are proved at a size. No reachable state there has a step that breaks one. */
export function settledAt<T extends ProofTable>(size: Size, table: T): T {
  const rows = table.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) =>
      cell.firstState === "unknown" && keyOf(cell.at) === keyOf(size)
        ? { ...cell, firstState: "unreachable" as const }
        : cell,
    ),
  }));
  return { ...table, rows, provedAt: [...(table.provedAt ?? []), size] };
}
