import type { Diagnostic } from "../../base/diagnostic.js";
import { isOverlapping, type Source, type Span } from "../../base/source.js";
import { originalSpan, type RepairedText } from "../syntax/recovery/repaired-text.js";
import { subexpressions } from "../syntax/visit.js";
import type { TypedSpec } from "../typing/typed-spec.js";
import { isNumeric } from "../typing/unify.js";

/** What does the work of each sign on a set of flags. */
const ON_SETS = new Map([
  ["&", "a intersect b"],
  ["|", "a union b"],
  ["~", "Flag \\ a"],
  ["xor", "(a \\ b) union (b \\ a)"],
]);

/** Replaces the advice to write `and`, `or`, `not` or `!=` for a sign whose operand is a number. */
export function withBitOperators(found: readonly Diagnostic[], typed: TypedSpec, text: RepairedText, source: Source) {
  const isOnNumber = (sign: Span): boolean =>
    [...typed.typeOf.keys()].some((e) => {
      if (e.kind !== "binary" && e.kind !== "unary") return false;
      const [start, end] =
        e.kind === "unary" ? [e.span.start, e.operand.span.start] : [e.left.span.end, e.right.span.start];
      const types = subexpressions(e).map((operand) => typed.typeOf.get(operand));
      return isOverlapping(sign, originalSpan(text, { start, end })) && types.some((type) => type && isNumeric(type));
    });
  return found.map((each): Diagnostic => {
    const instead = each.span && ON_SETS.get(source.slice(each.span));
    if (each.span === undefined || instead === undefined || !isOnNumber(each.span)) return each;
    const hint = `store a \`set of Flag\` with \`type Flag = ready | locked\`, and write \`${instead}\``;
    return { ...each, message: "Everystep has no bit operators", hint };
  });
}
