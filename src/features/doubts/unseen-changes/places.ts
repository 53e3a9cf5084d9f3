import { present } from "../../../core/base/present.js";
import type { StateAccess } from "../../../core/model/analysis/accesses.js";
import type { Expr, FieldType, Model } from "../../../core/model/ir.js";
import { unchecked } from "../../../core/model/visit.js";

/** A variable, or a part of it that is the same in every state: `stats.inside`, `count[Readers]`. */
export interface Place {
  readonly slot: number;
  /** The fields and keys as they are written. */
  readonly path: readonly string[];
  readonly expr: Expr;
}

/** Returns the smallest place that contains the accessed part. */
export function placeOf({ slot, path: accesses }: Pick<StateAccess, "slot" | "path">, model: Model): Place {
  const { type, span } = present(model.variables[slot]);
  const path: string[] = [];
  let expr: Expr = { kind: "variable", slot, type, span };
  for (const access of accesses) {
    const target: Expr = expr;
    if (access.kind === "field" && target.type.kind === "record") {
      const field: FieldType = present(target.type.fields[access.field]);
      expr = { kind: "field", target, field: access.field, type: field.type, span };
      path.push(`.${field.name}`);
    } else if (access.kind === "key" && target.type.kind === "function") {
      const text = textOfKey(unchecked(access.key), model);
      if (text === undefined) break;
      expr = { kind: "apply", target, key: access.key, type: target.type.value, span };
      path.push(`[${text}]`);
    } else break;
  }
  return { slot, path, expr };
}

function textOfKey(key: Expr, { source }: Model): string | undefined {
  if (key.kind === "literal") return `${key.value ?? "none"}`;
  return key.kind === "variant" && key.arguments.length === 0 ? source.slice(key.span) : undefined;
}

export function isWithin(inner: Place, outer: Place): boolean {
  return inner.slot === outer.slot && outer.path.every((part, at) => part === inner.path[at]);
}

export function isOverlapping(left: Place, right: Place): boolean {
  return isWithin(left, right) || isWithin(right, left);
}
