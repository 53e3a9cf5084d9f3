import type { Diagnostic } from "../../base/diagnostic.js";
import { isInside } from "../../base/source.js";
import { suggest } from "../../base/suggest.js";
import { withoutAlias } from "../../contracts/types.js";
import { hiddenVariant, nameOfHiddenVariant } from "../errors/imports.js";
import { almostVariant } from "../errors/names.js";
import { nameNeverUsed } from "../errors/warnings.js";
import { variantsIn } from "../syntax/visit.js";
import type { Inference } from "./context.js";
import { ERROR_TYPE } from "./unify.js";

/**
 * Reports the names in patterns that match every value, although they look like a variant of their type. A variant
 * behind an alias, or behind an import of an import, never captures a name: `forall (a, b) in edges` keeps its meaning.
 */
export function namesLikeVariants(t: Inference): readonly Diagnostic[] {
  return [...t.resolved.doubtfulNames].flatMap(([binding, { namesakes, isTest }]) => {
    const { name, node } = binding;
    const type = t.types.nonOptional(t.bindingType.get(binding) ?? ERROR_TYPE);
    const isGeneric = type.kind === "unknown" && type !== ERROR_TYPE;
    const declaration = type.kind === "variants" ? type.declaration : undefined;
    const hidden = namesakes.find(({ symbol }) => isGeneric || symbol.type === declaration);
    if (hidden !== undefined) return [(isTest ? hiddenVariant : nameOfHiddenVariant)(node.span, name, hidden)];
    // A single letter is similar to any short name.
    if (namesakes.length > 0 || declaration === undefined || name.length === 1) return [];
    const variants = variantsIn(declaration).map((each) => each.name.text);
    const similar = suggest(name, variants.map(withoutAlias));
    const variant = variants.find((each) => withoutAlias(each) === similar);
    return variant === undefined ? [] : [nameNeverUsed(node.span, name, variant)];
  });
}

/** Reports an unused name as a misspelt variant if its type may have that variant. */
export function misspeltVariants(t: Inference): readonly Diagnostic[] {
  return [...t.resolved.almostVariants].flatMap(([binding, variants]) => {
    const { name, node } = binding;
    const type = t.types.nonOptional(t.bindingType.get(binding) ?? ERROR_TYPE);
    const isGeneric = type.kind === "unknown" && type !== ERROR_TYPE;
    const declaration = type.kind === "variants" ? type.declaration : undefined;
    const possible = [...variants].flatMap(([written, symbol]) =>
      symbol?.kind === "variant" && (isGeneric || symbol.type === declaration) ? written : [],
    );
    const variant = suggest(name, possible);
    if (variant !== undefined) return almostVariant(node.span, name, variant);
    const isImported = [...t.resolved.imported].some(({ span }) => isInside(node.span, span));
    return isImported ? [] : nameNeverUsed(node.span, name);
  });
}
