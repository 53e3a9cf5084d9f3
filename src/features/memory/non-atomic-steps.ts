import type { Diagnostic } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import { stepNotAtomic } from "../../core/language/errors/warnings.js";
import { Cells } from "../../core/model/analysis/cells.js";
import { withoutCrash } from "../../core/model/crashes.js";
import type { Block, Model } from "../../core/model/ir.js";
import { allParts, ownExpressions, statementsIn } from "../../core/model/visit.js";
import { findSplitSteps } from "./accesses.js";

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
