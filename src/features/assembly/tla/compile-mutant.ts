import type { Diagnostic } from "../../../core/base/diagnostic.js";
import { applyMutant, type Mutant } from "../../../core/base/mutant.js";
import type { TlaCompilation } from "../../../tla/compile.js";
import type { DataHost } from "../../../tla/core.js";
import type { TextFile } from "../../../tla/modules/index.js";
import type { TlaOriginal } from "../../../tla/mutate/mutants.js";
import { findMarkers, withTranslation } from "../../../tla/pluscal/markers.js";
import { translate } from "../../../tla/pluscal/translate.js";
import { compileTla } from "./language.js";

/** Compiles a mutant, or else the original. Each algorithm gets a new translation. */
export function compileMutant(
  { input, algorithms }: TlaOriginal,
  mutant: Mutant | undefined,
  options: { readonly host?: DataHost | undefined; readonly checksDeadlock?: boolean | undefined },
): Pick<TlaCompilation, "model" | "diagnostics"> {
  const failures: Diagnostic[] = [];
  const textOf = ({ name, text: written }: TextFile): string => {
    const text = mutant?.file === name ? applyMutant(written, mutant) : written;
    const markers = algorithms.has(name) ? findMarkers(text) : undefined;
    if (markers?.body === undefined) return text;
    const { translation, diagnostics } = translate(text, 0, algorithms.get(name));
    if (translation !== undefined) return withTranslation(text, markers.begin, markers.body, translation, undefined);
    failures.push(...diagnostics);
    return text;
  };
  const text = textOf(input);
  const modules = new Map(input.modules.map((file) => [file.module, { name: file.name, text: textOf(file) }]));
  if (failures.length > 0) return { model: undefined, diagnostics: failures };
  return compileTla(text, { ...input, ...options, pluscal: "file", findModule: (module) => modules.get(module) });
}
