import type { Binder, Expr, ExprNode } from "../../../../tla/core.js";
import { isAtMost, shifted } from "./bounds.js";
import { chosenFrom } from "./choose.js";
import { and, ERROR, infix, isFalse, isTrue, not, or, site, TRUE, truth } from "./code.js";
import { negation, translateBoolean, translateCondition } from "./conditions.js";
import { draft } from "./draft.js";
import { functionSet, product } from "./function-sets.js";
import { apply, domainOf, except, functionOf, functionsOn, sequenceOf } from "./functions.js";
import { callNative } from "./library.js";
import type { Code } from "./node.js";
import { evaluationOfPrinted } from "./printed.js";
import { applyAsFold, asFold, isRecursive } from "./recursion.js";
import { crossWays, elementTypeOf, equal, mapWays } from "./relations.js";
import { asserts, at, attempt, bind, flattened, nameOf, open, primed, type Scope, Unassigned } from "./scope.js";
import {
  difference,
  filtered,
  imageOf,
  intersection,
  listed,
  literalsOf,
  numbers,
  strings,
  subsets,
  union,
  unionOfAll,
  wholeSet,
} from "./sets.js";
import { inclusion, membership, relation } from "./strict.js";
import { refuse, Untranslatable } from "./translation.js";
import { clashOf, isWithin, keyOf, soleOf } from "./types.js";
import type { Value, Way } from "./value.js";
import {
  after,
  areSafe,
  boolean,
  choice,
  evaluationOf,
  failure,
  numeral,
  record,
  truthOf,
  tuple,
  valueAfter,
} from "./values.js";
import { isSameCode, nodesOf } from "./walk.js";

export const OVERLAP = "a `CASE` in which several arms apply";

/** The last value of each argument. Without it, nested calls take exponential time. */
const argumentValues = new WeakMap<object, Pick<Scope, "now" | "next"> & { readonly value: Value }>();

/** @param isBranching as in `Position` */
export function translateValue(expr: Expr, scope: Scope, isBranching = false): Value {
  const value = isBranching ? translateAnew(expr, scope, true) : translateOnce(expr, scope);
  return draft.recording.addValue({ expr, scope }, value);
}

function translateOnce(expr: Expr, scope: Scope): Value {
  const { names, now, next } = scope;
  const argument = expr.kind === "call" && expr.args.length === 0 ? names.get(expr.target) : undefined;
  if (argument === undefined || now.size === 0) return translateAnew(expr, scope);
  const known = argumentValues.get(argument);
  const value = known?.now === now && known.next === next ? known.value : translateAnew(expr, scope);
  argumentValues.set(argument, { now, next, value });
  return value;
}

function translateAnew(given: Expr, outer: Scope, isBranching = false): Value {
  return at(given.span, outer, () => {
    const { expr, scope, definition } = open(given, outer);
    if (expr.kind === "choose" && !expr.binder.set && definition?.parameters.length === 0 && !definition.isInLet) {
      const { name } = definition;
      const help = `make it a model value: \`--const ${name}=${name}\`, or \`CONSTANT ${name} = ${name}\` in the .cfg`;
      refuse("a `CHOOSE` without a set", expr.span, help);
    }
    if (definition?.body === expr && isRecursive(definition)) {
      const fold = asFold(definition, definition.parameters, { expr, scope });
      if (fold !== undefined) return scope.globals.folded({ expr: given, scope: outer }) ?? fold;
    }
    const value = attempt(() => at(expr.span, scope, () => valueOfNode(expr, scope, isBranching)));
    if (value instanceof Untranslatable) {
      const folded = value instanceof Unassigned ? undefined : scope.globals.folded({ expr: given, scope: outer });
      if (folded === undefined) throw value;
      return folded;
    }
    if (expr.kind === "filter" && value.isUnbuilt && !value.isSafe) draft.recording.unbuiltFilters.add(expr);
    if (value.isExact && given.kind === "call" && given.args.length + outer.instances.length === 0) {
      const { name } = given.target;
      if (scope.globals.spec.names.get(name) === given.target) draft.setNames.set(keyOf(elementTypeOf(value)), name);
    }
    return value;
  });
}

function setIn({ set }: Binder, scope: Scope): Value {
  if (set !== undefined) return translateValue(set, scope);
  return refuse(
    "a quantifier or `CHOOSE` without a set",
    undefined,
    "add `\\in S`, or replace the definition by a model value",
  );
}

export const setsOf = (binders: readonly Binder[], scope: Scope) => binders.map((each) => setIn(each, scope));

function bindAll(binders: readonly Binder[], values: readonly Value[], scope: Scope): Scope {
  return binders.reduce((inner, { names, isTuple }, i) => {
    const value = values[i] as Value;
    if (!isTuple) return bind(inner, names, [value]);
    if (!value.type.every((part) => part.kind === "tuple" && part.items.length === names.length))
      refuse("a tuple of names for values that may have another form");
    return bind(
      inner,
      names,
      names.map((_, j) => apply(value, numeral(j + 1))),
    );
  }, scope);
}

/** Returns the ways to bind the names. */
export function bindings(binders: readonly Binder[], scope: Scope, sets: readonly Value[]): readonly Way<Scope>[] {
  const rows = crossWays(
    sets,
    binders.map(({ names }) => names[0]?.name ?? "x"),
  );
  const ways = rows.map(({ guard, value, ...way }) => {
    // An undefined value need not be a tuple.
    const tuples = value.filter((_, i) => binders[i]?.isTuple);
    return { ...way, guard: and([guard, after(tuples, TRUE)]), value: bindAll(binders, value, scope) };
  });
  draft.recording.entries.push({ kind: "bindings", binders, scope, sets, ways });
  return ways;
}

function valueOfNode(expr: Expr, scope: Scope, isBranching: boolean): Value {
  const { globals } = scope;
  const value = (inner: Expr): Value => translateValue(inner, scope);
  switch (expr.kind) {
    case "boolean":
      return boolean(truth(expr.value));
    case "integer":
      return numeral(expr.value);
    case "string":
      return globals.atom(`"${expr.value}`);
    case "modelValue":
      return globals.atom(expr.name);
    case "builtinSet":
      return expr.of === "boolean" ? wholeSet([{ kind: "boolean" }]) : strings();
    case "call":
      return valueOfName(expr, scope);
    case "native":
      return valueOfNative(expr, scope);
    case "and":
    case "or":
    case "forall":
    case "exists":
      return translateBoolean(expr, scope, { isBranching });
    case "unary":
      return valueOfUnary(expr, scope);
    case "binary":
      return valueOfBinary(expr, scope, isBranching);
    case "if":
      return valueOfIf(expr, scope, isBranching);
    case "case":
      return valueOfCase(expr, scope, isBranching);
    case "choose":
    case "filter": {
      const set = setIn(expr.binder, scope);
      const test = (each: Value): Value => translateBoolean(expr.body, bindAll([expr.binder], [each], scope));
      return expr.kind === "filter" ? filtered(set, test) : chosenFrom(set, test, expr, scope);
    }
    case "image": {
      const selected = rangeSubjectOf(expr, scope)?.selection;
      if (selected) return selected.items();
      const sets = setsOf(expr.binders, scope);
      const ways = () => mapWays(bindings(expr.binders, scope, sets), (inner) => translateValue(expr.body, inner));
      return imageOf(sets, ways, { isLazy: sets.some(({ isLazy }) => isLazy) });
    }
    case "set":
      return listed(expr.items.map(value));
    case "tuple":
      return tuple(expr.items.map(value));
    case "product":
      return product(expr.items.map(value));
    case "record":
    case "recordSet":
      // A field is a string, so it must not name an element of a set that varies.
      for (const { name } of expr.fields) globals.atom(`"${name}`);
      if (expr.kind === "record") return record(expr.fields.map((field) => [field.name, value(field.value)]));
      return product(
        expr.fields.map((field) => value(field.value)),
        expr.fields.map(({ name }) => name),
      );
    case "function":
      return valueOfFunction(expr, scope);
    case "apply":
      return valueOfApplication(expr, scope, isBranching);
    case "except":
      return expr.updates.reduce(
        (f, update) =>
          except(f, update.path.map(value), (old) => translateValue(update.value, bind(scope, [update.old], [old]))),
        value(expr.function),
      );
    case "box": {
      const action = translateBoolean(expr.action, scope, { isBranching });
      const code = or([unchanged(expr.subscript, scope), truthOf(action)]);
      return boolean(and([evaluationOf(isBranching ? [action] : []), code]));
    }
    case "angle": {
      const action = translateCondition(expr.action, scope, { isBranching });
      return boolean(and([action, not(unchanged(expr.subscript, scope))]));
    }
    default:
      return refuse(expr.kind === "unsupported" ? expr.what : "a temporal formula at this place");
  }
}

function valueOfIf(expr: ExprNode<"if">, scope: Scope, isBranching: boolean): Value {
  const condition = translateBoolean(expr.condition, scope);
  const code = truthOf(condition);
  const arm = (inner: Expr): Value => translateValue(inner, scope, isBranching);
  if (code.kind === "boolean") return arm(isTrue(code) ? expr.then : expr.else);
  const [ifTrue, ifFalse] = [arm(expr.then), arm(expr.else)];
  const value = choice(
    code,
    () => ifTrue,
    () => ifFalse,
  );
  return { ...value, isSafe: areSafe([condition, ifTrue, ifFalse]) };
}

/** Returns f of `{f[k] : k \in DOMAIN f}`. */
function rangeSubjectOf({ binders: [binder, second], body }: ExprNode<"image">, scope: Scope): Value | undefined {
  if (second || binder?.isTuple || binder?.set?.kind !== "unary" || binder.set.operator !== "domain") return undefined;
  const f = nameOf(binder.set.operand);
  const isEntry = body.kind === "apply" && f && nameOf(body.function) === f && nameOf(body.key) === binder.names[0];
  return isEntry ? translateValue(binder.set.operand, scope) : undefined;
}

function valueOfName({ target, args, span }: ExprNode<"call">, scope: Scope): Value {
  if (target.kind === "constant") return scope.globals.constant(target);
  const value = target.kind === "variable" ? scope.now.get(target) : (scope.names.get(target) as Value | undefined);
  if (value === undefined) throw new Unassigned(`a use of \`${target.name}\` before it has a value`, span);
  return value.recur?.(args, scope) ?? value;
}

function valueOfNative({ name, args }: ExprNode<"native">, scope: Scope): Value {
  if (name === "Nat" || name === "Int") return numbers(scope.globals.cut, name === "Int");
  if (/^PrintT?$/.test(name) && asserts({ expr: args[0] as Expr, scope })) refuse("an `Assert` in a printed value");
  return callNative(name, args.length, {
    value: (i) => translateValue(args[i] as Expr, scope),
    printed: (i) => boolean(evaluationOfPrinted(args[i] as Expr, scope)),
    operator(i) {
      const { parameters, body } = args[i] as ExprNode<"lambda">;
      return (...values) => translateValue(body, bind(scope, parameters, values));
    },
  });
}

function unchanged(given: Expr, outer: Scope): Code {
  const same = flattened("tuple", given, outer).map(({ expr, scope }) =>
    equal(translateValue(expr, primed(scope)), translateValue(expr, scope)),
  );
  return and(same);
}

/** Lists `{[1..n -> S] : n \in 0..3}`, so that each domain is a constant. */
function unrolled(given: Expr, outer: Scope): Value | undefined {
  const { expr, scope } = open(given, outer);
  if (expr.kind !== "image" || expr.binders.length > 1) return undefined;
  const body = open(expr.body, scope).expr;
  if (body.kind !== "binary" || body.operator !== "functionSet") return undefined;
  const literals = literalsOf(setIn(expr.binders[0] as Binder, scope));
  return literals && listed(literals.map((each) => translateValue(expr.body, bindAll(expr.binders, [each], scope))));
}

function valueOfUnary(expr: ExprNode<"unary">, scope: Scope): Value {
  const { operator, operand } = expr;
  switch (operator) {
    case "not":
      return translateBoolean(expr, scope);
    case "prime":
      return translateValue(operand, primed(scope));
    case "unchanged":
      return boolean(unchanged(operand, scope));
    case "subsets":
      return subsets(translateValue(operand, scope));
    case "unionAll":
      return unionOfAll(unrolled(operand, scope) ?? translateValue(operand, scope));
    case "domain":
      return domainOf(translateValue(operand, scope));
    case "enabled":
      return boolean(scope.globals.enabled({ expr: operand, scope }));
    default:
      return refuse("a temporal formula at this place");
  }
}

const BINARY = {
  equivalent: (a, b) => relation([a, b], infix("<=>", truthOf(a), truthOf(b))),
  equal: (a, b) => relation([a, b], equal(a, b)),
  unequal: (a, b) => relation([a, b], not(equal(a, b))),
  in: membership,
  notIn: (a, b) => negation(membership(a, b)),
  subsetEq: inclusion,
  union,
  intersection,
  difference,
  functionSet,
} satisfies Record<string, (a: Value, b: Value) => Value>;

function valueOfBinary(expr: ExprNode<"binary">, scope: Scope, isBranching: boolean): Value {
  const { operator, left, right } = expr;
  if (operator === "implies") return translateBoolean(expr, scope, { isBranching });
  if (operator === "compose" || operator === "leadsTo") return refuse(operator === "compose" ? "`\\cdot`" : "`~>`");
  return BINARY[operator](translateValue(left, scope), translateValue(right, scope));
}

const PATH: readonly Code["kind"][] = ["name", "field", "index", "natural", "atom", "boolean", "none"];

/** Returns the sides of `path == literal`. */
function testOfPath(code: Code) {
  const [path, literal] = code.kind === "infix" && code.operator === "==" ? code.parts : [];
  if (path === undefined || (literal?.kind !== "natural" && literal?.kind !== "atom")) return undefined;
  return { path, literal };
}

/** True if two conditions compare one name, or one part of it, with different literals. */
export function exclude(a: Code, b: Code): boolean {
  const [first, second] = [testOfPath(a), testOfPath(b)];
  if (!first || !second || !isSameCode(first.path, second.path) || isSameCode(first.literal, second.literal))
    return false;
  return [...nodesOf(first.path)].every(({ kind }) => PATH.includes(kind));
}

/** TLA+ does not say which arm is taken, so all that apply must agree. */
function valueOfCase(expr: ExprNode<"case">, scope: Scope, isBranching: boolean): Value {
  const arms = expr.arms.flatMap((arm) => {
    const guard = translateCondition(arm.guard, scope);
    return isFalse(guard) ? [] : [{ guard, value: translateValue(arm.value, scope, isBranching) }];
  });
  const from = ([arm, ...later]: typeof arms): Value => {
    if (arm === undefined) return expr.other ? translateValue(expr.other, scope, isBranching) : failure();
    const differs = (value: Value) => (clashOf(value.type, arm.value.type) ? TRUE : not(equal(value, arm.value)));
    const isOpen = or(
      later.filter(({ guard }) => !exclude(guard, arm.guard)).map(({ guard, value }) => and([guard, differs(value)])),
    );
    const own = () =>
      choice(
        isOpen,
        () => failure(site(ERROR, expr.span, OVERLAP)),
        () => arm.value,
      );
    return choice(arm.guard, own, () => from(later));
  };
  return from(arms);
}

function partsOfFunction({ binders, body }: ExprNode<"function">, scope: Scope, isBranching = false) {
  const sets = setsOf(binders, scope);
  const valueAt = (key: Value): Value => {
    const keys = sets.length > 1 ? sets.map((_, i) => apply(key, numeral(i + 1))) : [key];
    return translateValue(body, bindAll(binders, keys, scope), isBranching);
  };
  return { domain: sets.length > 1 ? product(sets) : (sets[0] as Value), valueAt };
}

function valueOfFunction(expr: ExprNode<"function">, scope: Scope): Value {
  const { domain, valueAt } = partsOfFunction(expr, scope);
  if (domain.isFromOne && !functionsOn(domain, []).isTotal) return sequenceOf(domain, valueAt);
  return functionOf(domain, valueAt, expr.binders[0]?.names[0]?.name);
}

/** A function that is written out is not built, so it may be recursive, or have an infinite domain. */
function valueOfApplication(expr: ExprNode<"apply">, scope: Scope, isBranching: boolean): Value {
  const f = open(expr.function, scope);
  const known =
    f.expr.kind === "call" && f.expr.args.length === 0 && f.expr.target.kind === "definition"
      ? f.scope.names.get(f.expr.target)
      : undefined;
  if (known && "recur" in known && known.recur) return known.recur([expr.key], scope);
  const key = translateValue(expr.key, scope);
  if (f.expr.kind !== "function") return apply(translateValue(expr.function, scope), key);
  if (key.type.length === 0) return key;
  const { domain, valueAt } = partsOfFunction(f.expr, f.scope, isBranching);
  const fold = f.definition?.body === f.expr && applyAsFold(f.definition, f.scope, key, domain);
  if (fold) return fold;
  // This ends a recursion on a number with constant bounds.
  const [index, indices] = [soleOf(key.type), soleOf(elementTypeOf(domain))];
  if (index?.kind === "integer" && indices?.kind === "integer" && isAtMost(shifted(index.hi, 1), indices.lo))
    return failure();
  if (domain.isExact && isWithin(key.type, elementTypeOf(domain))) return valueAfter([key], valueAt(key));
  return choice(truthOf(membership(key, domain)), () => valueAt(key), failure);
}
