import type { Diagnostic } from "../../base/diagnostic.js";
import type * as ir from "../../model/ir.js";
import { unknownSymmetricValue } from "../errors/runs.js";
import type * as ast from "../syntax/ast.js";
import { allExpressions } from "../syntax/visit.js";

/*
 * A spec cannot name a symmetric value, but an expression about one of its states can: `Node#1`. Such a name is typed
 * as a parameter of the expression, `Node#1 in Node`, which then gets its value.
 */

export function symmetricParametersOf(value: ast.Expr): readonly ast.Binder[] {
  const uses = allExpressions([value]).filter((each) => each.kind === "name");
  const distinct = new Map(uses.filter(({ text }) => text.includes("#")).map(({ text, span }) => [text, span]));
  return [...distinct].map(([text, span]) => ({
    patterns: [{ kind: "name", text, span }],
    set: { kind: "name", text: text.slice(0, text.indexOf("#")), span },
    condition: undefined,
    span,
  }));
}

/** Gives these parameters their values, and adds an error for each that has none. */
export function withSymmetricValues(body: ir.Expr, parameters: readonly ir.Binder[], errors: Diagnostic[]): ir.Expr {
  return parameters.reduce((inner, { patterns: [pattern], set: { span } }): ir.Expr => {
    if (pattern?.kind !== "binding") return inner;
    const { name, type } = pattern.binding;
    const variant = Number(name.slice(name.indexOf("#") + 1)) - 1;
    const size = type.kind === "symmetric" ? type.size : undefined;
    if (variant < 0 || variant >= (size ?? 0)) errors.push(unknownSymmetricValue({ text: name, span }, size));
    const value = { kind: "variant", variant, arguments: [], type, span } as const;
    return { kind: "let", pattern, value, body: inner, type: inner.type, span: inner.span };
  }, body);
}
