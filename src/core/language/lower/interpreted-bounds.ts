import type { Diagnostic } from "../../base/diagnostic.js";
import type { Source } from "../../base/source.js";
import type * as ir from "../../model/ir.js";
import { boundCycle, boundNotConstant } from "../errors/constants.js";
import { boundNotArithmetic } from "../errors/proofs.js";
import { quote } from "../errors/quote-expression.js";
import { findVariablePart } from "../names/constant-expressions.js";
import type { StepsLanguage } from "../stages.js";
import type * as ast from "../syntax/ast.js";
import { ConstantError } from "./bounds.js";
import { asKind, Context, INT } from "./context.js";
import { lowerValue } from "./expressions.js";
import { lowerConstant } from "./references.js";
import { abstractContextOf, mapConstant } from "./refinement.js";

/*
 * Evaluates the parts of bounds that are more than arithmetic, such as `len(Period)`. Each becomes the last constant of
 * a model of its own, which has only the constants and definitions that it needs. The model of the spec stays as it is.
 */

/** Returns the values of `Model.constants`, or the error in one of them. `given` replaces the first ones. */
export type EvaluateConstants = (model: ir.Model, given?: ir.GivenConstants) => readonly unknown[] | Diagnostic;

/** What lowering needs to run the interpreter on a part of a spec. */
export interface Evaluator {
  readonly language: StepsLanguage;
  readonly source: Source;
  readonly evaluate: EvaluateConstants;
  /** Returns a model of the constants and definitions that the context has lowered. */
  readonly modelOf: (context: Context, source: Source) => ir.Model;
  /** For an abstract spec, the context of the spec that refines it. */
  readonly refining?: Context;
}

/** @throws ConstantError if the expression is not constant, needs itself, or ends in an error */
export function interpretBound(expr: ast.Expr, context: Context): number {
  const { boundValues, evaluator } = context;
  // Without an evaluator the spec has other errors, and cannot be lowered.
  if (evaluator === undefined) throw new ConstantError(undefined);
  const known = boundValues.get(expr);
  if (known === "pending") throw new ConstantError(boundCycle(expr.span, quote(expr)));
  if (known !== undefined) return known;
  boundValues.set(expr, "pending");
  try {
    const isOwn = context.typed.typeOf.has(expr);
    const value = isOwn ? interpret(expr, context, evaluator) : interpretInAbstract(expr, context);
    boundValues.set(expr, value);
    return value;
  } catch (error) {
    boundValues.delete(expr);
    throw error;
  }
}

function interpret(expr: ast.Expr, context: Context, { source, evaluate, modelOf, refining }: Evaluator): number {
  const variable = findVariablePart(expr, context.typed.resolved);
  if (variable !== undefined) throw new ConstantError(boundNotConstant(variable.span, quote(variable)));
  const part = partOf(context);
  const value = lowerValue(expr, part);
  const given = refining && givenBy(refining, part.constants);
  if (context.symbolic !== undefined && (part.usesSymbolic || given?.usesSymbolic))
    throw new ConstantError(boundNotArithmetic(expr.span, context.symbolic.names));
  if (refining === undefined) for (const constant of part.constantOf.keys()) context.inTypes.add(constant);
  part.constants.push({ name: "", type: INT, value, inTypes: true, span: expr.span });
  const values = evaluate(modelOf(part, source), given);
  if ("code" in values) throw new ConstantError(values);
  return Number(values.at(-1));
}

/** True if a constant set or sequence has an element. False if that may depend on a symbolic constant. */
export function isNonEmptyConstant(expr: ast.Expr, context: Context): boolean {
  const { evaluator } = context;
  if (evaluator === undefined || findVariablePart(expr, context.typed.resolved) !== undefined) return false;
  const part = partOf(context);
  const values = lowerValue(expr, part);
  const given = evaluator.refining && givenBy(evaluator.refining, part.constants);
  if (part.usesSymbolic || given?.usesSymbolic) return false;
  const node = { type: INT, span: expr.span };
  const name = values.type.kind === "seq" ? "len" : "size";
  const value: ir.Expr = { kind: "builtin", ...node, name, arguments: [values] };
  part.constants.push({ name: "", ...node, value, inTypes: false });
  const found = evaluator.evaluate(evaluator.modelOf(part, evaluator.source), given);
  return !("code" in found) && found.at(-1) !== 0;
}

/** True if the type of an abstract constant lacks the value of its namesake. */
export function lacksGivenValue(declaration: ast.ConstDeclaration, abstract: Context, refining: Context): boolean {
  const { name, span } = declaration;
  try {
    const type = abstract.declaredType(declaration);
    const theirs: ir.Constant = {
      name: name.text,
      type,
      value: { kind: "literal", type, span, value: null },
      inTypes: false,
      span,
    };
    const given = givenBy(refining, [theirs]);
    if (given?.constants[0]?.conversion === undefined || abstract.evaluator === undefined) return false;
    const { evaluate, modelOf, source } = abstract.evaluator;
    return "code" in evaluate({ ...modelOf(partOf(abstract), source), constants: [theirs] }, given);
  } catch (error) {
    // Lowering the abstract spec reports it.
    if (error instanceof ConstantError) return false;
    throw error;
  }
}

/** Returns an empty context that shares the bounds of another one. */
function partOf(context: Context): Context {
  const part = new Context(context.typed, context.values, undefined, context);
  for (const [variable, type] of context.givenTypes) part.givenTypes.set(variable, type);
  return part;
}

type Given = ir.GivenConstants & Pick<Context, "usesSymbolic">;

function givenBy(refining: Context, theirs: readonly ir.Constant[]): Given | undefined {
  const part = partOf(refining);
  const constants = theirs.map((constant) => {
    const { declaration } = asKind(refining.typed.resolved.globals.get(constant.name), "const");
    lowerConstant(declaration, declaration.name, part);
    return mapConstant(declaration.name.span, constant, part);
  });
  const { evaluator } = refining;
  return evaluator && { model: evaluator.modelOf(part, evaluator.source), constants, usesSymbolic: part.usesSymbolic };
}

/** The types of mappings have the bounds of the abstract spec. */
function interpretInAbstract(expr: ast.Expr, context: Context): number {
  for (const resolved of context.typed.resolved.abstracts.values()) {
    const abstract = abstractContextOf(resolved, context);
    if (!abstract.typed.typeOf.has(expr)) continue;
    try {
      const value = interpretBound(expr, abstract);
      // Before the constants of this spec are evaluated, the abstract one would use its defaults.
      if (abstract.inTypes.size > 0) throw new ConstantError(boundCycle(expr.span, quote(expr)));
      return value;
    } catch (error) {
      if (!(error instanceof ConstantError)) throw error;
      throw new ConstantError(error.diagnostic && { source: resolved.source, ...error.diagnostic });
    }
  }
  throw new Error("lower: a bound without a type");
}
