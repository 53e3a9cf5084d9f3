import type { Definition, Expr, ExprNode, Name } from "../../../../tla/core.js";
import { reachedFrom } from "../../../../tla/evaluate/index.js";
import { arithmetic, intervalOf } from "./arithmetic.js";
import { fixed, isAtMost } from "./bounds.js";
import { and, TRUE } from "./code.js";
import { translateValue } from "./expressions.js";
import { apply, asSequence } from "./functions.js";
import { foldInOrder, foldSet, length, type Operator, slice } from "./library.js";
import { elementTypeOf, writeSet } from "./relations.js";
import { attempt, bind, nameOf, open, type Scope, type Term } from "./scope.js";
import { listed, range, setOf } from "./sets.js";
import { inclusion, membership } from "./strict.js";
import { refuse, Untranslatable } from "./translation.js";
import { soleOf } from "./types.js";
import type { Value } from "./value.js";
import { choice, failure, numeral, truthOf, tuple } from "./values.js";

/*
 * Turns `F(p) == IF p = least THEN base ELSE step` into a fold, if each call of F in the step takes one from p and
 * changes nothing else. That is `p - 1`, `Tail(p)`, or `p \ {CHOOSE x \in p : TRUE}`.
 */

interface Recursion {
  readonly subject: Value;
  /** That of a recursive function. */
  readonly domain: Value | undefined;
  base(least: Value): Value;
  /** `rest` stands for the calls, whose argument has to pass the test. */
  step(current: Value, rest: Value, isSmaller: (argument: Term) => boolean): Value;
}

const MAX_UNFOLDED = 6;

const recursive = new WeakMap<Definition, boolean>();
const refuseShape = (): never => refuse("this recursion");
const is = (value: Value | undefined, expr: Expr | undefined, scope: Scope): boolean =>
  expr !== undefined && translateValue(expr, scope) === value;

export function isRecursive(definition: Definition): boolean {
  const isCall = (expr: Expr) => expr.kind === "call" && expr.target === definition;
  return recursive.getOrInsertComputed(definition, () => [...reachedFrom([definition.body])].some(isCall));
}

/**
 * Returns undefined for any other form, and for a literal, on which a recursion is unfolded.
 *
 * @param parameters those of the operator, or the bound name of the function. `scope` binds them.
 */
export function asFold(definition: Definition, parameters: readonly Name[], { expr, scope }: Term, domain?: Value) {
  if (expr.kind !== "if" || expr.condition.kind !== "binary" || expr.condition.operator !== "equal") return undefined;
  const { left, right } = expr.condition;
  const opened = left.kind === "call" && left.args.length === 1 ? open(left, scope) : undefined;
  const isLength = opened?.scope === scope && opened.expr.kind === "native" && opened.expr.name === "Len";
  const tested = isLength ? (left as ExprNode<"call">).args[0] : left;
  const name = nameOf(tested);
  const fold = isLength ? right.kind === "integer" && right.value === 0 && overSequence : foldDownTo(right);
  if (!fold || !tested || !name || !parameters.includes(name)) return undefined;

  const isSameState = ({ now, next }: Scope): boolean => now === scope.now && next === scope.next;
  // An argument is passed by name, so it can have another value under a prime.
  const standIn = (value: Value): Value => ({
    ...failure(),
    recur: (_, inner) => (isSameState(inner) ? value : refuseShape()),
  });
  const step: Recursion["step"] = (current, rest, isSmaller) => {
    const recur = (args: readonly Expr[], inner: Scope): Value => {
      const isSameScope =
        isSameState(inner) &&
        inner.instances === home.instances &&
        [...home.names].every(([each, meaning]) => inner.names.get(each) === meaning);
      const fits = (arg: Expr, i: number) =>
        parameters[i] === name ? isSmaller(open(arg, inner)) : nameOf(arg) === parameters[i];
      return isSameScope && args.length === parameters.length && args.every(fits) ? rest : refuseShape();
    };
    const home = bind(scope, [name, definition], [standIn(current), { ...failure(), recur }]);
    return translateValue(expr.else, home);
  };
  const base = (least: Value): Value => translateValue(expr.then, bind(scope, [name], [standIn(least)]));
  const value = attempt(() => {
    const subject = translateValue(tested, scope);
    return subject.literal || subject.members?.length === 0 ? undefined : fold({ subject, domain, base, step });
  });
  return value instanceof Untranslatable ? undefined : value;
}

/** Like `asFold`, for `f[key]`. Up to a small number, unfolding takes more forms. */
export function applyAsFold(f: Definition, scope: Scope, key: Value, domain: Value): Value | undefined {
  const { body, parameters } = f;
  if (body.kind !== "function" || parameters.length > 0 || !isRecursive(f)) return undefined;
  const [binder, second] = body.binders;
  if (!binder || binder.isTuple || second || isAtMost(intervalOf(key).hi, fixed(MAX_UNFOLDED))) return undefined;
  return asFold(f, binder.names, { expr: body.body, scope: bind(scope, binder.names, [key]) }, domain);
}

function foldDownTo(least: Expr): ((recursion: Recursion) => Value) | undefined {
  if (least.kind === "integer") return (recursion) => overNumbers(recursion, numeral(least.value));
  if (least.kind === "set" && least.items.length === 0) return overSet;
  return least.kind === "tuple" && least.items.length === 0 ? overSequence : undefined;
}

/** The step sees one element of the set, and cannot write the set itself. */
function overSet({ subject, domain, base, step }: Recursion): Value {
  if (domain && !domain.base) refuseShape();
  const add = (chosen: Value, rest: Value): Value => {
    const current = setOf(elementTypeOf(subject), refuseShape, { chosen });
    return step(current, rest, ({ expr, scope }) => {
      if (expr.kind !== "binary" || expr.operator !== "difference" || !is(current, expr.left, scope)) return false;
      return expr.right.kind === "set" && expr.right.items.length === 1 && is(chosen, expr.right.items[0], scope);
    });
  };
  return choice(
    domain ? truthOf(membership(subject, domain)) : TRUE,
    () => foldSet(add, base(listed([])), subject),
    failure,
  );
}

function overSequence({ subject, domain, base, step }: Recursion): Value {
  if (domain) refuseShape();
  const size = length(subject);
  const add = (first: Value, rest: Value): Value => {
    const current = { ...slice(subject, first, size), head: apply(asSequence(subject), first) };
    return step(
      current,
      rest,
      ({ expr, scope }) => expr.kind === "native" && expr.name === "Tail" && is(current, expr.args[0], scope),
    );
  };
  const fromEnd = (count: Value): Value => arithmetic["-"](arithmetic["+"](size, numeral(1)), count);
  return overRange(add, base(tuple([])), range(numeral(1), size), fromEnd);
}

function overNumbers({ subject, domain, base, step }: Recursion, least: Value): Value {
  if (soleOf(subject.type)?.kind !== "integer") refuseShape();
  const add = (current: Value, rest: Value): Value =>
    step(current, rest, ({ expr, scope }) => {
      const [from, taken] = expr.kind === "native" && expr.name === "-" ? expr.args : [];
      return taken?.kind === "integer" && taken.value === 1 && is(current, from, scope);
    });
  const fold = () => overRange(add, base(least), range(arithmetic["+"](least, numeral(1)), subject));
  const isInDomain = domain ? truthOf(inclusion(range(least, subject), domain)) : TRUE;
  return choice(and([truthOf(arithmetic["<="](least, subject)), isInDomain]), fold, failure);
}

/** A sum or a union needs no order, so the prover takes it over a range of any size. */
function overRange(add: Operator, base: Value, indices: Value, nth = (count: Value) => count): Value {
  const unordered = attempt(() => foldSet(add, base, indices));
  if (!(unordered instanceof Untranslatable)) return unordered;
  return foldInOrder((rest, count) => add(nth(count), rest), base, writeSet(indices), elementTypeOf(indices));
}
