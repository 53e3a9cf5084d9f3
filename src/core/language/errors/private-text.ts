import { closureOf } from "../../base/closure.js";
import { type AnySymbol, isVarParameter, type ResolvedSpec } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { blockExpressions, rootOf, statementsIn, subexpressions } from "../syntax/visit.js";
import { type Body, levelsAround, restOfStep } from "./repairs.js";

/* Predicts the decision of lower/calls/private-code.ts, for hints about a spec that cannot be lowered yet. */

/** True if the text shows that the rest of the step needs no label after a call. */
export function isPrivate(s: ast.Statement, body: Body, resolved: ResolvedSpec): boolean {
  const rest = restOfStep(s, body).filter(({ kind }) => kind !== "crash");
  const around = levelsAround(s, body.body).flatMap((level) => level[0] ?? []);
  const loops = around.filter(({ kind }) => kind === "for" || kind === "while");
  const block = { span: s.span, statements: [...rest, ...loops] };
  const statements = statementsIn(block);
  const doubtful = ["when", "pick", "receive", "send", "macro"];
  if (statements.some((each) => doubtful.includes(each.kind) && resolved.calls.get(each)?.use !== each)) return false;
  const targets = statements.flatMap((each) => (each.kind === "assign" ? (rootOf(each.target) ?? []) : []));
  if (symbolsBehind(targets, resolved).some((symbol) => mayBeObserved(symbol, resolved))) return false;
  return !symbolsBehind(blockExpressions(block), resolved).some(isShared);
}

export function mayBeShared(symbol: AnySymbol): boolean {
  return isVarParameter(symbol) || symbol.kind === "definition" || isShared(symbol);
}

function isShared({ kind }: AnySymbol): boolean {
  return ["variable", "channel", "process", "action"].includes(kind);
}

/** True for a local that may be read after a crash, or as `P.x` in a step. */
function mayBeObserved(symbol: AnySymbol, resolved: ResolvedSpec): boolean {
  if (symbol.kind !== "local") return false;
  if (symbol.process.body.statements.some(({ kind }) => kind === "crash")) return true;
  const inSteps = resolved.spec.declarations.flatMap((d) => {
    const hasStatements = d.kind === "action" || d.kind === "process" || d.kind === "procedure" || d.kind === "macro";
    return hasStatements ? blockExpressions(d.body) : [];
  });
  return expressionsBehind(inSteps, resolved).some(
    (e) => e.kind === "field" && e.name.text === symbol.name && symbolAt(e.target, resolved)?.kind === "process",
  );
}

function symbolsBehind(roots: readonly ast.Expr[], resolved: ResolvedSpec): readonly AnySymbol[] {
  return expressionsBehind(roots, resolved).flatMap((e) => symbolAt(e, resolved) ?? []);
}

/** Returns all parts of the roots, of the definitions that they use, and of the arguments of their `var` parameters. */
function expressionsBehind(roots: readonly ast.Expr[], resolved: ResolvedSpec): readonly ast.Expr[] {
  const meaningsOf = (symbol: AnySymbol | undefined): readonly ast.Expr[] =>
    symbol?.kind === "definition" ? [symbol.declaration.body] : argumentsFor(symbol, resolved);
  return [...closureOf(roots, (e) => [...subexpressions(e), ...meaningsOf(symbolAt(e, resolved))])];
}

function symbolAt(e: ast.Expr, { symbolOf }: ResolvedSpec): AnySymbol | undefined {
  return symbolOf.get(e.kind === "call" ? e.callee : e);
}

function argumentsFor(symbol: AnySymbol | undefined, { calls, nestedCalls }: ResolvedSpec): readonly ast.Expr[] {
  if (symbol?.kind !== "binding" || !isVarParameter(symbol)) return [];
  const nested = [...nestedCalls].flatMap(([use, procedure]) => (use.kind === "call" ? { use, procedure } : []));
  return [...calls.values(), ...nested].flatMap(({ use, procedure }) =>
    use.arguments.filter((_, at) => procedure.declaration.parameters[at] === symbol.node),
  );
}
