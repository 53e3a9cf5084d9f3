import { cover } from "../../base/source.js";
import type { Expr, ExprNode, Name, Node } from "../syntax/ast.js";
import { definedOnly } from "../syntax/visit.js";
import type { PrintContext } from "./context.js";
import { exprDoc, valueAfterSign } from "./expressions.js";
import { bracketed } from "./lists.js";
import type { Doc } from "./pretty-printer.js";

/** An entry without a key is `_: e`. */
type Entry = Node & { readonly key?: Expr; readonly value: Expr };

export function allEntries({ entries, rest }: ExprNode<"entries">): readonly Entry[] {
  return [...entries, ...definedOnly([rest])];
}

/** `[a: 1, _: 0]` */
export function entriesDoc(expr: ExprNode<"entries">, ctx: PrintContext): Doc {
  const entryDoc = ({ key, value, span }: Entry): Doc => [
    key === undefined ? "_" : exprDoc(key, ctx),
    valueAfterSign(":", key?.span.end ?? span.start, value, ctx),
  ];
  return bracketed("[", allEntries(expr), "]", expr.span, ctx, entryDoc);
}

/** `Append(term: 1, leader: 2)` */
export function namedFieldsDoc(expr: ExprNode<"call">, names: readonly Name[], ctx: PrintContext): Doc {
  const fields = expr.arguments.map((value, at) => {
    const name = names[at] ?? expr.callee;
    return { name, value, span: cover(name.span, value.span) };
  });
  const span = { start: expr.callee.span.end, end: expr.span.end };
  return [
    expr.callee.text,
    bracketed("(", fields, ")", span, ctx, ({ name, value }) => [
      name.text,
      valueAfterSign(":", name.span.end, value, ctx),
    ]),
  ];
}
