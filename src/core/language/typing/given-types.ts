import type { Span } from "../../base/source.js";
import type * as ir from "../../model/ir.js";
import type * as ast from "../syntax/ast.js";
import type { Inference } from "./context.js";
import { recordOf } from "./records.js";
import type { Type } from "./typed-spec.js";

/**
 * Translates a type of a refining spec to its abstract spec. A named type that the abstract spec lacks becomes a type
 * variable.
 */
export function givenType(t: Inference, type: ir.Type, span: Span): Type {
  const translate = (part: ir.Type): Type => givenType(t, part, span);
  const bound = (value: number): ast.Expr => ({ kind: "int", value, span });
  switch (type.kind) {
    case "bool":
    case "int":
      return { kind: type.kind };
    case "range":
      return { kind: "range", low: bound(type.low), high: type.isOpen ? undefined : bound(type.high) };
    case "variants":
    case "symmetric": {
      const symbol = t.resolved.globals.get(type.name);
      return (symbol?.kind === "type" && t.namedType.get(symbol.declaration)) || t.fresh();
    }
    case "record":
      return recordOf(
        t,
        type.fields.map((field) => ({ name: field.name, type: translate(field.type) })),
      );
    case "tuple":
      return { kind: "tuple", items: type.items.map(translate) };
    case "option":
    case "set":
      return { kind: type.kind, of: translate(type.of) };
    case "seq":
      return { kind: "seq", of: translate(type.of), max: type.max === undefined ? undefined : bound(type.max) };
    case "function":
      return { kind: "function", key: translate(type.key), value: translate(type.value) };
  }
}
