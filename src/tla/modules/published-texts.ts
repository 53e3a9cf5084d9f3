import { checksum } from "../../core/base/text-checksum.js";
import type { Definition, Name } from "../core.js";
import { reachedFrom } from "../expressions.js";
import type * as ast from "../syntax/ast.js";
import { DIGESTS } from "./published-digests.js";
import type { Module } from "./scope.js";

/*
 * Tells the published text of a definition from any other, by a digest of its syntax tree. So comments, white space,
 * redundant parentheses and the spelling of operators do not matter, but the alignment of bullets does.
 */

/** If the trees of the parser change, scripts/published-digests.mjs has to compute all digests again. */
export function digestOf(module: string, definition: ast.Definition): string {
  const tree = JSON.stringify(definition, (key, value) => (key === "span" || key === "isLocal" ? undefined : value));
  return checksum(module + tree)
    .toString(36)
    .padStart(7, "0");
}

/** Returns a definition if it has no published text, or else such a name that it uses in a file of the user. */
export function findEdited(definition: Definition, modules: readonly Module[]): Name | undefined {
  const used = [...reachedFrom([definition.body])].flatMap((expr) => (expr.kind === "call" ? expr.target : []));
  return [...new Set([definition, ...used])].find((name) => !isPublished(name, modules));
}

function isPublished(name: Name, modules: readonly Module[]): boolean {
  if (name.kind !== "definition") return name.kind === "parameter";
  if (name.isInLet) return true;
  return modules.some(({ syntax, isBuiltIn }) => {
    if (syntax.name.text !== name.module) return false;
    const written = syntax.units.filter((unit) => unit.kind === "operator" || unit.kind === "function");
    const unit = written.find((each) => each.name.span.start === name.span.start);
    return unit !== undefined && (isBuiltIn || DIGESTS.includes(digestOf(name.module, unit)));
  });
}
