import { ORDERS } from "../../base/channel-order.js";
import { isError } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import type { Source, Span } from "../../base/source.js";
import { differentConstant } from "../../model/constant-errors.js";
import type * as ir from "../../model/ir.js";
import { componentsOf, typeName, withAllInts } from "../../model/ir.js";
import { constantOutsideType, differentType } from "../errors/claims.js";
import { typesDependOnValue } from "../errors/proofs.js";
import { cellWithoutNamesake, labelWithoutNamesake } from "../errors/refined-calls.js";
import { processUse } from "../errors/suggested-uses.js";
import type { Model } from "../model.js";
import type { ResolvedSpec } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { declarationsOf } from "../syntax/visit.js";
import { inferTypes } from "../typing/infer-types.js";
import type { Type } from "../typing/typed-spec.js";
import { partsOf } from "../typing/unify.js";
import { conversionOf, isSameType, withSortedFields } from "./abstract-values.js";
import { ConstantError, checkBounds, reportConstantErrors } from "./bounds.js";
import { blankOf } from "./calls/blanks.js";
import { asKind, Context, lookUp, readBinding } from "./context.js";
import { lowerExpr, lowerIf, lowerValue } from "./expressions.js";
import { type EvaluateConstants, lacksGivenValue } from "./interpreted-bounds.js";
import { lowerPattern } from "./patterns.js";
import { withAnyBounds } from "./range-checks.js";
import { lowerConstant } from "./references.js";

/*
 * Lowers a `refines`: the abstract spec becomes a model with the constants of this spec in its types. Each of its
 * constants and variables becomes an expression of this spec, with a conversion of its value (abstract-values.ts).
 */

type LowerSpec = (chosen: undefined, source: Source, context: Context) => Model;

/** Gives each constant of an abstract spec the value of its namesake, if that is a number. Types need these. */
export function giveNumbers(values: ReturnType<EvaluateConstants>, context: Context): void {
  if ("code" in values) throw new ConstantError(values);
  for (const { spec } of context.typed.resolved.abstracts.values()) {
    for (const constant of declarationsOf(spec.declarations, "const")) {
      const value = values[context.constants.findIndex(({ name }) => name === constant.name.text)];
      if (typeof value === "number") context.givenNumbers.set(constant, value);
    }
  }
  for (const resolved of context.typed.resolved.abstracts.values()) retypeConstants(resolved, context);
}

/**
 * Gives an abstract constant the type of its namesake, if its own type lacks the value. If that causes a type error,
 * all constants keep their types, and the value is reported.
 */
function retypeConstants(resolved: ResolvedSpec, context: Context): void {
  const retyped = new Map<ast.ConstDeclaration, ir.Type>();
  const namesakeOf = ({ name }: ast.ConstDeclaration) =>
    asKind(context.typed.resolved.globals.get(name.text), "const").declaration;
  const constants = declarationsOf(resolved.spec.declarations, "const");
  if (constants.length === 0) return;
  // The type of one constant can follow from that of another.
  for (;;) {
    const abstractSpec = abstractContextOf(resolved, context);
    const wrong = constants.filter((each) => !retyped.has(each) && lacksGivenValue(each, abstractSpec, context));
    if (wrong.length === 0) break;
    for (const each of wrong) retyped.set(each, context.declaredType(namesakeOf(each)));
    context.retyped.set(resolved, { ...resolved, retyped });
    if (inferTypes({ ...resolved, retyped }, context.givenNumbers).diagnostics.some(isError)) {
      context.retyped.delete(resolved);
      return;
    }
  }
  for (const each of retyped.keys()) {
    const { span, text } = namesakeOf(each).name;
    // Whether a constant is retyped depends on its value.
    if (context.symbolic !== undefined) throw new ConstantError(typesDependOnValue(span));
    if (each.type !== undefined)
      context.warnings.set(span.start, constantOutsideType(span, text, resolved.spec.name.text));
  }
}

/**
 * Returns undefined if the abstract spec could not be read. `variables` are those of this spec.
 *
 * @throws ConstantError if one of its types is invalid, or differs from the type of the same name here
 */
export function lowerRefinement(
  d: ast.RefinesDeclaration,
  variables: readonly ir.Variable[],
  context: Context,
  lowerSpec: LowerSpec,
): ir.Refinement<Model> | undefined {
  const resolved = context.typed.resolved.abstracts.get(d);
  if (resolved === undefined) return undefined;
  const abstract = lowerAbstract(d, resolved, context, lowerSpec);
  return {
    abstract,
    parts: abstract.variables.map((variable) => lowerMappedPart(d, variable, abstract, variables, context)),
    constants: abstract.constants.map((constant) => mapConstant(d.name.span, constant, context)),
  };
}

function lowerAbstract(
  d: ast.RefinesDeclaration,
  resolved: ResolvedSpec,
  context: Context,
  lowerSpec: LowerSpec,
): Model {
  const { source } = resolved;
  const abstractSpec = abstractContextOf(resolved, context);
  checkBounds(abstractSpec);
  const abstract = reportConstantErrors(abstractSpec, () => {
    for (const each of declarationsOf(resolved.spec.declarations, "const"))
      lowerConstant(each, each.name, abstractSpec);
    return lowerSpec(undefined, source, abstractSpec);
  });
  // A bound reads the default of a constant only if it was given no number.
  const [defaulted] = abstractSpec.inTypes;
  if (defaulted !== undefined)
    throw new ConstantError(differentConstant(d.name.span, defaulted.name.text, "a bound of a type", "no number"));
  const [error] = abstractSpec.diagnostics;
  if (error !== undefined || abstract === undefined) throw new ConstantError(error && { source, ...error });
  checkTypes(d, abstractSpec, context);
  return abstract;
}

/** Returns an empty context for an abstract spec, with the numbers and types of the constants of this one. */
export function abstractContextOf(written: ResolvedSpec, context: Context): Context {
  const resolved = context.retyped.get(written) ?? written;
  const { typed, diagnostics } = inferTypes(resolved, context.givenNumbers);
  // With errors, a type needs a constant that is no number. The types for the defaults show which one.
  const usable = diagnostics.some(isError) ? inferTypes(resolved).typed : typed;
  const { evaluator } = context;
  const own = evaluator && { ...evaluator, source: resolved.source, refining: context };
  const abstractSpec = new Context(usable, new Map(), own);
  for (const [constant, value] of context.givenNumbers) abstractSpec.givenNumbers.set(constant, value);
  for (const constant of declarationsOf(resolved.spec.declarations, "const")) {
    const { declaration } = asKind(context.typed.resolved.globals.get(constant.name.text), "const");
    giveTypes(lookUp(constant, abstractSpec.typed.declaredType), context.declaredType(declaration), abstractSpec);
  }
  return abstractSpec;
}

/** Gives each type variable in the type of an abstract constant the type at its position in the namesake's. */
function giveTypes(theirs: Type, ours: ir.Type, abstractSpec: Context): void {
  const { givenTypes } = abstractSpec;
  if (theirs.kind === "unknown") {
    const earlier = givenTypes.get(theirs) ?? ours;
    givenTypes.set(theirs, isSameType(earlier, ours) ? ours : withAnyBounds(ours));
  } else if (theirs.kind === "option") giveTypes(theirs.of, ours, abstractSpec);
  else if (ours.kind === "option") giveTypes(theirs, ours.of, abstractSpec);
  else if (theirs.kind === "record" && ours.kind === "record") {
    for (const { name, type } of theirs.fields) {
      const own = ours.fields.find((field) => field.name === name);
      if (own !== undefined) giveTypes(type, own.type, abstractSpec);
    }
  } else if (theirs.kind === ours.kind) {
    for (const [at, part] of partsOf(theirs).entries()) {
      const own = componentsOf(ours)[at];
      if (own !== undefined) giveTypes(part, own, abstractSpec);
    }
  }
}

/**
 * Checks that types of the same name are equal, apart from the order of the fields of records.
 *
 * @throws ConstantError if they differ
 */
function checkTypes(d: ast.RefinesDeclaration, abstractSpec: Context, context: Context): void {
  const { spec } = abstractSpec.typed.resolved;
  const different: { readonly name: string; readonly theirs: string; readonly ours: string }[] = [];
  for (const { name, definition } of declarationsOf(spec.declarations, "type")) {
    const ours = context.typed.resolved.globals.get(name.text);
    const [theirs, own] = [
      abstractSpec.typed.writtenType.get(definition),
      ours?.kind === "type" ? context.typed.writtenType.get(ours.declaration.definition) : undefined,
    ];
    if (theirs === undefined || own === undefined) continue;
    const [first, second] = [abstractSpec.concrete(theirs), context.concrete(own)];
    if (isSameType(withSortedFields(first), withSortedFields(second))) continue;
    different.push({ name: name.text, theirs: declarationText(first), ours: declarationText(second) });
  }
  // A type that only names another differing one has the same text in both specs, so the other one is reported.
  const reported = different.find(({ theirs, ours }) => theirs !== ours) ?? different[0];
  if (reported !== undefined)
    throw new ConstantError(differentType(d.name.span, reported.name, reported.theirs, reported.ours));
}

/** Returns the declaration of the type: the variants of an enumeration, not its name. */
function declarationText(type: ir.Type): string {
  if (type.kind === "symmetric") return `symmetric ${type.size}`;
  if (type.kind !== "variants") return typeName(type);
  const fields = (of: readonly ir.FieldType[]): string =>
    of.length === 0 ? "" : `(${of.map((field) => `${field.name}: ${typeName(field.type)}`).join(", ")})`;
  return type.variants.map((variant) => variant.name + fields(variant.fields)).join(" | ");
}

export function mapConstant(span: Span, theirs: ir.Constant, context: Context): ir.MappedValue {
  const { declaration } = asKind(context.typed.resolved.globals.get(theirs.name), "const");
  const type = context.declaredType(declaration);
  return {
    value: { kind: "constant", type, span, index: lookUp(declaration, context.constantOf) },
    conversion: conversionOf(type, withAllInts(theirs.type), span, context),
  };
}

function lowerMappedPart(
  d: ast.RefinesDeclaration,
  variable: ir.Variable,
  abstract: Model,
  variables: readonly ir.Variable[],
  context: Context,
): ir.MappedPart {
  const { role } = variable;
  const process = "process" in role ? role.process : -1;
  const key = abstract.processes[process]?.parameter?.type;
  const type = key === undefined ? variable.type : asKind(variable.type, "function").value;
  const mapping = d.mappings.find((each) => mappedName(each) === variable.name);
  const lowerValueOfPart = (): Mapped => {
    if (variable.scope?.kind === "temporary")
      return { value: blankOf(type, d.name.span, context), parameter: key && context.newBinding("member", key) };
    if (mapping !== undefined) return lowerMapping(mapping, type, context);
    requireNamesake(d.name.span, variable, abstract, context);
    return readNamesake(variable, variables, context);
  };
  const { value, parameter, namesake } = lowerValueOfPart();
  const isSorted = role.kind === "channel" && ORDERS[present(abstract.channels[role.channel]).order].isSorted;
  // Stored values and labels belong to their types. The type of any other expression is no such guarantee.
  const isStored = mapping === undefined && variable.scope?.kind !== "temporary";
  const isInType = (isStored || mapping?.kind === "at") && isSameType(value.type, type);
  const isAbstract = isInType && (!isSorted || isUnordered(variable.name, context));
  const conversion = isAbstract ? undefined : conversionOf(value.type, type, value.span, context, isSorted);
  if (key === undefined || parameter === undefined) return { value, conversion, member: undefined };
  const ofMember = conversionOf(key, withAnyBounds(parameter.type), value.span, context);
  return { value, conversion, member: { process, parameter, conversion: ofMember, namesake } };
}

/** Checks the labels and variables of calls, which only lowering knows. */
function requireNamesake(span: Span, { name, role }: ir.Variable, abstract: Model, context: Context): void {
  if (!("process" in role)) return;
  const theirs = present(abstract.processes[role.process]);
  const ours = [...context.layouts.values()].find(({ process }) => process.name === theirs.name);
  const isAlike = ours !== undefined && (ours.process.parameter === undefined) === (theirs.parameter === undefined);
  if (!isAlike || !context.variables.some((each) => each.name === name))
    throw new ConstantError(cellWithoutNamesake(span, abstract.name, name));
  if (role.kind !== "pc") return;
  const extra = ours.labels.find((label) => theirs.labels.every((each) => each.name !== label.name));
  if (extra !== undefined)
    throw new ConstantError(labelWithoutNamesake(span, abstract.name, processUse(ours.process), extra.name));
}

function isUnordered(channel: string, context: Context): boolean {
  return ORDERS[asKind(context.typed.resolved.globals.get(channel), "channel").declaration.order].isSorted;
}

/** Returns the left side of a mapping as the name of a variable of the model. */
function mappedName(mapping: ast.Mapping): string {
  if (mapping.kind === "variable") return mapping.name.text;
  return `${mapping.process.text}.${mapping.kind === "at" ? "at" : mapping.name.text}`;
}

/** The right side of a mapping. See `MappedMember` for the optional members. */
interface Mapped {
  readonly value: ir.Expr;
  readonly parameter?: ir.Binding | undefined;
  readonly namesake?: number;
}

function lowerMapping(mapping: ast.Mapping, type: ir.Type, context: Context): Mapped {
  const parameter = mapping.kind === "variable" ? undefined : mapping.parameter && context.bindingOf(mapping.parameter);
  if (mapping.kind === "at") return { value: lowerLabels(mapping.value, type, context), parameter };
  const lower = type.kind === "option" ? lowerExpr : lowerValue;
  return { value: lower(mapping.value, context), parameter };
}

/** Reads the variable, channel, label or local of the same name. Messages quote the name in its declaration. */
function readNamesake(theirs: ir.Variable, variables: readonly ir.Variable[], context: Context): Mapped {
  const slot = variables.findIndex(({ name }) => name === theirs.name);
  const ours = present(variables[slot]);
  const { role, type } = ours;
  const [process, namesake] = [...context.processOf].find(([, at]) => "process" in role && at === role.process) ?? [];
  const [declaration = process] = [...context.slotOf].find(([, at]) => at === slot) ?? [];
  const { span } = declaration?.name ?? ours;
  const target: ir.Expr = { kind: "variable", type, span, slot };
  if (process?.parameter === undefined || namesake === undefined) return { value: target };
  const { key, value } = asKind(type, "function");
  const parameter = context.newBinding("member", key);
  return {
    value: { kind: "apply", type: value, span, target, key: readBinding(parameter, span) },
    parameter,
    namesake,
  };
}

/** `type`: the labels of the abstract process. */
function lowerLabels(e: ast.Expr, type: ir.Type, context: Context): ir.Expr {
  const node = { type, span: e.span };
  switch (e.kind) {
    case "name": {
      const variant = asKind(type, "variants").variants.findIndex(({ name }) => name === e.text);
      return { kind: "variant", ...node, variant, arguments: [] };
    }
    case "paren":
      return lowerLabels(e.inner, type, context);
    case "if":
      return lowerIf(e, node, (branch) => lowerLabels(branch, type, context), context);
    case "match": {
      const subject = lowerExpr(e.subject, context);
      const arms = e.arms.map((arm) => {
        const pattern = lowerPattern(arm.pattern, context);
        return { pattern, body: lowerLabels(arm.body, type, context) };
      });
      return { kind: "match", ...node, subject, arms };
    }
    default:
      throw new Error("lower: a mapping of `at` that is no label");
  }
}
