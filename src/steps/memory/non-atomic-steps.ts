import type { Diagnostic } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import { withoutCrash } from "../../typed/ir/crashes.js";
import type { Block, Model } from "../../typed/ir/ir.js";
import { allParts, ownExpressions, statementsIn } from "../../typed/ir/visit.js";
import { stepNotAtomic } from "../errors/warnings.js";
import { findSplitSteps } from "./accesses.js";
import { Cells } from "./cells.js";

/** Warns about the steps that `memory` would split, once for all copies of a procedure's label. */
export function findNonAtomicSteps(model: Model): readonly Diagnostic[] {
  const cells = new Cells(model);
  const warnings = new Map<number, Diagnostic>();
  for (const { process, label } of findSplitSteps(cells)) {
    const { name, copyOf, body, span } = present(model.processes[process]?.labels[label]);
    const text = copyOf?.name ?? name;
    warnings.getOrInsertComputed(span.start, () =>
      stepNotAtomic({ text, span }, firstUsesIn(withoutCrash(body), cells)),
    );
  }
  return [...warnings.values()];
}

/** Maps the name of each shared variable and channel of a step to its first use. */
function firstUsesIn(body: Block, cells: Cells): ReadonlyMap<string, Span> {
  const { variables, channels, definitions } = cells.model;
  const uses = new Map<string, Span>();
  const add = (slot: number, span: Span): void => {
    if (cells.isCell(slot)) uses.getOrInsert(present(variables[slot]).name, span);
  };
  for (const statement of statementsIn(body)) {
    for (const expr of ownExpressions(statement))
      for (const part of allParts(expr, definitions)) if (part.kind === "variable") add(part.slot, part.span);
    if (statement.kind === "assign") add(statement.slot, statement.span);
    if ("channel" in statement) add(present(channels[statement.channel]).slot, statement.span);
  }
  return uses;
}
