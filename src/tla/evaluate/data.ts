import { closureOf } from "../../core/base/closure.js";
import type { DataHost, Expr, ExprNode, Named, Spec } from "../core.js";
import { bodyOf, reachedBy } from "../expressions.js";
import { DataStore, type Native, nativeOf } from "../library/index.js";

/* Finds what a spec does with files and the environment. */

/** Returns what a search evaluates. */
export function searchedIn(spec: Spec): readonly Named[] {
  const { specification, init, next, view, invariants, properties, constraints, actionConstraints } = spec;
  const named = [specification, init, next, view, ...invariants, ...properties, ...constraints, ...actionConstraints];
  return named.filter((each) => each !== undefined);
}

/** Returns what is evaluated before and after a search. */
export function aroundSearch({ assumptions, postconditions, possible, alias }: Spec): readonly Named[] {
  return [...assumptions, ...postconditions, ...possible, ...(alias ? [alias] : [])];
}

/** Returns how a native operator, or a call of one, reaches outside the spec. */
export function accessOf(expr: Expr): Native["access"] {
  const body = bodyOf(expr) ?? expr;
  return body.kind === "native" ? nativeOf(body.module, body.name)?.access : undefined;
}

const reached = new WeakMap<Spec, readonly Expr[]>();

/** Returns all expressions that a check can evaluate. */
export function expressionsOf(spec: Spec): readonly Expr[] {
  return reached.getOrInsertComputed(spec, () =>
    reachedBy([...aroundSearch(spec), ...searchedIn(spec), spec.symmetry]),
  );
}

export function isWriting(spec: Spec): boolean {
  return expressionsOf(spec).some((expr) => expr.kind === "native" && accessOf(expr) === "write");
}

/** True for `IOEnv`, also under another name. */
export function isEnvironment(expr: Expr): boolean {
  const seen = closureOf([expr], (each) => [each.kind === "instance" ? each.body : (bodyOf(each) ?? each)]);
  return [...seen].some((each) => accessOf(each) === "environment");
}

/** Returns the key of `IOEnv[key]` or of `key \in DOMAIN IOEnv`. */
function environmentKeyOf(expr: Expr): Expr | undefined {
  if (expr.kind === "apply") return accessOf(expr.function) === "environment" ? expr.key : undefined;
  if (expr.kind !== "binary" || expr.right.kind !== "unary") return undefined;
  return accessOf(expr.right.operand) === "environment" ? expr.left : undefined;
}

/** If not every use of `IOEnv` names its variable, any string of the spec may be such a name. */
function wantedVariables(all: readonly Expr[]): { readonly names: readonly string[]; readonly isExact: boolean } {
  const isString = (expr: Expr | undefined): expr is ExprNode<"string"> => expr?.kind === "string";
  const uses = all.filter((expr) => expr.kind === "call" && accessOf(expr) === "environment");
  const keys = all.map(environmentKeyOf).filter(isString);
  const isExact = keys.length === uses.length;
  return { names: [...new Set((isExact ? keys : all.filter(isString)).map(({ value }) => value))], isExact };
}

/** Returns the names that follow `IOEnv`, and all strings if some name is computed. */
export function listVariableNames(spec: Spec): readonly string[] {
  return wantedVariables(expressionsOf(spec)).names;
}

/** True if the spec has the name of a variable, may join it from strings and numbers, or goes through all names. */
export function namesVariable(spec: Spec, name: string): boolean {
  const all = expressionsOf(spec);
  const { names, isExact } = wantedVariables(all);
  if (isExact) return names.includes(name);
  const isDomain = (expr: Expr | undefined) => expr?.kind === "unary" && isEnvironment(expr.operand);
  if (all.some((expr) => "binders" in expr && expr.binders.some(({ set }) => isDomain(set)))) return true;
  const ends = new Set([0]);
  for (const end of ends)
    for (const part of [...names, ..."0123456789"]) if (name.startsWith(part, end)) ends.add(end + part.length);
  return ends.has(name.length);
}

/** By `Spec.names`, which `withData` keeps. */
const stores = new WeakMap<Spec["names"], DataStore>();

/** Returns the store that all evaluators of a spec share. The first call gives it its host. */
export function storeOf(spec: Spec, host?: DataHost): DataStore {
  return stores.getOrInsertComputed(spec.names, () => {
    const { data } = spec.input;
    if (data !== undefined) return new DataStore(data, "recorded");
    const record = { files: [], strings: [], ...(host?.isLenient && { isLenient: true }) };
    return new DataStore(record, host, host && wantedVariables(expressionsOf(spec)).names);
  });
}
