import { isInside } from "../../base/source.js";
import { hasSteps } from "../processes/paths.js";
import type * as ast from "../syntax/ast.js";
import { allExpressions, blocksOf, declarationStatements, localsOf, namesIn } from "../syntax/visit.js";
import { type NameContext, type NameResolver, nestedContext, type Scope } from "./scope.js";
import type { Call } from "./symbols.js";

/** Finds the calls of a declaration, and the names that last beyond a step. No other name needs to be resolved. */
export function findCalls(r: NameResolver, globals: Scope, d: ast.Declaration): void {
  if (!("body" in d) || d.kind === "def") return;
  const calls = callsIn(d.body, globals).filter(({ procedure }) => !r.isAmbiguous(procedure));
  for (const call of calls) r.calls.set(call.statement, call);
  for (const statement of declarationStatements(d)) {
    if (statement.kind === "var") r.flags.set(statement.name, { isVar: true });
    if (statement.kind !== "for" || !hasSteps(statement, r)) continue;
    const sets = statement.binders.map(({ set }) => set);
    if (statement.binders.every((binder) => takesAll(binder, globals))) {
      if (sets.every((set) => hasElement(set, globals))) r.nonEmptyLoops.add(statement);
      else if (allExpressions(sets).every((part) => mayBeConstant(part, globals))) r.constantLoops.add(statement);
    }
    for (const name of statement.binders.flatMap(({ patterns }) => patterns.flatMap(namesIn))) {
      r.flags.set(name, { isLasting: true });
      r.loopOf.set(name, statement);
    }
  }
  if (d.kind === "process") r.processes.get(d)?.calls.push(...calls);
  if (d.kind !== "procedure") return;
  r.procedures.get(d)?.calls.push(...calls);
  for (const parameter of d.parameters) r.flags.set(parameter, { isLasting: true });
  for (const { name } of localsOf(d)) r.flags.set(name, { isVar: true, isLasting: true });
}

function callsIn({ statements }: ast.Block, globals: Scope): readonly Call[] {
  return statements.flatMap((statement, index): readonly Call[] => {
    const use = "value" in statement ? statement.value : statement;
    if (use?.kind !== "macro" && use?.kind !== "call")
      return blocksOf(statement).flatMap((inner) => callsIn(inner, globals));
    const name = use.kind === "macro" ? use.name : use.callee;
    const procedure = globals.find(name.text);
    // `sum(e for x in S)` always means the built-in function.
    const isBuiltin = use.arguments.some((argument) => argument.kind === "map" && !argument.hasBraces);
    if (procedure?.kind !== "procedure" || isBuiltin) return [];
    const before = statements[index - 1];
    return [{ statement, use, name, procedure, label: before?.kind === "label" ? before.name : undefined }];
  });
}

function takesAll({ patterns, condition }: ast.Binder, globals: Scope): boolean {
  const matchesAll = (pattern: ast.Pattern): boolean =>
    pattern.kind === "wildcard" || (pattern.kind === "name" && globals.find(pattern.text) === undefined);
  return condition === undefined && patterns.every(matchesAll);
}

function mayBeConstant(part: ast.Expr, globals: Scope): boolean {
  return (
    part.kind !== "name" || ["const", "type", "variant", "definition"].includes(globals.find(part.text)?.kind ?? "")
  );
}

function hasElement(set: ast.Expr, globals: Scope): boolean {
  if (set.kind === "name") return globals.find(set.text)?.kind === "type";
  if (set.kind === "set" || set.kind === "seq") return set.elements.length > 0;
  if (set.kind !== "binary" || set.operator !== "..") return set.kind === "typeSet";
  return set.left.kind === "int" && set.right.kind === "int" && set.left.value <= set.right.value;
}

/** Returns the context of a sentence, with the names of the loops around it that last beyond a step. */
export function withLoopNames(r: NameResolver, context: NameContext, { span }: ast.Node): NameContext {
  const within = nestedContext(context);
  for (const [name, loop] of r.loopOf) {
    const symbol = r.symbolOf.get(name);
    if (symbol?.kind === "binding" && isInside(span, loop.span)) within.scope.add(symbol);
  }
  return within;
}
