import { present } from "../../../core/base/present.js";
import type { Binder, Expr, ExprNode, Pattern, Type } from "../../../core/model/ir.js";
import { boundsOf, join, type TypeOf, withBounds } from "../../../core/model/values/bounded-types.js";
import { isEnumerable, MAX_SET_SIZE, sizeOf, valuesOf } from "../../../core/model/values/domain.js";
import { isLazy } from "../../../core/model/values/evaluation-rules.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import type { Value } from "../../../core/model/values/value.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { hasInterned, isInterned, isWide } from "../layout/value-encoding.js";
import { pushInterned } from "../values/constants.js";
import { convertLocal } from "../values/convert.js";
import { withPasses } from "../values/passes.js";
import { fromImage, newPlace, readToLocal } from "../values/places.js";
import { fromRank, isDense } from "../values/rank.js";
import { collectSet, forEachElementOf, forEachPass, type PassBody, type SetIteration } from "../values/set-builder.js";
import { advance, pushNextSubset } from "./enumerate-type.js";
import { bindArguments, evaluate } from "./expressions.js";
import { testEqual } from "./operators.js";
import { bindPattern } from "./patterns.js";

/*
 * Iterates over the elements of a set in canonical order. As in the reference interpreter, some sets are iterated
 * lazily: powersets, types whose values contain sets, sequences or functions, and filters of these. Any other filter is
 * evaluated first, so that an error in its predicate occurs before the first element is used.
 */

/** The largest type whose values are enumerated from a table. */
const MAX_TABLE = 1 << 12;

/** Returns an iteration over a set expression. Writes the code that runs once, before the first element. */
export function elementsIn(set: Expr, f: FunctionContext): SetIteration {
  switch (set.kind) {
    case "interval":
      return elementsOfInterval(set, f);
    case "domain":
      if (isEnumerable(set.of)) return allValues(withBounds(set.of), f);
      f.fail(set.span);
      return { type: withBounds(set.of), each: () => {} };
    case "builtin":
      if (set.name !== "powerset") break;
      return subsetsOf(present(set.arguments[0]), f);
    case "set":
      if (!isSparse(set, f) || set.elements.some(({ kind }) => kind !== "literal")) break;
      return elementsOfLiterals(set, f);
    case "filter":
      if (!isLazy(set, f.context.model)) break;
      return elementsOfFilter(set, f);
    case "call":
      if (!isLazy(set, f.context.model)) break;
      return elementsOfCall(set, f);
    default:
  }
  return elementsOfSet(kindOf(evaluate(set, f), "set"), f);
}

/** Each iteration binds the parameters again, because another call of the definition may be written before it. */
function elementsOfCall(call: ExprNode<"call">, f: FunctionContext): SetIteration {
  const body = bindArguments(call, f);
  const { parameters } = present(f.context.model.definitions[call.definition]);
  const bound = parameters.map((binding) => ({
    binding,
    type: f.typing.ofBinding(binding),
    local: f.localOf(binding),
  }));
  const all = elementsIn(body, f);
  return withLoop(all, (visit) => {
    for (const { binding, type, local } of bound) f.bind(binding, type, local);
    forEachPass(all, f, visit);
  });
}

/** Returns an iteration with this loop. Its `each` keeps every pass that reaches the body. */
function withLoop(elements: Pick<SetIteration, "type" | "isBoxed">, eachPass: (body: PassBody) => void): SetIteration {
  const each: SetIteration["each"] = (body) =>
    eachPass((value, passes) => {
      passes.keep();
      body(value);
    });
  return { ...elements, each, eachPass };
}

/** Iterates over a filter lazily. */
export function elementsOfFilter({ binder, predicate }: ExprNode<"filter">, f: FunctionContext): SetIteration {
  const all = elementsIn(binder.set, f);
  return withLoop(all, (body) =>
    forEachPass(all, f, (value, passes) => {
      bindPattern(present(binder.patterns[0]), all.type, value, f);
      evaluate(predicate, f);
      f.code.if("none", () => body(value, passes));
    }),
  );
}

/** Like `elementsIn`, for a body that changes the state: a filter is evaluated first, not lazily. */
export function eagerElementsIn(set: Expr, f: FunctionContext): SetIteration {
  return isFilter(set, f) && isLazy(set, f.context.model)
    ? elementsOfSet(collectSet(elementsIn(set, f), f), f)
    : elementsIn(set, f);
}

function isFilter(set: Expr, f: FunctionContext): boolean {
  if (set.kind === "call") return isFilter(present(f.context.model.definitions[set.definition]).body, f);
  return set.kind === "filter";
}

function elementsOfSet(type: TypeOf<"set">, f: FunctionContext): SetIteration {
  const set = f.popToLocal(type);
  const isBoxed = isInterned(type) && isWide(type.of);
  return { type: type.of, isBoxed, each: (body) => forEachElementOf(type, set, f, body) };
}

export function allValues(type: Type, f: FunctionContext): SetIteration {
  const { code } = f;
  const size = sizeOf(type);
  if (type.kind === "range") {
    const [low, high] = f.locals("i64", "i64");
    code.i64(type.low).set(low).i64(type.high).set(high);
    return { type, each: iterateBetween(low, high, f) };
  }
  if (size <= MAX_SET_SIZE && isDense(type)) return elementsByIndex(type, size, f, (at) => fromRank(type, at, f));
  if (size <= MAX_TABLE && !isWide(type) && !hasInterned(type)) return elementsOfTable(type, valuesOf(type), f);
  return withLoop({ type }, (body) => enumerate(type, f, body));
}

function elementsByIndex(type: Type, count: number, f: FunctionContext, push: (at: Local) => void): SetIteration {
  const each: SetIteration["each"] = (body) =>
    f.forEachIndex(count, (at) => {
      push(at);
      body(f.popToLocal(type));
    });
  return { type, each };
}

function elementsOfTable(type: Type, values: readonly Value[], f: FunctionContext): SetIteration {
  const table = f.context.storeImages(type, values);
  return elementsByIndex(type, values.length, f, (at) => {
    f.code.get(at).i32(3).op("i32.shl").memory("i64.load", table);
    fromImage(type, f);
  });
}

/** Computes each value from the one before it. */
function enumerate(type: Type, f: FunctionContext, body: PassBody): void {
  const { code } = f;
  if (sizeOf(type) === 0) return;
  const place = newPlace(type, f);
  withPasses(f, (passes) =>
    code.loop("none", (again) => {
      body(readToLocal(place, f), passes);
      passes.end();
      advance(place, f);
      if (hasInterned(type)) {
        // The next value is built in a pass of its own, which stays.
        passes.keep();
        passes.end();
      }
      code.op("i32.eqz").brIf(again);
    }),
  );
}

/** Pushes the set of all values of its element type. An interned one is computed on first use. */
export function pushAllValues(type: TypeOf<"set">, { code, context }: FunctionContext): void {
  const write = (f: FunctionContext): void => pushInterned(() => collectSet(allValues(type.of, f), f), f);
  if (isInterned(type)) code.call(context.define(`all ${JSON.stringify(type)}`, [], ["i64"], write));
  else code.i64((1n << BigInt(sizeOf(type.of))) - 1n);
}

/** Iterates over the subsets of a set. `whole` is the set. */
export function subsetsOf(
  set: Expr,
  f: FunctionContext,
): SetIteration & { readonly type: TypeOf<"set">; readonly whole: Local } {
  const { code } = f;
  const type = kindOf(evaluate(set, f), "set");
  const whole = f.popToLocal(type);
  const eachPass = (body: PassBody): void =>
    withPasses(f, (passes) => {
      const [current, value] = f.locals("i64", "i64");
      code.i64(0).set(current);
      code.loop("none", (again) => {
        code.get(current).set(value);
        body(value, passes);
        code.get(current).get(whole);
        pushNextSubset(type, f);
        code.set(current);
        if (isInterned(type)) passes.endWith(current, type.of);
        else passes.end();
        code.get(current).op("i64.eqz", "i32.eqz").brIf(again);
      });
    });
  return { ...withLoop({ type }, eachPass), type, whole };
}

/** True if the elements are ints too far apart for a mask. */
function isSparse(set: Expr, f: FunctionContext): boolean {
  const { of } = kindOf(f.typing.of(set), "set");
  return of.kind === "range" && sizeOf(of) > 64;
}

function elementsOfLiterals(set: ExprNode<"set">, f: FunctionContext): SetIteration {
  const numbers = set.elements.flatMap((each) =>
    each.kind === "literal" && typeof each.value === "number" ? [each.value] : [],
  );
  const values = [...new Set(numbers)].sort((left, right) => left - right);
  return elementsOfTable(kindOf(f.typing.of(set), "set").of, values, f);
}

/** Iterates over an interval, whose bounds are in locals. */
export function elementsOfInterval(
  set: ExprNode<"interval">,
  f: FunctionContext,
): SetIteration & { readonly low: Local; readonly high: Local } {
  const { code } = f;
  const [low, high] = f.locals("i64", "i64");
  const from = boundsOf(evaluate(set.low, f));
  code.set(low);
  const to = boundsOf(evaluate(set.high, f));
  code.set(high);
  const type: Type = { kind: "range", low: from.low, high: to.high };
  return { type, low, high, each: iterateBetween(low, high, f) };
}

function iterateBetween(low: Local, high: Local, f: FunctionContext): SetIteration["each"] {
  const { code } = f;
  return (body) => {
    const [next, value] = f.locals("i64", "i64");
    code.get(low).set(next);
    code.repeat((done) => {
      code.get(next).get(high).op("i64.gt_s").brIf(done);
      code.get(next).tee(value).i64(1).op("i64.add").set(next);
      body(value);
    });
  };
}

export interface Choice {
  readonly type: Type;
  readonly local: Local;
}

/** An iteration that also receives the pattern of its values. */
export interface ChoiceIteration extends SetIteration {
  readonly each: (body: (value: Local) => void, pattern?: Pattern) => void;
}

export interface ChoiceOptions {
  /** Wraps the code that follows a single choice. */
  readonly alternative?: (body: () => void) => void;
  /** Restricts choices to these values, by position. */
  readonly wanted?: readonly (Choice | undefined)[];
  /** True if no node that is built for a choice is used after it: see `forEachPass`. */
  readonly mayFree?: boolean;
  /** Replaces `elementsIn`. */
  readonly elements?: (set: Expr, f: FunctionContext) => ChoiceIteration;
}

/** Writes nested loops over all choices of the binders, and binds their names. */
export function forEachChoice(
  binders: readonly Binder[],
  f: FunctionContext,
  visit: (chosen: readonly Choice[]) => void,
  { alternative = (body) => body(), wanted = [], mayFree = false, elements = elementsIn }: ChoiceOptions = {},
): void {
  const fromBinder = (at: number, before: readonly Choice[]): void => {
    const binder = binders[at];
    if (binder === undefined) {
      visit(before);
      return;
    }
    const all = elements(binder.set, f);
    const { type, each } = all;
    const fromPattern = (chosen: readonly Choice[]): void => {
      const pattern = binder.patterns[chosen.length - before.length];
      if (pattern === undefined) {
        fromBinder(at + 1, chosen);
        return;
      }
      const body = (local: Local): void =>
        ifWanted(wanted[chosen.length], { type, local }, f, () =>
          alternative(() => {
            bindPattern(pattern, type, local, f);
            fromPattern([...chosen, { type, local }]);
          }),
        );
      if (mayFree) forEachPass({ ...all, each: (pass) => each(pass, pattern) }, f, body);
      else each(body, pattern);
    };
    fromPattern(before);
  };
  fromBinder(0, []);
}

/** Runs the body if there is no wanted value, or the chosen value equals it. */
export function ifWanted(wanted: Choice | undefined, chosen: Choice, f: FunctionContext, body: () => void): void {
  if (wanted === undefined) {
    body();
    return;
  }
  const type = join(wanted.type, chosen.type);
  testEqual(
    type,
    convertLocal(wanted.local, wanted.type, type, f),
    convertLocal(chosen.local, chosen.type, type, f),
    f,
  );
  f.code.if("none", body);
}
