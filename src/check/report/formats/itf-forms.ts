import type { Datum } from "../../../core/contracts/datum.js";
import { groupBy, hasForm } from "../../../core/report/plain-data.js";
import { entriesOf } from "../../../core/report/untyped-values.js";

/*
 * TLA+ has no types, and a function is a sequence or a record only as long as it has suitable keys. The readers of ITF
 * need one form in all states, so the form of a variable, and of each part of it, follows from all its values.
 */

export type Itf = string | boolean | readonly Itf[] | { readonly [key: string]: Itf };

export interface Form {
  /** In the notation of Apalache; undefined if the values have no common type. */
  readonly type: string | undefined;
  /** Takes one of the values from which the form was derived. */
  write(datum: Datum): Itf;
}

const KINDS = ["Bool", "Int", "Str", "Set", "Fun"] as const;

function kindOf(datum: Datum): (typeof KINDS)[number] {
  if (typeof datum === "boolean") return "Bool";
  if (typeof datum === "number") return "Int";
  if (datum === null || "string" in datum || "variant" in datum) return "Str";
  return "set" in datum ? "Set" : "Fun";
}

/** Returns the content of a value that `variableForm` has tagged; undefined for any other. */
export function withoutKind(value: unknown): unknown {
  const tagged = value as { readonly tag?: unknown; readonly value?: { readonly of?: unknown } } | null | undefined;
  return KINDS.some((kind) => kind === tagged?.tag) ? tagged?.value?.of : undefined;
}

/**
 * Returns the form of a variable. The trace viewer fails if a collection follows a value of another kind, so these get
 * the kind as a tag. It compares what is directly below a tag too, but not the fields of a record.
 */
export function variableForm(data: readonly Datum[]): Form {
  const forms = formsByKind(data);
  const form = unionOf(forms);
  const isCollection = (datum: Datum): boolean => {
    const written = form.write(datum);
    return Array.isArray(written) || hasForm(written, "#set") || hasForm(written, "#map");
  };
  if (forms.size < 2 || !data.some(isCollection)) return form;
  const types = [...forms].map(([kind, { type }]) => type && `${kind}({ of: ${type} })`);
  return {
    type: types.includes(undefined) ? undefined : types.join(" | "),
    write: (datum) => ({ tag: kindOf(datum), value: { of: form.write(datum) } }),
  };
}

function formOf(data: readonly Datum[]): Form {
  return unionOf(formsByKind(data));
}

function unionOf(forms: ReadonlyMap<string, Form>): Form {
  const [first, second] = forms.values();
  // The elements of a collection that is always empty can have any type.
  const type = first === undefined ? "Int" : second === undefined ? first.type : undefined;
  return { type, write: (datum) => forms.get(kindOf(datum))?.write(datum) ?? "" };
}

function formsByKind(data: readonly Datum[]): ReadonlyMap<string, Form> {
  return new Map([...groupBy(data, kindOf)].map(([kind, values]) => [kind, formOfKind(kind, values)]));
}

function formOfKind(kind: string, data: readonly Datum[]): Form {
  if (kind === "Fun") return functionForm(data);
  if (kind !== "Set") return { type: kind, write: scalarOf };
  const elementsOf = (datum: Datum) => (hasForm(datum, "set") ? datum.set : []);
  const { type, write } = formOf(data.flatMap(elementsOf));
  return { type: type && `Set(${type})`, write: (datum) => ({ "#set": elementsOf(datum).map(write) }) };
}

function scalarOf(datum: Datum): Itf {
  if (typeof datum === "number") return { "#bigint": String(datum) };
  if (typeof datum === "boolean") return datum;
  return hasForm(datum, "string") ? datum.string : hasForm(datum, "variant") ? datum.variant : "?";
}

function functionForm(data: readonly Datum[]): Form {
  if (data.every((datum) => hasForm(datum, "seq"))) return sequenceForm(data.map(({ seq }) => seq));
  // Members that begin with `#` have a meaning in the format.
  if (data.every((datum) => hasForm(datum, "record") && datum.record.every(([name]) => !name.startsWith("#"))))
    return recordForm(data);
  const entries = data.flatMap(entriesOf);
  const [keys, values] = [formOf(entries.map(([key]) => key)), formOf(entries.map(([, value]) => value))];
  return {
    type: keys.type && values.type && `(${keys.type} -> ${values.type})`,
    write: (datum) => ({ "#map": entriesOf(datum).map(([key, value]) => [keys.write(key), values.write(value)]) }),
  };
}

function itemsOf(datum: Datum): readonly Datum[] {
  return hasForm(datum, "seq") ? datum.seq : hasForm(datum, "tuple") ? datum.tuple : [];
}

function sequenceForm(rows: readonly (readonly Datum[])[]): Form {
  const [first = []] = rows;
  const items = rows.flat();
  // In a tuple, a record and a sequence need not become maps. Apalache reads no tuple from a list.
  const hasBoth = items.some((item) => hasForm(item, "record")) && items.some((item) => itemsOf(item).length > 0);
  if (hasBoth && first.length > 1 && rows.every((row) => row.length === first.length)) {
    const forms = first.map((_, at) => formOf(rows.flatMap((row) => row.slice(at, at + 1))));
    return { type: undefined, write: (datum) => itemsOf(datum).map((item, at) => forms[at]?.write(item) ?? "") };
  }
  const { type, write } = formOf(items);
  return { type: type && `Seq(${type})`, write: (datum) => itemsOf(datum).map(write) };
}

function recordForm(data: readonly Datum[]): Form {
  const fieldsOf = (datum: Datum) => (hasForm(datum, "record") ? datum.record : []);
  const columns = [...groupBy(data.flatMap(fieldsOf), ([name]) => name)];
  const forms = new Map(columns.map(([name, fields]) => [name, formOf(fields.map(([, value]) => value))]));
  const isTyped = columns.every(
    ([name, fields]) => fields.length === data.length && /^[A-Za-z_]\w*$/.test(name) && forms.get(name)?.type,
  );
  return {
    type: isTyped ? `{ ${[...forms].map(([name, { type }]) => `${name}: ${type}`).join(", ")} }` : undefined,
    write: (datum) =>
      Object.fromEntries(fieldsOf(datum).map(([name, value]) => [name, forms.get(name)?.write(value) ?? ""])),
  };
}
