import { cover } from "../../base/source.js";
import { differentParts, orderOfSymmetric, unlessOrdered } from "../errors/types.js";
import type * as ast from "../syntax/ast.js";
import { levelOf } from "../syntax/operator-precedence.js";
import { allExpressions, binderExpressions, namesIn } from "../syntax/visit.js";
import { keyOf, unifyKeys } from "./access.js";
import type { Inference } from "./context.js";
import { iterateKeysHint, sequenceAsSetHint, sumInsteadHint } from "./error-hints.js";
import { missingCases } from "./exhaustive-match.js";
import { check, infer, inferAlternatives } from "./expressions.js";
import { symmetricOrderOf } from "./infinite-types.js";
import { expectedFunction, inferEmptyMap } from "./maps.js";
import { type Collections, inferElements, isConstantBound } from "./operators.js";
import { inferPattern } from "./patterns.js";
import type { Type } from "./typed-spec.js";
import { BOOL, ERROR_TYPE, optional, seqOf, setOf, unbounded } from "./unify.js";

/** Infers the types over which the patterns of binders range, in order. `where`: "a quantifier". */
export function inferBinders(
  t: Inference,
  binders: readonly ast.Binder[],
  where: string,
  over: Collections = "a set",
): readonly Type[] {
  return binders.flatMap((binder) => {
    const but = `${where} ${where.startsWith("the ") ? "range" : "ranges"} over ${over}`;
    const advice = ["`for`", "`fold`", "a sequence comprehension"].includes(where)
      ? iterateKeysHint
      : sequenceAsSetHint;
    const of = inferElements(t, binder.set, but, undefined, advice, over);
    for (const pattern of binder.patterns) inferPattern(t, pattern, of);
    if (binder.condition) check(t, binder.condition, BOOL, "the condition of a `when` must be a bool");
    return binder.patterns.map(() => of);
  });
}

function inferComprehension(t: Inference, e: ast.ExprNode<"the" | "filter">, where: string): Type {
  return keyOf(inferBinders(t, [{ ...e, patterns: [e.pattern], condition: undefined }], where), t);
}

export function inferQuantifier(t: Inference, e: ast.ExprNode<"quantifier">): Type {
  inferBinders(t, e.binders, `\`${e.quantifier}\``, "a set or a sequence");
  check(t, e.body, BOOL, `the condition of a \`${e.quantifier}\` must be a bool`);
  return BOOL;
}

export function inferThe(t: Inference, e: ast.ExprNode<"the">): Type {
  const of = inferComprehension(t, e, "`the`");
  t.finalChecks.push(() => {
    const element = t.types.nonOptional(of);
    if (element.kind === "symmetric") t.report(orderOfSymmetric(e.span, "`the`", element.declaration.name.text));
  });
  check(t, e.body, BOOL, "the condition of `the` must be a bool");
  return of;
}

export function inferFilter(t: Inference, e: ast.ExprNode<"filter">): Type {
  const of = inferComprehension(t, e, "a set comprehension");
  check(t, e.predicate, BOOL, "the condition of a set comprehension must be a bool");
  return setOf(of);
}

export function inferMap(t: Inference, e: ast.ExprNode<"map">, hint: Type | undefined): Type {
  inferBinders(t, e.binders, "a set comprehension", "a set or a sequence");
  return setOf(infer(t, e.element, elementHint(t, hint, "set")));
}

export function inferSet(t: Inference, e: ast.ExprNode<"set">, hint: Type | undefined): Type {
  return setOf(inferAll(t, e.elements, "the elements of a set", elementHint(t, hint, "set")));
}

export function inferSeq(t: Inference, e: ast.ExprNode<"seq">, hint: Type | undefined): Type {
  const map = e.elements.length === 0 ? expectedFunction(t, e, hint) : undefined;
  if (map !== undefined) return inferEmptyMap(t, e, map);
  const expected = elementHint(t, hint, "seq");
  const of = unbounded(t.types.prune(inferAll(t, e.elements, "the elements of a sequence", expected)));
  return { kind: "seq", of, max: undefined, isLiteral: true, origin: e.elements.length === 0 ? e : undefined };
}

/** `[e for x in s]` */
export function inferSeqMap(t: Inference, e: ast.ExprNode<"seqMap">, hint: Type | undefined): Type {
  inferBinders(t, e.binders, "a sequence comprehension", "a sequence or a set");
  t.finalChecks.push(() => {
    for (const [at, { patterns, set }] of e.binders.entries()) {
      const symmetric = symmetricOrderOf(t, set);
      const body = [...e.binders.slice(at + 1).flatMap(binderExpressions), e.element];
      const instead = "write the set `{e for x in S}`, in which equal values count once";
      if (symmetric !== undefined && usesElement(t, patterns, body))
        t.report(orderOfSymmetric(set.span, "this sequence", symmetric, unlessOrdered(symmetric, instead)));
    }
  });
  const of = inferAll(t, [e.element], "the elements of a sequence", elementHint(t, hint, "seq"));
  return seqOf(unbounded(t.types.prune(of)), true);
}

function inferAll(t: Inference, elements: readonly ast.Expr[], what: string, expected: Type | undefined): Type {
  if (expected === undefined || t.types.prune(expected).kind === "unknown") {
    return inferAlternatives(t, elements, what, undefined);
  }
  let joined: Type | undefined;
  for (const element of elements) {
    const type = check(t, element, expected, `${what} here are ${t.describe.text(expected)}`);
    joined = joined === undefined ? type : (t.types.join(joined, type) ?? joined);
  }
  return joined ?? t.fresh();
}

/** `[p in S, q in T: e]`: the key type is the expected one, or else that of the sets. */
export function inferFunction(t: Inference, e: ast.ExprNode<"function">, hint: Type | undefined): Type {
  const expected = expectedFunction(t, e, hint);
  const key = keyOf(inferBinders(t, e.binders, "a function"), t);
  if (expected === undefined) return inferFunctionOfKeys(t, e, key);
  unifyKeys(t, key, expected.key, e.binders.map(({ span }) => span).reduce(cover));
  const body = check(t, e.body, expected.value, `the values of this function are ${t.describe.text(expected.value)}`);
  const value = unbounded(t.types.prune(body));
  const isPartial = t.types.prune(expected.value).kind === "option";
  const { borrower } = expected;
  return { kind: "function", key: expected.key, value: isPartial ? optional(value) : value, isLiteral: true, borrower };
}

function inferFunctionOfKeys(t: Inference, e: ast.ExprNode<"function">, key: Type): Type {
  const value = unbounded(t.types.prune(infer(t, e.body)));
  return {
    kind: "function",
    key,
    value: e.binders.every((binder) => isExhaustiveBinder(t, binder)) ? value : optional(value),
    isLiteral: true,
    origin: e,
  };
}

/** True if a binder evidently takes every value of a type. */
function isExhaustiveBinder(t: Inference, { patterns, set, condition }: ast.Binder): boolean {
  if (condition !== undefined || !isWholeType(t, set)) return false;
  return patterns.every((pattern) => missingCases(t, [pattern], t.patternType.get(pattern) ?? ERROR_TYPE).length === 0);
}

/**
 * True if a set evidently contains all values of a type: a type's name, `bool`, `(K -> V)`, an interval of constants.
 */
function isWholeType(t: Inference, e: ast.Expr): boolean {
  switch (e.kind) {
    case "paren":
      return isWholeType(t, e.inner);
    case "typeSet":
      return true;
    case "name":
      return t.symbol(e)?.kind === "type";
    case "binary":
      return e.operator === ".." && isConstantBound(t, e.left) && isConstantBound(t, e.right);
    default:
      return false;
  }
}

const FOLD_EXTENT_HINT = "a `fold` extends as far to the right as possible: put it in parentheses";

/** True for connectives and comparisons, which more likely apply to the result of a `fold` than occur in it. */
function isLoose(operator: ast.BinaryOperator): boolean {
  return levelOf(operator) <= levelOf("==");
}

/**
 * Returns the start of a `fold` body that was probably meant as the whole body. It has the accumulator's type, and the
 * rest uses no name of the fold, so parentheses that end there would correct the expression.
 */
function intendedBody(t: Inference, e: ast.ExprNode<"fold">, type: Type): ast.Expr | undefined {
  const own = new Set([e.accumulator, ...namesIn(e.pattern)].map((node) => t.symbol(node)));
  const hasOwnName = (part: ast.Expr): boolean =>
    allExpressions([part]).some((each) => each.kind === "name" && t.symbol(each) && own.has(t.symbol(each)));
  for (let rest = e.body; rest.kind === "binary" && isLoose(rest.operator) && !hasOwnName(rest.right);) {
    rest = rest.left;
    const left = t.typeOf.get(rest);
    if (left !== undefined && t.types.join(type, left) !== undefined) return rest;
  }
  return undefined;
}

/** False if the body is the same for each element, so that only their number matters. */
function usesElement(t: Inference, patterns: readonly ast.Pattern[], body: readonly ast.Expr[]): boolean {
  const own = new Set(patterns.flatMap(namesIn).map((node) => t.symbol(node)));
  return allExpressions(body).some((e) => t.symbol(e)?.kind === "binding" && own.has(t.symbol(e)));
}

/** `fold acc = e0 for x in S: e`: the accumulator has the join of the types of e0 and e. */
export function inferFold(t: Inference, e: ast.ExprNode<"fold">, hint: Type | undefined): Type {
  inferBinders(t, [{ ...e, patterns: [e.pattern] }], "`fold`", "a set or a sequence");
  t.finalChecks.push(() => {
    const symmetric = symmetricOrderOf(t, e.set);
    if (symmetric !== undefined && usesElement(t, [e.pattern], [e.body]))
      t.report(orderOfSymmetric(e.set.span, "`fold`", symmetric, sumInsteadHint(e)));
  });
  const accumulator = t.symbol(e.accumulator);
  let type = infer(t, e.initial, hint);
  for (;;) {
    const [reported, deferred, final] = [t.diagnostics.length, t.deferred.length, t.finalChecks.length];
    if (accumulator?.kind === "binding") t.bindingType.set(accumulator, type);
    const body = infer(t, e.body, type);
    const joined = t.types.join(type, body);
    if (joined === undefined) {
      if (t.diagnostics.length > reported) {
        const first = t.diagnostics[reported];
        const intended = first?.hint === undefined ? intendedBody(t, e, type) : undefined;
        if (first !== undefined && intended !== undefined && first.span?.end === intended.span.end) {
          t.diagnostics[reported] = { ...first, hint: FOLD_EXTENT_HINT };
        }
        return ERROR_TYPE;
      }
      t.report(
        differentParts(
          e.body.span,
          "the initial value and the body of a `fold`",
          t.describe.value(type),
          t.describe.value(body),
          e.initial.span,
          intendedBody(t, e, type) === undefined ? undefined : FOLD_EXTENT_HINT,
        ),
      );
      return type;
    }
    if (t.types.isSame(joined, type)) return joined;
    // With a wider accumulator, the body may be wider too. The diagnostics for the narrow one do not count.
    t.diagnostics.length = reported;
    t.deferred.length = Math.min(t.deferred.length, deferred);
    t.finalChecks.length = final;
    type = joined;
  }
}

export function elementHint(t: Inference, hint: Type | undefined, kind: "set" | "seq"): Type | undefined {
  const expected = hint && t.types.nonOptional(hint);
  return expected?.kind === kind ? expected.of : undefined;
}
