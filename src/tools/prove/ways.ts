import type { Way } from "../../check/decide/way.js";
import { EDITED_OVERRIDE, gapsOf } from "../../core/contracts/remarks/gap.js";
import { explainGap, withoutProofsOf } from "./misread.js";
import type { ProofResult } from "./result.js";
import type { ProofTable } from "./table/result.js";

/* How proofs pass through check/decide/decide.ts. This file loads no prover. */

const STATUSES = { proved: "holds", undecided: "incomplete", fails: "fails" } as const;

export const PROOFS: Way<ProofResult> = {
  statusOf: ({ status }) => STATUSES[status],
  withhold: (result, gaps) => withoutProofsOf(result, gaps, explainGap),
  versions: {
    mayGoOn: () => true,
    listErrors: ({ claims, errors }) =>
      errors.fault && claims.every(({ status }) => status !== "fails") ? [errors.fault.fault] : [],
    join(worse, other, { seconds = 0 }) {
      const cut = worse.cut?.kind === "time" ? { ...worse.cut, seconds } : worse.cut;
      return { ...worse, cut, seconds: worse.seconds + other.seconds };
    },
  },
};

export const TABLES: Way<ProofTable> = {
  statusOf: ({ status }) => (status === "proved" || status === "fails" ? STATUSES[status] : "incomplete"),
  withhold(table, gaps) {
    const edited = gaps.find(({ code }) => code === EDITED_OVERRIDE);
    if (edited !== undefined && table.status === "fails") return withoutViolations(table, explainGap(edited));
    const [gap] = table.rows.flatMap(({ name }) => gapsOf(name, gaps));
    // *Not inductive* also says that the rows are true.
    const isSaidTrue = table.status === "proved" || table.status === "not-inductive";
    return gap && isSaidTrue ? { ...table, status: "undecided", reason: explainGap(gap) } : table;
  },
};

function withoutViolations(table: ProofTable, reason: string): ProofTable {
  const rows = table.rows.map(({ violation, violatedAt, ...row }) =>
    violation ? { ...row, cells: row.cells.map(() => ({ status: "undecided" as const, reason })) } : row,
  );
  return { ...table, status: "undecided", reason, rows };
}
