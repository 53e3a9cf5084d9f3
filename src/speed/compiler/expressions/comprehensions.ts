import { present } from "../../../core/base/present.js";
import type { Binder, Expr, ExprNode, Type } from "../../../core/model/ir.js";
import { BOOL, boundsOf, elementsOf, range, withBounds } from "../../../core/model/values/bounded-types.js";
import { isEnumerable, isSparse, MAX_SET_SIZE, sizeOf } from "../../../core/model/values/domain.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { eachChild } from "../../../core/model/visit.js";
import { type FunctionContext, stackType } from "../context/function-context.js";
import { hasInterned, isWide } from "../layout/value-encoding.js";
import { convert } from "../values/convert.js";
import { asOneLoop } from "../values/passes.js";
import { element, fill, itemIn, newPlace, pushBuilt, write } from "../values/places.js";
import { fromRank, isDense } from "../values/rank.js";
import {
  add,
  emptySet,
  finishSet,
  forEachPass,
  limitSize,
  requireSizeLimit,
  type SetIteration,
} from "../values/set-builder.js";
import { popKeyIndex } from "./access.js";
import { branchIf, evaluate, evaluateAs } from "./expressions.js";
import { type Choice, type ChoiceOptions, elementsIn, forEachChoice } from "./iterate-sets.js";
import { evaluateSparseFunction } from "./maps.js";
import { bindPattern } from "./patterns.js";

/** `forall` and `exists`: evaluates the body in canonical order until the result is decided. */
export function evaluateQuantifier(expr: ExprNode<"quantifier">, f: FunctionContext): Type {
  const { code } = f;
  const decisive = expr.quantifier === "exists" ? 1 : 0;
  const result = f.local("i32");
  const hasChoice = expr.site === undefined || f.counters === undefined ? undefined : f.zeroed("i32");
  code.i32(decisive).set(result);
  const writeLoops = (options: ChoiceOptions) =>
    code.block("none", (decided) => {
      const visit = (): void => {
        if (hasChoice) code.i32(1).set(hasChoice);
        branchIf(decisive === 1, expr.body, decided, f);
      };
      forEachChoice(expr.binders, f, visit, options);
      code.i32(1 - decisive).set(result);
    });
  if (isUnrolled(expr, f)) writeLoops({ elements: (set) => present(unroll(set, f)) });
  else asOneLoop(f, () => writeLoops({ mayFree: true }));
  if (hasChoice) {
    f.countSite("evaluated", expr.site);
    code.get(hasChoice).if("none", () => f.countSite("witnessed", expr.site));
  }
  code.get(result);
  return BOOL;
}

/** `the x in S: p` */
export function evaluateThe(expr: ExprNode<"the">, f: FunctionContext): Type {
  const { code } = f;
  const type = elementsOf(f.typing.of(expr.binder.set));
  const found = f.local("i32");
  const result = newPlace(type, f);
  code.i32(0).set(found);
  const elements = elementsIn(expr.binder.set, f);
  forEachPass(elements, f, (value, passes) => {
    bindPattern(present(expr.binder.patterns[0]), elements.type, value, f);
    evaluate(expr.body, f);
    code.if("none", () => {
      code.get(found);
      f.failIf(expr.span);
      code.i32(1).set(found);
      passes.keep();
      code.get(value);
      convert(elements.type, type, f);
      fill(result, f);
    });
  });
  code.get(found).op("i32.eqz");
  f.failIf(expr.span);
  pushBuilt(result, f);
  return type;
}

/** `{e for x in S, y in T}` */
export function evaluateMap(expr: ExprNode<"map">, f: FunctionContext): Type {
  const type = kindOf(f.typing.of(expr), "set");
  const builder = emptySet(type, f);
  const visit = (): void => {
    add(builder, evaluate(expr.element, f), f);
    limitSize(builder, expr.span, f);
  };
  // A wide element has a node of its own.
  forEachChoice(expr.binders, f, visit, { mayFree: !hasInterned(type.of) && !isWide(type.of) });
  finishSet(builder, f);
  requireSizeLimit(type, expr.span, f);
  return type;
}

/** `fold acc = e0 for x in S: e` */
export function evaluateFold(expr: ExprNode<"fold">, f: FunctionContext): Type {
  const { code } = f;
  const type = f.typing.of(expr);
  const accumulator = f.local(stackType(type));
  const memory = isWide(type) ? newPlace(type, f) : undefined;
  const accumulate = (): void => {
    if (memory !== undefined) {
      write(memory, f);
      pushBuilt(memory, f);
    }
    code.set(accumulator);
  };
  evaluateAs(expr.initial, type, f);
  accumulate();
  const elements = elementsIn(expr.binder.set, f);
  forEachPass(elements, f, (value, passes) => {
    if (hasInterned(type)) passes.keep();
    bindPattern(present(expr.binder.patterns[0]), elements.type, value, f);
    f.bind(expr.accumulator, type, accumulator);
    convert(evaluate(expr.body, f), type, f);
    accumulate();
  });
  code.get(accumulator);
  return type;
}

/** `[p in S, q in T: e]`. With two binders, the keys are pairs. */
export function evaluateFunction(expr: ExprNode<"function">, f: FunctionContext): Type {
  const { code } = f;
  const type = kindOf(f.typing.of(expr), "function");
  if (isSparse(type)) return evaluateSparseFunction(expr, type, f, (chosen) => pushChosenKey(chosen, f));
  const isPartial = kindOf(expr.type, "function").value.kind === "option";
  const target = newPlace(type, f);
  const isCovering = isPartial || hasAllKeys(expr, type.key);
  const covered = isCovering ? undefined : f.zeroed("i32");
  forEachChoice(expr.binders, f, (chosen) => {
    const at = popKeyIndex(pushChosenKey(chosen, f), type.key, expr.span, f);
    evaluateAs(expr.body, type.value, f);
    fill(element(target, at, f), f);
    if (covered) code.add(covered, 1);
  });
  if (covered) {
    code.get(covered).i32(sizeOf(type.key)).op("i32.ne");
    f.failIf(expr.span);
  }
  pushBuilt(target, f);
  return type;
}

/** True if the binders range over whole types that together give all keys. */
function hasAllKeys(expr: ExprNode<"function">, keys: Type): boolean {
  if (!expr.binders.every(({ set }) => set.kind === "domain")) return false;
  const sizes = expr.binders.flatMap(({ patterns, set }) => patterns.map(() => sizeOf(elementsOf(set.type))));
  return sizes.reduce((product, size) => product * size, 1) === sizeOf(keys);
}

function pushChosenKey(chosen: readonly Choice[], f: FunctionContext): Type {
  const { code } = f;
  const [only] = chosen;
  if (chosen.length === 1 && only !== undefined) {
    code.get(only.local);
    return only.type;
  }
  const type: Type = { kind: "tuple", items: chosen.map((each) => each.type) };
  const key = newPlace(type, f);
  chosen.forEach((each, at) => {
    code.get(each.local);
    fill(itemIn(key, at), f);
  });
  pushBuilt(key, f);
  return type;
}

/*
 * Quantifiers over few constant values are unrolled: the body is written for each choice. Without this, the model
 * `dij N = 4` takes 12 % more processor time.
 */

/** Maximum number of expressions that one unrolled quantifier may produce. */
const MAX_UNROLLED = 400;

function countChoices(binders: readonly Binder[], f: FunctionContext): number | undefined {
  let product = 1;
  for (const { set, patterns } of binders) {
    const values = unroll(set, f);
    if (values === undefined) return undefined;
    product *= values.count ** patterns.length;
  }
  return product;
}

function isUnrolled(quantifier: ExprNode<"quantifier">, f: FunctionContext): boolean {
  let budget = MAX_UNROLLED;
  const count = (expr: Expr, times: number): void => {
    budget -= times;
    if (budget < 0) return;
    const each = expr.kind === "quantifier" ? times * Math.max(1, countChoices(expr.binders, f) ?? 1) : times;
    if (expr.kind === "call") count(present(f.context.model.definitions[expr.definition]).body, each);
    eachChild(expr, (child) => count(child, each));
  };
  if (countChoices(quantifier.binders, f) === undefined) return false;
  count(quantifier, 1);
  return budget >= 0;
}

/** Iterates over a set by writing the body once for each element; undefined unless the set is constant. */
function unroll(set: Expr, f: FunctionContext): (SetIteration & { readonly count: number }) | undefined {
  const type = constantTypeOf(set, f);
  if (type === undefined) return undefined;
  const count = sizeOf(type);
  const each: SetIteration["each"] = (body) => {
    for (let rank = 0; rank < count; rank++) {
      if (type.kind === "range") f.code.i64(type.low + rank);
      else {
        f.code.i32(rank);
        fromRank(type, f.pop("i32"), f);
      }
      body(f.popToLocal(type));
    }
  };
  return { type, count, each };
}

/** Returns a type whose values are the elements of the set, and whose images are ranks. */
function constantTypeOf(set: Expr, f: FunctionContext): Type | undefined {
  if (set.kind === "domain" && isEnumerable(set.of)) {
    const type = withBounds(set.of);
    return type.kind === "range" || (sizeOf(type) <= MAX_SET_SIZE && isDense(type)) ? type : undefined;
  }
  if (set.kind !== "interval" || !isConstant(set.low) || !isConstant(set.high)) return undefined;
  const [from, to] = [boundsOf(f.typing.of(set.low)), boundsOf(f.typing.of(set.high))];
  return from.low === from.high && to.low === to.high ? range(from.low, to.low) : undefined;
}

function isConstant({ kind }: Expr): boolean {
  return kind === "literal" || kind === "constant";
}
