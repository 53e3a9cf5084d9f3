import { earlyExitOfSymmetricFor } from "../errors/loops.js";
import { sharedInSymmetricFor } from "../errors/types.js";
import { type AnySymbol, varArgumentsOf } from "../names/symbols.js";
import { hasSteps, jumpsOf } from "../processes/paths.js";
import type * as ast from "../syntax/ast.js";
import { allExpressions, keysOf, rootOf, statementExpressions, statementsIn } from "../syntax/visit.js";
import type { Inference } from "./context.js";
import { symmetricOrderOf } from "./infinite-types.js";

type For = ast.StatementNode<"for">;

/**
 * Reports E0314 for a `for` over symmetric values whose text accesses a written variable without the loop variable.
 * No verdict rests on this diagnostic: speed/symmetry/loop-order.ts alone decides whether the order of a loop matters.
 * A loop with labels or calls takes every order, and is only recorded.
 */
export function checkSymmetricFor(t: Inference, loop: For): void {
  for (const binder of loop.binders) {
    const symmetric = symmetricOrderOf(t, binder.set);
    if (symmetric === undefined) continue;
    const exit = jumpsOf(loop.body.statements).find(({ kind }) => kind !== "continue");
    if (hasSteps(loop, t.resolved)) t.unorderedLoops.add(loop);
    else if (exit !== undefined) t.report(earlyExitOfSymmetricFor(exit, binder, symmetric));
    else for (const pattern of binder.patterns) checkPaths(t, loop, pattern, symmetric);
  }
}

/** The variable of a path `x[k].f`, and whether the loop variable is among its keys. */
interface Place {
  readonly root: AnySymbol | undefined;
  readonly isKeyed: boolean;
}

/** What names mean in the loop, or in one use of a macro in it. */
interface Names {
  /** The names that have the value of the loop variable: itself, and the parameters that it is passed for. */
  readonly keys: ReadonlySet<AnySymbol>;
  /** The arguments of the `var` parameters. */
  readonly places: ReadonlyMap<AnySymbol | undefined, Place>;
}

function placeOf(t: Inference, e: ast.Expr, { keys, places }: Names): Place {
  const root = t.symbol(rootOf(e) ?? e);
  const place = places.get(root) ?? { root, isKeyed: false };
  return keysOf(e).some((key) => isKey(t, key, keys)) ? { ...place, isKeyed: true } : place;
}

function checkPaths(t: Inference, loop: For, pattern: ast.Pattern, type: string): void {
  const name = pattern.kind === "name" ? pattern.text : undefined;
  const own = t.symbol(pattern);
  const outer: Names = { keys: new Set(name === undefined || own === undefined ? [] : [own]), places: new Map() };
  const reported = new Set<AnySymbol | undefined>();
  const report = (e: ast.Expr, { root }: Place, access: "written" | "read") => {
    if (!reported.has(root)) t.report(sharedInSymmetricFor(e, access, name, type, outerPart(t, loop, e)));
    reported.add(root);
  };
  const written = new Set<AnySymbol>();
  eachExpanded(t, loop.body, outer, (statement, names) => {
    // Each iteration has temporaries of its own.
    if (statement.kind === "var") reported.add(t.symbol(statement.name));
    const target = targetOf(statement);
    if (target === undefined) return;
    const place = placeOf(t, target, names);
    if (place.root !== undefined) written.add(place.root);
    if (!place.isKeyed) report(target, place, "written");
  });
  if (name === undefined) return;
  eachExpanded(t, loop.body, outer, (statement, names) => {
    const target = targetOf(statement);
    const passed = statement.kind === "macro" ? varArgumentsOf(statement, t.symbol(statement.name)) : [];
    const parts = allExpressions(statementExpressions(statement).filter((whole) => whole !== target));
    // Only the longest paths `x[k].f` count.
    const prefixes = new Set(parts.flatMap((e) => (e.kind === "index" || e.kind === "field" ? [e.target] : [])));
    for (const e of parts.filter((part) => !prefixes.has(part) && !passed.includes(part))) {
      const place = placeOf(t, e, names);
      if (place.root !== undefined && written.has(place.root) && !place.isKeyed) report(e, place, "read");
    }
  });
}

/** Calls `visit` for every statement, including those of macros. Uses of a macro with equal names are visited once. */
function eachExpanded(
  t: Inference,
  block: ast.Block,
  names: Names,
  visit: (statement: ast.Statement, names: Names) => void,
  visited = new Set<string>(),
): void {
  for (const statement of statementsIn(block)) {
    visit(statement, names);
    const macro = statement.kind === "macro" ? t.symbol(statement.name) : undefined;
    if (statement.kind !== "macro" || macro?.kind !== "macro") continue;
    const { parameters, body } = macro.declaration;
    const [keys, places] = [new Set<AnySymbol>(), new Map<AnySymbol, Place>()];
    for (const [i, parameter] of parameters.entries()) {
      const [argument, symbol] = [statement.arguments[i], t.symbol(parameter)];
      if (argument === undefined || symbol === undefined) continue;
      if (parameter.isVariable) places.set(symbol, placeOf(t, argument, names));
      else if (isKey(t, argument, names.keys)) keys.add(symbol);
    }
    const roots = [...places.values()].map(({ root, isKeyed }) => `${root?.name} ${isKeyed}`);
    const use = [...[macro, ...keys].map(({ name }) => name), ...roots].join();
    if (!visited.has(use)) eachExpanded(t, body, { keys, places }, visit, visited.add(use));
  }
}

/** Returns the longest start of a path `x[k].f` whose names are all bound before the loop. */
function outerPart(t: Inference, loop: For, e: ast.Expr): ast.Expr {
  const isInner = (part: ast.Expr): boolean => {
    const symbol = t.symbol(part);
    if (symbol?.kind !== "binding") return false;
    return symbol.node.span.start >= loop.span.start || e.span.start < loop.span.start;
  };
  return (e.kind === "index" || e.kind === "field") && allExpressions([e]).some(isInner)
    ? outerPart(t, loop, e.target)
    : e;
}

function targetOf(s: ast.Statement): ast.Expr | undefined {
  if (s.kind === "assign") return s.target;
  return s.kind === "send" || s.kind === "receive" ? s.channel : undefined;
}

/** True if the key is one of the names, or a tuple with one. */
function isKey(t: Inference, key: ast.Expr, names: ReadonlySet<AnySymbol>): boolean {
  if (key.kind === "tuple") return key.items.some((item) => isKey(t, item, names));
  const symbol = key.kind === "name" ? t.symbol(key) : undefined;
  return symbol !== undefined && names.has(symbol);
}
