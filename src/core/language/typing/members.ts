import { present } from "../../base/present.js";
import { cover, isInside } from "../../base/source.js";
import { memberWithoutType } from "../errors/calls.js";
import { findBindingStatement } from "../errors/stored-names.js";
import type { Member } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { allExpressions, comparedIn, localsOf } from "../syntax/visit.js";
import { inferTentatively } from "./argument-types.js";
import type { Inference } from "./context.js";
import { inferProcessParameter } from "./declarations.js";
import { symmetricTypeIn } from "./infinite-types.js";
import { inferPattern } from "./patterns.js";
import { inferAnnotation } from "./type-annotations.js";
import type { Type } from "./typed-spec.js";
import { ERROR_TYPE, optional } from "./unify.js";

/** Returns the type of `P(i).rpc.tries`. It does not infer the body of the routine, which may use this expression. */
export function inferMember(t: Inference, e: ast.ExprNode<"field">, { routine, binders }: Member): Type {
  if (routine.kind === "process") inferProcessParameter(t, routine);
  else declareVariables(t, routine.declaration);
  const [type, ...others] = binders.map((binder) => typeOfBinder(t, binder));
  if (type === undefined || others.some((other) => other === undefined || !t.types.unify(other, type))) {
    t.report(memberWithoutType(e.name, binders));
    return ERROR_TYPE;
  }
  // Outside its call, a symmetric value is `none`.
  return symmetricTypeIn(t, type) === undefined ? type : optional(t.types.nonOptional(type));
}

function declareVariables(t: Inference, d: ast.ProcedureDeclaration): void {
  for (const variable of [...d.parameters, ...localsOf(d)]) {
    const symbol = t.symbol("kind" in variable ? variable.name : variable);
    if (symbol?.kind === "binding" && variable.type !== undefined && !t.bindingType.has(symbol))
      t.bindingType.set(symbol, inferAnnotation(t, variable.type));
  }
}

/** Returns undefined if the type of a name depends on the call, or on more of its body than loops and `let`s. */
function typeOfBinder(t: Inference, node: ast.Node): Type | undefined {
  const symbol = t.symbol(node);
  if (symbol?.kind !== "binding" || ("type" in node && node.type === undefined)) return undefined;
  const loop = [...t.resolved.loopOf].find(([name]) => name === node)?.[1];
  const s = loop ?? findBindingStatement(t.resolved.spec, symbol);
  if (s?.kind !== "for" && s?.kind !== "let") return symbol.isLasting ? t.bindingType.get(symbol) : undefined;
  const pattern = s.kind === "let" ? s.pattern : present(s.binders[0]?.patterns[0]);
  const value = s.kind === "let" ? s.value : present(s.binders[0]).set;
  const head = cover(pattern.span, value.span);
  const parameters = [...t.resolved.processes.values()].map(({ parameter }) => parameter);
  const hasType = (part: ast.Expr): boolean => {
    const used = t.symbol(part);
    if (t.resolved.members.has(part)) return false;
    if (used?.kind !== "binding" || isInside(used.node.span, head) || parameters.includes(used)) return true;
    return typeOfBinder(t, used.node) !== undefined;
  };
  if (t.resolved.calls.has(s) || !allExpressions([value, ...comparedIn(pattern)]).every(hasType)) return undefined;
  if (!t.bindingType.has(symbol)) {
    const type = inferTentatively(t, value);
    const values = t.types.nonOptional(type);
    // The body reports the errors of the pattern.
    const reported = t.diagnostics.length;
    if (s.kind === "let") inferPattern(t, pattern, type);
    else if (values.kind === "set" || values.kind === "seq") inferPattern(t, pattern, values.of);
    t.diagnostics.length = reported;
  }
  return t.bindingType.get(symbol);
}
