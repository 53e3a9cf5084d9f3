import { present } from "../../core/base/present.js";
import { bitBounds, isBitOperator } from "../../core/model/bits.js";
import {
  type Binder,
  componentsOf,
  type Expr,
  type ExprNode,
  type Model,
  type Pattern,
  type Statement,
  type Type,
} from "../../core/model/ir.js";
import { eachSearchedPart, type Program } from "../../core/model/program/program.js";
import { memberBinders } from "../../core/model/steps.js";
import { itemTypes, type Value } from "../../core/model/values/value.js";
import { subpatternsOf } from "../../core/model/visit.js";

/*
 * Decides which values an expression can have, as far as the text shows. Values are checked when they are stored in
 * variables, messages, fields and keys, so they are within the declared type there. Arguments and results of
 * definitions are not checked, and may be outside their declared type.
 */

/** Where a name gets its values. */
interface Source {
  /** The set that the name ranges over, or the value that a pattern destructures. Undefined for a message. */
  readonly expr: Expr | undefined;
  /** The type of the name's part of it, which may differ from the type of the name. */
  readonly type: Type;
}

interface Sources {
  /** A name has several if a definition is replaced by its body (core/language/lower/primed-parameters.ts). */
  readonly bound: ReadonlyMap<number, readonly Source[]>;
  /** The arguments for a parameter in all calls of its definition. */
  readonly passed: ReadonlyMap<number, readonly Expr[]>;
}

const sources = new WeakMap<Model, Sources>();

/** True if every value of the expression is within its type. May be false for others that always are. */
export function isWithinType(expr: Expr, program: Program): boolean {
  if (!hasBounds(expr.type)) return true;
  const { bound } = sources.getOrInsertComputed(program.model, sourcesIn);
  const isWithin = (part: Expr, type = part.type): boolean => {
    if (!hasBounds(part.type) || !hasBoundsWithin(part.type, type)) return false;
    switch (part.kind) {
      case "constant":
      case "variable":
      case "check":
      case "domain":
        return true;
      case "binding": {
        const isGood = (source: Source): boolean =>
          hasBoundsWithin(source.type, type) && (source.expr === undefined || isWithin(source.expr));
        return bound.get(part.binding.number)?.every(isGood) === true;
      }
      case "apply":
      case "element":
      case "field":
        return hasBoundsWithin(partTypeOf(part), type) && isWithin(part.target);
      case "filter":
        return isWithin(part.binder.set, type);
      case "difference":
        return isWithin(part.left, type);
      case "union":
      case "intersect":
        return isWithin(part.left, type) && isWithin(part.right, type);
      case "tuple": {
        const items = part.items.map((item) => item.type);
        return (
          hasBoundsWithin({ kind: "tuple", items }, type) && part.items.every((item) => isWithinType(item, program))
        );
      }
      default:
        return false;
    }
  };
  return isWithin(expr);
}

type PartAccess = ExprNode<"apply" | "element" | "field">;

function isAccess(expr: Expr): expr is PartAccess {
  return expr.kind === "apply" || expr.kind === "element" || expr.kind === "field";
}

/** Returns the type that the target gives its part. It differs from the node's if an argument is passed by name. */
function partTypeOf(access: PartAccess): Type {
  const { target } = access;
  const whole = isAccess(target) ? partTypeOf(target) : target.type;
  const parts = componentsOf(whole.kind === "option" ? whole.of : whole);
  return present(parts.at(access.kind === "field" ? access.field : -1));
}

/** True if the type says more than the type checker enforces: a range, a maximum length, or the keys of a function. */
function hasBounds(type: Type): boolean {
  if (type.kind === "range" || (type.kind === "seq" && type.max !== undefined) || hasInexactKeys(type)) return true;
  // A value in a variant's field was checked when it was stored there.
  return type.kind !== "variants" && componentsOf(type).some(hasBounds);
}

/** True if the type checker accepts a function with other keys for one of this type. */
export function hasInexactKeys(type: Type): boolean {
  return type.kind === "function" && (hasBounds(type.key) || hasOption(type.key));
}

/** True if `none` may occur in a value of the type, outside the fields of variants. */
export function hasOption(type: Type): boolean {
  return type.kind === "option" || (type.kind !== "variants" && componentsOf(type).some(hasOption));
}

/** True if the values of `inner` keep the bounds of `outer`. */
function hasBoundsWithin(inner: Type, outer: Type): boolean {
  if (inner === outer || !hasBounds(outer)) return true;
  if (inner.kind === "range" && outer.kind === "range") return outer.low <= inner.low && inner.high <= outer.high;
  return JSON.stringify(inner) === JSON.stringify(outer);
}

function sourcesIn(model: Model): Sources {
  const bound = new Map<number, Source[]>();
  const passed = new Map<number, Expr[]>();
  const bind = (pattern: Pattern, expr: Expr | undefined, type: Type): void => {
    if (pattern.kind === "binding") bound.getOrInsert(pattern.binding.number, []).push({ expr, type });
    for (const [at, inner] of subpatternsOf(pattern)) {
      const items = itemTypes(type.kind === "option" ? type.of : type, "variant" in pattern ? pattern.variant : 0);
      const item = items[at];
      if (item !== undefined) bind(inner, expr, item);
    }
  };
  const bindAll = (binders: readonly Binder[]): void => {
    for (const { patterns, set } of binders) {
      if (set.type.kind === "set") for (const pattern of patterns) bind(pattern, set, set.type.of);
    }
  };
  const visit = (node: Expr | Statement): void => {
    if ("binders" in node) bindAll(node.binders);
    if ("binder" in node) bindAll([node.binder]);
    if (node.kind === "receive") bind(node.pattern, undefined, present(model.channels[node.channel]).message);
    if (node.kind === "let") bind(node.pattern, node.value, node.value.type);
    if (node.kind === "match") for (const { pattern } of node.arms) bind(pattern, node.subject, node.subject.type);
    if (node.kind !== "call" && node.kind !== "recursiveCall") return;
    for (const [at, { number }] of present(model.definitions[node.definition]).parameters.entries()) {
      passed.getOrInsert(number, []).push(present(node.arguments[at]));
    }
  };
  for (const { parameters } of model.actions) bindAll(parameters);
  bindAll(model.processes.flatMap(memberBinders));
  eachSearchedPart(model, { statement: visit, expr: visit });
  return { bound, passed };
}

/*
 * Bounds of ints. A name is bounded by the set that it ranges over, or by the arguments in the calls of a definition.
 * Arithmetic within ±2^53 has no error.
 */

const boundsOfNames = new WeakMap<Program, Map<number, number | undefined>>();

/** Returns the greatest absolute value of an int; undefined if it may be out of range, or if evaluation may fail. */
export function absoluteBoundOf(expr: Expr, program: Program): number | undefined {
  switch (expr.kind) {
    case "literal":
      return boundOfValue(expr.value);
    case "constant":
      return boundOfValue(present(program.constants[expr.index]));
    case "negate":
      return absoluteBoundOf(expr.operand, program);
    case "arithmetic":
      return boundOfArithmetic(expr, program);
    case "builtin":
      if (expr.name === "size" || expr.name === "len") return 2 ** 32;
      break;
    case "if":
      return greatest([absoluteBoundOf(expr.then, program), absoluteBoundOf(expr.else, program)]);
    case "binding":
      return boundOfType(expr, program) ?? boundOfName(expr.binding.number, program);
    default:
  }
  return boundOfType(expr, program);
}

/** Like `absoluteBoundOf`, but also bounds stored `int`s and the results of definitions. */
export function boundOfTerm(expr: Expr, program: Program): number | undefined {
  if (expr.kind === "call") return boundOfTerm(present(program.model.definitions[expr.definition]).body, program);
  if (expr.kind === "if") return greatest([boundOfTerm(expr.then, program), boundOfTerm(expr.else, program)]);
  let root: Expr = expr;
  while (isAccess(root)) root = root.target;
  const type = isAccess(expr) ? partTypeOf(expr) : expr.type;
  return root.kind === "variable" && type.kind === "int" ? 2 ** 31 : absoluteBoundOf(expr, program);
}

function boundOfValue(value: Value): number | undefined {
  return typeof value === "number" ? Math.abs(value) : undefined;
}

function boundOfArithmetic(expr: Extract<Expr, { kind: "arithmetic" }>, program: Program): number | undefined {
  const [left, right] = [absoluteBoundOf(expr.left, program), absoluteBoundOf(expr.right, program)];
  if (left === undefined || right === undefined) return undefined;
  if (isBitOperator(expr.operator)) {
    if (!isNatural(expr.left, program) || !isNatural(expr.right, program)) return undefined;
    return ifInRange(bitBounds(expr.operator, { low: 0, high: left }, { low: 0, high: right })[1]);
  }
  switch (expr.operator) {
    case "+":
    case "-":
      return ifInRange(left + right);
    case "*":
      return ifInRange(left * right);
    // The divisor must be positive. Rounding down does not exceed the absolute value of the left side: -1 div 2 is -1.
    case "div":
      return isPositive(expr.right, program) ? left : undefined;
    case "mod":
      return isPositive(expr.right, program) ? right : undefined;
  }
}

function ifInRange(bound: number): number | undefined {
  return bound > Number.MAX_SAFE_INTEGER ? undefined : bound;
}

function isPositive(expr: Expr, program: Program): boolean {
  if (expr.kind === "literal") return Number(expr.value) > 0;
  return expr.kind === "constant" && Number(program.constants[expr.index]) > 0;
}

/** True if the expression has no negative value. */
function isNatural(expr: Expr, program: Program): boolean {
  if (expr.kind === "literal") return Number(expr.value) >= 0;
  if (expr.kind === "constant") return Number(program.constants[expr.index]) >= 0;
  if (expr.kind !== "arithmetic")
    return expr.type.kind === "range" && expr.type.low >= 0 && isWithinType(expr, program);
  if (isBitOperator(expr.operator) || expr.operator === "mod") return true;
  return expr.operator !== "-" && isNatural(expr.left, program) && isNatural(expr.right, program);
}

function boundOfType(expr: Expr, program: Program): number | undefined {
  if (expr.type.kind !== "range" || !isWithinType(expr, program)) return undefined;
  return Math.max(Math.abs(expr.type.low), Math.abs(expr.type.high));
}

function boundOfName(name: number, program: Program): number | undefined {
  const bounds = boundsOfNames.getOrInsertComputed(program, () => new Map<number, number | undefined>());
  if (bounds.has(name)) return bounds.get(name);
  // A parameter that a recursive call computes from itself has no bound, and neither has a name that depends on it.
  bounds.set(name, undefined);
  bounds.set(name, boundOfSources(name, program));
  return bounds.get(name);
}

function boundOfSources(name: number, program: Program): number | undefined {
  const { bound, passed } = sources.getOrInsertComputed(program.model, sourcesIn);
  const boundOf = (expr: Expr | undefined): number | undefined =>
    expr && (expr.type.kind === "set" ? boundOfElements(expr, program) : absoluteBoundOf(expr, program));
  return greatest((bound.get(name)?.map(({ expr }) => expr) ?? passed.get(name) ?? []).map(boundOf));
}

function boundOfElements(set: Expr, program: Program): number | undefined {
  switch (set.kind) {
    case "interval":
      return greatest([absoluteBoundOf(set.low, program), absoluteBoundOf(set.high, program)]);
    case "filter":
      return boundOfElements(set.binder.set, program);
    case "difference":
      return boundOfElements(set.left, program);
    case "union":
      return greatest([boundOfElements(set.left, program), boundOfElements(set.right, program)]);
    default:
  }
  if (set.type.kind !== "set" || set.type.of.kind !== "range" || !isWithinType(set, program)) return undefined;
  return Math.max(Math.abs(set.type.of.low), Math.abs(set.type.of.high));
}

/** Returns undefined if one is undefined, or if there is none. */
function greatest(bounds: readonly (number | undefined)[]): number | undefined {
  const all = bounds.filter((bound) => bound !== undefined);
  return all.length === 0 || all.length < bounds.length ? undefined : Math.max(...all);
}
