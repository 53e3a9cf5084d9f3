import { isError } from "../../base/diagnostic.js";
import { suggest } from "../../base/suggest.js";
import { callWithoutParentheses, noResult, temporaryPassed } from "../errors/calls.js";
import { branchNamedLikeValue, crashMisplaced, crashTwice } from "../errors/crashes.js";
import { unknownMacro } from "../errors/imports.js";
import {
  assignedFromOutside,
  macroAsValue,
  misplacedMacro,
  notAChannel,
  notAssignable,
  targetNotAssignable,
  unknownName,
} from "../errors/names.js";
import { quote, shortText } from "../errors/quote-expression.js";
import { gotoUnknown, nameAcrossLabel } from "../errors/steps.js";
import { processUse } from "../errors/suggested-uses.js";
import { argumentNotAssignable, valueParameterAssigned } from "../errors/var-parameters.js";
import { crashOf } from "../processes/labels.js";
import { pathsOf, roundsOf } from "../processes/paths.js";
import type * as ast from "../syntax/ast.js";
import { emptyParentheses } from "../syntax/errors.js";
import { unknownStatement } from "../syntax/statement-kinds.js";
import { rootOf, statementExpressions } from "../syntax/visit.js";
import { checkArgumentCount, resolveBinders, resolveExpression } from "./expressions.js";
import { hasResult, placesForMacros } from "./macro-results.js";
import { resolveCondition, resolvePattern, resolveSelectingPattern, withCondition, withPattern } from "./patterns.js";
import { checkLabel, processIn, resolveProcess } from "./processes.js";
import { bind, labelSinceBinding, type NameContext, type NameResolver, nestedContext, passLabel } from "./scope.js";
import {
  type AnySymbol,
  type Call,
  isAssignable,
  isTemporary,
  type MacroSymbol,
  type ProcedureSymbol,
  varArgumentsOf,
} from "./symbols.js";
import { resolveType } from "./types.js";

/** Resolves a block in a scope of its own. */
export function resolveBlock(r: NameResolver, context: NameContext, block: ast.Block): void {
  const within = nestedContext(context);
  for (const statement of block.statements) resolveStatement(r, within, statement);
}

function resolveStatement(r: NameResolver, context: NameContext, s: ast.Statement): void {
  const call = r.calls.get(s);
  // The initial value of a procedure's local belongs to its frame.
  if (s.kind !== "var" || !r.flags.get(s.name)?.isLasting) for (const e of placesForMacros(s)) r.macroPlaces.add(e);
  if (call !== undefined) resolveProcedureCall(r, context, call);
  else if ("value" in s && s.value !== undefined) resolveExpression(r, context, s.value);
  switch (s.kind) {
    case "label":
      endStepAt(r, context, s.name);
      // The sentence of a label may use names that its step binds, which are declared further on.
      return;
    case "skip":
    case "break":
    case "continue":
    case "return":
      return;
    case "assign": {
      resolveTarget(r, context, s.target);
      const read = s.operator && r.symbolOf.get(rootOf(s.target) ?? s.target);
      if (read !== undefined) r.read.add(read);
      return;
    }
    case "when":
      resolveCondition(r, context, s.condition);
      return;
    case "assert":
      for (const e of statementExpressions(s)) resolveExpression(r, context, e);
      return;
    case "var":
      if (s.type !== undefined) resolveType(r, context, s.type);
      bind(r, context, s.name, s.name.text);
      return;
    case "let":
      resolvePattern(r, context, s.pattern, "let");
      return;
    case "if":
      for (const branch of s.branches) resolveBranch(r, withCondition(r, context, branch.condition), branch.body);
      if (s.else !== undefined) resolveBranch(r, context, s.else);
      endStepWithin(r, context, s);
      return;
    case "either":
      for (const branch of s.branches) {
        checkBranchName(r, context, branch);
        resolveBranch(r, context, branch);
      }
      endStepWithin(r, context, s);
      return;
    case "crash": {
      const placed = context.process && crashOf(context.process.declaration);
      // It is resolved apart from the body, whose names it cannot use.
      if (s === placed) return;
      r.report(placed ? crashTwice(s, placed) : crashMisplaced(s));
      resolveBranch(r, context, s.body);
      return;
    }
    case "pick":
    case "for": {
      const within = resolveBinders(r, context, s.binders);
      if (s.kind === "for") endStepAt(r, context, roundsOf(s, r).label);
      resolveBranch(r, within, s.body);
      endStepWithin(r, context, s);
      return;
    }
    case "while":
      // The condition is tested again after each iteration, and the iteration may have passed a label.
      endStepAt(r, context, roundsOf(s, r).label);
      resolveExpression(r, context, s.condition);
      resolveBranch(r, context, s.body);
      endStepWithin(r, context, s);
      return;
    case "goto":
      if (context.routine !== undefined) checkLabel(r, s.label, context.routine, gotoUnknown);
      return;
    case "send":
      resolveExpression(r, context, s.message);
      resolveChannel(r, context, s.channel, "send");
      return;
    case "receive":
      resolveChannel(r, context, s.channel, "receive");
      resolveSelectingPattern(r, context, s.pattern);
      return;
    case "match":
      resolveExpression(r, context, s.subject);
      for (const arm of s.arms) resolveBranch(r, withPattern(r, context, arm.pattern, "arm"), arm.body);
      endStepWithin(r, context, s);
      return;
    case "macro":
      if (call === undefined) resolveMacro(r, context, s);
      return;
    default:
      unknownStatement(s);
  }
}

/** `either ready { … }` would look like a condition if `ready` were a value. */
function checkBranchName(r: NameResolver, context: NameContext, { name }: ast.Branch): void {
  const other = name && context.scope.find(name.text);
  if (name && other && ["variable", "local", "const", "definition", "binding"].includes(other.kind))
    r.report(branchNamedLikeValue(name, other));
}

/** Resolves a block that may contain labels. Names become unavailable after a label, but only within this block. */
function resolveBranch(r: NameResolver, context: NameContext, block: ast.Block): void {
  resolveBlock(r, { ...context, passed: { ...context.passed } }, block);
}

/** Ends the step at a label or a call. Misplaced ones, which are reported elsewhere, end none. */
function endStepAt(r: NameResolver, context: NameContext, label: ast.Name | undefined): void {
  if (label !== undefined && context.routine !== undefined) passLabel(r, context, label);
}

function endStepWithin(r: NameResolver, context: NameContext, s: ast.Statement): void {
  endStepAt(r, context, pathsOf(s, r).end.label);
}

/** Resolves the left side of `:=`: a variable or a local of the process, with a path of keys and fields. */
function resolveTarget(r: NameResolver, context: NameContext, target: ast.Expr): void {
  switch (target.kind) {
    case "index":
      resolveTarget(r, context, target.target);
      for (const key of target.keys) resolveExpression(r, context, key);
      return;
    case "field": {
      const process = processIn(context, target.target);
      if (process === undefined) {
        resolveTarget(r, context, target.target);
      } else {
        resolveProcess(r, context, target.target, process);
        const isOwn = process === context.process && shortText(target.target) === processUse(process);
        r.report(assignedFromOutside(target.span, process, target.name.text, isOwn));
      }
      return;
    }
    case "name":
      resolveAssigned(r, context, target);
      return;
    case "paren":
      resolveTarget(r, context, target.inner);
      return;
    default:
      r.report(targetNotAssignable(target.span));
  }
}

function resolveAssigned(r: NameResolver, context: NameContext, target: ast.ExprNode<"name">): void {
  const symbol = context.scope.find(target.text);
  if (r.isAmbiguous(symbol)) return;
  const label = symbol && isTemporary(symbol) ? labelSinceBinding(r, context, symbol) : undefined;
  if (label !== undefined && symbol?.kind === "binding") {
    r.reportLost(symbol, nameAcrossLabel(target.span, symbol, label, r), target);
  } else if (symbol !== undefined && isAssignable(symbol)) {
    r.symbolOf.set(target, symbol);
  } else if (symbol !== undefined) {
    const declared = macroParameterOf(r, symbol);
    r.report(declared ? valueParameterAssigned(target.span, ...declared) : notAssignable(target.span, symbol));
  } else {
    const owner = [...r.processes.values()].find((p) => p.locals.some((l) => l.name === target.text));
    if (owner === undefined) {
      const assignable = [...context.scope.visible()].filter(isAssignable);
      const candidates = assignable.map(({ name }) => name);
      const similar = suggest(target.text, candidates);
      const hint = `declare \`var ${target.text}: T = …\`; for one block of a step, \`let ${target.text} = …\``;
      r.report(unknownName(target.span, target.text, similar, similar === undefined ? hint : undefined));
    } else {
      r.report(assignedFromOutside(target.span, owner, target.text, false));
    }
  }
}

type Callee = MacroSymbol | ProcedureSymbol;

function macroParameterOf(r: NameResolver, symbol: AnySymbol): [ast.Parameter, Callee["declaration"]] | undefined {
  for (const macro of r.spec.declarations.filter((d) => d.kind === "macro" || d.kind === "procedure"))
    for (const parameter of macro.parameters) if (r.symbolOf.get(parameter) === symbol) return [parameter, macro];
  return undefined;
}

function resolveChannel(r: NameResolver, context: NameContext, channel: ast.Expr, use: "send" | "receive"): void {
  const root = channel.kind === "index" ? channel.target : channel;
  if (channel.kind === "index") for (const key of channel.keys) resolveExpression(r, context, key);
  const symbol = root.kind === "name" ? context.scope.find(root.text) : undefined;
  if (r.isAmbiguous(symbol)) return;
  if (symbol?.kind === "channel") {
    r.symbolOf.set(root, symbol);
    if (use === "receive") r.read.add(symbol);
    return;
  }
  const similar = root.kind === "name" && symbol === undefined ? suggest(root.text, r.namesOf("channel")) : undefined;
  r.report(notAChannel(root.span, quote(root), symbol, similar));
}

/** Resolves `Crash(s)` as a statement. Without imports, the parser takes only names that are declared as macros. */
function resolveMacro(r: NameResolver, context: NameContext, use: ast.StatementNode<"macro">): void {
  const symbol = context.scope.find(use.name.text);
  resolveArguments(r, context, use, symbol?.kind === "macro" ? symbol : undefined);
  // A name that is declared twice is already reported.
  if (r.isAmbiguous(symbol)) return;
  if (symbol?.kind !== "macro") {
    const similar =
      symbol === undefined ? suggest(use.name.text, [...r.namesOf("macro", "procedure"), "skip"]) : undefined;
    const hasOtherFiles = r.spec.declarations.some(({ kind, span }) => kind === "import" || span.end > r.spec.span.end);
    if (hasOtherFiles || r.diagnostics.every((each) => !isError(each)))
      r.report(unknownMacro(use.name, symbol, similar));
    return;
  }
  r.symbolOf.set(use.name, symbol);
  checkArgumentCount(r, use, symbol);
  if (use.hasEmptyParentheses && symbol.declaration.parameters.length === 0)
    r.report(emptyParentheses(use.span, symbol.name));
}

/** Resolves the use of a macro in an expression. */
export function resolveMacroResult(
  r: NameResolver,
  context: NameContext,
  use: ast.ExprNode<"call" | "name">,
  macro: MacroSymbol,
): void {
  if (use.kind === "call") resolveArguments(r, context, use, macro);
  if (!hasResult(macro.declaration)) r.report(macroAsValue(use.span, macro));
  else if (!r.macroPlaces.has(use)) r.report(misplacedMacro(use, macro));
  else {
    const given = use.kind === "call" ? use.arguments : [];
    r.symbolOf.set(use.kind === "call" ? use.callee : use, macro);
    checkArgumentCount(r, { span: use.span, arguments: given }, macro);
    if (use.kind === "call" && given.length + macro.declaration.parameters.length === 0)
      r.report(emptyParentheses(use.span, macro.name));
  }
}

/** Resolves the part of a statement that runs before the procedure does. */
function resolveProcedureCall(r: NameResolver, context: NameContext, call: Call): void {
  const { use, name, procedure } = call;
  resolveArguments(r, context, use, procedure);
  r.symbolOf.set(name, procedure);
  if (use.kind === "macro" && use.arguments.length === 0 && !use.hasEmptyParentheses)
    r.report(callWithoutParentheses(call));
  else checkArgumentCount(r, use, procedure);
  if (use.kind === "call" && procedure.declaration.result === undefined) r.report(noResult(call));
  if (context.routine === undefined) return;
  for (const root of varArgumentsOf(use, procedure).flatMap((argument) => rootOf(argument) ?? [])) {
    const symbol = r.symbolOf.get(root);
    if (symbol?.kind === "binding" && isTemporary(symbol)) r.reportLost(symbol, temporaryPassed(root, symbol, call));
  }
  endStepAt(r, context, name);
}

function resolveArguments(r: NameResolver, context: NameContext, use: Call["use"], callee: Callee | undefined): void {
  for (const [i, argument] of use.arguments.entries()) {
    const parameter = callee?.declaration.parameters[i];
    if (callee !== undefined && parameter?.isVariable) resolveVarArgument(r, context, argument, callee, parameter);
    else resolveExpression(r, context, argument);
  }
}

/** Resolves the argument of a `var` parameter like the left side of `:=`. */
function resolveVarArgument(
  r: NameResolver,
  context: NameContext,
  argument: ast.Expr,
  macro: Callee,
  parameter: ast.Parameter,
): void {
  let root = argument;
  while (root.kind === "index" || root.kind === "field") root = root.target;
  const symbol = root.kind === "name" ? context.scope.find(root.text) : undefined;
  if (symbol !== undefined && isAssignable(symbol)) {
    r.passed.set(parameter, [...(r.passed.get(parameter) ?? []), symbol]);
    resolveTarget(r, context, argument);
  } else if ((root.kind === "name" && symbol === undefined) || (root !== argument && processIn(context, root))) {
    resolveTarget(r, context, argument);
  } else if (!r.isAmbiguous(symbol)) {
    const declared = symbol && macroParameterOf(r, symbol);
    r.report(
      declared
        ? valueParameterAssigned(root.span, ...declared)
        : argumentNotAssignable(argument, symbol, macro, parameter),
    );
  }
}
