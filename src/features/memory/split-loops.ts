import { present } from "../../core/base/present.js";
import { withAnyBounds } from "../../core/language/lower/range-checks.js";
import type { Binder, Expr, ExprNode, Pattern, Statement, Type } from "../../core/model/ir.js";
import { patternOf, WILDCARD } from "../../core/model/terms.js";
import { elementTypeIn, firstOf, hasSymmetricPart, type Loop, writeLoop } from "./loops.js";
import type { Replay } from "./replay.js";
import { storedTypeOf } from "./temporaries.js";

/* Splits the expressions that read cells for each element of a set. */

export type LoopExpr = ExprNode<"quantifier" | "fold" | "map" | "filter" | "the" | "function">;

export interface Reader {
  readonly replay: Replay;
  /** Appends the reads of an expression to `out`, and returns what remains of it. */
  value(expr: Expr, out: Statement[]): Expr;
  /** Evaluates a set or a sequence. The lowering may have repeated it, and within `use` no copy reads again. */
  holding<T>(values: Expr, out: Statement[], use: (held: Expr) => T): T;
}

export function splitLoop(expr: LoopExpr, reader: Reader, out: Statement[]): Expr {
  const { t } = reader.replay;
  switch (expr.kind) {
    case "quantifier": {
      const isForall = expr.quantifier === "forall";
      const { rest } = firstOf(expr.binders);
      return loopOverFirst(expr.binders, reader, out, {
        initial: t.truth(isForall),
        next: (_element, _result, body) => reader.value(rest.length > 0 ? { ...expr, binders: rest } : expr.body, body),
        isDecided: (result) => (isForall ? t.not(result) : result),
      });
    }
    case "fold":
      return loopOverFirst([expr.binder], reader, out, {
        isAscending: !hasSymmetricPart(expr.binder.set.type),
        initial: t.check(reader.value(expr.initial, out), withAnyBounds(expr.accumulator.type)),
        next(_element, result, body) {
          body.push(t.bindPattern(patternOf(expr.accumulator), result));
          return reader.value(expr.body, body);
        },
      });
    case "map": {
      const type = storedTypeOf(expr.element, t);
      return gather(expr.binders, type, reader, out, (_, body) => t.set(type, reader.value(expr.element, body)));
    }
    case "filter":
      return select(expr.binder, expr.predicate, reader, out);
    case "the": {
      // No text has the value of the selected set, so an error must not list it.
      const span = { start: expr.span.start, end: expr.span.start };
      const [binder] = t.each({ ...select(expr.binder, expr.body, reader, out), span });
      return { ...expr, binder, body: t.truth(true) };
    }
    case "function":
      return tabulate(expr, reader, out);
  }
}

function loopOverFirst(binders: readonly Binder[], reader: Reader, out: Statement[], loop: Omit<Loop, "set">): Expr {
  const { pattern, set: written } = firstOf(binders);
  const next: Loop["next"] = (element, result, body) => {
    body.push(reader.replay.t.bindPattern(pattern, element));
    return loop.next(element, result, body);
  };
  return reader.holding(written, out, (set) => writeLoop({ ...loop, set, next }, reader.replay, out));
}

/** Returns the union of a set of `type` for each choice of elements. */
function gather(
  binders: readonly Binder[],
  type: Type,
  reader: Reader,
  out: Statement[],
  setFor: (elements: readonly Expr[], out: Statement[]) => Expr,
): Expr {
  if (binders.length === 0) return setFor([], out);
  const { t } = reader.replay;
  const { rest } = firstOf(binders);
  return loopOverFirst(binders, reader, out, {
    initial: t.set(type),
    next(element, result, body) {
      const added = gather(rest, type, reader, body, (others, inner) => setFor([element, ...others], inner));
      return t.join("union", result, added);
    },
  });
}

function select(binder: Binder, predicate: Expr, reader: Reader, out: Statement[]): Expr {
  const { t } = reader.replay;
  const type = elementTypeIn(storedTypeOf(binder.set, t));
  return gather([binder], type, reader, out, (elements, body) =>
    t.if(reader.value(predicate, body), t.set(type, ...elements), t.set(type)),
  );
}

/** Gathers the pairs of a key and its value, and makes a function of them. */
function tabulate(expr: ExprNode<"function">, reader: Reader, out: Statement[]): Expr {
  const { t } = reader.replay;
  const items = expr.binders.flatMap(({ patterns, set }) => patterns.map(() => elementTypeIn(storedTypeOf(set, t))));
  const keyType: Type = items.length === 1 ? present(items[0]) : { kind: "tuple", items };
  const valueType = storedTypeOf(expr.body, t);
  const pairType: Type = { kind: "tuple", items: [keyType, valueType] };
  const pairs = gather(expr.binders, pairType, reader, out, (keys, body) => {
    const key = keys.length === 1 ? present(keys[0]) : t.tuple(...keys);
    return t.set(pairType, t.tuple(key, reader.value(expr.body, body)));
  });
  const itemOf = (pair: Expr, index: 0 | 1): Expr => {
    const item = t.name(index === 0 ? keyType : valueType);
    const pattern: Pattern = { kind: "tuple", items: [WILDCARD, WILDCARD].with(index, item.pattern) };
    return t.node("let", item.value.type, { pattern, value: pair, body: item.value });
  };
  const [overKeys, key] = t.each(t.map(pairs, (each) => itemOf(each, 0)));
  const [binder, pair] = t.each(pairs);
  const found = t.node("the", pairType, { binder, body: t.equal(itemOf(pair, 0), key) });
  return { ...expr, binders: [overKeys], body: itemOf(found, 1) };
}
