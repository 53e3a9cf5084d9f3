import type * as ast from "./ast.js";

const operations = new WeakMap<ast.Statement, ast.ExprNode<"binary">>();

/** Returns the `s union e` of `s += e`, or the `s \ e` of `s -= e`. Each call returns the node that has the type. */
export function setOperationOf(update: ast.StatementNode<"assign">): ast.ExprNode<"binary"> {
  const { target: left, value: right, span } = update;
  const operator = update.operator === "+" ? "union" : "\\";
  return operations.getOrInsert(update, { kind: "binary", span, operator, left, right });
}
