import { boundsFrom, explainInvalidBounds, isByEvents } from "../../base/bounds.js";
import type { Diagnostic } from "../../base/diagnostic.js";
import { missingReturn } from "../errors/calls.js";
import {
  invalidBounds,
  listedTwice,
  modelCycle,
  unknownBase,
  unknownConstant,
  unknownInModel,
} from "../errors/claims.js";
import { sentenceOutsideStep } from "../errors/crashes.js";
import { provedLinearizable } from "../errors/linearizable.js";
import { nameShadows, repeatedName } from "../errors/names.js";
import { claimNamedDeadlock, provedDeadlock } from "../errors/progress.js";
import { isAfterJump, isLackOfLabel, isStepInSingleStep, labelTaken } from "../errors/steps.js";
import { varParameterOfDefinition } from "../errors/var-parameters.js";
import { controlFlowOf, findUnreachable } from "../processes/control-flow.js";
import { checkProcedure, checkProcess, checkSingleStep, crashOf } from "../processes/labels.js";
import { exists, pathsThrough } from "../processes/paths.js";
import type * as ast from "../syntax/ast.js";
import { localNamedAt } from "../syntax/errors.js";
import { basesOf, withInherited } from "../syntax/inheritance.js";
import { describedBranchesOf, narratedName } from "../syntax/narration.js";
import { DEADLOCK, NO_DEADLOCK } from "../syntax/progress.js";
import {
  deadlinesIn,
  declarationExpressions,
  declarationsOf,
  labelsIn,
  localsOf,
  repeatedNames,
  statementsIn,
  typesIn,
} from "../syntax/visit.js";
import { withLoopNames } from "./calls.js";
import { resolveBinders, resolveExpression } from "./expressions.js";
import { isLinearizable, isPendingBound, resolveLinearizable } from "./linearizable.js";
import { hasResult } from "./macro-results.js";
import { isMemoryBound, resolveMemoryLines } from "./memory.js";
import { declareBranches, declareStep, resolveComparison } from "./narration.js";
import { resolvePattern } from "./patterns.js";
import { resolveStepGroup } from "./processes.js";
import { bind, globalContext, type NameContext, type NameResolver, nestedContext, type Scope } from "./scope.js";
import { resolveBlock } from "./statements.js";
import type { ProcedureSymbol, ProcessSymbol, Routine } from "./symbols.js";
import { isTicks, isTimed } from "./time.js";
import { resolveType } from "./types.js";

export function resolveDeclaration(r: NameResolver, globals: Scope, d: ast.Declaration): void {
  const context = globalContext(globals);
  for (const bound of deadlinesIn(d)) resolveExpression(r, context, bound);
  if (d.kind === "macro" || d.kind === "init")
    for (const { says } of statementsIn(d.body).flatMap(describedBranchesOf))
      if (says !== undefined) r.report(sentenceOutsideStep(says.span));
  switch (d.kind) {
    case "init":
      r.diagnostics.push(...checkSingleStep(d.body, "`init`", r));
      resolveBlock(r, context, d.body);
      return;
    case "def":
      resolveDefinition(r, context, d);
      return;
    case "macro": {
      const structure = checkSingleStep(d.body, "a `def` with statements", r);
      // To make it a procedure repairs all of them.
      const step = structure.find(isStepInSingleStep);
      r.diagnostics.push(...(step === undefined ? structure : [step]));
      if (d.result !== undefined) resolveType(r, context, d.result);
      if (hasResult(d) && exists(pathsThrough(d.body, r).end)) r.report(missingReturn(d));
      resolveBlock(r, resolveParameters(r, context, d.parameters), d.body);
      return;
    }
    case "action":
      resolveAction(r, context, d);
      return;
    case "process": {
      const symbol = r.processes.get(d);
      if (symbol !== undefined) resolveProcessBody(r, globals, symbol);
      return;
    }
    case "procedure": {
      const symbol = r.procedures.get(d);
      if (symbol !== undefined) resolveProcedure(r, context, symbol);
      return;
    }
    case "fairness":
      resolveStepGroup(r, resolveBinders(r, context, d.binders), d);
      return;
    case "show": {
      const within = resolveBinders(r, context, d.parameters);
      for (const e of declarationExpressions({ ...d, parameters: [] })) resolveExpression(r, within, e);
      return;
    }
    case "linearizable":
      resolveLinearizable(r, context, d);
      return;
    case "refines":
    case "model":
    case "narration":
    case "progress":
      return;
    default:
      resolveParts(r, context, d);
  }
}

/** Resolves a declaration that binds no names. */
function resolveParts(r: NameResolver, context: NameContext, d: ast.Declaration): void {
  for (const type of typesIn(d)) resolveType(r, context, type);
  for (const e of declarationExpressions(d)) resolveExpression(r, context, e);
}

function resolveDefinition(r: NameResolver, context: NameContext, d: ast.DefDeclaration): void {
  const within = resolveParameters(r, context, d.parameters);
  for (const parameter of d.parameters) if (parameter.isVariable) r.report(varParameterOfDefinition(parameter));
  if (d.result !== undefined) resolveType(r, context, d.result);
  resolveExpression(r, within, d.body);
}

/** Returns the context of a definition's body, in which its parameters are visible. */
function resolveParameters(r: NameResolver, context: NameContext, parameters: readonly ast.Parameter[]): NameContext {
  const within = nestedContext(context);
  for (const parameter of parameters) {
    if (parameter.type !== undefined) resolveType(r, context, parameter.type);
    if (parameter.pattern === undefined) bind(r, within, parameter, parameter.name.text);
    else resolvePattern(r, within, parameter.pattern, "let");
  }
  return within;
}

function resolveAction(r: NameResolver, context: NameContext, d: ast.ActionDeclaration): void {
  r.diagnostics.push(...checkSingleStep(d.body, "an action", r));
  const within = resolveBinders(r, context, d.parameters);
  resolveBlock(r, within, d.body);
  declareStep(r, within, d.name.text, d.says, statementsIn(d.body));
  declareBranches(r, within, d, [new Set(statementsIn(d.body))]);
}

function resolveProcessBody(r: NameResolver, globals: Scope, process: ProcessSymbol): void {
  const { declaration: d } = process;
  const outside = globalContext(globals);
  if (d.parameter !== undefined) resolveExpression(r, outside, d.parameter.set);
  const within = { ...nestedContext(outside), process, routine: process };
  declareParameter(r, globals, process);
  if (process.parameter !== undefined) within.scope.add(process.parameter);
  declareLocals(r, within);
  for (const local of d.locals) resolveParts(r, within, local);
  const structure = checkProcess(d, r);
  reportStructure(r, d, structure);
  checkLabelNames(r, within, process);
  resolveBlock(r, within, d.body);
  const crash = crashOf(d);
  if (crash !== undefined) resolveBlock(r, { ...within, passed: { latest: undefined } }, crash.body);
  declareSteps(r, { ...within, passed: { latest: undefined } }, d);
}

function resolveProcedure(r: NameResolver, outside: NameContext, procedure: ProcedureSymbol): void {
  const { declaration: d } = procedure;
  const within = resolveParameters(r, { ...outside, routine: procedure }, d.parameters);
  if (d.result !== undefined) resolveType(r, outside, d.result);
  const structure = checkProcedure(d, r);
  reportStructure(r, d, structure);
  checkLabelNames(r, outside, procedure);
  resolveBlock(r, within, d.body);
  for (const local of localsOf(d).flatMap(({ name }) => r.symbolOf.get(name) ?? [])) within.scope.add(local);
  declareSteps(r, { ...within, passed: { latest: undefined } }, d);
}

/** A path may lack a label only because a jump is misplaced, which has an error of its own. */
function reportStructure(r: NameResolver, d: Routine["declaration"], errors: readonly Diagnostic[]): void {
  if (errors.length === 0) {
    r.diagnostics.push(...findUnreachable(d, r));
    return;
  }
  const isDoubtful = errors.some(isAfterJump);
  r.diagnostics.push(...errors.filter((each) => !(isDoubtful && isLackOfLabel(each))));
}

function checkLabelNames(r: NameResolver, { scope }: NameContext, { labels }: Routine): void {
  for (const label of labels) {
    const other = scope.findClash(label.text);
    if (other !== undefined) r.report(labelTaken(label, other));
  }
}

function declareParameter(r: NameResolver, globals: Scope, process: ProcessSymbol): void {
  if (process.parameter === undefined) return;
  const other = globals.findClash(process.parameter.name);
  if (other !== undefined) r.reportClash(process.parameter, nameShadows(process.parameter.node.span, other));
  r.symbolOf.set(process.parameter.node, process.parameter);
}

function declareLocals(r: NameResolver, context: NameContext): void {
  for (const local of context.process?.locals ?? []) {
    if (local.name === "at") r.report(localNamedAt(local.declaration.name.span));
    const other = context.scope.findClash(local.name);
    if (other?.kind === "local")
      r.reportClash(local, repeatedName("local variable", local.declaration.name, other.declaration.name.span));
    else if (other !== undefined) r.reportClash(local, nameShadows(local.declaration.name.span, other));
    context.scope.add(local);
  }
}

function declareSteps(r: NameResolver, context: NameContext, d: Routine["declaration"]): void {
  const flow = controlFlowOf(d, r);
  declareStep(r, context, d.name.text, undefined, []);
  declareBranches(r, context, d, [...flow.statements.values()]);
  for (const { name, says } of labelsIn(d.body))
    declareStep(
      r,
      withLoopNames(r, context, name),
      narratedName(d.name, name),
      says,
      flow.statements.get(name.text) ?? [],
    );
}

export function resolveModel(r: NameResolver, globals: Scope, model: ast.ModelDeclaration): void {
  if (model.base !== undefined) checkBase(r, model, model.base);
  const whole = withInherited(model, r.spec.declarations);
  for (const { name, value } of model.constants) {
    resolveConstantInModel(r, globals, name);
    resolveExpression(r, globalContext(globals), value);
  }
  for (const expectation of model.expectations) {
    if (!("claims" in expectation)) continue;
    if (expectation.kind === "proved") resolveProved(r, globals, expectation, model);
    else for (const name of expectation.claims) resolveInModel(r, globals, name, "claim");
    if (expectation.kind === "holds")
      for (const name of expectation.within)
        if (!isPendingBound(r, name) && !isMemoryBound(r, name, whole) && !isTicks(r, name))
          resolveInModel(r, globals, name, "constraint");
  }
  checkBounds(r, model, whole);
  resolveMemoryLines(r, globals, model, whole);
  if (model.comparison !== undefined) resolveComparison(r, globalContext(globals), model.comparison);
  const constants = model.constants.map(({ name }) => name);
  const claims = model.expectations.flatMap((each) =>
    each.kind === "holds" || each.kind === "fails" ? each.claims : [],
  );
  for (const { name, first } of [...repeatedNames(constants), ...repeatedNames(claims)])
    r.report(listedTwice(name, first.span));
}

/** `whole`: the model with what it inherits. */
function checkBounds(r: NameResolver, model: ast.ModelDeclaration, whole: ast.ModelDeclaration): void {
  const line = model.expectations.findLast((each) => each.kind === "bounded" || isOfLength(each));
  if (line === undefined) return;
  const bounds = boundsFrom(whole.expectations.flatMap((each) => (each.kind === "bounded" ? each.bounds : [])));
  const hasChannels = declarationsOf(r.spec.declarations, "channel").length > 0;
  const reason = explainInvalidBounds(bounds, { hasChannels, isTimed: isTimed(r) });
  if (reason !== undefined) r.report(invalidBounds(line.span, reason));
  else if (isByEvents(bounds) && whole.expectations.some(isOfLength))
    r.report(invalidBounds(line.span, "a search by events finds no shortest trace, so a model cannot expect a length"));
}

function isOfLength(line: ast.ModelDeclaration["expectations"][number]): boolean {
  return (line.kind === "fails" && line.steps !== undefined) || line.kind === "depth";
}

function checkBase(r: NameResolver, model: ast.ModelDeclaration, base: ast.Name): void {
  const bases = basesOf(model, r.spec.declarations);
  const names = declarationsOf(r.spec.declarations, "model").map(({ name }) => name.text);
  const others = names.filter((name) => name !== model.name.text);
  if (!names.includes(base.text)) r.report(unknownBase(base, others));
  const isCycle = (bases.at(-1) ?? model).base?.text === model.name.text;
  const cycle = [model, ...bases].map(({ name }) => name.text);
  // The first model of a cycle reports it.
  if (isCycle && bases.every(({ span }) => span.start > model.span.start)) r.report(modelCycle(base, cycle));
}

/** A model may expect both that a claim holds and that it is proved, but not that it fails and is proved. */
function resolveProved(
  r: NameResolver,
  globals: Scope,
  { claims, every }: Extract<ast.Expectation, { kind: "proved" }>,
  model: ast.ModelDeclaration,
): void {
  for (const name of claims) resolveProvedClaim(r, globals, name);
  for (const name of every) resolveConstantInModel(r, globals, name);
  const failing = model.expectations.flatMap((each) => (each.kind === "fails" ? each.claims : []));
  const repeated = repeatedNames([...failing, ...claims]).filter(({ name }) => claims.includes(name));
  for (const { name, first } of [...repeated, ...repeatedNames(every)]) r.report(listedTwice(name, first.span));
}

function resolveProvedClaim(r: NameResolver, globals: Scope, name: ast.Name): void {
  const namesake = r.globals.get(DEADLOCK);
  if (name.text === NO_DEADLOCK) {
    if (namesake?.kind === "claim") r.report(claimNamedDeadlock(name.span, namesake));
  } else if (name.text === DEADLOCK && namesake?.kind !== "claim") r.report(provedDeadlock(name.span));
  else if (isLinearizable(r.globals.get(name.text))) r.report(provedLinearizable(name));
  else resolveInModel(r, globals, name, "claim");
}

function resolveConstantInModel(r: NameResolver, globals: Scope, name: ast.Name): void {
  // `--const` can also name a constant of an indirect import, as reports print it.
  const symbol = globals.find(name.text) ?? r.globals.get(name.text);
  if (symbol?.kind === "const") {
    r.symbolOf.set(name, symbol);
    r.read.add(symbol);
  } else if (!r.isAmbiguous(globals.find(name.text))) {
    r.report(unknownConstant(name, symbol, r.namesOf("const")));
  }
}

function resolveInModel(r: NameResolver, globals: Scope, name: ast.Name, kind: "claim" | "constraint"): void {
  const symbol = r.globals.get(name.text);
  if (r.isAmbiguous(globals.find(name.text))) return;
  if (symbol?.kind === kind) r.symbolOf.set(name, symbol);
  else r.report(unknownInModel(kind, name, symbol, r.namesOf(kind)));
}
