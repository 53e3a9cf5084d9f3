import type * as ast from "../../syntax/ast.js";
import { allExpressions, keysOf, rootOf, statementExpressions, statementsIn } from "../../syntax/visit.js";
import { sharedInSymmetricFor } from "../errors/types.js";
import type { AnySymbol } from "../symbols.js";
import type { Inference } from "./context.js";
import { symmetricTypeIn } from "./infinite-types.js";

type For = ast.StatementNode<"for">;

/**
 * Reports E0314 for a `for` over symmetric values whose text accesses a written variable without the loop variable.
 * No verdict rests on this diagnostic: symmetry/loop-order.ts alone decides whether the order of a loop matters.
 */
export function checkSymmetricFor(t: Inference, loop: For): void {
  for (const binder of loop.binders) {
    for (const pattern of binder.patterns) {
      const type = t.patternType.get(pattern);
      const symmetric = type === undefined ? undefined : symmetricTypeIn(t, type);
      if (symmetric !== undefined) checkPaths(t, loop, pattern, symmetric);
    }
  }
}

function checkPaths(t: Inference, loop: For, pattern: ast.Pattern, type: string): void {
  const name = pattern.kind === "name" ? pattern.text : undefined;
  const own = t.symbol(pattern);
  const keys = new Set(name === undefined || own === undefined ? [] : [own]);
  const reported = new Set<AnySymbol | undefined>();
  const report = (e: ast.Expr, access: "written" | "read") => {
    const root = t.symbol(rootOf(e) ?? e);
    if (!reported.has(root)) t.report(sharedInSymmetricFor(e, access, name, type));
    reported.add(root);
  };
  const written = new Set<AnySymbol>();
  eachExpanded(t, loop.body, keys, (statement, own) => {
    const target = targetOf(statement);
    if (target === undefined) return;
    const root = t.symbol(rootOf(target) ?? target);
    if (root !== undefined) written.add(root);
    if (!keysOf(target).some((key) => isKey(t, key, own))) report(target, "written");
  });
  if (name === undefined) return;
  eachExpanded(t, loop.body, keys, (statement, own) => {
    const target = targetOf(statement);
    const parts = allExpressions(statementExpressions(statement).filter((whole) => whole !== target));
    // Only the longest paths `x[k].f` count.
    const prefixes = new Set(parts.flatMap((e) => (e.kind === "index" || e.kind === "field" ? [e.target] : [])));
    for (const e of parts) {
      const root = prefixes.has(e) ? undefined : t.symbol(rootOf(e) ?? e);
      if (root !== undefined && written.has(root) && !keysOf(e).some((key) => isKey(t, key, own))) report(e, "read");
    }
  });
}

/**
 * Calls `visit` for every statement, including those of macros. `keys` are the names that have the value of the loop
 * variable: itself, and the parameters that it is passed for. Uses of a macro with the same `keys` are visited once.
 */
function eachExpanded(
  t: Inference,
  block: ast.Block,
  keys: ReadonlySet<AnySymbol>,
  visit: (statement: ast.Statement, keys: ReadonlySet<AnySymbol>) => void,
  visited = new Set<string>(),
): void {
  for (const statement of statementsIn(block)) {
    visit(statement, keys);
    const macro = statement.kind === "macro" ? t.symbol(statement.name) : undefined;
    if (statement.kind !== "macro" || macro?.kind !== "macro") continue;
    const { parameters, body } = macro.declaration;
    const passed = parameters.flatMap((parameter, i) => {
      const [argument, symbol] = [statement.arguments[i], t.symbol(parameter)];
      return argument !== undefined && symbol !== undefined && isKey(t, argument, keys) ? [symbol] : [];
    });
    const use = [macro, ...passed].map(({ name }) => name).join();
    if (!visited.has(use)) eachExpanded(t, body, new Set(passed), visit, visited.add(use));
  }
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
