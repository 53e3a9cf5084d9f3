import { present } from "../../../core/base/present.js";
import { type Expr, type ExprNode, type Type, unwrapped } from "../../../core/model/ir.js";
import { BOOL, isEmptyType, withBounds } from "../../../core/model/values/bounded-types.js";
import { isSparse } from "../../../core/model/values/domain.js";
import { isEvaluatedOnce } from "../../../core/model/values/evaluation-rules.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { childrenOf } from "../../../core/model/visit.js";
import type { Label, Local } from "../../wasm/function-builder.js";
import { type FunctionContext, stackType } from "../context/function-context.js";
import { pushConstant } from "../values/constants.js";
import { convert } from "../values/convert.js";
import {
  element,
  fill,
  headIn,
  itemIn,
  itemsIn,
  newPlace,
  placeOf,
  popToCopy,
  pushBuilt,
  read,
  write,
} from "../values/places.js";
import { collectSet } from "../values/set-builder.js";
import { evaluateAt, locate, popKeyIndex } from "./access.js";
import { evaluateBuiltin } from "./builtins.js";
import { evaluateCall, evaluateOnce } from "./calls.js";
import { evaluateFold, evaluateFunction, evaluateMap, evaluateQuantifier, evaluateThe } from "./comprehensions.js";
import { elementsOfFilter } from "./iterate-sets.js";
import { tryPushLiteral } from "./literals.js";
import { evaluateEntries, popKey, writeAtKey } from "./maps.js";
import { memoizeLoop } from "./memoize-loops.js";
import { evaluateArithmetic, evaluateComparison, evaluateEquality, evaluateNegation } from "./operators.js";
import { matchArms, matchPattern } from "./patterns.js";
import { evaluateRecursiveCall } from "./recursive-calls.js";
import { evaluateConcat, evaluateSequence, evaluateWithElement } from "./sequences.js";
import {
  evaluateInterval,
  evaluateMember,
  evaluateSet,
  evaluateSetOperation,
  evaluateSubset,
  evaluateTypeSet,
} from "./sets.js";

/** Pushes the value of an expression. Returns its type, which is `typing.of(expr)`. */
export function evaluate(expr: Expr, f: FunctionContext): Type {
  return isEvaluatedOnce(expr, f.context.model) ? evaluateOnce(expr, f) : evaluateInline(expr, f);
}

/** Writes the code of an expression here, even if its value is cached elsewhere. */
export function evaluateInline(expr: Expr, f: FunctionContext): Type {
  const writeCode = (): Type => tryPushLiteral(expr, f) ?? evaluateKind(expr, f);
  // Each local of a recursive function takes stack at every depth, so its subexpressions share their locals.
  const type = f.stackFrame ? f.stackFrame.within(expr, () => f.scoped(writeCode)) : f.sparingLocals(writeCode);
  if (!isEmptyType(type)) return type;
  // The type has no values, so this code is unreachable.
  f.code.op("unreachable");
  return withBounds(expr.type);
}

function evaluateKind(expr: Expr, f: FunctionContext): Type {
  const { code, typing } = f;
  switch (expr.kind) {
    case "literal": {
      const type = typing.of(expr);
      if (expr.value === null) code.i64(0);
      else pushConstant(expr.value, type, f);
      return type;
    }
    case "constant": {
      const type = typing.of(expr);
      pushConstant(present(f.context.program.constants[expr.index]), type, f);
      return type;
    }
    case "binding":
      return evaluateBinding(expr, f);
    case "variable":
    case "apply":
    case "element":
    case "field": {
      const place = locate(expr, f);
      read(place, f);
      return place.type;
    }
    case "variant":
    case "record":
    case "tuple":
      return evaluateProduct(expr, f);
    case "set":
      return evaluateSet(expr, f);
    case "seq":
      return evaluateSequence(expr, f);
    case "call":
      return evaluateCall(expr, f);
    case "recursiveCall":
      return evaluateRecursiveCall(expr, f);
    case "builtin":
      return evaluateBuiltin(expr, f);
    case "not":
      evaluate(expr.operand, f);
      code.op("i32.eqz");
      return BOOL;
    case "negate":
      return evaluateNegation(expr, f);
    case "arithmetic":
      return evaluateArithmetic(expr, f);
    case "compare":
      return evaluateComparison(expr, f);
    case "equal":
      return evaluateEquality(expr, f);
    case "and":
    case "or":
      return evaluateJunction(expr, f);
    case "implies":
      return evaluateImplication(expr, f);
    case "iff":
      evaluate(expr.left, f);
      evaluate(expr.right, f);
      code.op("i32.eq");
      return BOOL;
    case "member":
      return evaluateMember(expr, f);
    case "subset":
      return evaluateSubset(expr, f);
    case "union":
    case "difference":
    case "intersect":
      return evaluateSetOperation(expr, f);
    case "concat":
      return evaluateConcat(expr, f);
    case "interval":
      return evaluateInterval(expr, f);
    case "domain":
      return evaluateTypeSet(expr, f);
    case "filter":
      return memoizeLoop(expr, f, (loop) => collectSet(elementsOfFilter(loop, f), f, expr.span));
    case "withField":
    case "withKey":
      return evaluateUpdate(expr, f);
    case "withElement":
      return evaluateWithElement(expr, f);
    case "if": {
      const type = typing.of(expr);
      evaluate(expr.condition, f);
      code.if(
        stackType(type),
        () => evaluateAs(expr.then, type, f),
        () => evaluateAs(expr.else, type, f),
      );
      return type;
    }
    case "let":
      bindLet(expr, f);
      return evaluate(expr.body, f);
    case "match": {
      const type = typing.of(expr);
      code.block(stackType(type), (out) => {
        matchArms(expr, f, (arm) => {
          evaluateAs(arm.body, type, f);
          code.br(out);
        });
        code.op("unreachable");
      });
      return type;
    }
    case "quantifier":
      return memoizeLoop(expr, f, (loop) => evaluateQuantifier(loop, f));
    case "the":
      return memoizeLoop(expr, f, (loop) => evaluateThe(loop, f));
    case "map":
      return memoizeLoop(expr, f, (loop) => evaluateMap(loop, f));
    case "function":
      return evaluateFunction(expr, f);
    case "entries":
      return evaluateEntries(expr, f);
    case "fold":
      return evaluateFold(expr, f);
    case "at":
      return evaluateAt(expr, f);
    case "enabled":
    case "taken":
      return f.context.enabled(expr, f);
    case "prime":
      return f.primed(() => evaluate(expr.operand, f));
    case "check": {
      const type = typing.of(expr);
      const from = evaluate(expr.operand, f);
      convert(from, type, f, () => f.fail(expr.operand.span));
      return type;
    }
    case "require": {
      const from = evaluate(expr.operand, f);
      convert(from, unwrapped(from), f, () => f.fail(expr.operand.span));
      return unwrapped(from);
    }
    default:
      throw new Error(`internal error: ${expr.kind} evaluated in one state`);
  }
}

function evaluateBinding({ binding }: ExprNode<"binding">, f: FunctionContext): Type {
  const type = f.typing.ofBinding(binding);
  const value = f.constants.get(binding.number);
  if (value === undefined) f.code.get(f.localOf(binding));
  else pushConstant(value, type, f);
  return type;
}

/** Pushes the value of an expression, converted to a type that contains it. */
export function evaluateAs(expr: Expr, type: Type, f: FunctionContext): void {
  if (tryPushLiteral(expr, f, type) !== undefined) return;
  const from = evaluate(expr, f);
  f.sparingLocals(() => convert(from, type, f));
}

export function evaluateToLocal(expr: Expr, f: FunctionContext): { readonly type: Type; readonly local: Local } {
  const type = evaluate(expr, f);
  return { type, local: f.popToLocal(type) };
}

export function evaluateToLocalAs(expr: Expr, type: Type, f: FunctionContext): Local {
  evaluateAs(expr, type, f);
  return f.popToLocal(type);
}

function evaluateJunction({ kind, left, right }: ExprNode<"and" | "or">, f: FunctionContext): Type {
  evaluate(left, f);
  if (kind === "and") f.code.andThen(() => evaluate(right, f));
  else f.code.orElse(() => evaluate(right, f));
  return BOOL;
}

function evaluateImplication(expr: ExprNode<"implies">, f: FunctionContext): Type {
  evaluate(expr.left, f);
  f.countSite("evaluated", expr.site);
  f.code.if(
    "i32",
    () => {
      f.countSite("witnessed", expr.site);
      evaluate(expr.right, f);
    },
    () => f.code.i32(1),
  );
  return BOOL;
}

/** Branches to the label if the condition equals `isTrue`. */
export function branchIf(isTrue: boolean, condition: Expr, to: Label, f: FunctionContext): void {
  evaluate(condition, f);
  if (!isTrue) f.code.op("i32.eqz");
  f.code.brIf(to);
}

/** Binds the parameters of a definition to its arguments. Returns the body. */
export function bindArguments(expr: ExprNode<"call">, f: FunctionContext): Expr {
  const { parameters, body } = present(f.context.model.definitions[expr.definition]);
  const values = expr.arguments.map((argument) => evaluateToLocal(argument, f));
  parameters.forEach((parameter, at) => {
    const { type, local } = present(values[at]);
    f.bind(parameter, type, local);
  });
  return body;
}

/** Binds the names of a `let`. A wide value is copied, because its source may change. */
export function bindLet(expr: Pick<ExprNode<"let">, "pattern" | "value" | "span">, f: FunctionContext): void {
  if (expr.pattern.kind === "binding" && expr.pattern.binding.isStored) {
    f.store(expr.pattern.binding, () => evaluate(expr.value, f));
    return;
  }
  const type = evaluate(expr.value, f);
  const place = popToCopy(type, f);
  const { code } = f;
  code.block("none", (bound) => {
    code.block("none", (mismatch) => {
      matchPattern(expr.pattern, place, f, mismatch);
      code.br(bound);
    });
    f.fail(expr.span);
  });
}

function evaluateProduct(expr: ExprNode<"variant" | "record" | "tuple">, f: FunctionContext): Type {
  const type = f.typing.of(expr);
  const target = newPlace(type, f);
  const variant = expr.kind === "variant" ? expr.variant : 0;
  if (type.kind === "variants") {
    f.code.i64(variant);
    fill(headIn(target), f);
  }
  const items = childrenOf(expr);
  for (const [at, place] of itemsIn(target, variant).entries()) {
    evaluateAs(present(items[at]), place.type, f);
    f.sparingLocals(() => fill(place, f));
  }
  pushBuilt(target, f);
  return type;
}

/** `r with f: e` and `f with [k]: e`. */
function evaluateUpdate(expr: ExprNode<"withField" | "withKey">, f: FunctionContext): Type {
  const { code } = f;
  const type = f.typing.of(expr);
  const target = newPlace(type, f);
  evaluateAs(expr.target, type, f);
  fill(target, f);
  if (expr.kind === "withField") {
    const into = itemIn(target, expr.field);
    evaluateAs(expr.value, into.type, f);
    write(into, f);
  } else {
    const functionType = kindOf(type, "function");
    const key = evaluate(expr.key, f);
    const wanted = f.popToLocal(key);
    const value = evaluateToLocalAs(expr.value, functionType.value, f);
    code.get(wanted);
    if (isSparse(type)) {
      writeAtKey(target, popKey(key, functionType.key, expr.key.span, f), placeOf(functionType.value, value, f), f);
    } else {
      const at = popKeyIndex(key, functionType.key, expr.key.span, f);
      code.get(value);
      write(element(target, at, f), f);
    }
  }
  pushBuilt(target, f);
  return type;
}
