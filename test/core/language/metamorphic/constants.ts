import type { Draw } from "./draw.js";
import { byChange, byRole, declared, shrinkable, type Text, t } from "./text.js";
import { domainOf, recordText, type Type, valuesOf, variant } from "./types.js";

/** Prints a value, or after the change an expression of the same value. */
function computed(d: Draw, value: Text, number?: number): Text {
  const { text: x } = d.bound({ kind: "generic" });
  const n = number ?? 0;
  const isNumber = number !== undefined;
  const expression = d.form(
    ["constant if", 1, () => t`(if 1 < 2 then ${value} else ${value})`],
    ["constant let", 1, () => t`(let ${x} = ${value}: ${x})`],
    ["constant head", 1, () => t`head([${value}])`],
    ["constant the", 1, () => t`(the ${x} in {${value}}: true)`],
    ["constant difference", isNumber && 1, () => `(${n + 300} - 300)`],
    ["constant mod", isNumber && 1, () => `((${n - 7}) mod 7)`],
    ["constant div", isNumber && 1, () => `((-1) div 2 + ${n + 1})`],
    ["constant size", isNumber && 2, () => `size(1..${n})`],
  );
  return byChange("constants", value, shrinkable(expression, value));
}

/** Draws a value that does not depend on the state; undefined if it would have to name a symmetric value. */
export function constant(d: Draw, type: Type): Text | undefined {
  if ("first" in type) {
    const [first, second] = [constant(d, type.first), constant(d, type.second)];
    if (type.kind === "function")
      return second && t`[${d.bound(type.first).text} in ${domainOf(d, type.first)}: ${second}]`;
    return first && second && (type.kind === "tuple" ? t`(${first}, ${second})` : recordText(d, type, first, second));
  }
  if ("of" in type) return { option: "none", set: "{}", seq: "[]" }[type.kind];
  if (type.kind === "message") return variant(d, "Stop0");
  const values = valuesOf(d, type);
  if (values === undefined) return undefined;
  const value = d.oneOf(values);
  return d.isOneIn(2) ? value : computed(d, value, type.kind === "number" ? Number(value) : undefined);
}

/** The abstract spec has other defaults, which the values of the concrete one replace. */
export function constantDeclarations(d: Draw): readonly Text[] {
  const declare = (name: string, value: number) =>
    t`const ${name} = ${byRole(computed(d, `${value}`, value), `${d.mayDeviate ? value + d.below(2) : value}`)}`;
  return [declare("Limit0", d.limit), d.abstract === "none" ? "" : declare("Top0", 2)];
}

/** A set that is a type in the abstract spec. */
export const UP_TO_LIMIT = byRole("(0..Limit0)", declared("Low0", "type Low0 = 0..Limit0"), "(0..Limit0)");
