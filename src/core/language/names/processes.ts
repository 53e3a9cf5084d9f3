import { suggest } from "../../base/suggest.js";
import { stepArguments, unknownLabel, unknownLocal, unknownStep } from "../errors/names.js";
import type * as ast from "../syntax/ast.js";
import { calleeOf } from "./builtin-names.js";
import { resolveExpression } from "./expressions.js";
import type { NameContext, NameResolver } from "./scope.js";
import type { ActionSymbol, LocalSymbol, ProcessSymbol, Routine } from "./symbols.js";

export function processIn(context: NameContext, e: ast.Expr): ProcessSymbol | undefined {
  if (e.kind !== "name" && e.kind !== "call") return undefined;
  const symbol = e.kind === "name" ? context.scope.find(e.text) : calleeOf(e, context.scope.find(e.callee.text));
  return symbol?.kind === "process" ? symbol : undefined;
}

/** Resolves `P` or `P(i)` left of `at` or `.`, for the process that `processIn` returned. */
export function resolveProcess(r: NameResolver, context: NameContext, e: ast.Expr, process: ProcessSymbol): void {
  r.symbolOf.set(e.kind === "call" ? e.callee : e, process);
  const given = e.kind === "call" ? e.arguments : [];
  for (const argument of given) resolveExpression(r, context, argument);
  checkStepArguments(r, e, process, given.length);
}

/** Resolves `A(p, _)` or `P(i)` after `enabled` and in fairness groups. */
export function resolveStep(r: NameResolver, context: NameContext, step: ast.StepReference): void {
  for (const argument of step.arguments) if (argument !== undefined) resolveExpression(r, context, argument);
  const symbol = resolveStepName(r, context, step.name);
  if (symbol !== undefined) checkStepArguments(r, step, symbol, step.arguments.length, true);
}

export function resolveStepGroup(r: NameResolver, context: NameContext, { group, condition }: ast.StepGroup): void {
  for (const step of group) resolveStep(r, context, step);
  if (condition !== undefined) resolveExpression(r, context, condition);
}

export function resolveStepName(
  r: NameResolver,
  context: NameContext,
  name: ast.Name,
): ActionSymbol | ProcessSymbol | undefined {
  const symbol = context.scope.find(name.text);
  if (r.isAmbiguous(symbol)) return undefined;
  if (symbol?.kind !== "action" && symbol?.kind !== "process") {
    r.report(unknownStep(name, suggest(name.text, r.namesOf("action", "process")), symbol));
    return undefined;
  }
  r.symbolOf.set(name, symbol);
  return symbol;
}

function checkStepArguments(
  r: NameResolver,
  at: ast.Node,
  symbol: ActionSymbol | ProcessSymbol,
  given: number,
  allowsAny = false,
): void {
  const parameters = parametersOf(symbol);
  if (given !== parameters.length) r.report(stepArguments(at.span, symbol, parameters, given, allowsAny));
}

/** Returns the names of the parameters of an action or a process; `_` for a pattern that is no name. */
function parametersOf(symbol: ActionSymbol | ProcessSymbol): readonly string[] {
  if (symbol.kind === "process") return symbol.parameter === undefined ? [] : [symbol.parameter.name];
  return symbol.declaration.parameters.flatMap((binder) =>
    binder.patterns.map((pattern) => (pattern.kind === "name" ? pattern.text : "_")),
  );
}

/** Reports a label after `at` or `goto` that the process does not have. Every process has `done`. */
export function checkLabel(r: NameResolver, label: ast.Name, process: Routine, toError = unknownLabel): void {
  if ((label.text === "done" && process.kind === "process") || process.labelIndices.has(label.text)) return;
  const elsewhere = [...r.processes.values(), ...r.procedures.values()].find((p) => p.labelIndices.has(label.text));
  r.report(toError(label, process, elsewhere));
}

/** Returns the process with a label of this name; the one around `context` comes first. */
export function labelIn(r: NameResolver, context: NameContext, name: string): ProcessSymbol | undefined {
  const candidates = [...(context.process === undefined ? [] : [context.process]), ...r.processes.values()];
  return candidates.find((process) => process.labelIndices.has(name));
}

export function resolveLocal(
  r: NameResolver,
  name: ast.Name,
  process: ProcessSymbol,
  instance?: string,
): LocalSymbol | undefined {
  const local = process.locals.find((l) => l.name === name.text);
  if (local === undefined) {
    const candidates = process.locals.map((each) => each.name);
    r.report(unknownLocal(name, process, suggest(name.text, candidates), instance));
  }
  return local;
}
