import type { Type } from "../typed-spec.js";
import type { Inference } from "./context.js";
import { partsOf } from "./unify.js";

/** Explains why a type has infinitely many values, as a clause after "is not finite". Undefined for a finite type. */
export function whyInfinite(t: Inference, type: Type): string | undefined {
  const pruned = t.types.prune(type);
  switch (pruned.kind) {
    case "int":
      return "";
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

export function variantParts(t: Inference, type: Extract<Type, { kind: "variants" }>): readonly Type[] {
  const { definition } = type.declaration;
  if (definition.kind !== "variantsType") return [];
  return definition.variants.flatMap((variant) => t.variantFields.get(variant) ?? []);
}

/** Returns the symmetric type whose order would decide the order of such values. */
export function symmetricTypeIn(t: Inference, type: Type): string | undefined {
  const pruned = t.types.prune(type);
  if (pruned.kind === "symmetric") return pruned.declaration.name.text;
  const parts = pruned.kind === "variants" ? variantParts(t, pruned) : partsOf(pruned);
  for (const part of parts) {
    const found = symmetricTypeIn(t, part);
    if (found !== undefined) return found;
  }
  return undefined;
}
