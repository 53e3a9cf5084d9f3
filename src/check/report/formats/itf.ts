import type { Datum } from "../../../core/contracts/datum.js";
import { notationOf } from "../../../core/contracts/notation.js";
import type { Trace, TraceState } from "../../../core/contracts/result.js";
import { withoutInternal } from "../../../core/contracts/scopes.js";
import { componentsOf, type Type } from "../../../core/contracts/types.js";
import { hasForm } from "../../../core/report/plain-data.js";
import { formatCalls, formatHiddenAccesses, formatStep } from "../../../core/report/step.js";
import { entriesOf } from "../../../core/report/untyped-values.js";
import { unrolled } from "../rising-loop.js";
import type { TitledTrace } from "../titled-traces.js";
import { declaredForm } from "./itf-declared.js";
import { type Form, type Itf, variableForm } from "./itf-forms.js";

/*
 * The Informal Trace Format of Apalache, ADR-015 in its revision of 2025-11-11. Its readers compare the values of a
 * variable across the states, so all of them have the form of its type. An optional value is `Some` or `None` in every
 * state. If one variant of a union has fields, all its values are tagged.
 */

/** The value of a bare tag. Apalache rejects empty records and tuples, and the trace viewer rejects strings. */
export const UNIT = { tag: "UNIT" };

/**
 * Returns the text of an `.itf.json` file, with one line for each state.
 *
 * @param file the path of the spec
 */
export function formatItf(titled: TitledTrace, file: string): string {
  // A `loop` of this format needs equal states.
  const whole = unrolled(titled.trace);
  const shown = whole.states.map((state) => ({ ...state, values: withoutInternal(state.values, whole) }));
  const trace = { ...whole, variables: withoutInternal(whole.variables, whole), states: shown };
  const { meta, names, forms } = itfHead({ ...titled, trace }, file);
  const states = trace.states.map((state, index) => JSON.stringify(stateToItf(trace, forms, state, index)));
  return itfText(meta, names, states, trace.loop?.start);
}

/**
 * Returns `#meta`, and the names and forms of the variables.
 *
 * @param valuesOf returns the values that a variable without a type takes
 */
export function itfHead(
  { title, trace }: TitledTrace,
  file: string,
  valuesOf = (slot: number): readonly Datum[] => trace.states.map(({ values }) => values[slot] ?? null),
) {
  const forms = trace.variables.map((variable, slot): Form => {
    if (!notationOf(trace.language).isTyped)
      return declaredForm(variable.declaredType ?? "", valuesOf(slot)) ?? variableForm(valuesOf(slot));
    const type = variable.type ?? typeOfValues(valuesOf(slot));
    return { type: formatType(type), write: (datum) => toItf(datum, type) };
  });
  const names = trace.variables.map(({ name }) => name);
  const varTypes = Object.fromEntries(forms.map(({ type }, slot) => [names[slot], type]));
  const meta = {
    format: "ITF",
    "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
    source: file,
    description: title,
    ...(forms.every(({ type }) => type !== undefined) && { varTypes }),
  };
  return { meta, names, forms };
}

/** `states`: the JSON of each. */
export function itfText(meta: object, names: readonly string[], states: readonly string[], loopStart?: number): string {
  const loop = loopStart === undefined ? "" : `\n  "loop": ${loopStart},`;
  return `{
  "#meta": ${JSON.stringify(meta)},
  "vars": ${JSON.stringify(names)},${loop}
  "states": [
${states.map((state) => `    ${state}`).join(",\n")}
  ]
}
`;
}

function stateToItf({ variables }: Trace, forms: readonly Form[], { step, values }: TraceState, index: number): object {
  const meta: Record<string, Itf | number> = { index };
  if (step !== undefined) {
    meta.action = formatStep(step);
    if (step.says !== undefined) meta.says = step.says;
    const accesses = formatHiddenAccesses(step);
    if (accesses.length > 0) meta.accesses = accesses;
    if (step.calls !== undefined) meta.calls = formatCalls(step);
  }
  const entries = variables.map(({ name }, slot) => [name, forms[slot]?.write(values[slot] ?? null)] as const);
  return { "#meta": meta, ...Object.fromEntries(entries) };
}

/** `type`: undefined in TLA+, and if a saved run contains a value outside its type. */
export function toItf(datum: Datum, type: Type | undefined): Itf {
  if (datum === null) return { tag: "None", value: UNIT };
  if (type?.kind === "option") return { tag: "Some", value: toItf(datum, type.of) };
  if (typeof datum === "boolean") return datum;
  if (typeof datum === "number") return { "#bigint": String(datum) };
  if ("string" in datum) return datum.string;
  if ("variant" in datum) return variantToItf(datum.variant, datum.arguments ?? [], type);
  const parts = type === undefined ? [] : componentsOf(type);
  // Members that begin with `#` have a meaning in the format.
  if ("record" in datum && datum.record.some(([name]) => name.startsWith("#")))
    return { "#map": datum.record.map(([name, value]) => [name, toItf(value, undefined)]) };
  if ("record" in datum)
    return Object.fromEntries(datum.record.map(([name, value], at) => [name, toItf(value, parts[at])]));
  if ("tuple" in datum) return { "#tup": datum.tuple.map((value, at) => toItf(value, parts[at])) };
  if ("set" in datum) return { "#set": datum.set.map((value) => toItf(value, parts[0])) };
  if ("seq" in datum) return datum.seq.map((value) => toItf(value, parts[0]));
  return { "#map": datum.function.map(([key, value]) => [toItf(key, parts[0]), toItf(value, parts[1])]) };
}

function variantToItf(tag: string, values: readonly Datum[], type: Type | undefined): Itf {
  if (type?.kind !== "variants" || !hasTags(type)) return tag;
  const fields = type.variants.find(({ name }) => name === tag)?.fields ?? [];
  if (fields.length === 0) return { tag, value: UNIT };
  return {
    tag,
    value: Object.fromEntries(fields.map((field, at) => [field.name, toItf(values[at] ?? null, field.type)])),
  };
}

type Variants = Extract<Type, { readonly kind: "variants" }>;

/** True if a variant has fields. The values of other unions are strings. */
function hasTags({ variants }: Variants): boolean {
  return variants.some(({ fields }) => fields.length > 0);
}

/**
 * Formats a type in the notation of Apalache, ADR-002: `Set(Int)`, `(Int -> Str)`,
 * `Ask({ at: Int }) | Stop({ tag: Str })`.
 */
function formatType(type: Type): string {
  switch (type.kind) {
    case "bool":
      return "Bool";
    case "int":
    case "range":
      return "Int";
    case "symmetric":
      return "Str";
    case "variants":
      if (!hasTags(type)) return "Str";
      return type.variants
        .map(({ name, fields }) => `${name}(${fields.length === 0 ? UNIT_TYPE : formatRecord(fields)})`)
        .join(" | ");
    case "record":
      return formatRecord(type.fields);
    case "tuple":
      return `<<${type.items.map(formatType).join(", ")}>>`;
    case "option":
      return `None(${UNIT_TYPE}) | Some(${formatType(type.of)})`;
    case "set":
      return `Set(${formatType(type.of)})`;
    case "seq":
      return `Seq(${formatType(type.of)})`;
    case "function":
      return `(${formatSide(type.key)} -> ${formatSide(type.value)})`;
  }
}

/** An arrow binds more tightly than `|`. */
function formatSide(type: Type): string {
  const text = formatType(type);
  return text.includes(" | ") ? `(${text})` : text;
}

const UNIT_TYPE = "{ tag: Str }";

function formatRecord(fields: readonly { readonly name: string; readonly type: Type }[]): string {
  return `{ ${fields.map(({ name, type }) => `${name}: ${formatType(type)}`).join(", ")} }`;
}

/** Infers the type of a variable from its values, for a run that was saved without types. */
function typeOfValues(data: readonly Datum[]): Type {
  if (data.includes(null)) return { kind: "option", of: typeOfValues(data.filter((datum) => datum !== null)) };
  const [first] = data;
  if (typeof first !== "object" || first === null) return { kind: typeof first === "boolean" ? "bool" : "int" };
  if ("variant" in first) return variantsOf(data.filter((datum) => hasForm(datum, "variant")));
  const rows = data.map((datum) => (hasForm(datum, "set") ? datum.set : entriesOf(datum).map(([, item]) => item)));
  if ("set" in first) return { kind: "set", of: typeOfValues(rows.flat()) };
  if ("seq" in first) return { kind: "seq", max: undefined, of: typeOfValues(rows.flat()) };
  if ("tuple" in first) return { kind: "tuple", items: first.tuple.map((_, at) => typeOfColumn(rows, at)) };
  if ("record" in first)
    return { kind: "record", fields: first.record.map(([name], at) => ({ name, type: typeOfColumn(rows, at) })) };
  const entries = data.flatMap((datum) => (hasForm(datum, "function") ? datum.function : []));
  return { kind: "function", key: typeOfColumn(entries, 0), value: typeOfColumn(entries, 1) };
}

function typeOfColumn(rows: readonly (readonly Datum[])[], at: number): Type {
  return typeOfValues(rows.flatMap((row) => row.slice(at, at + 1)));
}

function variantsOf(data: readonly Extract<Datum, { readonly variant: string }>[]): Type {
  const variants = [...new Set(data.map(({ variant }) => variant))].map((name) => {
    const values = data.flatMap((datum) => (datum.variant === name ? [datum.arguments ?? []] : []));
    const fields = (values[0] ?? []).map((_, at) => ({ name: `value${at + 1}`, type: typeOfColumn(values, at) }));
    return { name, fields };
  });
  return { kind: "variants", name: "", variants };
}
