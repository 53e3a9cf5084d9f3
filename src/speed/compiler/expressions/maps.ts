import type { Span } from "../../../core/base/source.js";
import type { Expr, ExprNode, Type } from "../../../core/model/ir.js";
import type { TypeOf } from "../../../core/model/values/bounded-types.js";
import { isSparse, MAX_SET_SIZE, sizeOf } from "../../../core/model/values/domain.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import type { FunctionContext } from "../context/function-context.js";
import { nodeElementOf } from "../layout/value-encoding.js";
import { convert } from "../values/convert.js";
import { beginNode, finishSorted } from "../values/heap-nodes.js";
import {
  element,
  fill,
  ifPresent,
  newPlace,
  type Place,
  popToCopy,
  popToPlace,
  pushBuilt,
  read,
  write,
} from "../values/places.js";
import { toRank } from "../values/rank.js";
import { add, emptySet, finishSet, pushSetSize } from "../values/set-builder.js";
import { appendEntry, type Entry, findEntry, writeValue } from "../values/sparse-maps.js";
import { evaluate, evaluateAs } from "./expressions.js";
import { type Choice, forEachChoice } from "./iterate-sets.js";

/* The literal `[a: 1, b: 2]`, and the expressions that make or read sparse maps. */

/** Evaluates a key and searches a sparse map for it. Fails at the span if it is not a key. */
export function locateEntry(map: Place, key: Expr, span: Span, f: FunctionContext): Entry {
  return findEntry(map, popKey(evaluate(key, f), kindOf(map.type, "function").key, span, f), f);
}

/** Pops a key into a place of the key type. Fails at the span if it is not a key. */
export function popKey(from: Type, keys: Type, span: Span, f: FunctionContext): Place {
  convert(from, keys, f, () => f.fail(span));
  return popToCopy(keys, f);
}

/** `[p in S: e]` as a sparse map. `pushKey` pushes the key of a choice, and returns its type. */
export function evaluateSparseFunction(
  expr: ExprNode<"function">,
  type: TypeOf<"function">,
  f: FunctionContext,
  pushKey: (chosen: readonly Choice[]) => Type,
): Type {
  const count = f.zeroed("i32");
  const builder = beginNode(nodeElementOf(type), f);
  forEachChoice(expr.binders, f, (chosen) => {
    const key = popKey(pushKey(chosen), type.key, expr.span, f);
    evaluateAs(expr.body, type.value, f);
    ifPresent(popToPlace(type.value, f), "none", f, (value) => {
      f.code.add(count, 1).get(count).i32(MAX_SET_SIZE).op("i32.gt_u");
      f.failIf(expr.span);
      appendEntry(builder, key, value, f);
    });
  });
  finishSorted(builder, "set", f);
  return type;
}

/** `[a: 1, b: 2]` */
export function evaluateEntries(expr: ExprNode<"entries">, f: FunctionContext): Type {
  const { code } = f;
  const type = kindOf(f.typing.of(expr), "function");
  const target = newPlace(type, f);
  if (expr.base !== undefined) {
    evaluateAs(expr.base, type, f);
    fill(target, f);
  }
  const keys: TypeOf<"set"> = { kind: "set", of: type.key };
  const listed = expr.entries.length > 1 ? emptySet(keys, f) : undefined;
  for (const entry of expr.entries) {
    f.scoped(() => {
      const key = popKey(evaluate(entry.key, f), type.key, entry.key.span, f);
      evaluateAs(entry.value, type.value, f);
      writeAtKey(target, key, popToPlace(type.value, f), f);
      if (listed === undefined) return;
      read(key, f);
      add(listed, type.key, f);
    });
  }
  if (listed !== undefined) {
    finishSet(listed, f);
    pushSetSize(keys, f.popToLocal(keys), f);
    code.i64(expr.entries.length).op("i64.ne");
    f.failIf(expr.span);
  }
  const isTotal = kindOf(expr.type, "function").value.kind !== "option";
  if (isTotal && expr.base === undefined && expr.entries.length < sizeOf(type.key)) {
    code.i32(1);
    f.failIf(expr.span);
  }
  pushBuilt(target, f);
  return type;
}

/** Changes the function in a place at one of its keys. */
export function writeAtKey(map: Place, key: Place, value: Place, f: FunctionContext): void {
  if (isSparse(map.type)) {
    writeValue(findEntry(map, key, f), value, f);
    return;
  }
  read(key, f);
  toRank(key.type, f);
  const into = element(map, f.pop("i32"), f);
  read(value, f);
  write(into, f);
}
