import type { Span } from "../../base/source.js";
import { componentsOf } from "../../contracts/types.js";
import type * as ir from "../../model/ir.js";
import { sizeOf } from "../../model/sizes.js";
import { type BoundOperator, combineBounds } from "../../model/symbolic-bounds.js";
import { boundNotArithmetic, cannotVary, setWithoutFiniteType } from "../errors/proofs.js";
import type * as ast from "../syntax/ast.js";
import { declarationsOf } from "../syntax/visit.js";
import type { TypedSpec } from "../typing/typed-spec.js";
import { isNumeric } from "../typing/unify.js";
import { ARITHMETIC, ConstantError, isRecursive, symbolOfName } from "./bounds.js";
import { asKind, type Context, lookUp } from "./context.js";
import { lowerPart } from "./expressions.js";

/*
 * A model for a proof stands for all values of its symbolic constants. Type inference never reads a value, and lowering
 * folds no constant and unrolls no loop. So values enter only through the bounds of types, which keep their
 * expressions. Types are cached and compared with these, so `1..N` is never `1..3`. Code that decides by the number in
 * a bound must be right for all values, or refuse. compare-sizes.ts looks for code that does neither.
 */

/** @throws ConstantError if the spec has no constant of this name that a proof can vary */
export function constantToVary(name: string, typed: TypedSpec, use?: Span): ast.ConstDeclaration {
  const { spec } = typed.resolved;
  const constants = declarationsOf(spec.declarations, "const");
  const candidates = constants.filter((each) => isSet(each, typed) || isNumeric(lookUp(each, typed.declaredType)));
  const found = constants.find((each) => each.name.text === name);
  const span = use ?? (found ?? spec).name.span;
  const names = candidates.map((each) => each.name.text);
  if (found === undefined || !candidates.includes(found)) throw new ConstantError(cannotVary(span, name, names));
  const type = lookUp(found, typed.declaredType);
  // An inferred range could come from the default value.
  if (type.kind === "set" && found.type === undefined && type.of.kind !== "variants")
    throw new ConstantError(setWithoutFiniteType(span, name));
  return found;
}

function isSet(constant: ast.ConstDeclaration, typed: TypedSpec): boolean {
  return lookUp(constant, typed.declaredType).kind === "set";
}

function isInfinite(type: ir.Type): boolean {
  return type.kind === "range"
    ? type.isOpen === true
    : sizeOf(type) === Infinity || componentsOf(type).some(isInfinite);
}

/** Shared by the contexts of a spec, of the specs that it refines, and of their bounds. */
export class SymbolicConstants {
  readonly conditions: ir.BoundCondition[] = [];
  /** The names of those that are sets: see symbolic-sets.ts. */
  readonly sets: readonly string[];
  readonly #declarations: ReadonlySet<ast.ConstDeclaration>;

  /** @param root the context of the spec that is proved */
  constructor(
    readonly names: readonly string[],
    readonly root: Context,
  ) {
    this.#declarations = new Set(names.map((name) => constantToVary(name, root.typed)));
    this.sets = [...this.#declarations].filter((each) => isSet(each, root.typed)).map(({ name }) => name.text);
  }

  has(constant: ast.ConstDeclaration, context: Context): boolean {
    return context.typed === this.root.typed && this.#declarations.has(constant);
  }

  /** Records that the spec compiles only if `low <= high`. */
  require(low: ir.Bound, high: ir.Bound, span: Span, { evaluator }: Context): void {
    if (evaluator === undefined || (typeof low === "number" && typeof high === "number")) return;
    if (!this.isRequired(low, high)) this.conditions.push({ low, high, span, source: evaluator.source });
  }

  isRequired(low: ir.Bound, high: ir.Bound): boolean {
    const key = JSON.stringify([low, high]);
    return this.conditions.some((each) => JSON.stringify([each.low, each.high]) === key);
  }

  /**
   * Requires that the bound has been evaluated, which rules out cycles.
   *
   * @throws ConstantError if more than arithmetic depends on a symbolic constant
   */
  boundOf(expr: ast.Expr, context: Context): ir.Bound {
    // The interpreter evaluates the rest, and refuses what depends on a symbolic constant.
    return this.#arithmeticOf(expr, context) ?? context.evaluateBound(expr);
  }

  #arithmeticOf(expr: ast.Expr, context: Context): ir.Bound | undefined {
    switch (expr.kind) {
      case "paren":
        return this.boundOf(expr.inner, context);
      case "unary":
        return expr.operator === "-" ? combineBounds("-", 0, this.boundOf(expr.operand, context)) : undefined;
      case "binary": {
        const operator = ARITHMETIC.find((each) => each === expr.operator);
        return operator && this.#combine(operator, expr, context);
      }
      case "call": {
        const { kind, name } = symbolOfName(expr.callee, context);
        if (kind !== "builtin" || (name !== "min" && name !== "max") || expr.arguments.length < 2) return undefined;
        const bounds = expr.arguments.map((each) => this.boundOf(each, context));
        return bounds.reduce((one, other) => combineBounds(name, one, other));
      }
      case "name":
        return this.#boundOfName(expr, context);
      default:
        return undefined;
    }
  }

  #combine(operator: BoundOperator, { left, right }: ast.ExprNode<"binary">, context: Context): ir.Bound {
    const second = this.boundOf(right, context);
    if ((operator === "div" || operator === "mod") && typeof second !== "number")
      throw new ConstantError(boundNotArithmetic(right.span, this.names));
    return combineBounds(operator, this.boundOf(left, context), second);
  }

  #boundOfName(expr: ast.ExprNode<"name">, context: Context): ir.Bound | undefined {
    const symbol = symbolOfName(expr, context);
    if (symbol.kind === "definition" && !isRecursive(symbol, context))
      return this.boundOf(symbol.declaration.body, context);
    if (symbol.kind !== "const") return undefined;
    // A constant of an abstract spec means its namesake.
    const { root } = this;
    const { declaration } = asKind(root.typed.resolved.globals.get(symbol.declaration.name.text), "const");
    if (this.#declarations.has(declaration)) return declaration.name.text;
    try {
      return this.boundOf(root.value(declaration), root);
    } catch (error) {
      if (!(error instanceof ConstantError) || context === root || root.evaluator === undefined) throw error;
      throw new ConstantError(error.diagnostic && { source: root.evaluator.source, ...error.diagnostic });
    }
  }

  /** Returns the value that a symbolic constant has if the model is run. Its declared range becomes a condition. */
  sampleOf(constant: ast.ConstDeclaration, type: ir.Type, context: Context): ir.Expr {
    const written = context.value(constant);
    const node = { type, span: written.span };
    if (type.kind === "set") {
      if (isInfinite(type.of)) throw new ConstantError(setWithoutFiniteType(constant.name.span, constant.name.text));
      context.usesSymbolic = true;
      return lowerPart(written, type, context);
    }
    const operand: ir.Expr = { kind: "literal", ...node, type: { kind: "int" }, value: context.evaluateBound(written) };
    context.usesSymbolic = true;
    if (type.kind !== "range") return operand;
    this.require(type.lowBound ?? type.low, constant.name.text, constant.span, context);
    if (!type.isOpen) this.require(constant.name.text, type.highBound ?? type.high, constant.span, context);
    return { kind: "check", ...node, operand };
  }
}
