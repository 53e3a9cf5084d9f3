import { notFinite } from "../errors/types.js";
import type * as ast from "../syntax/ast.js";
import { variantsIn } from "../syntax/visit.js";
import type { Inference } from "./context.js";
import type { Type } from "./typed-spec.js";
import { partsOf } from "./unify.js";

/** Reports an infinite type, once all types are known. `what`: the construct that needs a finite one. */
export function requireFinite(t: Inference, at: ast.Node, type: Type, what: string, hint?: string): void {
  t.finalChecks.push(() => {
    const reason = whyInfinite(t, type);
    if (reason !== undefined) t.report(notFinite(at.span, what, `\`${t.describe.text(type)}\``, reason, hint));
  });
}

/** Explains why a type has infinitely many values, as a clause after "is not finite". Undefined for a finite type. */
export function whyInfinite(t: Inference, type: Type): string | undefined {
  const pruned = t.types.prune(type);
  switch (pruned.kind) {
    case "int":
      return "";
    case "range":
      return pruned.high === undefined ? ": it has no upper bound" : undefined;
    case "seq":
      return pruned.max === undefined ? ": a sequence without `max` can be of any length" : whyInfinite(t, pruned.of);
    case "variants":
      return variantParts(t, pruned).some((part) => whyInfinite(t, part) !== undefined)
        ? ": a field of it is not"
        : undefined;
    default: {
      const part = partsOf(pruned).find((p) => whyInfinite(t, p) !== undefined);
      return part === undefined ? undefined : `: \`${t.describe.text(part)}\` in it is not`;
    }
  }
}

function variantParts(t: Inference, type: Extract<Type, { kind: "variants" }>): readonly Type[] {
  return variantsIn(type.declaration).flatMap((variant) => t.variantFields.get(variant) ?? []);
}

/** Returns the symmetric type whose order would decide the order of such values. */
export function symmetricTypeIn(t: Inference, type: Type): string | undefined {
  const pruned = t.types.prune(type);
  if (pruned.kind === "symmetric") return pruned.declaration.name.text;
  const parts = pruned.kind === "variants" ? variantParts(t, pruned) : partsOf(pruned);
  return parts.map((part) => symmetricTypeIn(t, part)).find((found) => found !== undefined);
}

/** Returns the symmetric type whose order would decide the order of a loop. A sequence has an order of its own. */
export function symmetricOrderOf(t: Inference, values: ast.Expr): string | undefined {
  const type = t.typeOf.get(values);
  return type !== undefined && t.types.nonOptional(type).kind === "set" ? symmetricTypeIn(t, type) : undefined;
}
