import type { Diagnostic } from "../../base/diagnostic.js";
import { secondRun, unknownModelOfRun } from "../errors/runs.js";
import type { Spec } from "../syntax/ast.js";
import { declarationsOf } from "../syntax/visit.js";

/** Reports the mistakes that would let a run belong to no model, or hide it behind another. */
export function runHeadErrors({ runs = [], declarations }: Spec): readonly Diagnostic[] {
  const models = declarationsOf(declarations, "model").map(({ name }) => name.text);
  const firsts = new Map(runs.toReversed().map(({ name }) => [name.text, name]));
  return runs.flatMap(({ name, model }) => {
    const first = firsts.get(name.text) ?? name;
    if (first !== name) return secondRun(name, first.span);
    return model === undefined || models.includes(model.text) ? [] : unknownModelOfRun(model, models);
  });
}
