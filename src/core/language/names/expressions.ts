import { type Diagnostic, didYouMean, type Hint } from "../../base/diagnostic.js";
import { observeMemory } from "../../base/memory-observer.js";
import { present } from "../../base/present.js";
import { suggest } from "../../base/suggest.js";
import { procedureAsProcess } from "../errors/calls.js";
import {
  argumentCount,
  comparedProcess,
  labelAsValue,
  notAProcess,
  notAValue,
  notCallable,
  stepCalled,
} from "../errors/names.js";
import { rankedTwice } from "../errors/progress.js";
import { quote, shortText } from "../errors/quote-expression.js";
import { nameAcrossLabel } from "../errors/steps.js";
import { processUse } from "../errors/suggested-uses.js";
import type * as ast from "../syntax/ast.js";
import { emptyParentheses } from "../syntax/errors.js";
import { hasMemoryModel } from "../syntax/memory.js";
import { repeatedNames, subexpressions } from "../syntax/visit.js";
import { builtins, calleeOf, FLUSHED, NOW } from "./builtin-names.js";
import { callerOf, resolveLabelPath } from "./label-paths.js";
import { resolveMember } from "./members.js";
import { reportRepeatedFields, resolveSelectingPattern, withCondition, withPattern } from "./patterns.js";
import { labelIn, processIn, resolveLocal, resolveProcess, resolveStep } from "./processes.js";
import { bind, labelSinceBinding, type NameContext, type NameResolver, nestedContext } from "./scope.js";
import { resolveMacroResult } from "./statements.js";
import { type AnySymbol, isValue, type ProcessSymbol } from "./symbols.js";
import { resolveType } from "./types.js";
import { reportUnknownFunction, unknownValue } from "./unknown-names.js";

export function resolveExpression(r: NameResolver, context: NameContext, e: ast.Expr): void {
  observeMemory();
  switch (e.kind) {
    case "name":
      resolveName(r, context, e);
      return;
    case "call":
      resolveCall(r, context, e);
      return;
    case "enabled":
    case "taken":
      resolveStep(r, context, e.step);
      return;
    case "field":
      resolveField(r, context, e);
      return;
    case "binary":
      resolveBinary(r, context, e);
      return;
    case "at":
      resolveAt(r, context, e);
      return;
    case "is":
      withCondition(r, context, e);
      return;
    case "if":
      resolveExpression(r, withCondition(r, context, e.condition), e.then);
      resolveExpression(r, context, e.else);
      return;
    case "quantifier":
      for (const pattern of e.binders.flatMap(({ patterns }) => patterns)) r.quantified.add(pattern);
      resolveExpression(r, resolveBinders(r, context, e.binders), e.body);
      return;
    case "function":
      resolveExpression(r, resolveBinders(r, context, e.binders), e.body);
      return;
    case "map":
    case "seqMap":
      resolveExpression(r, resolveBinders(r, context, e.binders), e.element);
      return;
    case "the":
    case "filter": {
      const binder = { patterns: [e.pattern], set: e.set, condition: undefined, span: e.span };
      resolveExpression(r, resolveBinders(r, context, [binder]), e.kind === "the" ? e.body : e.predicate);
      return;
    }
    case "let":
      resolveExpression(r, context, e.value);
      resolveExpression(r, withPattern(r, context, e.pattern, "let"), e.body);
      return;
    case "fold":
      resolveFold(r, context, e);
      return;
    case "record":
      reportRepeatedFields(r, e.fields);
      for (const field of e.fields) resolveExpression(r, context, field.value);
      return;
    case "match":
      resolveExpression(r, context, e.subject);
      for (const arm of e.arms) resolveExpression(r, withPattern(r, context, arm.pattern, "arm"), arm.body);
      return;
    case "typeSet":
      resolveType(r, context, e.type);
      return;
    default:
      for (const part of subexpressions(e)) resolveExpression(r, context, part);
  }
}

/** Resolves binders from left to right. In the returned context, their names are visible. */
export function resolveBinders(r: NameResolver, context: NameContext, binders: readonly ast.Binder[]): NameContext {
  const within = nestedContext(context);
  for (const binder of binders) {
    resolveExpression(r, within, binder.set);
    for (const pattern of binder.patterns) resolveSelectingPattern(r, within, pattern, binder.set);
    if (binder.condition !== undefined) resolveExpression(r, within, binder.condition);
  }
  return within;
}

function resolveFold(r: NameResolver, context: NameContext, e: ast.ExprNode<"fold">): void {
  resolveExpression(r, context, e.initial);
  resolveExpression(r, context, e.set);
  const within = nestedContext(context);
  resolveSelectingPattern(r, within, e.pattern, e.set);
  // The elements are chosen before the first one is added, so the condition cannot use the accumulator.
  if (e.condition !== undefined) resolveExpression(r, within, e.condition);
  bind(r, within, e.accumulator, e.accumulator.text);
  resolveExpression(r, within, e.body);
}

function resolveName(r: NameResolver, context: NameContext, e: ast.ExprNode<"name">): void {
  const symbol = context.scope.find(e.text);
  if (symbol === undefined) {
    const process = labelIn(r, context, e.text);
    if (process !== undefined) r.report(labelAsValue(e.span, e.text, process));
    else if (e.text === FLUSHED.name && hasMemoryModel(r.spec)) r.symbolOf.set(e, FLUSHED);
    else if (e.text === NOW.name) r.symbolOf.set(e, NOW);
    else r.report(unknownValue(r, context, e));
    return;
  }
  if (r.isAmbiguous(symbol)) return;
  const label = labelSinceBinding(r, context, symbol);
  if (label !== undefined && symbol.kind === "binding")
    r.reportLost(symbol, nameAcrossLabel(e.span, symbol, label, r), e);
  else if (symbol.kind === "procedure") r.nestedCalls.set(e, symbol);
  else if (symbol.kind === "macro") resolveMacroResult(r, context, e, symbol);
  else if (!isValue(symbol)) r.report(notAValue(e.span, symbol));
  else if (parametersOf(symbol).length > 0) checkArgumentCount(r, { span: e.span, arguments: [] }, symbol);
  else {
    r.symbolOf.set(e, symbol);
    r.read.add(symbol);
  }
}

function parametersOf(symbol: AnySymbol): readonly { readonly name: ast.Name }[] {
  if (symbol.kind === "variant") return symbol.declaration.fields;
  return symbol.kind === "definition" || symbol.kind === "macro" || symbol.kind === "procedure"
    ? symbol.declaration.parameters
    : [];
}

function countText(count: number): string {
  return count === 0 ? "no arguments" : count === 1 ? "one argument" : `${count} arguments`;
}

function resolveCall(r: NameResolver, context: NameContext, e: ast.ExprNode<"call">): void {
  const symbol = calleeOf(e, context.scope.find(e.callee.text));
  if (symbol?.kind !== "macro") for (const argument of e.arguments) resolveExpression(r, context, argument);
  if (symbol === undefined) {
    reportUnknownFunction(r, context, e);
    return;
  }
  if (r.isAmbiguous(symbol)) return;
  switch (symbol.kind) {
    case "definition":
    case "variant":
      r.symbolOf.set(e.callee, symbol);
      r.read.add(symbol);
      checkArgumentCount(r, e, symbol);
      if (e.arguments.length + parametersOf(symbol).length === 0) r.report(emptyParentheses(e.span, symbol.name));
      return;
    case "procedure":
      r.nestedCalls.set(e, symbol);
      return;
    case "builtin":
      r.symbolOf.set(e.callee, symbol);
      checkBuiltinCount(r, e, symbol);
      return;
    case "macro":
      resolveMacroResult(r, context, e, symbol);
      return;
    case "action":
    case "process":
      r.report(stepCalled(e.callee, symbol));
      return;
    default:
      r.report(notCallable(e.callee, symbol));
  }
}

/** Reports a use with more or fewer arguments than names. */
export function checkArgumentCount(
  r: NameResolver,
  e: Pick<ast.ExprNode<"call">, "span" | "arguments">,
  symbol: AnySymbol,
): void {
  const names = parametersOf(symbol).map(({ name }) => name.text);
  if (e.arguments.length === names.length) return;
  const use = names.length === 0 && symbol.kind !== "procedure" ? symbol.name : `${symbol.name}(${names.join(", ")})`;
  r.report(argumentCount(e.span, symbol, use, countText(names.length), e.arguments.length));
}

function checkBuiltinCount(r: NameResolver, e: ast.ExprNode<"call">, symbol: AnySymbol): void {
  const builtin = present(builtins.get(symbol.name));
  if (e.arguments.length >= builtin.min && e.arguments.length <= builtin.max) return;
  const expected = builtin.min === builtin.max ? countText(builtin.min) : "one or two arguments";
  r.report(argumentCount(e.span, symbol, builtin.usage, expected, e.arguments.length));
}

function resolveField(r: NameResolver, context: NameContext, e: ast.ExprNode<"field">): void {
  if (resolveMember(r, context, e)) return;
  const process = processIn(context, e.target);
  if (process === undefined) {
    resolveExpression(r, context, e.target);
    return;
  }
  resolveProcess(r, context, e.target, process);
  const local = resolveLocal(r, e.name, process, shortText(e.target));
  if (local !== undefined) r.read.add(local);
}

function resolveAt(r: NameResolver, context: NameContext, e: ast.ExprNode<"at">): void {
  const process = processIn(context, e.process);
  if (process === undefined) {
    r.report(noProcess(r, context, e));
    return;
  }
  resolveProcess(r, context, e.process, process);
  for (const label of e.labels) resolveLabelPath(r, label, process);
  if (e.ranking !== undefined)
    for (const { name, first } of repeatedNames(e.labels)) r.report(rankedTwice(name, first));
}

function noProcess(r: NameResolver, context: NameContext, at: ast.ExprNode<"at">): Diagnostic | undefined {
  const e = at.process;
  const processes = [...r.processes.values()];
  if (e.kind === "index" && processes.some((p) => p.name === shortText(e.target) && !processIn(context, e.target)))
    // The process shares its name with another declaration, which is reported.
    return undefined;
  const name = e.kind === "name" ? e.text : e.kind === "call" ? e.callee.text : undefined;
  const named = name === undefined ? undefined : context.scope.find(name);
  if (name !== undefined && named === undefined)
    return notAProcess(e.span, `\`${name}\``, suggestProcess(name, processes));
  if (named?.kind === "procedure")
    return procedureAsProcess(e.span, named, callerOf(r, named), ` at ${named.name}.${at.labels[0]?.text}`);
  const before = r.diagnostics.length;
  resolveExpression(r, context, e);
  if (r.diagnostics.length > before || r.isAmbiguous(named)) return undefined;
  const label = at.labels[0]?.text;
  const owner = processes.find((p) => p.parameter !== undefined && p.labelIndices.has(label ?? ""));
  const hint =
    owner !== undefined && shortText(e) !== undefined
      ? `write \`${owner.name}(${shortText(e)}) at ${label}\``
      : undefined;
  return notAProcess(e.span, quote(e), hint);
}

function suggestProcess(name: string, processes: readonly ProcessSymbol[]): Hint | undefined {
  const found = suggest(
    name,
    processes.map((p) => p.name),
  );
  const process = processes.find((p) => p.name === found);
  return didYouMean(process && processUse(process));
}

function resolveBinary(r: NameResolver, context: NameContext, e: ast.ExprNode<"binary">): void {
  if (e.operator === "and" || e.operator === "=>") {
    resolveExpression(r, withCondition(r, context, e.left), e.right);
    return;
  }
  const process = ["==", "!=", "in", "not in"].includes(e.operator) ? processIn(context, e.left) : undefined;
  if (process === undefined) {
    resolveExpression(r, context, e.left);
    resolveExpression(r, context, e.right);
    return;
  }
  const names = e.right.kind === "set" ? e.right.elements : [e.right];
  const isEachLabel = names.every((name) => process.labelIndices.has(shortText(name) ?? ""));
  const isNegated = e.operator === "!=" || e.operator === "not in";
  const label = isEachLabel ? shortText(e.right) : undefined;
  r.report(comparedProcess(e.span, process, shortText(e.left) ?? processUse(process), label, isNegated));
}
