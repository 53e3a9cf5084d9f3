import type { ExprNode } from "../../../tla/core.js";
import { nameOf, open, type Scope } from "./scope.js";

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
