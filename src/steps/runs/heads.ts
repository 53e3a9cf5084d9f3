import type { Diagnostic } from "../../base/diagnostic.js";
import { Source } from "../../base/source.js";
import { secondRun, unknownModelOfRun } from "../errors/runs.js";
import type { Spec } from "../syntax/ast.js";
import { parse } from "../syntax/parse.js";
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

export interface DeclaredRun {
  readonly name: string;
  /** Undefined for the first model. */
  readonly model: string | undefined;
}

/** Returns the runs in a text without compiling it. A text with syntax errors has none. */
export function declaredRuns(text: string): readonly DeclaredRun[] {
  const { spec } = /\brun\s/.test(text) ? parse(new Source("", text)) : {};
  return (spec?.runs ?? []).map(({ name, model }) => ({ name: name.text, model: model?.text }));
}
