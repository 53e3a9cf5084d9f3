import type { Expr, Spec } from "../../core.js";
import { armsOf, bindersOf, bodyOf, childrenOf, setsOf } from "../../expressions.js";
import { meaningsIn } from "../choices.js";
import { expressionsOf } from "../data.js";

/*
 * TLC keeps a set such as `SUBSET S` unlisted in a bound name, in an argument, and inside another value. The evaluator
 * builds it there, so only the text shows where it came from.
 */

const UNLISTED: ReadonlySet<string> = new Set(
  "subsets functionSet product recordSet Nat Int Seq SeqOf kSubset".split(" "),
);

/** A value comes from the value of this expression, or from a part that is `depth` sets or functions inside it. */
type Origin = readonly [expr: Expr, depth: number];

/** Ends the search in a recursion that takes a value apart. */
const MAX_DEPTH = 8;

const originsBySpec = new WeakMap<Spec, ReadonlyMap<unknown, readonly Origin[]>>();

/** Returns the operator of an expression, or else its kind. */
export const operatorOf = (expr: Expr): string =>
  expr.kind === "native" ? expr.name : "operator" in expr ? expr.operator : expr.kind;

const at = (depth: number, exprs: readonly Expr[]): Origin[] => exprs.map((expr) => [expr, depth]);

function originsOfNames(spec: Spec): ReadonlyMap<unknown, readonly Origin[]> {
  const reached = expressionsOf(spec);
  const origins = new Map([...meaningsIn(reached)].map(([name, meanings]) => [name, at(0, meanings)]));
  for (const binder of reached.flatMap(bindersOf))
    for (const name of binder.names) origins.set(name, at(binder.isTuple ? 2 : 1, setsOf([binder])));
  for (const expr of reached) {
    if (expr.kind !== "binary" || expr.operator !== "equal") continue;
    const [left] = operatorOf(expr.left) === "prime" ? childrenOf(expr.left) : [expr.left];
    if (left?.kind === "call" && left.target.kind === "variable")
      origins.getOrInsert(left.target, []).push([expr.right, 0]);
  }
  return origins;
}

function originsOf([expr, depth]: Origin, spec: Spec): readonly Origin[] {
  const children = childrenOf(expr);
  if (expr.kind === "call") {
    const body = bodyOf(expr);
    if (body) return at(depth, [body.kind === "native" ? { ...body, args: expr.args } : body]);
    const origins = originsBySpec.getOrInsertComputed(spec, originsOfNames).get(expr.target) ?? [];
    return origins.map(([origin, more]) => [origin, depth + more]);
  }
  switch (operatorOf(expr)) {
    case "if":
    case "case":
      return at(depth, armsOf(expr));
    case "union":
      return at(depth, children);
    case "prime":
    case "let":
    case "lambda":
    case "instance":
      return at(depth, children.slice(-1));
    case "filter":
    case "difference":
      return at(depth, children.slice(0, 1));
    case "apply":
    case "choose":
    case "unionAll":
    case "Head":
      return at(depth + 1, children.slice(0, 1));
    case "image":
    case "function":
    case ":>":
      return at(depth - 1, children.slice(-1));
    case "set":
    case "tuple":
    case "record":
      return at(depth - 1, children);
    case "except":
    case "Append":
      return [...at(depth, children.slice(0, 1)), ...at(depth - 1, children.slice(1))];
    default:
      if (UNLISTED.has(operatorOf(expr))) return depth > 1 ? at(depth - 1, children) : [];
      return depth > 0 ? at(depth, children) : [];
  }
}

/** True if a set can come from an operator whose result TLC does not list. */
export function mayBeUnlisted(set: Expr, spec: Spec): boolean {
  const seen = new Map<Expr, Set<number>>();
  const pending = at(0, [set]);
  for (const [expr, depth] of pending) {
    const depths = seen.getOrInsertComputed(expr, () => new Set<number>());
    if (depth < 0 || depth > MAX_DEPTH || depths.has(depth)) continue;
    if (depth === 0 && UNLISTED.has(operatorOf(expr))) return true;
    depths.add(depth);
    for (const origin of originsOf([expr, depth], spec)) pending.push(origin);
  }
  return false;
}
