import { shortText } from "../errors/quote-expression.js";
import { mismatch } from "../errors/types.js";
import { hasResult } from "../names/macro-results.js";
import type { Callable, ProcessSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { memoryBoundsOf } from "../syntax/memory.js";
import { boundsIn } from "../syntax/visit.js";
import { markIfOpen, startingType } from "./argument-types.js";
import { checkStepGroup } from "./calls.js";
import { inferBinders } from "./collections.js";
import type { Inference } from "./context.js";
import { check, checkDeclared, infer } from "./expressions.js";
import { givenType } from "./given-types.js";
import { requireFinite } from "./infinite-types.js";
import { inferElements } from "./operators.js";
import { settleOrdered } from "./order.js";
import { inferPattern, refuseComparison } from "./patterns.js";
import { inferRecursive } from "./recursion.js";
import { inferRefines } from "./refinement.js";
import { inferBlock, inferTemplate } from "./statements.js";
import { BOUND_HINT, declareType, inferAnnotation } from "./type-annotations.js";
import type { Signature, Type, TypeVariable } from "./typed-spec.js";
import { BOOL, ERROR_TYPE, INT, isNumeric, setOf } from "./unify.js";

export function declareState(t: Inference): void {
  for (const d of t.resolved.order) if (d.kind === "type") declareType(t, d);
  for (const d of t.resolved.spec.declarations) {
    if (d.kind === "var") t.declaredType.set(d, inferAnnotation(t, d.type));
    if (d.kind === "channel") declareChannel(t, d);
  }
  for (const { locals } of t.resolved.processes.keys())
    for (const local of locals) t.declaredType.set(local, inferAnnotation(t, local.type));
}

function declareChannel(t: Inference, d: ast.ChannelDeclaration): void {
  const key = d.key === undefined ? undefined : inferAnnotation(t, d.key);
  // A channel has a mailbox for each key.
  if (d.key !== undefined && key !== undefined) requireFinite(t, d.key, key, "the key of a channel", BOUND_HINT);
  const message = inferAnnotation(t, d.message);
  const symbol = t.resolved.globals.get(d.name.text);
  if (symbol?.kind === "channel") t.channelType.set(symbol, { key, message });
}

export function inferDeclaration(t: Inference, d: ast.Declaration): void {
  if (t.inferred.has(d)) return;
  t.inferred.add(d);
  for (const bound of boundsIn(d)) check(t, bound, INT, "a bound must be an int");
  switch (d.kind) {
    case "const":
      inferConstant(t, d);
      return;
    case "assume":
      check(t, d.condition, BOOL, "an assumption must be a bool");
      return;
    case "type":
      return;
    case "var":
      inferInitial(t, d);
      return;
    case "init":
      inferBlock(t, d.body);
      return;
    case "def":
    case "macro":
    case "procedure": {
      const symbol = t.resolved.globals.get(d.name.text);
      const isCallable = symbol?.kind === "definition" || symbol?.kind === "macro" || symbol?.kind === "procedure";
      if (isCallable && symbol.declaration === d) inferSignature(t, symbol);
      return;
    }
    case "action":
      inferActionParameters(t, d);
      inferBlock(t, d.body);
      if (d.says !== undefined) inferTemplate(t, d.says);
      return;
    case "process": {
      const symbol = t.resolved.processes.get(d);
      if (symbol !== undefined) inferProcessParameter(t, symbol);
      for (const local of d.locals) inferInitial(t, local);
      inferBlock(t, d.body);
      return;
    }
    case "fairness":
      inferBinders(t, d.binders, "a fairness group");
      checkStepGroup(t, d);
      return;
    case "channel":
      if (d.max !== undefined) check(t, d.max, INT, "a bound must be an int");
      return;
    case "claim":
      check(t, d.predicate, BOOL, `${/^[aeiou]/.test(d.claim) ? "an" : "a"} \`${d.claim}\` must be a bool`);
      return;
    case "done":
      check(t, d.condition, BOOL, "`done when` needs a bool");
      return;
    case "constraint":
      check(t, d.predicate, BOOL, "a `constraint` must be a bool");
      return;
    case "show":
      if (!t.hasDisplay) return;
      inferBinders(t, d.parameters, "a `show`");
      if (d.value !== undefined) infer(t, d.value);
      if (d.says !== undefined) inferTemplate(t, d.says);
      return;
    case "refines":
      inferRefines(t, d);
      return;
    case "model":
      for (const constant of d.constants) inferModelConstant(t, constant);
      for (const bound of memoryBoundsOf(d)) check(t, bound, INT, "a bound needs an int");
      if (!t.hasDisplay) return;
      if (d.comparison?.view !== undefined) infer(t, d.comparison.view);
      if (d.comparison?.ends !== undefined) check(t, d.comparison.ends, BOOL, "`ends` needs a bool");
      return;
    case "narration":
      for (const { template } of d.steps.flatMap(({ clauses }) => clauses)) t.labelTemplates.push(template);
      return;
  }
}

function inferModelConstant(t: Inference, { name, value, isEach }: ast.ModelDeclaration["constants"][number]): void {
  const symbol = t.symbol(name);
  const type = symbol?.kind === "const" ? inferConstant(t, symbol.declaration) : undefined;
  const isSet = value.kind === "set" || (value.kind === "binary" && value.operator === "..");
  if (isEach) checkDeclared(t, value, type && setOf(type), (is) => `the values of \`${name.text}\` are ${is}`);
  else if (isSet && type !== undefined && isNumeric(t.types.prune(type))) {
    const set = shortText(value) ?? "…";
    const hint = `to check each value, use \`--each '${name.text}=${set}'\`, or \`${name.text} in ${set}\` in a model`;
    t.report(mismatch(value, t.describe.value(infer(t, value)), `\`${name.text}\` is an int`, hint));
  } else checkDeclared(t, value, type, (is) => `\`${name.text}\` is ${is}`);
}

function inferInitial(t: Inference, d: ast.VarDeclaration): void {
  const type = t.declaredType.get(d) ?? t.fresh();
  const { initial } = d;
  switch (initial.kind) {
    case "value":
      check(t, initial.value, type, `\`${d.name.text}\` is ${t.describe.value(type)}`);
      return;
    case "in":
      check(t, initial.set, setOf(type), `\`in\` needs a set of ${t.describe.text(type)} on its right`);
      return;
    case "any":
      requireFinite(
        t,
        initial,
        type,
        "`any`",
        "declare a range, or write `in` and a set. The real system must start with one of these values",
      );
      return;
  }
}

/*
 * Infers the types of constants, definitions and parameters at their first use. A definition may need the parameters of
 * an action, whose sets may use another definition.
 */

/** Returns the declared type of a constant, or else that of its value. */
export function inferConstant(t: Inference, d: ast.ConstDeclaration): Type {
  const cached = t.declaredType.get(d);
  if (cached !== undefined) return cached;
  // The type of a constant that uses itself, which is already reported.
  t.declaredType.set(d, t.fresh());
  const written = d.type === undefined ? undefined : inferAnnotation(t, d.type);
  const type = checkDeclared(t, d.value, written, (is) => `\`${d.name.text}\` is ${is}`);
  const given = t.resolved.retyped?.get(d);
  const declared = given === undefined ? (written ?? type) : givenType(t, given, d.name.span);
  t.declaredType.set(d, declared);
  return declared;
}

/**
 * Returns the type of a definition or macro. Undefined while it is being inferred: then it lies on a cycle that is
 * already reported.
 */
export function inferSignature(t: Inference, symbol: Callable): Signature | undefined {
  const cached = t.signature.get(symbol);
  if (cached !== undefined || t.inProgress.has(symbol)) return cached;
  const members = t.resolved.recursion.get(symbol.declaration);
  if (members !== undefined) {
    inferRecursive(t, members);
    return t.signature.get(symbol);
  }
  t.inProgress.add(symbol);
  const outerDeferred = t.deferred;
  t.deferred = [];
  const firstId = t.types.nextId;
  const firstOrdered = t.ordered.length;
  const { declaration: d } = symbol;
  const reported = t.diagnostics.length;
  const parameters = inferParameters(t, d);
  const result = inferBody(t, d);
  t.runDeferred();
  markIfOpen(t, [symbol], reported);
  t.deferred = outerDeferred;
  const signature = generalise(t, parameters, result, firstId);
  settleOrdered(t, t.ordered.splice(firstOrdered));
  t.signature.set(symbol, signature);
  return signature;
}

export function inferParameters(t: Inference, d: Callable["declaration"]): readonly Type[] {
  return d.parameters.map((parameter) => {
    const type = parameter.type === undefined ? startingType(t, parameter) : inferAnnotation(t, parameter.type);
    const binding = t.symbol(parameter);
    if (binding?.kind === "binding") t.bindingType.set(binding, type);
    if (parameter.pattern !== undefined) {
      inferPattern(t, parameter.pattern, type);
      refuseComparison(t, parameter.pattern, "def");
    }
    return type;
  });
}

function inferBody(t: Inference, d: Callable["declaration"]): Type {
  if (d.kind !== "def") {
    const undeclared = d.kind === "macro" && hasResult(d) ? t.fresh() : ERROR_TYPE;
    const type = d.result === undefined ? undeclared : inferAnnotation(t, d.result);
    inferBlock(t, d.body, { name: d.name.text, type });
    return type;
  }
  return checkDeclared(t, d.body, d.result && inferAnnotation(t, d.result), (is) => `\`${d.name.text}\` is ${is}`);
}

/**
 * Makes the remaining type variables of a definition its type parameters. Those that it shares with a constant, an
 * action or a process are left out: `const E = {}` has one type in all uses.
 */
export function generalise(t: Inference, parameters: readonly Type[], result: Type, firstId: number): Signature {
  const parametric: TypeVariable[] = [];
  let shared: ReadonlySet<TypeVariable> | undefined;
  const add = (unknown: TypeVariable): void => {
    if (unknown.id < firstId || t.generic.has(unknown.id)) return;
    shared ??= globalUnknowns(t);
    if (shared.has(unknown)) return;
    t.generic.add(unknown.id);
    parametric.push(unknown);
  };
  for (const type of [...parameters, result]) t.types.eachUnknown(type, add);
  return { parametric, parameters, result };
}

function globalUnknowns(t: Inference): ReadonlySet<TypeVariable> {
  const members = [...t.resolved.processes.values()].map(({ parameter }) => parameter && t.bindingType.get(parameter));
  const found = new Set<TypeVariable>();
  for (const type of [...t.declaredType.values(), ...[...t.parameterTypes.values()].flat(), ...members])
    if (type !== undefined) t.types.eachUnknown(type, (unknown) => found.add(unknown));
  return found;
}

export function inferActionParameters(t: Inference, d: ast.ActionDeclaration): readonly Type[] {
  const cached = t.parameterTypes.get(d);
  if (cached !== undefined) return cached;
  t.parameterTypes.set(d, []);
  const types = inferBinders(t, d.parameters, "the parameters of an action");
  t.parameterTypes.set(d, types);
  return types;
}

/** Returns the type of a process's parameter; undefined for a single process. */
export function inferProcessParameter(t: Inference, symbol: ProcessSymbol): Type | undefined {
  const { parameter, declaration: d } = symbol;
  if (parameter === undefined || d.parameter === undefined) return undefined;
  const cached = t.bindingType.get(parameter);
  if (cached !== undefined) return cached;
  const type = inferElements(t, d.parameter.set, "the parameter of a process ranges over a set");
  t.bindingType.set(parameter, type);
  return type;
}
