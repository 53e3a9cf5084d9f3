import { type Diagnostic, isError } from "../../diagnostic.js";
import { suggest } from "../../suggest.js";
import { variantsIn } from "../../syntax/visit.js";
import { nameNeverUsed } from "../errors/warnings.js";
import { withoutAlias } from "../ir/types.js";
import type { AnySymbol, BindingSymbol, ResolvedSpec, VariantSymbol } from "../symbols.js";
import type { Inference } from "./context.js";

/*
 * A name in a pattern that is a variant of the type means that variant. Behind an alias, or an import of an import, the
 * variant is not in scope, and only the type shows that. So the spec is typed again with the variant for the name.
 */

export function withPatternVariants(first: Inference, infer: (resolved: ResolvedSpec) => Inference): Inference {
  let t = first;
  const { doubtfulNames } = first.resolved;
  for (const [name, variants] of doubtfulNames) {
    const type = typeOf(t, name);
    const variant = variants.find((each) => type?.kind === "variants" && each.type === type.declaration);
    if (variant !== undefined) t = infer(withVariant(t.resolved, name, variant));
  }
  // In a generic definition, its uses decide.
  for (const [name, variants] of doubtfulNames) {
    if (typeOf(t, name)?.kind !== "unknown") continue;
    const tried = variants.map((variant) => infer(withVariant(t.resolved, name, variant)));
    const fitting = tried.filter(({ diagnostics }) => !diagnostics.some(isError));
    t = (fitting.length === 1 && fitting[0]) || t;
  }
  return t;
}

/** Warns of the names that match every value, although they look like a variant. */
export function namesLikeVariants(t: Inference): readonly Diagnostic[] {
  const { doubtfulNames, symbolOf } = t.resolved;
  const meant = [...doubtfulNames].flatMap(([name, variants]) => {
    const type = typeOf(t, name);
    const ofType = type?.kind === "variants" ? variantsIn(type.declaration).map((each) => each.name.text) : [];
    // A single letter is similar to any short name.
    const similar = name.name.length > 1 ? suggest(name.name, ofType.map(withoutAlias)) : undefined;
    const variant = ofType.find((each) => withoutAlias(each) === similar) ?? variants[0]?.name;
    return variant === undefined || symbolOf.get(name.node) !== name ? [] : [{ name, variant }];
  });
  return meant
    .filter(({ name }) => ![...symbolOf].some(([node, symbol]) => symbol === name && node !== name.node))
    .map(({ name, variant }) => nameNeverUsed(name.node.span, name.name, variant));
}

function typeOf(t: Inference, name: BindingSymbol) {
  const type = t.bindingType.get(name);
  return type && t.types.nonOptional(type);
}

function withVariant(resolved: ResolvedSpec, name: BindingSymbol, variant: VariantSymbol): ResolvedSpec {
  const meaning = (symbol: AnySymbol): AnySymbol => (symbol === name ? variant : symbol);
  return { ...resolved, symbolOf: new Map([...resolved.symbolOf].map(([node, symbol]) => [node, meaning(symbol)])) };
}
