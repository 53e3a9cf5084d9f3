import { present } from "../../../core/base/present.js";
import type { ProofTable, TableCell, TableColumn } from "./result.js";

const WORST_FIRST = ["broken", "undecided", "working", "kept"] as const;

export function worstOf(cells: readonly TableCell[]): TableCell {
  return present(WORST_FIRST.flatMap((status) => cells.filter((cell) => cell.status === status))[0]);
}

/**
 * Returns the table with one column for each written label, which has the worst cell of its calls.
 *
 * @param expanded the written labels that keep a column for each call
 */
export function groupCalls(table: ProofTable, expanded: readonly string[] = []): ProofTable {
  const groups = new Map<string, number[]>();
  for (const [at, { name, copyOf = name }] of table.columns.entries()) groups.getOrInsert(copyOf, []).push(at);
  const shown = [...groups].flatMap(([name, sources]): { column: TableColumn; sources: number[] }[] => {
    const calls = sources.map((at) => ({ column: present(table.columns[at]), sources: [at] }));
    const { span } = present(calls[0]).column;
    if (calls.length === 1) return [{ column: { name, span }, sources }];
    return expanded.includes(name) ? calls : [{ column: { name, span, copyOf: name }, sources }];
  });
  const rows = table.rows.map((row) => {
    if (row.cells.length === 1) return row;
    const cells = shown.map(({ sources }) => worstOf(sources.map((at) => present(row.cells[at]))));
    return { ...row, cells };
  });
  return { ...table, columns: shown.map(({ column }) => column), rows };
}
