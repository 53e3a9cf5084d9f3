import { wrongFieldName } from "../errors/maps.js";
import { type Callable, type ProcessSymbol, processNamedBy, type VariantSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { markIfMistaken, mentionFirstUse, recordArguments, withKeysOf } from "./argument-types.js";
import type { Inference } from "./context.js";
import { inferActionParameters, inferProcessParameter, inferSignature } from "./declarations.js";
import { check, checkDeclared, infer } from "./expressions.js";
import { inferMember } from "./members.js";
import { orderArguments } from "./order.js";
import { passKeys } from "./shared-keys.js";
import type { Signature, Type, TypeVariable } from "./typed-spec.js";
import { BOOL, ERROR_TYPE, INT, stateTypeOf } from "./unify.js";

/*
 * Checking an argument against its parameter is not enough in three cases:
 *
 * - `withKeysOf`: the first use can decide the type of a parameter, as in `def sum(a) = a[1] + a[2]`. A later argument
 *   `[k in 1..5: 0]` must still keep its own keys.
 * - `markIfMistaken`: a body such as `x in s` suggests a set. If the argument is a sequence, inference is repeated, and
 *   the parameter starts with that type.
 * - `passKeys`: the keys `1..3` and `1..5` unify, but a body that builds a map can build it for only one of them. So
 *   the keys of each argument are recorded, and compared once the bounds have values.
 */

/** `f(a, b)`, or `f` alone. A generic definition or macro gets new types at each use. */
export function inferUse(t: Inference, use: ast.Node, symbol: Callable, given: readonly ast.Expr[]): Type {
  t.firstUse.getOrInsert(symbol, use);
  recordArguments(t, symbol, given);
  const signature = inferSignature(t, symbol);
  if (signature === undefined) {
    for (const argument of given) infer(t, argument);
    return ERROR_TYPE;
  }
  const { parameters, result: declaredResult } = instantiate(t, use, signature);
  let result = declaredResult;
  const declared = symbol.declaration.parameters;
  // Variables come first, so that their declared types decide those of a generic macro.
  const rank = (i: number): number => (declared[i]?.isVariable ? 0 : 1);
  for (const [i, argument] of [...given.entries()].toSorted(([one], [other]) => rank(one) - rank(other))) {
    const [parameter, type, reported] = [declared[i], parameters[i], t.diagnostics.length];
    const expected = parameter && type && withKeysOf(t, parameter, type, argument);
    checkDeclared(t, argument, expected, (is) => `\`${symbol.name}\` takes ${is} as \`${parameter?.name.text}\``);
    markIfMistaken(t, symbol, i, type ?? ERROR_TYPE, argument);
    if (parameter === undefined || type === undefined) continue;
    if (t.diagnostics.length > reported) mentionFirstUse(t, use, symbol, parameter, reported);
    else if (symbol.kind === "definition")
      t.types.allowMaps(type, t.typeOf.get(argument) ?? type, [...(t.instantiation.get(use)?.values() ?? [])]);
    const place = { symbol, call: use, subject: parameter, use: argument };
    result = passKeys(t, place, [type, signature.parameters[i] ?? type], result);
  }
  return orderArguments(t, use, symbol.name, signature, result);
}

function instantiate(t: Inference, use: ast.Node, signature: Signature): Omit<Signature, "parametric"> {
  if (signature.parametric.length === 0) return signature;
  const chosen = new Map<TypeVariable, Type>(signature.parametric.map((variable) => [variable, t.fresh()]));
  t.instantiation.set(use, chosen);
  const substitute = (type: Type): Type => t.types.substitute(type, (variable) => chosen.get(variable) ?? variable);
  return { parameters: signature.parameters.map(substitute), result: substitute(signature.result) };
}

/** `Req(t)`, or `Ack` alone. */
export function inferVariant(t: Inference, symbol: VariantSymbol, given: readonly ast.Expr[]): Type {
  const fields = t.variantFields.get(symbol.declaration) ?? [];
  given.forEach((argument, i) => {
    const name = symbol.declaration.fields[i]?.name.text;
    checkDeclared(t, argument, fields[i], (is) => `the field \`${name}\` of \`${symbol.name}\` is ${is}`);
  });
  return t.namedType.get(symbol.type) ?? ERROR_TYPE;
}

/** Checks the names in `Append(term: 1, leader: 2)`. */
export function checkFieldNames(t: Inference, { callee, fields }: ast.ExprNode<"call">): void {
  const symbol = t.symbol(callee);
  if (fields === undefined || symbol === undefined) return;
  const declared = symbol.kind === "variant" ? symbol.declaration.fields.map(({ name }) => name.text) : undefined;
  const wrong = fields.find(({ text }, at) => text !== declared?.[at]);
  if (wrong !== undefined) t.report(wrongFieldName(wrong, callee.text, declared));
}

/** Returns the type of `P(i).x`; undefined if the left side is no process. */
export function inferLocal(t: Inference, e: ast.ExprNode<"field">): Type | undefined {
  const member = t.resolved.members.get(e);
  if (member !== undefined) {
    checkInstance(t, member.process, processNamedBy(member.process, t.resolved));
    return inferMember(t, e, member);
  }
  const process = processNamedBy(e.target, t.resolved);
  if (process === undefined) return undefined;
  checkInstance(t, e.target, process);
  const local = process.locals.find((each) => each.name === e.name.text);
  return stateTypeOf(local, t) ?? ERROR_TYPE;
}

/** `P(i) at cs` */
export function inferAt(t: Inference, e: ast.ExprNode<"at">): Type {
  checkInstance(t, e.process, processNamedBy(e.process, t.resolved));
  return e.ranking === undefined ? BOOL : INT;
}

/** Without a process, the expression is already reported. Its arguments may have errors of their own. */
function checkInstance(t: Inference, e: ast.Expr, process: ProcessSymbol | undefined): void {
  if (e.kind !== "call") return;
  checkFieldNames(t, e);
  const type = process && inferProcessParameter(t, process);
  for (const [i, argument] of e.arguments.entries())
    checkDeclared(t, argument, i > 0 ? undefined : type, (is) => `\`${process?.name}\` has one process for ${is}`);
}

/** Checks the arguments of `A(p, _)` against the sets of the parameters. */
export function checkStep(t: Inference, step: ast.StepReference): void {
  const symbol = t.symbol(step.name);
  let types: readonly (Type | undefined)[] = [];
  if (symbol?.kind === "action") types = inferActionParameters(t, symbol.declaration);
  if (symbol?.kind === "process") types = [inferProcessParameter(t, symbol)];
  for (const [i, argument] of step.arguments.entries())
    if (argument !== undefined) checkDeclared(t, argument, types[i], (is) => `\`${step.name.text}\` takes ${is} there`);
}

export function checkStepGroup(t: Inference, { group, condition }: ast.StepGroup): void {
  for (const step of group) checkStep(t, step);
  if (condition !== undefined) check(t, condition, BOOL, "the condition of a `when` must be a bool");
}
