import type { Diagnostic } from "../../base/diagnostic.js";
import { boundText } from "../errors/quote-expression.js";
import { findBindingStatement, storingText } from "../errors/stored-names.js";
import { callText } from "../errors/suggested-uses.js";
import type { BindingSymbol } from "../names/symbols.js";
import { variantsIn } from "../syntax/visit.js";
import type { Inference } from "./context.js";
import type { Type } from "./typed-spec.js";

/** Returns one error for each statement whose names are used after their end, with the locals to declare for them. */
export function lostNameErrors(t: Inference): readonly Diagnostic[] {
  const { spec, lostNames, symbolOf } = t.resolved;
  const lost = [...lostNames].map(([symbol, error]) => ({ symbol, error, at: findBindingStatement(spec, symbol) }));
  return lost.flatMap(({ symbol, error, at }) => {
    if (at === undefined) return error;
    const symbols = lost.filter((other) => other.at === at).map((other) => other.symbol);
    if (symbols[0] !== symbol) return [];
    const locals = symbols.map((each) => localText(t, each)).join("  ");
    const names = symbols.map(({ name }) => name);
    const storing = storingText(at, names, (word) => [...symbolOf.values()].some(({ name }) => name === word));
    const hint = `declare \`${locals}\` before the first label, and replace the \`${at.kind}\` with \`${storing}\``;
    return { ...error, hint: `only a variable keeps its value: ${hint}` };
  });
}

function localText(t: Inference, symbol: BindingSymbol): string {
  const type = t.bindingType.get(symbol);
  if (type === undefined || /\b_\b/.test(t.describe.text(type))) return `var ${symbol.name}: T = …`;
  const value = firstValueText(t, type);
  return value.includes("…")
    ? `var ${symbol.name}: ${t.describe.text({ kind: "option", of: type })} = none`
    : `var ${symbol.name}: ${t.describe.text(type)} = ${value}`;
}

/** Returns a value of the type, with `…` for each part that has no literal. */
function firstValueText(t: Inference, written: Type, outer: readonly Type[] = []): string {
  const type = t.types.prune(written);
  if (outer.includes(type)) return "…";
  const first = (part: Type): string => firstValueText(t, part, [...outer, type]);
  switch (type.kind) {
    case "range":
      return boundText(type.low);
    case "record":
      return `{${type.fields.map((field) => `${field.name}: ${first(field.type)}`).join(", ")}}`;
    case "tuple":
      return `(${type.items.map(first).join(", ")})`;
    case "function":
      return first(type.value) === "none" ? "[]" : `[_: ${first(type.value)}]`;
    case "variants": {
      const [variant] = variantsIn(type.declaration).toSorted((a, b) => a.fields.length - b.fields.length);
      return variant ? callText(variant.name.text, (t.variantFields.get(variant) ?? []).map(first)) : "…";
    }
    default:
      return { bool: "false", int: "0", option: "none", set: "{}", seq: "[]", symmetric: "…", unknown: "…" }[type.kind];
  }
}
