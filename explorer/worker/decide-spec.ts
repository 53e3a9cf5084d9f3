import { CHECKS } from "../../src/check/decide/checks.js";
import { decide } from "../../src/check/decide/decide.js";
import type { InternalOptions } from "../../src/check/options.js";
import { CallError } from "../../src/core/base/call-error.js";
import { present } from "../../src/core/base/present.js";
import { type Combination, formatCombination } from "../../src/core/contracts/language/combinations.js";
import { isSameDatum } from "../../src/core/report/plain-data.js";
import { check } from "../../src/features/assembly/check.js";
import type { SpecInput } from "../types.js";
import { type Compilation, compileSpec, compileValues, diagnosticText, specError, stepperOf } from "./compile.js";
import type { SpecError } from "./spec-error.js";

/* Checks all values and both versions of a spec, and says which of them the page has to show. */

export type ShownModel = Pick<SpecInput, "isRenewed" | "shownValues">;

class WrongValues extends Error {
  constructor(readonly errors: readonly SpecError[]) {
    super();
  }
}

/**
 * `compiled` is the translation with the values that the result is about, and has the warnings. `other` is present if
 * the traces are not those of the model that the page shows.
 */
export async function decideSpec(spec: SpecInput, first: Compilation, options: InternalOptions) {
  const translations = new WeakMap<Compilation, Compilation>();
  const keep = (compiled: Compilation): Compilation => {
    for (const each of [compiled, compiled.renewed?.compilation ?? compiled]) translations.set(each, compiled);
    return compiled;
  };
  const compile = async (values: Combination): Promise<Compilation> => {
    const compiled = await compileValues({ ...spec, isRenewed: false }, values);
    if (compiled.model !== undefined || compiled.excludedBy !== undefined) return keep(compiled);
    const errors = errorsIn(compiled, spec);
    const prefix = `with ${formatCombination(values)}: `;
    throw new WrongValues(errors.map((each) => ({ ...each, message: prefix + each.message })));
  };
  try {
    const { result, compilation } = await decide(keep(first), CHECKS, {
      seconds: options.seconds,
      signal: options.signal,
      mayContinue: options.continue,
      compile,
      run: (model, { seconds }) => check(model, { ...options, seconds }),
    });
    const compiled = present(translations.get(compilation));
    const shownValues = result.combinations?.find(({ isShown }) => isShown)?.constants;
    const shown: ShownModel = { isRenewed: compilation !== compiled, shownValues };
    const hasOtherValues = shownValues && !isSameDatum(result.constants, (await stepperOf(spec)).about.constants);
    const isOther = hasOtherValues || shown.isRenewed !== Boolean(spec.isRenewed);
    return { errors: undefined, result, compilation, compiled, other: isOther ? shown : undefined };
  } catch (error) {
    if (error instanceof WrongValues) return { errors: error.errors };
    if (error instanceof CallError && error.diagnostic.code === "E0769")
      return { errors: [{ message: diagnosticText(error.diagnostic), line: undefined }] };
    // The check has refused a line of the spec.
    if (error instanceof CallError && error.diagnostic.span !== undefined)
      return { errors: [specError({ ...error.diagnostic, source: first.source }, first.source, spec)] };
    throw error;
  }
}

export function errorsIn({ diagnostics, source }: Compilation, spec: SpecInput): readonly SpecError[] {
  return diagnostics.map((each) => specError(each, source, spec));
}

/** Returns a sentence for the headline if typed values replace sets of the model. */
export async function describeChosenValues(spec: SpecInput): Promise<readonly string[]> {
  const typed = Object.entries(spec.constants);
  const [first = {}] = (typed.length > 0 && (await compileSpec({ ...spec, constants: {} })).combinations) || [];
  const chosen = typed.filter(([name]) => Object.hasOwn(first, name));
  return chosen.length === 0 ? [] : [`Only ${formatCombination(Object.fromEntries(chosen))} was checked.`];
}
