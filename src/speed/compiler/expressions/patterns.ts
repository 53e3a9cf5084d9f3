import { present } from "../../../core/base/present.js";
import type { Expr, Pattern, Type } from "../../../core/model/ir.js";
import { isEmptyType, withBounds } from "../../../core/model/values/bounded-types.js";
import { isImpossible, isUnwrapping } from "../../../core/model/values/infer-bounds.js";
import { eachBinding, subpatternsOf } from "../../../core/model/visit.js";
import type { Label, Local } from "../../wasm/function-builder.js";
import { type FunctionContext, stackType } from "../context/function-context.js";
import { itemsIn, type Place, placeOf, popToCopy, read, readHead, readToLocal, unwrap } from "../values/places.js";
import { evaluate } from "./expressions.js";

/** Binds the names of a pattern to the parts of a place. Branches to `mismatch` if it does not match. */
export function matchPattern(pattern: Pattern, place: Place, f: FunctionContext, mismatch: Label): void {
  const { code } = f;
  const { type } = place;
  if (isImpossible(pattern, type)) {
    unwrap(place, f, () => code.brIf(mismatch));
    code.op("unreachable");
    eachBinding(pattern, (binding) => {
      const bounded = withBounds(binding.type);
      f.bind(binding, bounded, f.local(stackType(bounded)));
    });
    return;
  }
  switch (pattern.kind) {
    case "wildcard":
      return;
    case "binding": {
      const value = isUnwrapping(pattern, type) ? unwrap(place, f, () => code.brIf(mismatch)) : place;
      f.bind(pattern.binding, value.type, readToLocal(value, f));
      return;
    }
    case "literal":
      matchLiteral(pattern.value, place, f, mismatch);
      return;
    default: {
      const value = unwrap(place, f, () => code.brIf(mismatch));
      if (pattern.kind === "variant") {
        readHead(value, f);
        code.i64(pattern.variant).op("i64.ne").brIf(mismatch);
      }
      const items = itemsIn(value, pattern.kind === "variant" ? pattern.variant : 0);
      for (const [at, inner] of subpatternsOf(pattern)) matchPattern(inner, present(items[at]), f, mismatch);
    }
  }
}

function matchLiteral(value: boolean | number | null, place: Place, f: FunctionContext, mismatch: Label): void {
  const { code } = f;
  if (value === null) {
    if (place.type.kind !== "option") {
      code.br(mismatch);
      return;
    }
    readHead(place, f);
    code.op("i64.eqz", "i32.eqz").brIf(mismatch);
    return;
  }
  const inner = unwrap(place, f, () => code.brIf(mismatch));
  read(inner, f);
  if (typeof value === "boolean") code.i32(value ? 1 : 0).op("i32.ne");
  else code.i64(value).op("i64.ne");
  code.brIf(mismatch);
}

/** Binds the names of a pattern that always matches to a value in a local. */
export function bindPattern(pattern: Pattern, type: Type, value: Local, f: FunctionContext): void {
  if (pattern.kind === "binding" && !isEmptyType(type) && !isUnwrapping(pattern, type)) {
    f.bind(pattern.binding, type, value);
    return;
  }
  f.code.block("none", (mismatch) => matchPattern(pattern, placeOf(type, value, f), f, mismatch));
}

/**
 * Writes code for each arm, with its names bound. It runs if the subject matches this arm and no earlier one. Each arm
 * must branch out by itself.
 */
export function matchArms<A extends { readonly pattern: Pattern }>(
  match: { readonly subject: Expr; readonly arms: readonly A[] },
  f: FunctionContext,
  writeArm: (arm: A) => void,
): void {
  const subject = popToCopy(evaluate(match.subject, f), f);
  for (const arm of match.arms) {
    f.code.block("none", (mismatch) => {
      matchPattern(arm.pattern, subject, f, mismatch);
      writeArm(arm);
    });
  }
}
