import type { Model } from "./model.js";
import type * as ast from "./syntax/ast.js";

/** Returns the declared name of the keys of a variable or a channel, or that of the set of a process. */
export function keyNameOf(name: string, model: Model): string | undefined {
  for (const each of model.tree.spec.declarations) {
    if (!("name" in each) || each.name?.text !== name) continue;
    if (each.kind === "process") return each.parameter?.set.kind === "name" ? each.parameter.set.text : undefined;
    if (each.kind === "channel") return each.key && nameOf(each.key);
    if (each.kind === "var") return keyNameOfType(each.type, model);
    if (each.kind === "type") return keyNameOfType(each.definition, model);
  }
  return undefined;
}

function keyNameOfType(type: ast.TypeExpr, model: Model): string | undefined {
  if (type.kind === "functionType") return nameOf(type.key);
  return type.kind === "namedType" ? keyNameOf(type.name.text, model) : undefined;
}

function nameOf(type: ast.TypeExpr): string | undefined {
  if (type.kind !== "tupleType") return type.kind === "namedType" ? type.name.text : undefined;
  const names = type.items.map(nameOf);
  return names.includes(undefined) ? undefined : `(${names.join(", ")})`;
}
