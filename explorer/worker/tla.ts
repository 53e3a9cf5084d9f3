import { isError } from "../../src/base/diagnostic.js";
import { rangeOf } from "../../src/base/editor/positions.js";
import { locateDiagnostic } from "../../src/base/sources/locate.js";
import { loadTla } from "../../src/languages.js";
import { configOf, configsOf, mayPropose, PROPOSED, textOf } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import { type Compilation, compileSpec } from "./compile.js";
import type { Diagnosed } from "./language-service.js";

/* TLA+ modules. A page with a `.steps` spec never loads this file. */

const OPEN_TOGETHER = "open both files together, or paste its text below the `====` of this module";

export async function compileModule(spec: SpecInput): Promise<Compilation> {
  const { compileTla } = await loadTla();
  const compiled = compileTla(spec.text, { ...inputOf(spec), data: spec.data });
  const { model, source, renewed } = (spec.isRenewed && compiled.renewed?.compilation) || compiled;
  // A proposal follows once the module has no error, so errors of the configuration would only distract.
  const ofModule = compiled.diagnostics.filter(({ code }) => code !== "E0910" && code !== "E0911");
  const diagnostics = (mayPropose(spec) && ofModule.some(isError) ? ofModule : compiled.diagnostics).map((each) =>
    each.hint?.includes("--library") ? { ...each, hint: `${OPEN_TOGETHER}; in a terminal, ${each.hint}` } : each,
  );
  const configs = configsOf(spec);
  return { model, diagnostics, source, renewed, models: configs.length > 1 ? configs : [] };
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
  const { diagnostics, source: table } = await compileSpec(spec);
  const inFile = diagnostics.flatMap((diagnostic): Diagnosed["diagnostics"] => {
    const { code, severity, message, hint, span, source = table } = locateDiagnostic(diagnostic, table);
    if (span === undefined || source.name !== file) return [];
    const shown = { code, source: "everystep", message: hint === undefined ? message : `${message}\n${hint}` } as const;
    return [{ ...shown, range: rangeOf(source, span), severity: severity === "error" ? 1 : 2 }];
  });
  return { diagnostics: inFile, fixes: [] };
}
