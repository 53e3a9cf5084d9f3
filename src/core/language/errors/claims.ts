import { INVALID_BOUNDS, KINDS_OF_BOUNDS } from "../../base/bounds.js";
import { type Diagnostic, error, joinCode, suggestionHint, warning, withAdvice } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { type AnySymbol, declarationNote, describeKind, firstNote } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { claimUse } from "./suggested-uses.js";

/* E06xx: claims, models, refinement. */

export const ENABLED_OUTSIDE = "E0608";

/** A name in a model that is not of this kind. `known`: the names that are. */
export function unknownInModel(
  kind: "claim" | "constraint",
  name: ast.Name,
  symbol: AnySymbol | undefined,
  known: readonly string[],
): Diagnostic {
  const { text, span } = name;
  const message = symbol ? `\`${text}\` is ${describeKind(symbol)}, not a ${kind}` : `there is no ${kind} \`${text}\``;
  const hint = suggestionHint(text, known);
  if (kind === "constraint") return error("E0602", span, message, { hint });
  if (text === "deadlock" && !symbol)
    return error("E0601", span, message, { hint: "a model expects a deadlock with the word alone, without `fails`" });
  return error("E0601", span, message, {
    notes: declarationNote(symbol),
    hint: symbol?.kind === "definition" ? `declare \`${claimUse(symbol)}\`, and write \`Name\` here` : hint,
  });
}

export function unknownConstant(
  name: ast.Name,
  symbol: AnySymbol | undefined,
  constants: readonly string[],
): Diagnostic {
  const what =
    symbol === undefined
      ? `there is no constant \`${name.text}\``
      : `\`${name.text}\` is ${describeKind(symbol)}, and a model can only set constants`;
  const known = constants.length === 0 ? "the spec has no constants" : `the spec has ${joinCode(constants)}`;
  return error("E0603", name.span, what, { hint: suggestionHint(name.text, constants) ?? known });
}

/** A claim expected both to hold and to fail, or listed twice, or a constant that is set twice. */
export function listedTwice(name: ast.Name, first: Span): Diagnostic {
  return error("E0605", name.span, `\`${name.text}\` appears twice in this model`, { notes: firstNote(first) });
}

/** `where`: "an `invariant`". */
export function primeOutside(span: Span, where: string, via: AnySymbol | undefined): Diagnostic {
  return error(
    "E0606",
    span,
    `${where} is about one state: \`x'\`, a value after a step, is only allowed in ` +
      "`step invariant`, `property` and `fairness … when`",
    {
      notes: declarationNote(via),
      hint: insteadOfPrime(where),
    },
  );
}

function insteadOfPrime(where: string): string | undefined {
  if (where.includes("`progress`")) return "leave the `'` out: `prove` compares the values before and after each step";
  return where.includes("step of") ? "inside a step, read an assigned variable by its name: `x`" : undefined;
}

export function temporalOutside(span: Span, operator: string, where: string, via: AnySymbol | undefined): Diagnostic {
  const message = `${where} cannot use temporal operators: \`${operator}\` is only allowed in \`property\``;
  const declare = "declare a `property` with `always (…)` around the condition, or it applies only to the first state";
  const hint =
    operator === "always"
      ? `if it applies to the whole condition, leave \`always\` out; otherwise ${declare}`
      : declare;
  return error("E0607", span, message, {
    notes: declarationNote(via),
    hint: where === "an `invariant`" && operator !== "~>" ? hint : undefined,
  });
}

/** A temporal operator inside a value: `{x in S: eventually p}`, `f(always p)`. */
export function temporalInside(span: Span, operator: string, via: AnySymbol | undefined): Diagnostic {
  return error("E0618", span, `\`${operator}\` is a temporal operator and cannot be part of a value`, {
    notes: declarationNote(via),
    hint:
      "temporal formulas can be combined with `not`, `and`, `or`, `=>`, `<=>`, `forall`, `exists`, `if`, `let`, " +
      "`match` and definitions",
  });
}

export function enabledOutside(span: Span, where: string, via: AnySymbol | undefined): Diagnostic {
  return error(ENABLED_OUTSIDE, span, `${where} cannot use \`enabled\`: only claims, \`done when\` and \`show\` can`, {
    notes: declarationNote(via),
    hint: "write the condition itself, in a `when` or a `def`",
  });
}

export function primedTwice(span: Span, what: string, via: AnySymbol | undefined): Diagnostic {
  return error("E0609", span, `${what} cannot be inside \`'\`, which already means the state after one step`, {
    notes: declarationNote(via),
  });
}

export function unreadableAbstract(span: Span, file: string, reason: string): Diagnostic {
  return error("E0610", span, `\`${file}\` cannot be read: ${reason}`);
}

export function invalidAbstractSpec(span: Span, file: string, count: number): Diagnostic {
  return error("E0611", span, `\`${file}\` has ${count === 1 ? "an error" : `${count} errors`}`, {
    hint: `run \`everystep check\` on it first`,
  });
}

/** `file` declares the name. */
export function noCounterpart(
  span: Span,
  what: "type" | "constant",
  name: string,
  abstract: string,
  file: string,
): Diagnostic {
  const declare = name.includes(".") ? "" : "declare it here too, or ";
  return error("E0612", span, `\`${abstract}\` has the ${what} \`${name}\`, but this spec does not`, {
    hint: `a refinement needs the same ${what} in both specs: ${declare}add \`import "${file}"\``,
  });
}

export function differentCounterpart(span: Span, what: string, there: string, here: string): Diagnostic {
  return error("E0617", span, `\`${what}\` is ${there} in the abstract spec, but ${here} here`, {
    hint: "add a mapping for it to `with { … }`",
  });
}

/** `there` and `here`: the declarations of the type in the two specs. */
export function differentType(span: Span, name: string, there: string, here: string): Diagnostic {
  return error("E0617", span, `the type \`${name}\` is \`${there}\` in the abstract spec, but \`${here}\` here`, {
    hint: "types with the same name must be equal in both specs: rename one of them",
  });
}

export function constantOutsideType(span: Span, name: string, abstract: string): Diagnostic {
  return warning("W0111", span, `the constant \`${name}\` is outside the type that \`${abstract}\` declares for it`, {
    hint: "the abstract spec cannot be checked with this value: change the value, or its type there",
  });
}

/** The left side of a mapping that does not exist in the abstract spec. `what`: "a variable", "a process". */
export function unknownMapped(name: ast.Name, what: string, abstract: string, known: readonly string[]): Diagnostic {
  const hint = suggestionHint(name.text, known);
  return error("E0613", name.span, `\`${abstract}\` has no ${what} \`${name.text}\``, { hint });
}

export function mappedTwice(span: Span, what: string, first: Span): Diagnostic {
  return error("E0614", span, `${what} is mapped twice`, { notes: firstNote(first) });
}

/**
 * Variables of the abstract spec without a mapping and without a variable of the same name here.
 *
 * @param defined those with the name of a definition or a constant here
 */
export function unmapped(
  span: Span,
  abstract: string,
  missing: readonly string[],
  defined: readonly string[],
): Diagnostic {
  const names = joinCode(missing);
  const [same] = defined;
  const hint =
    same === undefined
      ? `map ${missing.length === 1 ? "it" : "them"}: \`with { ${missing[0] ?? "x"} = … }\``
      : "only variables and channels map to their namesakes by themselves; " +
        `to use the \`${same}\` of this spec, write \`with { ${same} = ${same} }\``;
  return error("E0615", span, `there is no mapping for ${names} of \`${abstract}\``, { hint });
}

export function notALabelMapping(span: Span, abstract: string): Diagnostic {
  return error(
    "E0616",
    span,
    `\`at\` of a process of \`${abstract}\` needs one of its labels, or an \`if\` or \`match\` that results in labels`,
  );
}

/* E065x: the requirements of a whole spec: a model, a claim, constants that satisfy its assumptions. */

export function unknownModel(name: string, models: readonly string[]): Diagnostic {
  const known = models.length === 0 ? "this spec has no models" : `its models are ${joinCode(models)}`;
  const hint = suggestionHint(name, models);
  const message = `there is no model \`${name}\`: ${known}`;
  return withAdvice({ code: "E0650", severity: "error", message, notes: [] }, { hint });
}

/** `others`: the other models of the spec. */
export function unknownBase({ text, span }: ast.Name, others: readonly string[]): Diagnostic {
  const list = others.length === 0 ? "declare it, or leave out `like`" : `the other models are ${joinCode(others)}`;
  return error("E0650", span, `there is no model \`${text}\``, { hint: suggestionHint(text, others) ?? list });
}

/** `cycle`: each model is like the next, and the last is like the first. */
export function modelCycle(base: ast.Name, cycle: readonly string[]): Diagnostic {
  const chain = [...cycle, cycle[0]].join(" like ");
  return error("E0654", base.span, `the model \`${cycle[0]}\` builds on itself: \`${chain}\``, {
    hint: `leave out \`like ${base.text}\`, and write the lines that the models share into \`${cycle[0]}\``,
  });
}

export function invalidBounds(span: Span, reason: string): Diagnostic {
  return error(INVALID_BOUNDS, span, reason, { hint: KINDS_OF_BOUNDS });
}

export function noClaims(span: Span, spec: string, candidates: readonly string[]): Diagnostic {
  return warning("E0651", span, `\`${spec}\` has no claims, so only assertions, errors and deadlock are checked`, {
    hint: `these definitions look like claims: ${joinCode(candidates)}; write \`invariant Name: ${candidates[0]}\``,
  });
}
