import { missingFields, unknownField } from "../errors/types.js";
import type * as ast from "../syntax/ast.js";
import type { Inference } from "./context.js";
import { checkDeclared, infer } from "./expressions.js";
import { keyOf } from "./field-order.js";
import type { Type } from "./typed-spec.js";
import { unbounded } from "./unify.js";

type Field = Extract<Type, { kind: "record" }>["fields"][number];

function recordLiteral(t: Inference, fields: readonly Field[]): Type {
  const parts = fields.map(({ name, type }) => ({ name, type: unbounded(t.types.prune(type)) }));
  return { ...recordOf(t, parts), isLiteral: true };
}

/** Returns a record type with its fields in the order shared by all records with these field names. */
export function recordOf(t: Inference, fields: readonly Field[]): Extract<Type, { kind: "record" }> {
  const order = t.fieldOrder.get(keyOf(fields.map((field) => field.name)));
  if (order === undefined) return { kind: "record", fields };
  const ordered = order.flatMap((name) => fields.filter((field) => field.name === name).slice(0, 1));
  return { kind: "record", fields: ordered };
}

/** `{from: p, at: t}` */
export function inferRecord(t: Inference, e: ast.ExprNode<"record">, hint: Type | undefined): Type {
  const expected = hint === undefined ? undefined : t.types.nonOptional(hint);
  if (expected?.kind !== "record") {
    return recordLiteral(
      t,
      e.fields.map((field) => ({ name: field.name.text, type: infer(t, field.value) })),
    );
  }
  const types = e.fields.map(({ name, value }) =>
    checkDeclared(t, value, requireField(t, name, expected), (is) => `the field \`${name.text}\` is ${is}`),
  );
  const missing = expected.fields.filter((field) => !e.fields.some((given) => given.name.text === field.name));
  if (missing.length > 0) {
    const names = missing.map((field) => field.name);
    t.report(missingFields(e.span, t.describe.value(expected), names));
  }
  return recordLiteral(
    t,
    expected.fields.map((field) => {
      const index = e.fields.findIndex((given) => given.name.text === field.name);
      return { name: field.name, type: types[index] ?? field.type };
    }),
  );
}

/** Returns the type of a field of a record type, or reports that there is no such field. */
export function requireField(t: Inference, name: ast.Name, type: Type): Type | undefined {
  const record = t.types.nonOptional(type);
  if (record.kind !== "record") return undefined;
  const names = record.fields.map((field) => field.name);
  if (!names.includes(name.text)) t.report(unknownField(name, t.describe.value(type), names));
  return record.fields[names.indexOf(name.text)]?.type;
}
