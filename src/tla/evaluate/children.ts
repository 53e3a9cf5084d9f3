import type { Definition, Expr } from "../core.js";
import { childrenOf, namesBoundBy } from "../expressions.js";
import { Cell, type Runtime } from "./context.js";
import { is, type Scope, type Term } from "./scope.js";
import { definitionOf, homeOf, isRecursiveCall, unfold } from "./unfold.js";

/** Bounds the terms that one traversal enters. Each call of an operator has its own copy of the body. */
const MAX_ENTERED = 100_000;

/**
 * Visits a term and the terms inside it, through names. A recursive definition is entered once.
 *
 * @param visit returns true to go into the term, which `mayEnter` forbids after `MAX_ENTERED` terms
 */
export function traverse(root: Term, run: Runtime, visit: (term: Term, mayEnter: boolean) => boolean): void {
  const seen = new Map<Scope, Set<Expr | Definition>>();
  const isNew = (scope: Scope, key: Expr | Definition): boolean => {
    const keys = seen.getOrInsertComputed(scope, () => new Set<Expr | Definition>());
    return keys.size < keys.add(key).size;
  };
  const pending = [root];
  for (let entered = 0, term = pending.pop(); term !== undefined; term = pending.pop()) {
    const mayEnter = entered < MAX_ENTERED;
    if (!isNew(term.scope, term.expr) || !visit(term, mayEnter) || !mayEnter) continue;
    entered += 1;
    const isRepeated =
      is(term, "call") && isRecursiveCall(term, run) && !isNew(homeOf(term), definitionOf(term) as Definition);
    const inner = isRepeated ? undefined : unfold(term, run)?.term;
    for (const each of inner === undefined ? childTermsOf(term) : [inner]) pending.push(each);
  }
}

/** Returns the terms directly inside one that does not unfold. The names that it binds have no values. */
export function childTermsOf({ expr, scope: outer }: Term): readonly Term[] {
  const names = namesBoundBy(expr).map((name) => [name, { kind: "cell", cell: new Cell() }] as const);
  const scope = names.length === 0 ? outer : outer.with(names);
  return childrenOf(expr).map((child) => ({ expr: child, scope }));
}
