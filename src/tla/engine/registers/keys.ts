import type { Expr, ExprNode, Name } from "../../core.js";
import { bodyOf, nativeNameOf } from "../../evaluate/index.js";

/* Finds the keys of registers in the text of a spec. */

export type Call = ExprNode<"call">;
export type Key = number | string;

const MAX_KEYS = 1000;

export function callsIn(exprs: Iterable<Expr | undefined>, ...natives: readonly string[]): Call[] {
  return [...exprs].filter((expr): expr is Call => expr !== undefined && natives.includes(nativeNameOf(expr) ?? ""));
}

/** Returns a function that lists all values of a key. That returns undefined if they are not written in the spec. */
export function keyFinder(all: ReadonlySet<Expr>): (key: Expr | undefined) => readonly Key[] | undefined {
  /** The arguments of each parameter, and the elements of each name of a `\A`. Undefined stands for any value. */
  const meanings = new Map<Name, (Expr | undefined)[]>();
  const add = (name: Name, ...exprs: (Expr | undefined)[]) => meanings.getOrInsert(name, []).push(...exprs);
  for (const expr of all) {
    if (expr.kind === "instance")
      for (const { declaration } of expr.instance.substitutions) add(declaration, undefined);
    if (expr.kind === "forall")
      for (const { names, isTuple, set } of expr.binders) if (!isTuple) add(names[0] as Name, ...elementsOf(set));
    if (expr.kind !== "call" || expr.target.kind === "parameter") continue;
    const definition = expr.target.kind === "definition" ? expr.target : expr.target.definition;
    for (const [at, parameter] of definition?.parameters.entries() ?? []) add(parameter, expr.args[at]);
  }
  return (key) => {
    const found = new Set<Key>();
    const exprs = new Set([key]);
    for (const expr of exprs) {
      if (expr?.kind === "integer" || expr?.kind === "string") found.add(expr.value);
      else if (expr?.kind !== "call" || expr.args.length > 0) return undefined;
      else for (const each of meanings.get(expr.target) ?? [bodyOf(expr)]) exprs.add(each);
    }
    return [...found].some((each) => typeof each === "number" && each < 0) ? undefined : [...found];
  };
}

function elementsOf(set: Expr | undefined): readonly (Expr | undefined)[] {
  const [low, high] = callsIn([set], "..")[0]?.args ?? [];
  if (low?.kind !== "integer" || high?.kind !== "integer" || high.value - low.value > MAX_KEYS) return [undefined];
  return Array.from({ length: high.value - low.value + 1 }, (_, at) => ({ ...low, value: low.value + at }));
}
