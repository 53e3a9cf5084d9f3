import type { Draw } from "./draw.js";
import { byChange, byRole, declared, inAnyOrder, print, type Text, t } from "./text.js";

/** A `number` is in 0..2. `generic` is the type variable of a definition. A function maps `first` to `second`. */
export type Type =
  | { readonly kind: "bool" | "number" | "node" | "color" | "message" | "generic" }
  | { readonly kind: "option" | "set" | "seq"; readonly of: Type }
  | Pair;

export interface Pair {
  readonly kind: "record" | "tuple" | "function";
  readonly first: Type;
  readonly second: Type;
}

export const BOOL: Type = { kind: "bool" };
export const NUMBER: Type = { kind: "number" };
export const NODE: Type = { kind: "node" };
export const GENERIC: Type = { kind: "generic" };
const COLORS = ["red0", "green0", "blue0"];

export const setOf = (of: Type): Type => ({ kind: "set", of });
export const isSame = (a: Type, b: Type): boolean => JSON.stringify(a) === JSON.stringify(b);
export const isScalar = (type: Type): boolean => !("of" in type || "first" in type);

/** Returns the type and all types in it. */
export function typesIn(type: Type): readonly Type[] {
  if ("first" in type) return [type, ...typesIn(type.first), ...typesIn(type.second)];
  if ("of" in type) return [type, ...typesIn(type.of)];
  return type.kind === "message" ? [type, NODE, NUMBER] : [type];
}

export function has(type: Type, ...kinds: readonly Type["kind"][]): boolean {
  return typesIn(type).some(({ kind }) => kinds.includes(kind));
}

export function instantiate(type: Type, by: Type): Type {
  if ("first" in type) return { ...type, first: instantiate(type.first, by), second: instantiate(type.second, by) };
  if ("of" in type) return { ...type, of: instantiate(type.of, by) };
  return type.kind === "generic" ? by : type;
}

export function sizeOf(d: Draw, type: Type): number {
  if ("first" in type) {
    const [first, second] = [sizeOf(d, type.first), sizeOf(d, type.second)];
    return type.kind === "function" ? second ** first : first * second;
  }
  if (!("of" in type))
    return { bool: 2, number: 3, node: d.nodes, color: 3, message: 4 + d.nodes, generic: 3 }[type.kind];
  const size = sizeOf(d, type.of);
  return { option: size + 1, set: 2 ** size, seq: 1 + size + size ** 2 }[type.kind];
}

export function keyType(d: Draw): Type {
  return d.form<Type>(
    ["bool key", 1, () => BOOL],
    ["number key", 1, () => NUMBER],
    ["color key", 1, () => ({ kind: "color" })],
    ["node key", d.isSymmetric ? 6 : 1, () => NODE],
  );
}

/** Draws a type with at most this many values, or else `bool`. */
export function randomType(d: Draw, most: number, depth = 2): Type {
  const part = () => randomType(d, most, depth - 1);
  const pair = (kind: Pair["kind"], draw: () => Type): Type => {
    const first = draw();
    return { kind, first, second: d.isOneIn(3) ? draw() : first };
  };
  const optional = (of: Type): Type => (of.kind === "option" ? of : { kind: "option", of });
  const mayNest = depth > 0;
  for (let tries = 0; tries < 5; tries++) {
    const type = d.form<Type>(
      ["bool", 6 - 2 * depth, () => BOOL],
      ["range", 4, () => NUMBER],
      ["key type", 2, () => keyType(d)],
      ["variants with fields", 1, () => ({ kind: "message" })],
      ["T?", mayNest && 2, () => optional(d.isOneIn(2) ? part() : keyType(d))],
      ["set of", mayNest && 3, () => setOf(d.isOneIn(2) ? part() : keyType(d))],
      ["seq of", mayNest && 1, () => ({ kind: "seq", of: part() })],
      ["record type", mayNest && 2, () => pair("record", part)],
      ["tuple type", mayNest && 1, () => pair("tuple", part)],
      ["K -> V", mayNest && 4, () => ({ kind: "function", first: keyType(d), second: part() })],
      ["(K, K) -> V", mayNest && 2, () => ({ kind: "function", first: pair("tuple", () => keyType(d)), second: BOOL })],
    );
    if (sizeOf(d, type) <= most) return type;
  }
  return BOOL;
}

export function fieldName(d: Draw, type: Pair, field: "first" | "second"): Text {
  const other = field === "first" ? "second" : "first";
  return byRole(`${field}0`, `${d.hasSwappedFields && isSame(type.first, type.second) ? other : field}0`);
}

/** Prints a record, its type or its pattern. The concrete spec has one order of fields throughout. */
export function recordText(d: Draw, type: Pair, first: Text, second: Text): Text {
  const fields = [t`${fieldName(d, type, "first")}: ${first}`, t`${fieldName(d, type, "second")}: ${second}`];
  return (style) => {
    const printed = fields.map((field) => print(field, style));
    return print(t`{${inAnyOrder(style.role === "meaning" ? printed.toSorted() : printed)}}`, style);
  };
}

/** Prints a variant, and declares its type. */
export function variant(d: Draw, name: string): Text {
  const type = typeText(d, { kind: COLORS.includes(name) ? "color" : "message" });
  return (style) => print(type, style) && name;
}

const RANGE = byRole(byChange("constants", "0..2", "1 - 1..max(1, 5 div 2)"), "0..Top0", "0..2");

/** `isNarrow`: ranges and sequences lack some of their values. */
export function typeText(d: Draw, type: Type, isNarrow = false): Text {
  const part = (of: Type) => (isScalar(of) ? typeText(d, of, isNarrow) : t`(${typeText(d, of, isNarrow)})`);
  switch (type.kind) {
    case "bool":
      return "bool";
    case "number":
      return isNarrow ? d.oneOf(["0..1", "1..2", "0..0"]) : RANGE;
    case "node": {
      const kind = d.isSymmetric ? byChange("symmetry", "symmetric ", "1..") : "1..";
      return declared("Node0", t`type Node0 = ${kind}${byChange("constants", `${d.nodes}`, `${d.nodes + 1} - 1`)}`);
    }
    case "color":
      return declared("Color0", t`type Color0 = ${inAnyOrder(COLORS, " | ")}`);
    case "message": {
      const variants = ["Stop0", t`Ask0(from0: ${typeText(d, NODE)})`, t`Tell0(count0: ${RANGE})`];
      return declared("Message0", t`type Message0 = ${inAnyOrder(variants, " | ")}`);
    }
    case "generic":
      throw new Error("a type variable has no text");
    case "option":
      return t`${part(type.of)}?`;
    case "set":
      return t`set of ${part(type.of)}`;
    case "seq":
      return t`seq of ${part(type.of)} max ${isNarrow ? "1" : "2"}`;
    case "record":
      return recordText(d, type, part(type.first), part(type.second));
    case "tuple":
      return t`(${part(type.first)}, ${part(type.second)})`;
    case "function":
      return t`${typeText(d, type.first)} -> ${part(type.second)}`;
  }
}

/** Returns the set of all values of a type. */
export function domainOf(d: Draw, type: Type): Text {
  if (type.kind === "number") return t`(${RANGE})`;
  if (isScalar(type)) return typeText(d, type);
  const name = d.id("Type");
  return declared(name, t`type ${name} = ${typeText(d, type)}`);
}

/** Returns all values of a scalar type, if they have names. */
export function valuesOf(d: Draw, type: Type): readonly Text[] | undefined {
  if (type.kind === "bool") return ["false", "true"];
  if (type.kind === "number") return ["0", "1", "2"];
  if (type.kind === "color") return COLORS.map((name) => variant(d, name));
  return type.kind === "node" && !d.isSymmetric ? ["1", "2", "3"].slice(0, d.nodes) : undefined;
}
