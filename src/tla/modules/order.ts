import type * as ast from "../syntax/ast.js";
import type { Loader } from "./loader.js";
import type { Module } from "./scope.js";

/** Returns identifiers and strings in the order in which TLC interns them. */
export function internOrder(loader: Loader, root: Module, first: readonly ast.Interned[]): readonly string[] {
  const order = new Set(first.flatMap(({ tokens, strings }) => [...tokens, ...strings]));
  for (const each of [root, ...loader.modules])
    for (const token of loader.internedOf(each)?.tokens ?? []) order.add(token);
  for (const each of loader.modules) for (const text of loader.internedOf(each)?.strings ?? []) order.add(text);
  return [...order];
}
