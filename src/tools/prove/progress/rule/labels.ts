import { present } from "../../../../core/base/present.js";
import type { Span } from "../../../../core/base/source.js";
import type { Expr, Model, Process } from "../../../../core/model/ir.js";
import { targetsIn } from "../../../../core/model/visit.js";
import { BOOL, binderOf, not, quantified, read } from "./formulas.js";

/** Returns the labels to which the `goto`s lead from some, with those of crashes. No path enters an avoided label. */
export function labelsAfter({ labels }: Process, first: readonly number[], avoided: readonly number[] = []): number[] {
  const reached = new Set(first);
  for (const label of reached)
    for (const target of targetsIn(present(labels[label]).body)) if (!avoided.includes(target)) reached.add(target);
  return [...labels.keys()].filter((label) => reached.has(label));
}

/** Returns invariants that say that no process is at a label to which no `goto` leads, as `done` after a loop. */
export function excludeUnusedLabels({ processes }: Model, span: Span): readonly Expr[] {
  return processes.flatMap((each, process) => {
    const { parameter, set } = each;
    const used = labelsAfter(each, [0]);
    const labels = [...each.labels.keys()].filter((label) => !used.includes(label));
    if (labels.length === 0) return [];
    const instance = parameter && read(parameter, span);
    const members = parameter ? [binderOf(parameter, present(set))] : [];
    return quantified("forall", members, not({ kind: "at", type: BOOL, span, process, instance, labels }));
  });
}
