import { isInside } from "../../base/source.js";
import type { Callable } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import type { Inference } from "./context.js";
import { reachedFrom } from "./reached.js";
import type { KeyUse, Type } from "./typed-spec.js";
import { keysOf, mapParts, partsOf } from "./unify.js";

/*
 * Ranges unify with each other, but the keys of a function decide where it can be read and changed. A map literal is
 * built with one key type, and a recursive definition has one for each parameter. So all their uses must agree on it.
 * Bounds have no values yet: this file collects the uses, and lower/maps.ts compares them.
 */

/** A function in an argument. The parameter is the `subject`. */
export interface PassedKeys extends KeyUse {
  readonly symbol: Callable;
  readonly call: ast.Node;
  /** The keys of the parameter in the body, where they may be generic. */
  readonly inBody: Type | undefined;
}

/**
 * Records the functions in an argument. Returns the type of the result, whose functions may have the argument's keys.
 *
 * @param types of the parameter: at this use, and in the body
 */
export function passKeys(
  t: Inference,
  place: Pick<PassedKeys, "symbol" | "call" | "subject" | "use">,
  types: readonly [Type, Type],
  result: Type,
): Type {
  let marked = result;
  const visit = (given: Type, parameter: Type, generic: Type | undefined): void => {
    const [actual, own] = [t.types.nonOptional(given), t.types.nonOptional(parameter)];
    const body = generic && t.types.nonOptional(generic);
    if (actual.kind !== own.kind) return;
    if (actual.kind === "function" && own.kind === "function") {
      const inBody = body?.kind === "function" ? body.key : undefined;
      for (const key of keysOf(actual)) {
        t.passedKeys.push({ ...place, own: own.key, given: key, inBody });
        if (!t.types.isSame(key, own.key)) marked = withOtherKey(t, marked, own.key, key);
      }
    }
    const [parts, bodyParts] = [partsOf(own), body === undefined ? [] : partsOf(body)];
    for (const [i, part] of partsOf(actual).entries()) visit(part, parts[i] ?? part, bodyParts[i]);
  };
  visit(t.typeOf.get(place.use) ?? types[0], ...types);
  return marked;
}

function withOtherKey(t: Inference, type: Type, key: Type, other: Type): Type {
  const marked = mapParts(t.types.prune(type), (part) => withOtherKey(t, part, key, other));
  if (marked.kind !== "function" || !t.types.isSame(marked.key, key)) return marked;
  return { ...marked, otherKeys: [...(marked.otherKeys ?? []), other] };
}

/** Returns the uses whose keys must be the same once the bounds have values. */
export function keyUses(t: Inference): readonly KeyUse[] {
  const isDoubtful = ({ own, given }: KeyUse): boolean => !t.types.isSame(own, given);
  const fixed = t.passedKeys.filter((passed) => isDoubtful(passed) && fixesKeys(t, passed));
  const ofLiterals = t.types.keyUses.filter(isDoubtful);
  const subjects = new Set([...fixed, ...ofLiterals].map(({ subject }) => subject));
  const calls = t.passedKeys.filter(({ symbol, use }) => !isInside(use.span, symbol.declaration.span));
  const agreeing = [...calls, ...t.types.keyUses].filter((use) => subjects.has(use.subject) && !isDoubtful(use));
  return [...agreeing, ...ofLiterals, ...fixed];
}

/** True if a call, or what it uses, may build a map with the keys of the parameter, or recurse on one. */
function fixesKeys(t: Inference, { symbol, call, own, inBody }: PassedKeys): boolean {
  // A function whose type is a type parameter as a whole is only passed on.
  if (inBody === undefined) return false;
  const hasKeys = (type: Type): boolean => {
    const pruned = t.types.prune(type);
    if (pruned.kind !== "function") return partsOf(pruned).some(hasKeys);
    let isGeneric = false;
    t.types.eachUnknown(pruned.key, () => {
      isGeneric = true;
    });
    return isGeneric || t.types.isSame(pruned.key, own) || hasKeys(pruned.value);
  };
  // A caller may build a map on the keys in a result such as `domain(f)`.
  const isOfKeys = (type: Type): boolean =>
    t.types.isSame(type, own) ||
    (t.types.prune(type).kind !== "function" && partsOf(t.types.prune(type)).some(isOfKeys));
  const result = t.signature.get(symbol)?.result;
  if (t.open.has(symbol) && result !== undefined && isOfKeys(result)) return true;
  const reached = [...reachedFrom(t.resolved, [symbol.declaration, call])];
  for (const [{ declaration }, { parameters }] of t.signature)
    if (t.resolved.recursion.has(declaration) && reached.includes(declaration) && parameters.some(hasKeys)) return true;
  // Elsewhere the keys of `[k in S: e]` do not depend on another use.
  const kinds = t.open.has(symbol) ? ["seq", "entries", "function"] : ["seq", "entries"];
  return [...t.typeOf].some(
    ([e, type]) =>
      kinds.includes(e.kind) &&
      type.kind === "function" &&
      hasKeys(type) &&
      reached.some((d) => isInside(e.span, d.span)),
  );
}
