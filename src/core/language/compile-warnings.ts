import { asMisreading, type Diagnostic } from "../base/diagnostic.js";
import { locateDiagnostic } from "../base/sources/locate.js";
import { evaluateConstants } from "../interpreter/semantics/abstract-program.js";
import { noClaims } from "./errors/claims.js";
import { findPartialModulo } from "./errors/warnings.js";
import type { TypedChoice } from "./lower/lower-to-ir.js";
import type { Model } from "./model.js";
import { findSwallowedLines } from "./syntax/recovery/swallowed-code.js";
import { isClaim } from "./syntax/visit.js";
import { findCommentedDivisors } from "./typing/commented-divisors.js";
import type { TypedSpec } from "./typing/typed-spec.js";

/** Returns the warnings about what the author may have meant. `model` gives the values of constants. */
export function warningsOfText({ typed, source }: TypedChoice, model: Model | undefined): readonly Diagnostic[] {
  return [
    ...findCommentedDivisors(typed, source, (end) => constantEndingAt(end, model)),
    ...[...typed.typeOf.keys()].flatMap(findPartialModulo),
    ...missingClaims(typed),
  ];
}

/** A line that is missing from a refined spec concerns only its refinement. */
export function findSwallowedInAbstracts({ claims }: Model): readonly Diagnostic[] {
  return claims.flatMap(({ name, refinement }) => {
    if (refinement === undefined) return [];
    const { source } = refinement.abstract;
    const reason = "a comment of the refined spec has swallowed a line";
    const located = findSwallowedLines(source).map((each) => ({ source, ...locateDiagnostic(each, source) }));
    return located.map((each) => asMisreading(each, reason, [name]));
  });
}

/** Returns the value of the constant whose expression ends at an offset. */
function constantEndingAt(end: number, model: Model | undefined): unknown {
  if (model === undefined) return undefined;
  const values = evaluateConstants(model);
  return "code" in values ? undefined : values[model.constants.findIndex(({ value }) => value.span.end === end)];
}

/** Warns about a spec without claims that has definitions that look like claims. */
function missingClaims({ resolved: { spec, imported }, signature }: TypedSpec): readonly Diagnostic[] {
  if (spec.declarations.some(isClaim)) return [];
  const candidates = [...signature].filter(
    ([symbol, { parameters, result }]) =>
      symbol.kind === "definition" &&
      !imported.has(symbol.declaration) &&
      parameters.length === 0 &&
      result.kind === "bool",
  );
  const names = candidates.map(([{ name }]) => name);
  return names.length === 0 ? [] : [noClaims(spec.name.span, spec.name.text, names)];
}
