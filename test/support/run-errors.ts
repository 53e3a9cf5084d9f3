import type { Diagnostic } from "../../src/base/diagnostic.js";
import { present } from "../../src/base/present.js";
import { languageOf } from "../../src/engine/abi/language.js";
import type { Outline } from "../../src/engine/outline.js";

/** Returns the mistakes in the runs of a model that show without a step. */
export function runErrors(model: Outline): readonly Diagnostic[] {
  const { runs } = languageOf(model);
  return (runs?.declared(model) ?? []).flatMap((run) => {
    const compiled = present(runs).compile(model, run);
    return "diagnostics" in compiled ? compiled.diagnostics : [];
  });
}
