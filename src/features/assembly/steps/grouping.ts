import type { Diagnostic } from "../../../core/base/diagnostic.js";
import type { CompiledGrouping } from "../../../core/contracts/language.js";
import { isStateInvariant } from "../../../core/contracts/outline.js";
import { evaluateConstants } from "../../../core/interpreter/semantics/abstract-program.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { compileQueries, type Queries } from "../../../core/language/compile-queries.js";
import type { Model } from "../../../core/language/model.js";
import { queryOf } from "../../../core/language/queries.js";
import type { Recipe } from "../../endless/stamps/rule.js";
import { separatedStampVariant } from "../../endless/stamps/separate-reads.js";
import { origins } from "../../endless/stamps/stamps.js";

/*
 * What the states of a graph are grouped by. A process is no value of the language, but here `P(1)` stands for its
 * label, and `P` for the labels of all its members. The label is computed as a tuple with one `at` for each.
 */

type Process = Model["processes"][number];

export function compileGrouping(
  given: Model,
  by: readonly string[],
  hasMarks = false,
): CompiledGrouping<Model> | { readonly diagnostics: readonly Diagnostic[] } {
  const origin = origins.get(given);
  const model = origin?.original ?? given;
  const invariants = model.claims.filter(isStateInvariant);
  const marks = [...[...invariants, ...model.constraints].map(({ name }) => name), terminationText(model)];
  const { model: compiled, expressions, diagnostics } = compileTexts(model, by, hasMarks ? marks : []);
  if (compiled === undefined) return { diagnostics };
  const copy = origin === undefined ? compiled : renumber(compiled, origin.recipe);
  return {
    model: copy,
    queries: expressions.slice(0, by.length).map((expr) => queryOf(expr, programOf(copy))),
    parts: expressions.map((expr) => ({ expr, names: [] })),
  };
}

/** A copy is compiled from the text, so that of a variant has to be renumbered again. */
function renumber(copy: Model, recipe: Recipe): Model {
  const invariants = copy.claims.flatMap(({ kind }, at) => (kind.endsWith("invariant") ? at : []));
  const variant = separatedStampVariant(copy, invariants, recipe);
  if (variant === undefined || !("model" in variant)) throw new Error("internal error: the copy has no stamps");
  return variant.model;
}

export function labelsIn(text: string, model: Model): readonly string[] | undefined {
  const process = processIn(text, model);
  return process && labelsOf(process);
}

function compileTexts(model: Model, by: readonly string[], others: readonly string[]): Queries {
  const queries = compileQueries(
    model,
    [...by.map((text) => expressionFor(text, model)), ...others],
    evaluateConstants,
  );
  if (queries.model !== undefined) return queries;
  // The tuple repeats an error in the argument of a process once for each label.
  const brief = by.map((text) => {
    const process = processIn(text, model);
    if (process === undefined) return text;
    return isFamily(text, process) ? "true" : `${text} at done`;
  });
  const again = compileQueries(model, brief, evaluateConstants);
  return again.model === undefined ? again : queries;
}

function expressionFor(text: string, model: Model): string {
  const process = processIn(text, model);
  if (process === undefined) return text;
  const tests = (member: string): string =>
    labelsOf(process)
      .map((label) => `${member} at ${label}`)
      .join(", ");
  if (process.set === undefined || !isFamily(text, process)) return `(${tests(text)})`;
  const each = `every_${process.name}`;
  return `[${each} in (${model.source.slice(process.set.span)}\n): (${tests(`${process.name}(${each})`)})]`;
}

function labelsOf({ labels }: Process): readonly string[] {
  return [...new Set([...labels.map(({ name }) => name), "done"])];
}

function isFamily(text: string, { name, set }: Process): boolean {
  return set !== undefined && text.trim() === name;
}

/** Returns the process if the whole text is `P` or `P(…)`. */
function processIn(text: string, { processes }: Model): Process | undefined {
  const [, name, inside = ""] = /^\s*([^\s()]+)\s*(?:\((.*)\))?\s*$/s.exec(text) ?? [];
  let depth = 0;
  // In `P(1).x + f(2)`, the last parenthesis does not close the first.
  for (const character of inside) {
    if (character === "(") depth += 1;
    else if (character === ")" && --depth < 0) return undefined;
  }
  return processes.find((process) => process.name === name);
}

/** Returns an expression that is true where a run may stop: `done when` is true, or all processes are at `done`. */
function terminationText({ processes, done, source }: Model): string {
  const condition = done === undefined ? [] : [`(${source.slice(done.span)}\n)`];
  const all = processes.map(({ name, set }) => {
    if (set === undefined) return `${name} at done`;
    return `(forall every_${name} in (${source.slice(set.span)}\n): ${name}(every_${name}) at done)`;
  });
  return [...condition, ...(all.length === 0 ? [] : [`(${all.join(" and ")})`])].join(" or ") || "false";
}
