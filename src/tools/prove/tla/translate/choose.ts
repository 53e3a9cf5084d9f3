import type { ExprNode } from "../../../../tla/core.js";
import { numberIn } from "./bounds.js";
import { call, isTrue, named, not, over, site } from "./code.js";
import { callDefined, PARAMETER, writeType } from "./declarations.js";
import { draft } from "./draft.js";
import type { Code } from "./node.js";
import { TlcOrder } from "./order.js";
import { elementTypeOf, quantify, waysOf, writeSet } from "./relations.js";
import { type Globals, nameOf, open, type Scope } from "./scope.js";
import { setType } from "./sets.js";
import { ANY_CHOICE, FREE_CHOICE, LARGE_CHOICE, OPEN_CHOICE } from "./translation.js";
import { clashOf, innerTypes, keyOf, soleOf, type Type } from "./types.js";
import type { Value } from "./value.js";
import { element, local, opaque, SAFE, truthOf } from "./values.js";

/** `CHOOSE x \in set : test(x)` */
export function chosenFrom(set: Value, test: (each: Value) => Value, expr: ExprNode<"choose">, scope: Scope): Value {
  if (set.chosen && expr.body.kind === "boolean" && isTrue(truthOf(test(set.chosen)))) return set.chosen;
  const type = elementTypeOf(set);
  const [x, candidate] = local(type, expr.binder.names[0]?.name);
  const extreme = soleOf(type)?.kind === "integer" && extremeOf(expr, scope);
  if (extreme) return opaque(call(extreme, [writeSet(set)]), type);
  const condition = truthOf(test(candidate));
  const whole = set.isExact && isTrue(condition) ? soleOf(type) : undefined;
  // Nothing else tells these elements apart, so they can be numbered from the chosen one.
  if (whole?.kind === "element" && whole.sort.size && !whole.sort.first) return element(whole.sort, 1);
  const head = { pattern: x, set: writeSet(set) };
  const mayBeFree = type.length > 0 && hasFixedParts(type) && !clashOf(type, type);
  if (scope.globals.choices === "unique" || !mayBeFree)
    return opaque(site(over("the", [head], condition), expr.span, mayBeFree ? OPEN_CHOICE : LARGE_CHOICE), type);
  const candidates = isTrue(condition) ? head.set : over("filter", [head], condition);
  return opaque(site(anyOf(candidates, type, scope.globals), expr.span, ANY_CHOICE), type);
}

/** All choices of one type call one definition. Searches and the guard run its body, but a proof does not read it. */
function anyOf(candidates: Code, type: Type, { spec, choices }: Globals): Code {
  return callDefined(draft.global("choose", "any", keyOf(type)), candidates, type, () => {
    const [from, part] = [writeType(setType(type)), soleOf(type)];
    // The solver cannot show that a set has a first element.
    if (choices === "first" && (part?.kind === "integer" || (part?.kind === "element" && part.sort.size)))
      return { from, value: call("min", [PARAMETER]) };
    const [chosen, order] = [named(FREE_CHOICE), new TlcOrder(spec.order)];
    const others = waysOf(opaque(PARAMETER, setType(type), SAFE));
    const own = opaque(chosen, type, SAFE);
    const isPreferred = (other: Value) =>
      choices === "last" ? order.precedes(own, other) : order.precedes(other, own);
    const isTaken = quantify("forall", others, (other) => not(isPreferred(other)));
    return { from, value: over("the", [{ pattern: chosen, set: PARAMETER }], isTaken) };
  });
}

/** True if a value consists of the same number of scalars at every size. */
function hasFixedParts(type: Type): boolean {
  return type.every((part) => {
    if (part.kind === "set") return hasFixedValues(part.of);
    if (part.kind === "function") return hasFixedValues(part.key) && hasFixedParts(part.of);
    return part.kind !== "sequence" && innerTypes(part).every(hasFixedParts);
  });
}

/** True if the type has the same finitely many values at every size. */
function hasFixedValues(type: Type): boolean {
  return type.every((part) => {
    if (part.kind === "integer") return numberIn(part.lo) !== undefined && numberIn(part.hi) !== undefined;
    if (part.kind === "element") return part.sort.size === undefined;
    return part.kind !== "sequence" && innerTypes(part).every(hasFixedValues);
  });
}

/** True if two trees differ only in their places. */
function isSame(a: unknown, b: unknown): boolean {
  if (a === b || typeof a !== "object" || typeof b !== "object" || !a || !b) return a === b;
  const isEqual = ([key, part]: [string, unknown]): boolean =>
    key === "span" || (key === "target" ? part === Reflect.get(b, key) : isSame(part, Reflect.get(b, key)));
  return !("instance" in a) && Object.keys(a).length === Object.keys(b).length && Object.entries(a).every(isEqual);
}

/** Recognises `CHOOSE x \in S : \A y \in S : y <= x`. The solver cannot show that a finite set has such an element. */
export function extremeOf({ binder, body }: ExprNode<"choose">, scope: Scope): "max" | "min" | undefined {
  if (body.kind !== "forall" || body.binders.length > 1) return undefined;
  const [inner] = body.binders;
  if (!inner?.set || !binder.set || binder.isTuple || inner.isTuple) return undefined;
  const [x, y] = [binder.names[0], inner.names[0]];
  const { set } = inner;
  const omitsX =
    set.kind === "binary" &&
    set.operator === "difference" &&
    set.right.kind === "set" &&
    set.right.items.length === 1 &&
    nameOf(set.right.items[0]) === x;
  const { expr: test, scope: home } = open(body.body, scope);
  // In an argument, x and y may be those of another use of this `CHOOSE`.
  if (home !== scope) return undefined;
  if (!isSame(binder.set, omitsX ? set.left : set) || test.kind !== "native") return undefined;
  if (!/^([<>]=|\\[lg]eq)$/.test(test.name) && !(omitsX && /^[<>]$/.test(test.name))) return undefined;
  const [small, large] = (/<|leq/.test(test.name) ? test.args : test.args.toReversed()).map(nameOf);
  return small === y && large === x ? "max" : small === x && large === y ? "min" : undefined;
}
