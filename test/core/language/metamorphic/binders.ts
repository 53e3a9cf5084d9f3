import { type Draw, type Name, type Scope, within } from "./draw.js";
import { expression, typeIn } from "./expressions.js";
import { shrinkable, type Text, t } from "./text.js";
import { BOOL, domainOf, has, NODE, NUMBER, recordText, setOf, sizeOf, type Type, variant } from "./types.js";

/** A pattern or a binder, and the names that it binds. */
export interface Binding {
  readonly text: Text;
  readonly names: readonly Name[];
}

function named(d: Draw, type: Type): Binding {
  const name = d.bound(type);
  return { text: name.text, names: [name] };
}

function tagged(d: Draw, name: string, field: Binding): Binding {
  return { ...field, text: t`${variant(d, name)}(${field.text})` };
}

/** Draws a pattern, which may skip values. */
export function pattern(d: Draw, type: Type, scope: Scope, isNested = false): Binding {
  const part = (of: Type) => pattern(d, of, scope, true);
  if ((type.kind === "tuple" || type.kind === "record") && !d.isOneIn(3)) {
    const [a, b] = [part(type.first), part(type.second)];
    const text = type.kind === "tuple" ? t`(${a.text}, ${b.text})` : recordText(d, type, a.text, b.text);
    return { text, names: [...a.names, ...b.names] };
  }
  return d.form<Binding>(
    ["name pattern", 6, () => named(d, type)],
    ["_", isNested && 1, () => ({ text: "_", names: [] })],
    ["== pattern", isNested && 1, () => ({ text: t`== ${expression(d, type, scope, 0)}`, names: [] })],
    ["variant pattern", type.kind === "message" && 6, () => tagged(d, "Ask0", part(NODE))],
    ["variant pattern", type.kind === "message" && 6, () => tagged(d, "Tell0", part(NUMBER))],
  );
}

/** Returns patterns that cover a type. */
export function cases(d: Draw, type: Type): readonly Binding[] {
  const plain = (text: Text) => ({ text, names: [] });
  if (type.kind === "option") return [plain("none"), named(d, type.of)];
  if (type.kind === "message")
    return [tagged(d, "Ask0", named(d, NODE)), tagged(d, "Tell0", named(d, NUMBER)), plain("_")];
  if (type.kind === "color") return [plain(variant(d, "green0")), plain("_")];
  if (type.kind === "number") return [plain(`${d.below(3)}`), named(d, type)];
  if (type.kind !== "tuple") return [named(d, type)];
  const [a, b] = [d.bound(type.first), d.bound(type.second)];
  return [{ text: t`(${a.text}, ${b.text})`, names: [a, b] }];
}

export function elementType(d: Draw, scope: Scope): Type {
  const type = typeIn(d, scope, (each) => each.kind === "set" || sizeOf(d, each) <= 4);
  return type.kind === "set" ? type.of : type;
}

/** True if a `fold` or `for` may depend on the order of a type. */
export function isOrdered(d: Draw, type: Type): boolean {
  if (d.needs.isOrderFree && has(type, "color", "message", "record", "generic")) return false;
  return !(d.isSymmetric && has(type, "node"));
}

export function binder(d: Draw, scope: Scope, depth: number, type = elementType(d, scope)): Binding {
  const { text, names } = pattern(d, type, scope);
  const set = d.form(
    ["over a type", !has(type, "generic") && 1, () => domainOf(d, type)],
    ["over a set", 1, () => expression(d, setOf(type), scope, depth)],
  );
  const condition = d.isOneIn(6) ? shrinkable(t` when ${expression(d, BOOL, within(scope, ...names), 0)}`, "") : "";
  return { text: t`${text} in ${set}${condition}`, names };
}
