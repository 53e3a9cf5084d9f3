/*
 * If a PlusCal algorithm and its translation differ, and nothing says which is meant, a model is compiled twice: with
 * the translation in the file, and with a new one. check/decide/decide.ts joins the verdicts.
 */
import { type Diagnostic, warning } from "../core/base/diagnostic.js";
import type { Renewed } from "../core/base/pluscal.js";
import { present } from "../core/base/present.js";
import { isInside } from "../core/base/source.js";
import { locateDiagnostic } from "../core/base/sources/locate.js";
import type { TlaCompilation } from "./compile.js";
import { describeMissing } from "./modules/constants.js";
import { codes } from "./modules/problems.js";
import { DEFAULT_VALUE } from "./pluscal/comparison.js";
import type { Doubt, Evidence } from "./pluscal/doubt.js";

const CHANGED = "the algorithm has changed since it was translated; `--pluscal file` checks the old translation";
const DIFFERS = "a translation of PlusCal differs from its algorithm; `--pluscal algorithm` uses a new one";

/** Adds `renewed`. Refuses the model if an algorithm has errors, and has changed since its translation. */
export function withRenewed(
  asWritten: TlaCompilation,
  doubts: ReadonlyMap<string, Doubt>,
  isStored: boolean,
  compile: (renewed: readonly string[]) => TlaCompilation,
): TlaCompilation {
  const { source } = asWritten;
  const located = (each: Diagnostic): Diagnostic => locateDiagnostic(each, source);
  const errors = [...doubts.values()].flatMap((doubt) => doubt.errors);
  if (errors.length > 0 && !isStored)
    return { model: undefined, models: [], source, diagnostics: withNote(errors, CHANGED).map(located) };
  if (asWritten.model === undefined) return { ...asWritten, diagnostics: withNote(asWritten.diagnostics, DIFFERS) };
  const differing = [...doubts].filter(([, doubt]) => doubt.errors.length === 0);
  const renewedOf = (compilation: TlaCompilation, files: readonly string[]): Renewed<TlaCompilation> => {
    const [first = [], ...others] = files.map((file) => doubts.get(file)?.evidence?.excusedFaults ?? []);
    return { compilation, files, excusedFaults: first.filter((kind) => others.every((each) => each.includes(kind))) };
  };
  if (differing.length > 1) {
    const files = differing.map(([file]) => file);
    const compilation = compile(files);
    if (compilation.model !== undefined) return { ...asWritten, renewed: renewedOf(compilation, files) };
  }
  let result = asWritten;
  for (const [file, doubt] of differing) {
    const files = [...(result.renewed?.files ?? []), file];
    const compilation = compile(files);
    const { model, diagnostics } = compilation;
    if (model !== undefined) result = { ...result, renewed: renewedOf(compilation, files) };
    else if (!isStored && hasChanged(file, present(doubt.evidence), compilation))
      return { ...compilation, diagnostics: withNote(diagnostics, CHANGED) };
    else result = { ...result, diagnostics: [...result.diagnostics, located(uncheckedAlgorithm(doubt, diagnostics))] };
  }
  return result;
}

/** True unless edits of the old translation explain the errors of a compilation with a new one. */
function hasChanged(file: string, evidence: Evidence, { diagnostics, source: root }: TlaCompilation): boolean {
  const aboutNames: readonly string[] = [codes.unknown, codes.arity, codes.instance, codes.constant, codes.config];
  const isExplained = ({ code, message, span, source = root }: Diagnostic): boolean => {
    if (message === describeMissing(DEFAULT_VALUE) && evidence.hasOwnDefaults) return true;
    if (span === undefined || !aboutNames.includes(code)) return code === codes.twice;
    return evidence.mayHaveAdded(source.slice(span), source.name === file && isInside(span, evidence.span));
  };
  return evidence.hasChanged ?? !diagnostics.every(isExplained);
}

function uncheckedAlgorithm({ keyword }: Doubt, [first]: readonly Diagnostic[]): Diagnostic {
  return warning("W0201", keyword, "this algorithm is not checked: the model needs the translation in the file", {
    notes: [{ message: `with a new translation: ${first?.message}` }],
    hint: "`--pluscal algorithm` shows the errors, and `--pluscal file` chooses the translation",
  });
}

function withNote(errors: readonly Diagnostic[], message: string): Diagnostic[] {
  return errors.map((each, at) => (at === 0 ? { ...each, notes: [...each.notes, { message }] } : each));
}
