import type { Diagnostic } from "../../base/diagnostic.js";
import { suggest } from "../../base/suggest.js";
import { nameNeverUsed, neverRead, neverReceived } from "../errors/warnings.js";
import type * as ast from "../syntax/ast.js";
import { runExpressions } from "../syntax/runs.js";
import { allExpressions, declarationStatements, expressionsIn, namesIn, patternsOf } from "../syntax/visit.js";
import type { NameResolver, Scope } from "./scope.js";
import type { AnySymbol } from "./symbols.js";

/**
 * Reports variables that are never read and pattern names that are never used. The latter are usually misspelt
 * variants. `scope` is the outermost one of the file that has the declarations.
 */
export function findUnusedNames(
  r: NameResolver,
  declarations: readonly ast.Declaration[],
  scope: Scope,
): readonly Diagnostic[] {
  // Iteration over a set includes the elements added meanwhile.
  for (const symbol of r.read)
    if (symbol.kind === "binding") for (const variable of r.passed.get(symbol.node) ?? []) r.read.add(variable);
  const variants = new Map(scope.namesOf("variant").map((name) => [name, scope.find(name)]));
  return [
    ...declarations.flatMap((d) => unreadState(r, d)),
    ...declarations.flatMap((d) => unreadVars(r, d)),
    ...declarations.flatMap((d) => unusedNames(r, d, variants)),
  ];
}

/** The names of a run are only resolved when it is followed. Here it is enough that they are spelt like a variable. */
export function markReadByRuns(r: NameResolver, runs: readonly ast.RunDeclaration[], globals: Scope): void {
  const locals = [...r.processes.values()].flatMap((process) => process.locals);
  for (const e of allExpressions(runs.flatMap(runExpressions))) {
    const symbol = e.kind === "name" ? globals.find(e.text) : undefined;
    if (symbol !== undefined) r.read.add(symbol);
    if (e.kind === "field") for (const local of locals) if (local.name === e.name.text) r.read.add(local);
  }
}

function unreadState(r: NameResolver, d: ast.Declaration): readonly Diagnostic[] {
  if (d.kind === "process") {
    const locals = r.processes.get(d)?.locals ?? [];
    return locals
      .filter((local) => !r.read.has(local))
      .map((local) => neverRead(local.declaration.name, "local variable"));
  }
  if (d.kind !== "var" && d.kind !== "channel") return [];
  const symbol = r.globals.get(d.name.text);
  if (symbol === undefined || r.read.has(symbol)) return [];
  return [d.kind === "var" ? neverRead(d.name, "variable") : neverReceived(d.name)];
}

function unreadVars(r: NameResolver, d: ast.Declaration): readonly Diagnostic[] {
  return declarationStatements(d).flatMap((statement) => {
    if (statement.kind !== "var") return [];
    const { name } = statement;
    const symbol = r.symbolOf.get(name);
    if (symbol === undefined || r.read.has(symbol)) return [];
    const isMember = [...r.members.values()].some(({ binders }) => binders.includes(name));
    return isMember ? [] : [neverRead(name, "local variable")];
  });
}

function unusedNames(
  r: NameResolver,
  d: ast.Declaration,
  variants: ReadonlyMap<string, AnySymbol | undefined>,
): readonly Diagnostic[] {
  const patterns = d.kind === "linearizable" ? d.arms.flatMap((arm) => arm.patterns) : [];
  for (const statement of declarationStatements(d)) {
    if (statement.kind === "let" || statement.kind === "receive") patterns.push(statement.pattern);
    if (statement.kind === "match") patterns.push(...statement.arms.map((arm) => arm.pattern));
  }
  for (const e of expressionsIn(d)) {
    if (e.kind === "let" || e.kind === "match") patterns.push(...patternsOf(e));
    if (e.kind === "is") patterns.push(e.pattern);
  }
  return patterns.flatMap(namesIn).flatMap((name) => {
    const symbol = r.symbolOf.get(name);
    if (symbol?.kind !== "binding" || r.read.has(symbol) || r.isAmbiguous(symbol)) return [];
    if (r.doubtfulNames.get(symbol)?.namesakes.length === 0) r.doubtfulNames.delete(symbol);
    if (suggest(name.text, variants.keys()) === undefined) return [nameNeverUsed(name.span, name.text)];
    r.almostVariants.set(symbol, variants);
    return [];
  });
}
