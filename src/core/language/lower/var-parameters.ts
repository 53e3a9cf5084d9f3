import type { Span } from "../../base/source.js";
import type * as ir from "../../model/ir.js";
import type { BindingSymbol } from "../names/symbols.js";
import { fieldType } from "./access.js";
import { asKind, type Context, readBinding } from "./context.js";
import { asArgument, type NodeBase, requireValue } from "./expressions.js";

/*
 * A `var` parameter of a macro leaves nothing in the model: each use of it becomes an access to the variable of its
 * argument. So all analyses of the model see the variable, and an assignment is checked against its declared type.
 */

/** A variable, or a part of one. */
export interface Target {
  readonly slot: number;
  /** The name of the variable in the text. */
  readonly name: Span;
  /** The type of the variable. For a local of a process with a parameter, that of the whole function. */
  readonly whole: ir.Type;
  readonly path: readonly ir.Access[];
  /** The type at the end of the path. */
  readonly type: ir.Type;
}

/** Makes a parameter mean the target. Returns the statements that evaluate its keys, once and from left to right. */
export function bindVarParameter(parameter: BindingSymbol, target: Target, context: Context): ir.Block {
  const lets: ir.Statement[] = [];
  // Names stay in place: symmetry and sleep sets recognise the keys that are parameters or loop variables.
  const fixed = (value: ir.Expr): ir.Expr => {
    if (value.kind === "binding" || value.kind === "literal" || value.kind === "constant") return value;
    if (value.kind === "variant" && value.arguments.length === 0) return value;
    if (value.kind === "tuple") return { ...value, items: value.items.map(fixed) };
    const binding = context.newBinding("", value.type);
    lets.push({ kind: "let", span: value.span, pattern: { kind: "binding", binding }, value, isParameter: true });
    return readBinding(binding, value.span);
  };
  const path = target.path.map((access): ir.Access => {
    if (access.kind === "field") return access;
    return access.kind === "key" ? { ...access, key: fixed(access.key) } : { ...access, index: fixed(access.index) };
  });
  context.targets.set(parameter, { ...target, path });
  return lets;
}

/** Returns the current value of a target, where a parameter of the type of `node` is read. */
export function readTarget({ slot, name, whole, path }: Target, { type, span }: NodeBase): ir.Expr {
  const read = path.reduce(readPart, { kind: "variable", type: whole, span: name, slot });
  return asArgument({ ...read, span }, type);
}

function readPart(outer: ir.Expr, access: ir.Access): ir.Expr {
  const target = requireValue(outer);
  const { span } = access;
  switch (access.kind) {
    case "key":
      return { kind: "apply", type: asKind(target.type, "function").value, span, target, key: access.key };
    case "element":
      return { kind: "element", type: asKind(target.type, "seq").of, span, target, index: access.index };
    case "field":
      return { kind: "field", type: fieldType(target.type, access.field), span, target, field: access.field };
  }
}
