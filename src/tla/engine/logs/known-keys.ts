import type { Expr, Name } from "../../core.js";

/** Returns all strings that an expression can be; undefined if the text does not list them. */
export type KnownKeys = (key: Expr) => readonly string[] | undefined;

/**
 * Follows keys to their strings through definitions, parameters and quantifiers, as in `Get(record, "op")`.
 *
 * @param all the expressions of a model, with every call
 */
export function knownKeysIn(all: readonly Expr[]): KnownKeys {
  const bound = new Map<Name, (Expr | undefined)[]>();
  for (const [name, value] of all.flatMap(bindingsOf)) bound.getOrInsert(name, []).push(value);
  const sourcesOf = (expr: Expr) => {
    if (expr.kind === "if") return [expr.then, expr.else];
    if (expr.kind !== "call") return undefined;
    return expr.target.kind === "definition" ? [expr.target.body] : bound.get(expr.target);
  };
  return (key) => {
    const strings: string[] = [];
    const reached = new Set<Expr | undefined>([key]);
    for (const expr of reached) {
      if (expr === undefined) return undefined;
      if (expr.kind === "string") strings.push(expr.value);
      else for (const source of sourcesOf(expr) ?? [undefined]) reached.add(source);
    }
    return strings;
  };
}

/** A parameter with one of its values. Undefined stands for any value. */
type Binding = readonly [Name, Expr | undefined];

function bindingsOf(expr: Expr): readonly Binding[] {
  if (expr.kind === "lambda") return expr.parameters.map((name) => [name, undefined]);
  if (expr.kind === "call" && expr.target.kind !== "parameter") {
    const definition = expr.target.kind === "definition" ? expr.target : expr.target.definition;
    return definition?.parameters.map((name, at) => [name, expr.args[at]]) ?? [];
  }
  if (!("binders" in expr)) return [];
  return expr.binders.flatMap(({ names, isTuple, set }) => {
    const written = set?.kind === "call" && set.target.kind === "definition" ? set.target.body : set;
    const values = written?.kind === "set" && !isTuple ? written.items : [undefined];
    return names.flatMap((name) => values.map((value): Binding => [name, value]));
  });
}
