import { compile, createStepper, type Diagnostic, type Compilation as StepsCompilation } from "everystep";
import type { DeclaredComparison } from "../../src/core/base/claims.js";
import type { Renewed } from "../../src/core/base/pluscal.js";
import type { Source } from "../../src/core/base/source.js";
import { locateDiagnostic } from "../../src/core/base/sources/locate.js";
import type { Combination } from "../../src/core/contracts/language/combinations.js";
import { languageOfFile } from "../../src/core/contracts/language.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { declaredRuns } from "../../src/core/language/syntax/declared-runs.js";
import { isSameDatum } from "../../src/core/report/plain-data.js";
import { formatDatum, useLanguage } from "../../src/core/report/values.js";
import type { Stepper } from "../../src/tools/stepping/stepper.js";
import { isTla, mayPropose, withProposal } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import { describeDiagnostic, placeIn, type SpecError } from "./spec-error.js";
import { otherTexts, readerFor } from "./spec-files.js";

export type Compilation = Omit<StepsCompilation, "model"> & {
  readonly model: Outline | undefined;
  readonly renewed?: Renewed<Compilation> | undefined;
};

/** Compilations of the latest specs: most calls are about the same one. */
const cache = new Map<string, { readonly compilation: Compilation; stepper?: Stepper }>();
const CACHE_SIZE = 4;

async function entryOf(spec: SpecInput): Promise<{ readonly compilation: Compilation; stepper?: Stepper }> {
  const key = JSON.stringify([
    spec.file,
    spec.text,
    spec.model,
    spec.constants,
    spec.files,
    spec.sameFiles,
    spec.pluscal,
    spec.checksDeadlock,
    spec.data,
    spec.isRenewed === true,
    spec.shownValues,
  ]);
  const entry = cache.get(key) ?? { compilation: await compileAnew(spec) };
  useLanguage(languageOfFile(spec.file));
  cache.set(key, entry);
  if (cache.size > CACHE_SIZE) for (const oldest of [...cache.keys()].slice(0, 1)) cache.delete(oldest);
  return entry;
}

/** After an edit, the model may lack the values that were shown. */
async function compileAnew(spec: SpecInput): Promise<Compilation> {
  const first = await compileValues(spec);
  const { combinations } = first;
  const values = combinations?.find((each) => isSameDatum(each, spec.shownValues));
  if (combinations === undefined || values === undefined) return first;
  const shown = await compileValues(spec, values);
  return shown.model === undefined ? first : { ...shown, combinations };
}

/** Compiles one combination of a model with several values. Without one, that is its default. */
export async function compileValues(given: SpecInput, values?: Combination): Promise<Compilation> {
  const spec = { ...given, constants: { ...given.constants, ...values } };
  if (isTla(spec)) return (await import("./tla.js")).compileModule(spec);
  const { file: name, model, constants, checksDeadlock } = spec;
  return compile(spec.text, { name, model, constants, checksDeadlock, read: await readerFor(spec) });
}

export async function compileSpec(spec: SpecInput): Promise<Compilation> {
  return (await entryOf(spec)).compilation;
}

/** @throws Error if the spec has errors */
export async function modelOf(spec: SpecInput): Promise<Outline> {
  const { model } = await compileSpec(spec);
  if (model === undefined) throw new Error("The spec has errors.");
  return model;
}

/** @throws Error if the spec has errors */
export async function stepperOf(spec: SpecInput): Promise<Stepper> {
  const model = await modelOf(spec);
  const entry = await entryOf(spec);
  entry.stepper ??= createStepper(model);
  return entry.stepper;
}

/** Returns the message of a diagnostic with its hint. */
export function diagnosticText({ message, hint }: Pick<Diagnostic, "message" | "hint">): string {
  return hint === undefined ? message : `${message}: ${hint}`;
}

/** Returns an error with its line, and with its file if that is not the spec's own. */
export function specError(diagnostic: Diagnostic, table: Source, spec: SpecInput): SpecError {
  return describeDiagnostic(locateDiagnostic(diagnostic, table), (span, source = table) => {
    const isTyped = source === table ? (span?.start ?? 0) > spec.text.length : source.name === "--const";
    return placeIn(source, isTyped ? undefined : span, source === table);
  });
}

/** Returns the diagnostics of a spec that does not compile, and none for any other. */
export async function listErrors(spec: SpecInput): Promise<readonly SpecError[]> {
  // The next check would use a new proposal.
  const proposal = mayPropose(spec) ? await (await import("./tla.js")).newProposal(spec) : undefined;
  const { model, diagnostics, source } = await compileSpec(proposal ? withProposal(spec, proposal) : spec);
  return model === undefined ? diagnostics.map((each) => specError(each, source, spec)) : [];
}

/** True if an error is in the value of a constant that was typed in. */
function isInConstant(diagnostic: Diagnostic, table: Source, spec: SpecInput): boolean {
  const { span, source } = locateDiagnostic(diagnostic, table);
  return source === undefined ? span !== undefined && span.start > spec.text.length : source.name === "--const";
}

/** The models and constants that the user can set. */
export interface Settings {
  readonly models: readonly string[];
  /** Empty if the spec has errors. */
  readonly constants: readonly { readonly name: string; readonly value: string }[];
  /** Errors in the constants that were typed in. */
  readonly errors: readonly string[];
  /** Present if the model has `N in …`. The page shows the states of one of them. */
  readonly combinations?: Compilation["combinations"] | undefined;
  /** The names of the runs of the model. */
  readonly runs?: readonly string[];
  readonly comparison?: DeclaredComparison | undefined;
}

/** Returns the model that a run belongs to. If there is no such run, that of the spec stays. */
export async function modelOfRun({ spec, name }: { readonly spec: SpecInput; readonly name: string }) {
  const texts = [spec.text, ...Object.values(await otherTexts(spec))];
  const runs = texts.flatMap(declaredRuns);
  return (runs.find((run) => run.name === name) ?? spec).model;
}

export async function readSettings(spec: SpecInput): Promise<Settings> {
  // A value that is typed in replaces the set of the model.
  const { combinations } = await compileSpec({ ...spec, constants: {} });
  const { models, model, diagnostics, source } = await compileSpec(spec);
  if (model !== undefined) {
    const { about, runs } = await stepperOf(spec);
    return {
      models,
      combinations,
      runs: runs.map(({ name }) => name),
      constants: about.constants.map(({ name, value }) => ({ name, value: formatDatum(value) })),
      errors: [],
      comparison: model.chosen?.comparison,
    };
  }
  const typed = diagnostics.filter((each) => isInConstant(each, source, spec));
  return { models, combinations, constants: [], errors: typed.map(({ message }) => message) };
}
