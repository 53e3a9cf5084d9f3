import { evaluateConstants } from "../interpreter/semantics/abstract-program.js";
import { compileQueries, type Queries } from "../model/compile-queries.js";
import type { Model } from "../model/ir.js";
import { formatOneLine } from "../report/explain-violation.js";
import { groupBy, hasForm } from "../report/plain-data.js";
import { sanitize } from "../report/printable-text.js";
import { formatDatum } from "../report/values.js";
import type { Datum } from "../values/datum.js";

/*
 * What the states of a graph are grouped by. A process is no value of the language, but here `P(1)` stands for its
 * label, and `P` for the labels of all its members. The label is computed as a tuple with one `at` for each.
 */

type Process = Model["processes"][number];

/** Compiles the texts of `by`, and after them `others`, which are expressions. */
export function compileGrouping(model: Model, by: readonly string[], others: readonly string[] = []): Queries {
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

/** Returns the line of a node for one text of `by`: `turn = 1`, `x > 0: true`, `P(1) at cs`. */
export function formatGroup(text: string, value: Datum | { readonly error: string }, model: Model): string {
  const name = formatOneLine(text);
  const separator = /^[\p{L}\p{N}_.[\](),]+$/u.test(name) ? " = " : ": ";
  if (value !== null && typeof value === "object" && "error" in value)
    return `${name}${separator}? (${sanitize(value.error)})`;
  const process = processIn(text, model);
  if (process === undefined) return name + separator + formatDatum(value);
  const labelOf = (flags: Datum): string =>
    labelsOf(process)[hasForm(flags, "tuple") ? flags.tuple.indexOf(true) : -1] ?? "?";
  if (!hasForm(value, "function")) return `${name} at ${labelOf(value)}`;
  return [...groupBy(value.function, ([, flags]) => labelOf(flags))]
    .map(([label, members]) => `${members.map(([key]) => `${name}(${formatDatum(key)})`).join(", ")} at ${label}`)
    .join("; ");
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
