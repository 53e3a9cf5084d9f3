import { isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Expr } from "../core.js";
import { sortedSetOf, type Value } from "../values/index.js";
import { asFirstGuard, type Goal } from "./actions.js";
import { loop, patternOf, rangeOf } from "./binders.js";
import { type Code, type Context, Frame } from "./context.js";
import { all } from "./logic.js";
import { is, type ModuleScope, part, type TermOf } from "./scope.js";
import { site } from "./sites.js";
import { isPlain, Level } from "./summary.js";
import { placeOf, resolve } from "./unfold.js";

/*
 * In `Handle(s, peer) == \E m \in messages : IsReceivable(m) /\ s = m.dest /\ …`, the first guard is the same for all
 * instances. One site filters the set by it, and each instance ranges over the result, which is mostly empty. After an
 * error in the filter, the plain code decides.
 */

/** Each evaluator has its own scopes. */
const filters = new WeakMap<ModuleScope, Map<Expr, Code>>();

/** Returns the code of the elements that pass the guards which all instances of an action share, if there are any. */
export function sharedFilter(term: TermOf<"exists">, context: Context, goal: Goal): Code | undefined {
  const { expr, scope } = term;
  const { analysis } = context.run;
  const [binder, other] = expr.binders;
  if (goal.fresh === undefined || binder?.set === undefined || other !== undefined) return undefined;
  if (expr.body.kind !== "and" || scope.isInLet) return undefined;
  const withGuards = (items: readonly Expr[]): TermOf<"exists"> => ({
    expr: { ...expr, body: { kind: "and", items, span: expr.body.span } },
    scope: scope.module.scope,
  });
  const isShared = (guard: Expr): boolean => {
    const alone = withGuards([guard]);
    if (analysis.hasFree(alone.expr, "parameter") || goal.arms?.hasIfStatement(guard)) return false;
    const { level, traits, hasCells } = analysis.facts(alone);
    return level === Level.state && isPlain(traits) && !hasCells;
  };
  const set = resolve(part(term, binder.set), context);
  const isOfState = placeOf(set, context) !== undefined || (is(set, "unary") && set.expr.operator === "domain");
  if (!isOfState || analysis.isFixed(set) || !analysis.hasFree(expr, "parameter")) return undefined;
  const firstOwn = expr.body.items.findIndex((item) => !isShared(item));
  const guards = expr.body.items.slice(0, Math.max(0, firstOwn));
  // For guards that read no state, selections.ts does better.
  const readsState = guards.some((guard) => analysis.hasFree(guard, "variable"));
  if (!readsState || isSwitchedOff("shared-filters")) return undefined;
  const filter = withGuards(guards);
  const compile = (own: Context): Code => {
    const pattern = patternOf(binder, filter, own);
    const passed: Value[] = [];
    const compileGuard = asFirstGuard(goal);
    const passes = all(guards.map((guard) => compileGuard({ expr: guard, scope: pattern.scope }, own)));
    const body = (): boolean => !passes() || passed.push(pattern.cell.value) > 0;
    const collect = loop(rangeOf(binder, filter, own, compileGuard), pattern, body, set, own);
    return () => {
      passed.length = 0;
      collect();
      return sortedSetOf(own.run.heap, passed);
    };
  };
  const known = filters.getOrInsertComputed(scope.module, () => new Map<Expr, Code>());
  return known.getOrInsertComputed(expr, () =>
    site(filter, { ...context, frame: new Frame() }, (_, own) => compile(own)),
  );
}
