import type * as ir from "../../model/ir.js";
import { unwrapped } from "../../model/ir.js";
import type * as ast from "../syntax/ast.js";
import { fieldIndex, fieldType, lowerKey, lowerPosition } from "./access.js";
import { targetOfLasting } from "./calls/lasting-names.js";
import { asKind, type Context, lookUp } from "./context.js";
import { lowerChecked } from "./expressions.js";
import { currentInstance } from "./references.js";
import type { Target } from "./var-parameters.js";

/** Lowers `x[k].f := e` to a slot, a path, and the value checked against the type at the end of the path. */
export function lowerAssignment(statement: ast.StatementNode<"assign">, context: Context): ir.Statement {
  const { slot, path, type } = lowerTarget(statement.target, context);
  return { kind: "assign", span: statement.span, slot, path, value: lowerChecked(statement.value, type, context) };
}

/** `storedKey` returns the keys that were evaluated in an earlier step. */
export function lowerTarget(
  target: ast.Expr,
  context: Context,
  storedKey?: (index: ast.ExprNode<"index">) => ir.Expr | undefined,
): Target {
  switch (target.kind) {
    case "paren":
      return lowerTarget(target.inner, context, storedKey);
    case "index": {
      const outer = lowerTarget(target.target, context, storedKey);
      const type = unwrapped(outer.type);
      const { span } = target;
      if (type.kind === "seq") {
        const index = storedKey?.(target) ?? lowerPosition(target.keys, context);
        return extend(outer, { kind: "element", index, span }, type.of);
      }
      const { key, value } = asKind(type, "function");
      return extend(
        outer,
        { kind: "key", key: storedKey?.(target) ?? lowerKey(target.keys, key, context), span },
        value,
      );
    }
    case "field": {
      const outer = lowerTarget(target.target, context, storedKey);
      const type = unwrapped(outer.type);
      const field = fieldIndex(type, target.name.text);
      return extend(outer, { kind: "field", field, span: target.span }, fieldType(type, field));
    }
    default:
      return lowerRoot(asKind(target, "name"), context);
  }
}

function extend(outer: Target, access: ir.Access, type: ir.Type): Target {
  return { ...outer, path: [...outer.path, access], type };
}

function lowerRoot(target: ast.ExprNode<"name">, context: Context): Target {
  const symbol = asKind(context.symbol(target), "variable", "local", "binding");
  if (symbol.kind === "binding")
    return symbol.isLasting ? targetOfLasting(symbol, target.span, context) : lookUp(symbol, context.targets);
  const root = {
    slot: lookUp(symbol.declaration, context.slotOf),
    name: target.span,
    type: context.declaredType(symbol.declaration),
  };
  if (symbol.kind === "variable") return { ...root, whole: root.type, path: [] };
  const key = currentInstance(context.process(symbol.process), target, context);
  if (key === undefined) return { ...root, whole: root.type, path: [] };
  const whole: ir.Type = { kind: "function", key: key.type, value: root.type };
  return { ...root, whole, path: [{ kind: "key", key, span: target.span }] };
}
