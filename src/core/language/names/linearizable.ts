import {
  armParameters,
  missingReturns,
  notAnOperation,
  pendingReadsObject,
  resultOfNothing,
  unguardedArm,
  untypedParameter,
  varParameterOfOperation,
} from "../errors/linearizable.js";
import type * as ast from "../syntax/ast.js";
import { allExpressions, definedOnly, namesIn } from "../syntax/visit.js";
import { resolveBinders, resolveExpression } from "./expressions.js";
import { resolvePattern } from "./patterns.js";
import { bind, type NameContext, type NameResolver, nestedContext } from "./scope.js";
import type { AnySymbol, ProcedureSymbol } from "./symbols.js";
import { resolveType } from "./types.js";

export function resolveLinearizable(r: NameResolver, globals: NameContext, d: ast.LinearizableDeclaration): void {
  resolveType(r, globals, d.type);
  for (const e of definedOnly([d.initial, d.maxPending])) resolveExpression(r, globals, e);
  const context = nestedContext(globals);
  const object = bind(r, context, d.object, d.object.text);
  for (const arm of d.arms) {
    const symbol = globals.scope.find(arm.procedure.text);
    if (symbol?.kind === "procedure") {
      r.symbolOf.set(arm.procedure, symbol);
      checkArm(r, arm, symbol);
    } else if (!r.isAmbiguous(symbol)) r.report(notAnOperation(arm.procedure, symbol, r.namesOf("procedure")));
    const within = nestedContext(context);
    for (const pattern of arm.patterns) resolvePattern(r, within, pattern, "part");
    if (arm.when !== undefined) resolveExpression(r, within, arm.when);
    const chosen = resolveBinders(r, within, arm.pick ?? []);
    for (const e of definedOnly([arm.becomes, arm.returns, arm.pending])) resolveExpression(r, chosen, e);
    const picked = (arm.pick ?? []).flatMap(({ patterns }) => patterns.flatMap(namesIn));
    for (const late of [object, ...picked.map((name) => r.symbolOf.get(name))]) {
      if (late?.kind !== "binding") continue;
      const use = findUse(r, arm.pending, late);
      if (use !== undefined) r.report(pendingReadsObject(use.span, late.name));
    }
    warnOfFallThrough(r, arm, d.arms.slice(0, d.arms.indexOf(arm)), object);
  }
}

function findUse(r: NameResolver, e: ast.Expr | undefined, symbol: AnySymbol): ast.Expr | undefined {
  return allExpressions(definedOnly([e])).find((part) => r.symbolOf.get(part) === symbol);
}

/** An arm that is meant as an `else` would accept wrong results. */
function warnOfFallThrough(
  r: NameResolver,
  arm: ast.OperationArm,
  earlier: readonly ast.OperationArm[],
  object: AnySymbol,
): void {
  const guardOf = ({ when, pick }: ast.OperationArm): ast.Expr | ast.Binder | undefined =>
    when ?? pick?.find(({ set, condition }) => condition ?? findUse(r, set, object));
  if (guardOf(arm) !== undefined) return;
  const [guard] = earlier
    .filter(({ procedure, patterns }) => procedure.text === arm.procedure.text && mayOverlap(r, patterns, arm.patterns))
    .flatMap((each) => guardOf(each) ?? []);
  if (guard !== undefined) r.report(unguardedArm(arm, guard));
}

/** Compares only the outermost variants and literals. */
function mayOverlap(r: NameResolver, some: readonly ast.Pattern[], others: readonly ast.Pattern[]): boolean {
  const headOf = (pattern: ast.Pattern | undefined): unknown => {
    if (pattern?.kind === "variant") return pattern.name.text;
    if (pattern?.kind === "name") return r.symbolOf.get(pattern)?.kind === "variant" ? pattern.text : undefined;
    if (pattern?.kind === "none") return null;
    return pattern?.kind === "int" || pattern?.kind === "bool" ? pattern.value : undefined;
  };
  return some.every((pattern, at) => {
    const [one, other] = [headOf(pattern), headOf(others[at])];
    return one === undefined || other === undefined || one === other;
  });
}

/** Compares an arm with the head of its procedure. */
function checkArm(r: NameResolver, arm: ast.OperationArm, procedure: ProcedureSymbol): void {
  const { parameters, result } = procedure.declaration;
  const variable = parameters.find(({ isVariable }) => isVariable);
  if (variable !== undefined) r.report(varParameterOfOperation(arm.procedure, variable));
  else if (parameters.length !== arm.patterns.length) r.report(armParameters(arm, procedure));
  else {
    for (const [at, parameter] of parameters.entries()) {
      const pattern = arm.patterns[at];
      if (pattern && pattern.kind !== "wildcard" && !parameter.type) r.report(untypedParameter(pattern, parameter));
    }
  }
  const returned = arm.returns ?? arm.pending;
  if (result === undefined && returned !== undefined) r.report(resultOfNothing(returned.span, procedure));
  if (result !== undefined && arm.returns === undefined) r.report(missingReturns(arm, procedure));
}

export function isLinearizable(symbol: AnySymbol | undefined): boolean {
  return symbol?.kind === "claim" && symbol.declaration.kind === "linearizable";
}

/** True if a name after `within` means the bound on abandoned calls. */
export function isPendingBound({ globals }: NameResolver, { text }: ast.Name): boolean {
  return text === "pending" && globals.get(text)?.kind !== "constraint" && [...globals.values()].some(isLinearizable);
}
