import { rangeOf } from "../../src/base/editor/positions.js";
import { locateDiagnostic } from "../../src/base/sources/locate.js";
import { loadTla } from "../../src/languages.js";
import { configOf, configsOf, textOf } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import { type Compilation, compileSpec } from "./compile.js";
import type { Diagnosed } from "./language-service.js";

/* TLA+ modules. A page with a `.steps` spec never loads this file. */

export async function compileModule(spec: SpecInput): Promise<Compilation> {
  const { compileTla } = await loadTla();
  const { file: name, text, constants, files = {} } = spec;
  const fileOf = (name: string) => ({ name, text: textOf(spec, name) });
  const findModule = (module: string) => (Object.hasOwn(files, `${module}.tla`) ? fileOf(`${module}.tla`) : undefined);
  const compiled = compileTla(text, {
    name,
    config: fileOf(configOf(spec)),
    constants,
    findModule,
    pluscal: spec.pluscal,
    data: spec.data,
  });
  const { model, source, renewed } = (spec.isRenewed && compiled.renewed?.compilation) || compiled;
  const { diagnostics } = compiled;
  const configs = configsOf(spec);
  return { model, diagnostics, source, renewed, models: configs.length > 1 ? configs : [] };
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
