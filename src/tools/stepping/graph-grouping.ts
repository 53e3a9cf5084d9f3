import { formatOneLine } from "../../check/report/explain-violation.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Query } from "../../core/contracts/engine.js";
import type { Outline } from "../../core/contracts/outline.js";
import { groupBy, hasForm } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatStateLines } from "../../core/report/state.js";
import { formatDatum, inLanguage } from "../../core/report/values.js";
import { languageOf } from "../../speed/language.js";
import { storedEngineOf } from "./engine-of.js";

/** The expressions by which the states of a graph are grouped. They are about the states of `storedEngineOf(model)`. */
export interface Grouping {
  readonly model: Outline;
  readonly by: readonly string[];
  readonly queries: readonly Query<unknown>[];
}

export function groupingOf(
  model: Outline,
  by: readonly string[],
): Grouping | { readonly diagnostics: readonly Diagnostic[] } {
  const { grouping } = languageOf(model);
  if (grouping !== undefined) return { ...grouping.compile(model, by), by };
  const compiled = by.map((text) => storedEngineOf(model).query(text, "value"));
  const diagnostics = compiled.flatMap((each) => ("diagnostics" in each ? each.diagnostics : []));
  return diagnostics.length > 0
    ? { diagnostics }
    : { model, by, queries: compiled.filter((each) => "valueIn" in each) };
}

/** Returns the label of the node of a state. */
export function nodeLabel(grouping: Grouping, state: unknown): readonly string[] {
  return inLanguage(languageOf(grouping.model).name, () => formatNode(grouping, state));
}

function formatNode({ model, by, queries }: Grouping, state: unknown): readonly string[] {
  if (by.length === 0) {
    const engine = storedEngineOf(model);
    const values = engine.agesOf?.(state) ?? engine.values(state);
    const trace = { variables: engine.variables, states: [{ step: undefined, values, shows: [] }] };
    return formatStateLines(trace, values).map(({ text }) => text);
  }
  return queries.map((query, at) => {
    const result = query.valueIn(state);
    return formatGroup(by[at] ?? "", "value" in result ? result.value : { error: result.fault.message }, model);
  });
}

/** Returns the line of a node for one text of `by`: `turn = 1`, `x > 0: true`, `P(1) at cs`. */
function formatGroup(text: string, value: Datum | { readonly error: string }, model: Outline): string {
  const name = formatOneLine(text);
  const separator = /^[\p{L}\p{N}_.[\](),]+$/u.test(name) ? " = " : ": ";
  if (value !== null && typeof value === "object" && "error" in value)
    return `${name}${separator}? (${sanitize(value.error)})`;
  const labels = languageOf(model).grouping?.labelsIn(text, model);
  if (labels === undefined) return name + separator + formatDatum(value);
  const labelOf = (flags: Datum): string => labels[hasForm(flags, "tuple") ? flags.tuple.indexOf(true) : -1] ?? "?";
  if (!hasForm(value, "function")) return `${name} at ${labelOf(value)}`;
  return [...groupBy(value.function, ([, flags]) => labelOf(flags))]
    .map(([label, members]) => `${members.map(([key]) => `${name}(${formatDatum(key)})`).join(", ")} at ${label}`)
    .join("; ");
}
