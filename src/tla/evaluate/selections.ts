import type { Binder, Declaration } from "../core.js";
import { type Probe, Selection, ValueSite } from "../memo/index.js";
import type { Value } from "../values/index.js";
import { patternOf } from "./binders.js";
import { truth } from "./compile.js";
import { type Cell, type Code, type Context, Frame, guarded } from "./context.js";
import { all } from "./logic.js";
import { is, part, type Term } from "./scope.js";
import { isPlain, Level } from "./summary.js";
import { placeOf, resolve } from "./unfold.js";

/*
 * Narrows the set of a binder that ranges over a variable, by the first conjuncts of its body that read no state. The
 * other elements would only fail these tests. The loop then depends on a small part of the variable.
 */

/** Adds the conjuncts with which a term starts, up to the first that reads the state. Returns true if none does. */
function addGuards(given: Term, context: Context, guards: Term[]): boolean {
  const { level, traits } = context.run.analysis.facts(given);
  if (level === Level.constant && isPlain(traits)) return guards.push(given) > 0;
  const term = resolve(given, context);
  if (is(term, "and")) term.expr.items.every((item) => addGuards(part(term, item), context, guards));
  return false;
}

/** Returns the condition that an element must satisfy to matter. */
function conditionOf(loop: Term, body: Term, context: Context): Term | undefined {
  if (is(loop, "exists") || is(loop, "filter")) return body;
  const term = is(loop, "forall") ? resolve(body, context) : undefined;
  if (term === undefined) return undefined;
  if (is(term, "binary") && term.expr.operator === "implies") return part(term, term.expr.left);
  return is(term, "unary") && term.expr.operator === "not" ? part(term, term.expr.operand) : undefined;
}

/** Returns the variable whose elements a set has, and adds the conditions on the element in `cell` that select them. */
function variableOf(set: Term, cell: Cell, context: Context, guards: Term[]): Probe | undefined {
  const term = resolve(set, context);
  const place = placeOf(term, context);
  if (place !== undefined) return place.state.probes?.[place.index];
  if (!is(term, "filter") || term.expr.binder.isTuple || term.expr.binder.set === undefined) return undefined;
  const variable = variableOf(part(term, term.expr.binder.set), cell, context, guards);
  const scope = term.scope.with(term.expr.binder.names.map((name) => [name, { kind: "cell", cell }]));
  return addGuards({ expr: term.expr.body, scope }, context, guards) ? variable : undefined;
}

export function selected(binder: Binder, loop: Term, outer: Context): Code | undefined {
  const { expr } = loop;
  if (outer.memo === undefined || outer.procedures.length > 0 || binder.set === undefined) return undefined;
  if (!("body" in expr) || ("binders" in expr && expr.binders.length > 1)) return undefined;
  const frame = new Frame(outer.frame);
  const context = { ...outer, frame, site: frame };
  const { cell, split, scope } = patternOf(binder, loop, context);
  const guards: Term[] = [];
  const variable = variableOf(part(loop, binder.set), cell, context, guards);
  const inherited = guards.length;
  const condition = variable && conditionOf(loop, { expr: expr.body, scope }, context);
  if (condition !== undefined) addGuards(condition, context, guards);
  if (variable === undefined || guards.length === inherited) return undefined;
  const { run } = context;
  const cells = new Set<Cell>();
  for (const guard of guards) run.analysis.addFree(guard, new Set<Declaration>(), cells);
  const inputs = [...cells].filter((each) => !frame.cells.includes(each));
  const passes = all(guards.map((guard) => truth(guard, context)));
  const test = (element: Value): boolean => {
    // A guard that tests an infinite set can come here again, and that set does not save this frame.
    const saved = inputs.length === 0 ? [] : frame.save();
    try {
      cell.value = element;
      split?.();
      return passes();
    } finally {
      frame.restore(saved);
    }
  };
  const { memo } = outer.memo;
  const selection = new Selection(run.heap, memo.elementsOf(variable), inputs, test, run.watch);
  const code = guarded(run, expr.span, () => selection.of(variable.source[variable.index] as Value));
  const site = memo.register(new ValueSite(memo.sites.length + 1, inputs, [variable], code, true));
  return () => memo.valueOf(site);
}
