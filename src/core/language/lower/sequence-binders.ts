import type * as ir from "../../model/ir.js";
import { setOf } from "../../model/terms.js";
import { type Context, INT, LoweredTerms } from "./context.js";

/* Binders of the model range over sets. These functions give the sets for a name that ranges over a sequence. */

/** A binder over the positions of a sequence, and the element at its position. */
export function byPosition(sequence: ir.Expr, of: ir.Type, context: Context) {
  const { span } = sequence;
  const terms = new LoweredTerms(span, context, "position");
  const [binder, position] = terms.each(terms.builtin("domain", setOf(INT), sequence));
  const index = { ...position, span: { start: span.end, end: span.end } };
  const element: ir.Expr = { kind: "element", type: of, span, target: sequence, index };
  return { binder, element };
}

/** Returns the set of the elements of a sequence, and a set as it is. */
export function asSet(values: ir.Expr, context: Context): ir.Expr {
  if (values.type.kind !== "seq") return values;
  const { of } = values.type;
  const node = { type: { kind: "set", of } as const, span: values.span };
  if (of.kind !== "option") return { kind: "builtin", ...node, name: "range", arguments: [values] };
  // `range` leaves out `none`.
  const { binder, element } = byPosition(values, of, context);
  return { kind: "map", ...node, binders: [binder], element };
}
