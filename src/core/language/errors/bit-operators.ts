import { type Diagnostic, withAdvice } from "../../base/diagnostic.js";
import { isOverlapping, type Source, type Span } from "../../base/source.js";
import { originalSpan, type RepairedText } from "../syntax/recovery/repaired-text.js";
import { subexpressions } from "../syntax/visit.js";
import type { Type, TypedSpec } from "../typing/typed-spec.js";
import { isNumeric } from "../typing/unify.js";

/** What does the work of each sign on sets, and on numbers. */
const FORMS = new Map([
  ["~", { set: "Flag \\ a", number: "a & ~b" }],
  ["xor", { set: "(a \\ b) union (b \\ a)", number: "a ^ (b | 0)" }],
]);

/** Replaces the advice to write `not` or `!=` for a sign whose operand is a number or a set. */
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
    const instead = each.span && FORMS.get(source.slice(each.span));
    if (each.span === undefined || instead === undefined) return each;
    const sign = source.slice(each.span);
    const reword = (message: string, hint: string): Diagnostic => withAdvice({ ...each, message }, { hint });
    if (isOn(each.span, ({ kind }) => kind === "set"))
      return reword(`there is no \`${sign}\` for sets`, `write \`${instead.set}\``);
    if (!isOn(each.span, isNumeric)) return each;
    if (sign === "xor") return reword("there is no `xor`", `write \`${instead.number}\``);
    const hint = `to clear the bits of b, write \`${instead.number}\`; to flip all bits of a byte, \`a ^ 0xFF\``;
    return reword("an integer has no width, so `~` can only follow `&`", hint);
  });
}
