import { present } from "../../../base/present.js";
import type { Builder } from "../../../model/build/terms.js";
import { componentsOf, type Expr, fieldTypesOf, type Type, withAllInts } from "../../../model/ir.js";
import { INT } from "../../../model/terms.js";
import { siteOfSlot } from "../../flow/sites.js";
import { Traversal } from "../../flow/traversal.js";
import type { Places } from "../../model.js";

/* Finds and changes the instants in values. A *place* is a written `time`, with its name in `Type.instant`. */

/** By place, the values of `t - now` that a state can have. `low` is the floor. `high` may be infinite. */
export type Spans = ReadonlyMap<string, { readonly low: number; readonly high: number }>;

export function placeOf(type: Type): string | undefined {
  return "instant" in type ? type.instant : undefined;
}

/** Returns the types of the places in a type, from left to right. */
export function instantsIn(type: Type): readonly Type[] {
  return placeOf(type) === undefined ? componentsOf(type).flatMap(instantsIn) : [type];
}

export function hasInstants(type: Type): boolean {
  return instantsIn(type).length > 0;
}

export function hasInstantsAsKeys(type: Type): boolean {
  const parts = componentsOf(type);
  const isKeyed = type.kind === "set" || type.kind === "function";
  return (isKeyed && hasInstants(present(parts[0]))) || parts.some(hasInstantsAsKeys);
}

export function floorOf(type: Type, spans: Spans): number {
  return spans.get(present(placeOf(type)))?.low ?? 0;
}

/** Returns the value as it is stored some ticks later. */
export function aged(value: Expr, ticks: Expr, spans: Spans, t: Builder): Expr {
  const older = (left: Expr): Expr =>
    atLeast(floorOf(left.type, spans), t.node("arithmetic", INT, { operator: "-", left, right: ticks }), t);
  return new Traversal(t).map(value, placesIn(value.type, "all"), siteOfSlot(0), older);
}

/** Returns a value as it is stored in a type. The fields of a variant were stored when it was made. */
export function clamped(value: Expr, type: Type, spans: Spans, t: Builder): Expr | undefined {
  const places = placesIn(type, "outside variants");
  if (places === undefined) return undefined;
  const name = t.name(type);
  const clamp = (instant: Expr): Expr => atLeast(floorOf(instant.type, spans), instant, t);
  const body = new Traversal(t).map(name.value, places, siteOfSlot(0), clamp);
  return t.check(t.node("let", type, { pattern: name.pattern, value: t.check(value, withAllInts(type)), body }), type);
}

export function atLeast(low: number, value: Expr, t: Builder): Expr {
  return t.builtin("greatest", value.type, value, t.number(low));
}

function placesIn(type: Type, which: "all" | "outside variants"): Places {
  if (placeOf(type) !== undefined) return true;
  if (type.kind === "option") return placesIn(type.of, which);
  const among = (parts: readonly Places[]): Places => (parts.some(Boolean) ? parts : undefined);
  const inParts = (types: readonly Type[]): Places => among(types.map((each) => placesIn(each, which)));
  if (type.kind !== "variants") return inParts(componentsOf(type));
  return which === "all" ? among(fieldTypesOf(type).map(inParts)) : undefined;
}
