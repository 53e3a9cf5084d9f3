import type { Span } from "../../base/source.js";
import { quote, shortText, targetText } from "../errors/quote-expression.js";
import {
  fieldNotShared,
  fieldOfSeveralTypes,
  keyCount,
  noFields,
  notIndexable,
  sliceAssigned,
  undeterminedType,
  variantAssigned,
  wrongKeys,
} from "../errors/types.js";
import type * as ast from "../syntax/ast.js";
import { rangeIn, variantsIn } from "../syntax/visit.js";
import { inferLocal } from "./calls.js";
import type { Inference } from "./context.js";
import { freeName, isTaken } from "./error-hints.js";
import { check, checkDeclared, infer } from "./expressions.js";
import { takeAsMap } from "./maps.js";
import { requireField } from "./records.js";
import type { Type } from "./typed-spec.js";
import { ERROR_TYPE, INT, seqOf } from "./unify.js";

/** `m[k]` of a function, `s[i]` and `s[a..b]` of a sequence, `c[k]` of a channel. */
export function inferIndex(t: Inference, e: ast.ExprNode<"index">): Type {
  const target = infer(t, e.target);
  if (rangeIn(e.keys) === undefined) return inferElementAt(t, e.target, target, e.keys, e.span);
  const unwrapped = t.types.nonOptional(target);
  if (unwrapped.kind === "seq") {
    for (const key of e.keys) infer(t, key);
    return t.sequenceFrom(unwrapped.of, e.target);
  }
  if (unwrapped.kind !== "unknown" || unwrapped === ERROR_TYPE)
    return inferElementAt(t, e.target, target, e.keys, e.span);
  return inferIndexLater(t, e.target, unwrapped, e.keys, e.span, seqOf);
}

export function inferSuffix(t: Inference, { target, from }: ast.ExprNode<"suffix">): Type {
  const element = t.fresh();
  check(t, target, seqOf(element), "`[i..]` takes the end of a sequence");
  check(t, from, INT, `a position in ${quote(target)} is an int`);
  return t.sequenceFrom(element, target);
}

/** Reports an assignment to something that cannot be assigned: `s[a..b]`, or a field of a variant. */
export function requireAssignable(t: Inference, target: ast.Expr): void {
  if (target.kind !== "index" && target.kind !== "field") return;
  requireAssignable(t, target.target);
  const whole = t.types.nonOptional(t.typeOf.get(target.target) ?? ERROR_TYPE);
  const range = target.kind === "index" ? rangeIn(target.keys) : undefined;
  if (target.kind === "field" && whole.kind === "variants") t.report(variantAssigned(target));
  if (range !== undefined && whole.kind === "seq") t.report(sliceAssigned(target.span, target.target, range));
}

function inferElementAt(t: Inference, target: ast.Expr, type: Type, keys: readonly ast.Expr[], span: Span): Type {
  const unwrapped = t.types.nonOptional(type);
  if (unwrapped.kind === "function") {
    checkKeys(t, target, keys, unwrapped, span);
    return unwrapped.value;
  }
  const [first, second] = keys;
  if (unwrapped.kind === "seq" && first !== undefined && second === undefined) {
    const before = t.diagnostics.length;
    check(t, first, INT, `a position in ${quote(target)} is an int`);
    if (t.diagnostics.length > before) takeAsMap(t, unwrapped);
    return unwrapped.of;
  }
  if (unwrapped.kind === "seq") takeAsMap(t, unwrapped);
  return inferIndexLater(t, target, unwrapped, keys, span, (of) => of);
}

/** Infers `m[k]` when the type of m is known. `read` makes the type of the value from that of a sequence's elements. */
function inferIndexLater(
  t: Inference,
  target: ast.Expr,
  unwrapped: Type,
  keys: readonly ast.Expr[],
  span: Span,
  read: (of: Type) => Type,
): Type {
  const given = keys.map((key) => infer(t, key));
  if (unwrapped === ERROR_TYPE) return ERROR_TYPE;
  const result = t.assumePart(target);
  t.whenKnown(
    unwrapped,
    (resolved) => {
      if (resolved.kind === "function") {
        unifyKeys(t, keyOf(given, t), resolved.key, span);
        t.settlePart(target, result, resolved.value);
      } else if (resolved.kind === "seq" && given.length === 1) {
        if (rangeIn(keys) === undefined) unifyKeys(t, keyOf(given, t), INT, span);
        t.settlePart(target, result, read(resolved.of));
      } else {
        t.types.unify(result, ERROR_TYPE);
        t.report(notIndexable(target, t.describe.value(resolved), indexHint(t, resolved, target)));
      }
    },
    () => t.report(undeterminedType(target, quote(target), "declare its type: a function `K -> V` or a `seq of T`")),
  );
  return result;
}

export function keyOf(keys: readonly Type[], t: Inference): Type {
  const [first, ...others] = keys;
  if (first === undefined) return t.fresh();
  return others.length === 0 ? first : { kind: "tuple", items: keys };
}

export function unifyKeys(t: Inference, given: Type, expected: Type, span: Span): void {
  if (!t.types.unify(given, expected))
    t.report(wrongKeys(span, `\`${t.describe.text(given)}\``, `\`${t.describe.text(expected)}\``));
}

function indexHint(t: Inference, type: Type, target: ast.Expr): string | undefined {
  const text = shortText(target) ?? "…";
  if (type.kind === "set")
    return `to test membership, write \`x in ${text}\`; for the number of elements, \`size(${text})\``;
  if (type.kind === "tuple") return tupleHint(t, type.items);
  if (type.kind === "record") return "to read a field of a record, write `r.f`";
  return undefined;
}

function tupleHint(t: Inference, items: readonly Type[]): string {
  const taken = isTaken(t);
  const names: string[] = [];
  for (const _ of items) names.push(freeName(["a", "b", "c", "d", "e"], (word) => taken(word) || names.includes(word)));
  return `to read the parts of a tuple, write \`let (${names.join(", ")}) = …\``;
}

/** Checks the keys between `[` and `]` against the key type of the function `target`. */
function checkKeys(
  t: Inference,
  target: ast.Expr,
  keys: readonly ast.Expr[],
  { key, value }: Extract<Type, { kind: "function" }>,
  span: Span,
): void {
  const expected = t.types.nonOptional(key);
  const [first, second] = keys;
  if (first !== undefined && second === undefined) {
    check(t, first, key, `a key of ${quote(target)} is ${t.describe.value(key)}`);
  } else if (expected.kind === "tuple" && expected.items.length === keys.length) {
    keys.forEach((each, i) => {
      const item = expected.items[i] ?? key;
      check(t, each, item, `${ordinalText(i)} part of a key of ${quote(target)} is ${t.describe.value(item)}`);
    });
  } else {
    const given = keys.map((each) => infer(t, each));
    if (!t.types.unify(keyOf(given, t), key)) {
      const isNested = t.types.nonOptional(value).kind === "function";
      t.report(keyCount(span, target, t.describe.value(key), keys.length, isNested));
    }
  }
}

function ordinalText(index: number): string {
  return ["the first", "the second", "the third"][index] ?? `the ${index + 1}th`;
}

/** `r.f` of a record, `m.f` of a tagged union whose variants all have the field, `P(i).x` of a process. */
export function inferField(t: Inference, e: ast.ExprNode<"field">): Type {
  const local = inferLocal(t, e);
  if (local !== undefined) return local;
  const target = infer(t, e.target);
  if (target === ERROR_TYPE) return ERROR_TYPE;
  const result = t.assumePart(e.target);
  t.whenKnown(
    target,
    (resolved) => {
      const shared = resolved.kind === "variants" ? inferSharedField(t, e.name, e.target, resolved) : undefined;
      t.settlePart(e.target, result, shared ?? inferFieldOf(t, e.name, e.target, resolved) ?? ERROR_TYPE);
    },
    () => t.report(undeterminedType(e.target, quote(e.target), "declare its type: a record `{f: T}`")),
  );
  return t.types.prune(result);
}

function inferFieldOf(t: Inference, name: ast.Name, target: ast.Expr, type: Type): Type | undefined {
  if (type.kind === "record") return requireField(t, name, type);
  t.report(noFields(name, target, t.describe.value(type), fieldHint(t, name, target, type)));
  return undefined;
}

const SIZE_NAMES = /^(len|length|size|count|card|cardinality)$/i;

function fieldHint(t: Inference, name: ast.Name, target: ast.Expr, type: Type): string | undefined {
  const [field, text] = [name.text, shortText(target) ?? "…"];
  const isType = t.isTypeName(target);
  if (isType && t.resolved.globals.get(field)?.kind === "variant")
    return `write a variant without its type: \`${field}\``;
  if (type.kind === "seq" || type.kind === "set") {
    const { kind } = t.types.nonOptional(type.of);
    if (type.kind === "seq" && kind === "record" && !SIZE_NAMES.test(field))
      return `for a field of an element, write \`${targetText(target)}[…].${field}\``;
    if ((type.kind === "seq" ? /^(head|tail|last)$/ : /^(min|max|sum)$/).test(field))
      return `write \`${field}(${text})\``;
    if (!SIZE_NAMES.test(field)) return undefined;
    return type.kind === "seq"
      ? `for the length of a sequence, write \`len(${text})\``
      : `for the number of elements, write \`size(${text})\``;
  }
  if (type.kind === "variants") return "to read the fields of a variant, use `is V(x)`, `match` or `let V(x) = …`";
  if (type.kind === "function") return "to read a value of a function, write `f[k]`";
  if (type.kind === "tuple") return tupleHint(t, type.items);
  return undefined;
}

/** `r with {at: 3}`, `m with {[k]: v}`: has the type of the record or function that is copied. */
export function inferWith(t: Inference, e: ast.ExprNode<"with">, hint: Type | undefined): Type {
  const target = infer(t, e.target, hint);
  for (const update of e.updates) {
    if (update.kind === "index") {
      const element = inferElementAt(t, e.target, target, update.keys, update.span);
      check(t, update.value, element, `${quote(e.target)} needs ${t.describe.value(element)} there`);
    } else {
      const unwrapped = t.types.nonOptional(target);
      const field = unwrapped.kind === "unknown" ? undefined : inferFieldOf(t, update.name, e.target, unwrapped);
      if (unwrapped.kind === "unknown") {
        t.report(undeterminedType(e.target, quote(e.target), "declare its type: a record `{f: T}`"));
      }
      checkDeclared(t, update.value, field, (is) => `the field \`${update.name.text}\` is ${is}`);
    }
  }
  return t.types.nonOptional(target);
}

/**
 * Returns the type of `m.f` for a tagged union: every variant has the field, and the types have a common one. Undefined
 * if no variant has it. Reports a field that only some have, or of types that do not fit together.
 */
function inferSharedField(
  t: Inference,
  name: ast.Name,
  target: ast.Expr,
  { declaration }: Extract<Type, { kind: "variants" }>,
): Type | undefined {
  const variants = variantsIn(declaration);
  const types = variants.map((variant) => {
    const index = variant.fields.findIndex((field) => field.name.text === name.text);
    return t.variantFields.get(variant)?.[index];
  });
  if (types.every((type) => type === undefined)) return undefined;
  const without = variants.filter((_, index) => types[index] === undefined).map((variant) => variant.name.text);
  if (without.length > 0) {
    t.report(fieldNotShared(name, target, without));
    return ERROR_TYPE;
  }
  const joined = types.reduce((left, right) => left && right && t.types.join(left, right));
  if (joined === undefined) t.report(fieldOfSeveralTypes(name, declaration.name.text));
  return joined ?? ERROR_TYPE;
}
