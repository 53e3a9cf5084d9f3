import { present } from "../../base/present.js";
import type * as ir from "../../model/ir.js";
import { rankedTwice } from "../errors/progress.js";
import { processNamedBy } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { levelsOf } from "../syntax/progress.js";
import { ConstantError } from "./bounds.js";
import { type Layout, labelsOfPath } from "./calls/copies.js";
import { BOOL, type Context, INT, lookUp } from "./context.js";
import { lowerAt } from "./references.js";

/** Lowers `P at a > b` as `if P at a then 2 else if P at b then 1 else if P at done then 0 else 3`. */
export function lowerRanking(expr: ast.ExprNode<"at">, context: Context): ir.Expr {
  const { span, labels } = expr;
  requireDisjoint(labels, lookUp(present(processNamedBy(expr.process, context.typed.resolved)), context.layouts));
  const levels = [...levelsOf(expr)];
  if (labels.every(({ text }) => text !== "done")) levels.push({ ...expr, labels: [{ text: "done", span }] });
  const literal = (value: number): ir.Expr => ({ kind: "literal", type: INT, span, value });
  return levels.toReversed().reduce((rest, level, rank): ir.Expr => {
    const condition: ir.Expr = { kind: "at", type: BOOL, span, ...lowerAt(level, context) };
    return { kind: "if", type: INT, span, condition, then: literal(rank), else: rest };
  }, literal(levels.length));
}

/** Different paths can share labels, as `rpc` and `rpc.wait` do. */
function requireDisjoint(paths: readonly ast.Name[], layout: Layout): void {
  const pathOf = new Map<number, ast.Name>();
  for (const path of paths) {
    for (const label of labelsOfPath(path.text, layout)) {
      const first = pathOf.get(label) ?? path;
      if (first !== path) throw new ConstantError(rankedTwice(path, first));
      pathOf.set(label, path);
    }
  }
}
