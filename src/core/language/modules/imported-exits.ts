import { isInside } from "../../base/source.js";
import type * as ast from "../syntax/ast.js";
import { declarationsOf } from "../syntax/visit.js";
import { exportsOf } from "./exports.js";
import type { Module } from "./load.js";

/**
 * Returns the tree of a file in which `break` and `continue` are uses of the macros that it imports under these names,
 * or that another of its parts declares. The parser cannot know them.
 */
export function withImportedExits({ spec, imports }: Module): ast.Spec {
  const hasParts = spec.declarations.some(({ span }) => !isInside(span, spec.span));
  const words = imports
    .filter(({ declaration }) => declaration.alias === undefined)
    .flatMap(({ module }) => declarationsOf(exportsOf(module.spec).declarations, "macro"))
    .concat(hasParts ? declarationsOf(spec.declarations, "macro") : [])
    .map(({ name }) => name.text)
    .filter((name) => name === "break" || name === "continue");
  if (words.length === 0) return spec;
  const copy = (part: unknown): unknown => {
    if (typeof part !== "object" || part === null) return part;
    if (Array.isArray(part)) return part.map(copy);
    if ("kind" in part && "span" in part && words.some((word) => word === part.kind))
      return { kind: "macro", name: { text: part.kind, span: part.span }, arguments: [], span: part.span };
    return Object.fromEntries(Object.entries(part).map(([key, value]) => [key, copy(value)]));
  };
  // Other phases know models and imports by their identity.
  return { ...spec, declarations: spec.declarations.map((d) => ("body" in d ? (copy(d) as ast.Declaration) : d)) };
}
