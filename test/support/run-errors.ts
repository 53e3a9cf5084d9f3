import type { Diagnostic } from "../../src/core/base/diagnostic.js";
import { present } from "../../src/core/base/present.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { languageOf } from "../../src/speed/language.js";

/** Returns the mistakes in the runs of a model that show without a step. */
export function runErrors(model: Outline): readonly Diagnostic[] {
  const { runs } = languageOf(model);
  return (runs?.declared(model) ?? []).flatMap((run) => {
    const compiled = present(runs).compile(model, run);
    return "diagnostics" in compiled ? compiled.diagnostics : [];
  });
}
