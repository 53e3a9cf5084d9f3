import type { Diagnostic } from "../../base/diagnostic.js";
import { isOverlapping, type Source, type Span } from "../../base/source.js";
import { originalSpan, type RepairedText } from "../syntax/recovery/repaired-text.js";
import { subexpressions } from "../syntax/visit.js";
import type { Type, TypedSpec } from "../typing/typed-spec.js";
import { isNumeric } from "../typing/unify.js";

/** What does the work of each sign on a set of flags. */
const ON_SETS = new Map([
  ["&", "a intersect b"],
  ["|", "a union b"],
  ["~", "Flag \\ a"],
  ["xor", "(a \\ b) union (b \\ a)"],
]);

/** Replaces the advice to write `and`, `or`, `not` or `!=` for a sign whose operand is a number or a set. */
export function withBitOperators(found: readonly Diagnostic[], typed: TypedSpec, text: RepairedText, source: Source) {
  const isOn = (sign: Span, test: (type: Type) => boolean): boolean =>
    [...typed.typeOf.keys()].some((e) => {
      if (e.kind !== "binary" && e.kind !== "unary") return false;
      const [start, end] =
        e.kind === "unary" ? [e.span.start, e.operand.span.start] : [e.left.span.end, e.right.span.start];
      const types = subexpressions(e).map((operand) => typed.typeOf.get(operand));
      return isOverlapping(sign, originalSpan(text, { start, end })) && types.some((type) => type && test(type));
    });
  return found.map((each): Diagnostic => {
    const instead = each.span && ON_SETS.get(source.slice(each.span));
    if (each.span === undefined || instead === undefined) return each;
    if (isOn(each.span, ({ kind }) => kind === "set"))
      return { ...each, message: `there is no \`${source.slice(each.span)}\` for sets`, hint: `write \`${instead}\`` };
    if (!isOn(each.span, isNumeric)) return each;
    const hint = `store a \`set of Flag\` with \`type Flag = ready | locked\`, and write \`${instead}\``;
    return { ...each, message: "Everystep has no bit operators", hint };
  });
}

/** Without types, `&` and `|` can be meant either way. */
export function withPossibleBitOperators(found: readonly Diagnostic[]): readonly Diagnostic[] {
  return found.map((each) => {
    if (!/^write `(and|or)`, not `[&|]`$/.test(each.message)) return each;
    return { ...each, hint: "that is for conditions; Everystep has no bit operators, so store flags in a set" };
  });
}
