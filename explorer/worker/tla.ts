import type { CodeAction, EditorDiagnostic } from "everystep";
import { causeOf } from "../../src/core/base/cause.js";
import { type Diagnostic, isError } from "../../src/core/base/diagnostic.js";
import { applyFix, codeActionOf, removesError } from "../../src/core/base/editor/fixes.js";
import { rangeOf } from "../../src/core/base/editor/positions.js";
import { proposeFixes } from "../../src/core/base/editor/propose-fixes.js";
import { Source } from "../../src/core/base/source.js";
import { locateDiagnostic } from "../../src/core/base/sources/locate.js";
import { loadTla } from "../../src/features/assembly/languages.js";
import { configOf, configsOf, mayPropose, PROPOSED, textOf, withText } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import { type Compilation, compileSpec } from "./compile.js";
import type { Diagnosed } from "./language-service.js";
import { MAX_FIXES } from "./spec-error.js";

/* TLA+ modules. A page with a `.steps` spec never loads this file. */

const OPEN_TOGETHER = "open both files together, or paste its text below the `====` of this module";

export async function compileModule(spec: SpecInput): Promise<Compilation> {
  const { compileTla } = await loadTla();
  const compiled = compileTla(spec.text, { ...inputOf(spec), data: spec.data, checksDeadlock: spec.checksDeadlock });
  const { model, source, renewed } = (spec.isRenewed && compiled.renewed?.compilation) || compiled;
  // A proposal follows once the module has no error, so errors of the configuration would only distract.
  const ofModule = compiled.diagnostics.filter(({ code }) => code !== "E0910" && code !== "E0911");
  const diagnostics = (mayPropose(spec) && ofModule.some(isError) ? ofModule : compiled.diagnostics).map((each) =>
    causeOf(each) === "missing module" ? { ...each, hint: `${OPEN_TOGETHER}; in a terminal, ${each.hint}` } : each,
  );
  const configs = configsOf(spec);
  const { combinations, assumption, isAssumptionFalse } = compiled;
  const several = { ...(combinations && { combinations }), excludedBy: isAssumptionFalse ? assumption : undefined };
  return { model, diagnostics, source, renewed, ...several, models: configs.length > 1 ? configs : [] };
}

/** Returns the data of a module without the variables that it does not read. */
export async function readData(spec: SpecInput): Promise<SpecInput["data"]> {
  const { readVariables } = await loadTla();
  return spec.data && { ...spec.data, environment: readVariables(spec.data, inputOf(spec)) };
}

function inputOf(spec: SpecInput) {
  const { file: name, text, constants, pluscal } = spec;
  return { name, text, config: fileOf(spec, configOf(spec)), constants, findModule: moduleFinder(spec), pluscal };
}

function fileOf(spec: SpecInput, name: string) {
  return { name, text: textOf(spec, name) };
}

function moduleFinder(spec: SpecInput) {
  return (name: string) => (Object.hasOwn(spec.files ?? {}, `${name}.tla`) ? fileOf(spec, `${name}.tla`) : undefined);
}

/** Returns a configuration for the module, if it differs from the present one. */
export async function newProposal(spec: SpecInput): Promise<string | undefined> {
  const { proposeConfig } = await loadTla();
  const lines = proposeConfig(spec.text, { name: spec.file, findModule: moduleFinder(spec), pluscal: spec.pluscal });
  const text = `${[PROPOSED, ...lines].join("\n")}\n`;
  return lines.length === 0 || text === textOf(spec, configOf(spec)) ? undefined : text;
}

/** Returns the diagnostics that are in one file of a model. */
export async function diagnoseTla({
  spec,
  file,
}: {
  readonly spec: SpecInput;
  readonly file: string;
}): Promise<Diagnosed> {
  const source = new Source(file, textOf(spec, file));
  const before = diagnosticsIn(await compileSpec(spec), file);
  const fixes: CodeAction[] = [];
  for (const diagnostic of before.slice(0, MAX_FIXES))
    for (const fix of proposeFixes(diagnostic, source)) {
      const after = diagnosticsIn(await compileModule(withText(spec, file, applyFix(source, fix))), file);
      if (!removesError(fix, diagnostic, { source, before, after })) continue;
      fixes.push(codeActionOf(fix, source, [editorDiagnostic(diagnostic, source)]));
      break;
    }
  return { diagnostics: before.map((each) => editorDiagnostic(each, source)), fixes };
}

function diagnosticsIn({ diagnostics, source: table }: Compilation, file: string): readonly Diagnostic[] {
  const located = diagnostics.map((each) => locateDiagnostic(each, table));
  return located.filter(({ span, source = table }) => span !== undefined && source.name === file);
}

function editorDiagnostic(diagnostic: Diagnostic, source: Source): EditorDiagnostic {
  const { code, message, hint, span = { start: 0, end: 0 } } = diagnostic;
  return {
    code,
    source: "everystep",
    message: hint === undefined ? message : `${message}\n${hint}`,
    range: rangeOf(source, span),
    severity: isError(diagnostic) ? 1 : 2,
  };
}
