import type * as ast from "../syntax/ast.js";
import { definedOnly } from "../syntax/visit.js";
import { inferBinders } from "./collections.js";
import type { Inference } from "./context.js";
import { check, checkDeclared } from "./expressions.js";
import { inferPattern, refuseComparison } from "./patterns.js";
import { inferAnnotation } from "./type-annotations.js";
import type { Type } from "./typed-spec.js";
import { BOOL, ERROR_TYPE, INT } from "./unify.js";

/** An arm sees only the declared types of its procedure. */
export function inferLinearizable(t: Inference, d: ast.LinearizableDeclaration): void {
  const declared = (written: ast.TypeExpr | undefined): Type =>
    written === undefined ? ERROR_TYPE : (t.writtenType.get(written) ?? inferAnnotation(t, written));
  const type = declared(d.type);
  const object = t.symbol(d.object);
  if (object?.kind === "binding") t.bindingType.set(object, type);
  const checkObject = (e: ast.Expr) => checkDeclared(t, e, type, (is) => `\`${d.object.text}\` is ${is}`);
  checkObject(d.initial);
  if (d.maxPending !== undefined) check(t, d.maxPending, INT, "a bound must be an int");
  for (const { procedure, patterns, when, pick, becomes, returns, pending } of d.arms) {
    const symbol = t.symbol(procedure);
    const head = symbol?.kind === "procedure" ? symbol.declaration : undefined;
    const parameters = head?.parameters.length === patterns.length ? head.parameters : [];
    for (const [at, pattern] of patterns.entries()) {
      inferPattern(t, pattern, declared(parameters[at]?.type));
      refuseComparison(t, pattern, "linearizable");
    }
    if (when !== undefined) check(t, when, BOOL, "`when` needs a bool");
    if (pick !== undefined) inferBinders(t, pick, "`pick`");
    if (becomes !== undefined) checkObject(becomes);
    for (const e of definedOnly([returns, pending]))
      checkDeclared(t, e, declared(head?.result), (is) => `\`${procedure.text}\` returns ${is}`);
  }
}
