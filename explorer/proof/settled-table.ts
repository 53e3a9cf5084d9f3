/* No search ends if numbers grow for ever. A proof at one size then tells a weak invariant from a bug. */

import type { Size } from "../../src/prove/problem.js";
import type { ProofTable } from "../../src/prove/table/result.js";

const keyOf = (size: Size = {}): string => JSON.stringify(size);

/** Returns the size of a counterexample whose first state may be reachable. It is empty if no integer varies. */
export function unsettledSize({ status, rows }: ProofTable): Size | undefined {
  const cell = rows.flatMap(({ cells }) => cells).find(({ firstState }) => firstState === "unknown");
  const isOpen = status === "not-inductive" && rows.every(({ kind }) => kind !== "found");
  return isOpen && cell ? (cell.at ?? {}) : undefined;
}

/** Records that all rows are proved at a size. No reachable state there has a step that breaks one. */
export function settledAt(size: Size, table: ProofTable): ProofTable {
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
