import { observeMemory } from "../../base/memory-observer.js";
import { differentParts, neverNone } from "../errors/types.js";
import { type BuiltinName, NOW } from "../names/builtin-names.js";
import { varArgumentsOf } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { typeExpressions } from "../syntax/visit.js";
import { inferField, inferIndex, inferSuffix, inferWith, requireAssignable } from "./access.js";
import { inferBuiltin } from "./builtins.js";
import { checkFieldNames, checkStep, inferAt, inferUse, inferVariant } from "./calls.js";
import {
  inferFilter,
  inferFold,
  inferFunction,
  inferMap,
  inferQuantifier,
  inferSeq,
  inferSeqMap,
  inferSet,
  inferThe,
} from "./collections.js";
import type { Inference } from "./context.js";
import { inferConstant } from "./declarations.js";
import { requireFinite } from "./infinite-types.js";
import { inferEntries } from "./maps.js";
import { inferBinary, inferUnary } from "./operators.js";
import { inferArms, inferPattern, refuseComparison } from "./patterns.js";
import { inferRecord } from "./records.js";
import { inferAnnotation } from "./type-annotations.js";
import type { Type } from "./typed-spec.js";
import { BOOL, ERROR_TYPE, INT, optional, setOf, stateTypeOf } from "./unify.js";

/**
 * Infers the natural type of an expression. `hint` is the type that the context expects, if it is known. It determines
 * the keys of a function literal and the types of empty collections, and errors in parts are reported against it.
 * `check` decides if the whole expression fits.
 */
export function infer(t: Inference, e: ast.Expr, hint?: Type): Type {
  observeMemory();
  const type = inferKind(t, e, hint);
  t.typeOf.set(e, type);
  t.types.latest = e;
  return type;
}

/**
 * Infers the natural type of an expression that must be of type `expected`. `but` gives the reason: "`+` adds ints".
 */
export function check(t: Inference, e: ast.Expr, expected: Type, but: string): Type {
  const before = t.diagnostics.length;
  const actual = infer(t, e, expected);
  if (e.kind === "none" && !mayBeNone(t, expected)) {
    t.reportMismatch(e, actual, expected, but);
    return expected;
  }
  if (t.types.unify(actual, expected)) return actual;
  // An error in a part of the expression is already reported.
  if (t.diagnostics.length === before) t.reportMismatch(e, actual, expected, but);
  return expected;
}

/** Checks an expression if a type is declared for it, and otherwise infers it. `but` gets the type in words. */
export function checkDeclared(t: Inference, e: ast.Expr, type: Type | undefined, but: (is: string) => string): Type {
  return type === undefined ? infer(t, e) : check(t, e, type, but(t.describe.value(type)));
}

function mayBeNone(t: Inference, expected: Type): boolean {
  const { kind } = t.types.prune(expected);
  return kind === "option" || kind === "unknown";
}

function inferKind(t: Inference, e: ast.Expr, hint: Type | undefined): Type {
  switch (e.kind) {
    case "int":
      return INT;
    case "bool":
      return BOOL;
    case "none":
      return optional(t.fresh());
    case "name":
      if (hint !== undefined && t.symbol(e) === undefined) t.expectedType.set(e, hint);
      return inferName(t, e);
    case "call":
      checkFieldNames(t, e);
      return inferCall(t, e, hint);
    case "enabled":
    case "taken":
      checkStep(t, e.step);
      return "isDeadline" in e ? { kind: "option", of: INT } : BOOL;
    case "suffix":
      return inferSuffix(t, e);
    case "index":
      return inferIndex(t, e);
    case "field":
      return inferField(t, e);
    case "prime":
      return infer(t, e.operand, hint);
    case "unary":
      return inferUnary(t, e);
    case "binary":
      return inferBinary(t, e, hint);
    case "at":
      return inferAt(t, e);
    case "is":
      inferPattern(t, e.pattern, infer(t, e.subject));
      return BOOL;
    case "with":
      return inferWith(t, e, hint);
    case "quantifier":
      return inferQuantifier(t, e);
    case "the":
      return inferThe(t, e);
    case "let": {
      const value = infer(t, e.value);
      inferPattern(t, e.pattern, value);
      refuseComparison(t, e.pattern, "let");
      return infer(t, e.body, hint);
    }
    case "if":
      return inferIf(t, e, hint);
    case "fold":
      return inferFold(t, e, hint);
    case "filter":
      return inferFilter(t, e);
    case "seqMap":
      return inferSeqMap(t, e, hint);
    case "map":
      return inferMap(t, e, hint);
    case "set":
      return inferSet(t, e, hint);
    case "function":
      return inferFunction(t, e, hint);
    case "entries":
      return inferEntries(t, e, hint);
    case "seq":
      return inferSeq(t, e, hint);
    case "record":
      return inferRecord(t, e, hint);
    case "tuple":
      return inferTuple(t, e, hint);
    case "match":
      return inferMatch(t, e, hint);
    case "typeSet":
      for (const bound of typeExpressions(e.type)) check(t, bound, INT, "a bound must be an int");
      return inferTypeSet(t, e, inferAnnotation(t, e.type));
    case "paren":
      return infer(t, e.inner, hint);
  }
}

function inferName(t: Inference, e: ast.ExprNode<"name">): Type {
  const symbol = t.symbol(e);
  switch (symbol?.kind) {
    case "const":
      return inferConstant(t, symbol.declaration);
    case "type":
      return inferTypeSet(t, e, t.namedType.get(symbol.declaration) ?? ERROR_TYPE);
    case "variant":
      return inferVariant(t, symbol, []);
    case "variable":
    case "local":
    case "channel":
      return stateTypeOf(symbol, t) ?? ERROR_TYPE;
    case "definition":
    case "macro":
      return inferUse(t, e, symbol, []);
    case "binding":
      return t.bindingType.get(symbol) ?? ERROR_TYPE;
    case "builtin":
      return symbol === NOW ? INT : BOOL;
    default:
      return ERROR_TYPE;
  }
}

function inferCall(t: Inference, e: ast.ExprNode<"call">, hint: Type | undefined): Type {
  const symbol = t.symbol(e.callee);
  switch (symbol?.kind) {
    case "definition":
      return inferUse(t, e, symbol, e.arguments);
    case "variant":
      return inferVariant(t, symbol, e.arguments);
    case "macro":
    case "procedure": {
      const result = inferUse(t, e, symbol, e.arguments);
      for (const argument of varArgumentsOf(e, symbol)) requireAssignable(t, argument);
      return result;
    }
    case "builtin":
      return inferBuiltin(t, e, symbol.name as BuiltinName, hint);
    default:
      for (const argument of e.arguments) infer(t, argument);
      return ERROR_TYPE;
  }
}

/** Infers a type used as the set of its values; the type must be finite. */
function inferTypeSet(t: Inference, e: ast.Expr, of: Type): Type {
  requireFinite(t, e, of, "the set of all values");
  return setOf(of);
}

function inferIf(t: Inference, e: ast.ExprNode<"if">, hint: Type | undefined): Type {
  check(t, e.condition, BOOL, "the condition of an `if` must be a bool");
  return inferAlternatives(t, [e.then, e.else], "the two values of an `if`", hint);
}

/** Infers the join of the types of several expressions, one of which is the result. */
export function inferAlternatives(
  t: Inference,
  parts: readonly ast.Expr[],
  what: string,
  hint: Type | undefined,
): Type {
  let joined: Type | undefined;
  let first: ast.Expr | undefined;
  for (const part of parts) {
    const type = infer(t, part, hint ?? joined);
    const both = joined === undefined ? type : t.types.join(joined, type);
    if (both === undefined && joined !== undefined && first !== undefined) {
      t.report(differentParts(part.span, what, t.describe.value(joined), t.describe.value(type), first.span));
    }
    joined = both ?? joined;
    first ??= part;
  }
  return joined ?? t.fresh();
}

function inferTuple(t: Inference, e: ast.ExprNode<"tuple">, hint: Type | undefined): Type {
  const expected = hint === undefined ? undefined : t.types.nonOptional(hint);
  const items = e.items.map((item, i) => infer(t, item, expected?.kind === "tuple" ? expected.items[i] : undefined));
  return { kind: "tuple", items };
}

function inferMatch(t: Inference, e: ast.ExprNode<"match">, hint: Type | undefined): Type {
  const subject = infer(t, e.subject);
  inferArms(t, e, subject);
  return inferAlternatives(
    t,
    e.arms.map((arm) => arm.body),
    "the values of a `match`",
    hint,
  );
}

/** Reports `x == none` if x is never `none`. */
export function checkComparedToNone(t: Inference, value: ast.Expr, type: Type, other: ast.Expr): void {
  if (other.kind !== "none" || mayBeNone(t, type)) return;
  t.report(neverNone(other.span, value, t.describe.value(t.types.prune(type))));
}
