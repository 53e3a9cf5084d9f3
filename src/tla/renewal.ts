/*
 * If a PlusCal algorithm and its translation differ, and nothing says which is meant, a model is compiled twice: with
 * the translation in the file, and with a new one. check/both-versions.ts joins the verdicts.
 */
import { type Diagnostic, warning } from "../base/diagnostic.js";
import type { Renewed } from "../base/pluscal.js";
import { locateDiagnostic } from "../base/sources/locate.js";
import type { TlaCompilation } from "./compile.js";
import { codes } from "./modules/problems.js";
import type { Doubt } from "./pluscal/doubt.js";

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
    const changes = files.map((file) => doubts.get(file)?.hasChanged);
    return { compilation, files, hasChanged: changes.includes(true) || (changes.includes(undefined) && undefined) };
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
    else if (!isStored && (doubt.hasChanged ?? !diagnostics.every(isAboutNames)))
      return { ...compilation, diagnostics: withNote(diagnostics, CHANGED) };
    else result = { ...result, diagnostics: [...result.diagnostics, located(uncheckedAlgorithm(doubt, diagnostics))] };
  }
  return result;
}

/** True for an error that a definition or declaration in an edited translation can prevent. */
function isAboutNames({ code }: Diagnostic): boolean {
  const { unknown, twice, arity, instance, constant, config } = codes;
  return [unknown, twice, arity, instance, constant, config].some((each) => each === code);
}

function uncheckedAlgorithm({ keyword }: Doubt, [first]: readonly Diagnostic[]): Diagnostic {
  return warning("W0201", keyword, "this algorithm is not checked: the model needs the translation in the file", {
    notes: [{ message: `with a new translation: ${first?.message}` }],
    hint: "move the edits out of the translation, or choose it with `--pluscal file`",
  });
}

function withNote(errors: readonly Diagnostic[], message: string): Diagnostic[] {
  return errors.map((each, at) => (at === 0 ? { ...each, notes: [...each.notes, { message }] } : each));
}
