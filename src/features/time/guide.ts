import type { TraceStep } from "../../core/contracts/trace-step.js";
import { NOW_SLOT } from "../../core/language/lower/time/lower.js";
import type { Model } from "../../core/language/model.js";
import { Builder } from "../../core/model/build/terms.js";
import type { Block, Expr } from "../../core/model/ir.js";
import { INT } from "../../core/model/terms.js";
import { replaceStatements } from "../../core/model/visit.js";

/*
 * Confines a search to the runs that follow a trace: they take the same actions and labels, each at most one tick
 * earlier or later. The rule is a constraint, so it disables no step, and changes no deadline.
 */

/** `original` is a model before its rewriting. */
export function guidedBy(trace: readonly TraceStep[], original: Model): Model {
  const t = new Builder(original, original.tree.spec.name.span);
  const names: string[] = [];
  const instants: number[] = [];
  let ticks = 0;
  for (const { kind, name, from, isTick } of trace) {
    if (isTick) ticks += 1;
    else if (kind !== "lose") {
      names.push(kind === "action" ? name : `${name}.${from}`);
      instants.push(ticks);
    }
  }
  const now = t.place({ slot: NOW_SLOT, path: [] });
  const start = t.hiddenVariable("start", { kind: "int", instant: "start#" }, now);
  // The position of the next step, or 0 after a step that the trace lacks.
  const next = t.hiddenVariable("next", { kind: "range", low: 0, high: names.length + 1 }, t.number(1));
  const dueBy = (slack: number): Expr => {
    const elements = [...instants, ticks].map((instant) => t.number(instant + slack));
    return t.plus(
      start.get(),
      t.element(t.node("seq", { kind: "seq", of: INT, max: undefined }, { elements }), next.get()),
    );
  };
  const follow = (name: string): Block => {
    const isNext = names.flatMap((each, at) => (each === name ? t.equal(next.get(), t.number(at + 1)) : []));
    const fits = t.join("and", t.join("or", t.truth(false), ...isNext), t.atMost(dueBy(-1), now));
    return [next.put(t.if(fits, t.plus(next.get(), t.number(1)), t.number(0)))];
  };
  const actions = original.actions.map((action) => ({ ...action, body: [...action.body, ...follow(action.name)] }));
  const processes = original.processes.map((process) => ({
    ...process,
    labels: process.labels.map((label) => ({
      ...label,
      body: replaceStatements(label.body, (each) =>
        each.kind === "goto" ? [...follow(`${process.name}.${label.name}`), each] : undefined,
      ),
    })),
  }));
  const predicate = t.join("and", t.less(t.number(0), next.get()), t.atMost(now, dueBy(1)));
  const constraints = [...original.constraints, { name: "trace#", doc: undefined, predicate, span: t.span }];
  return t.complete({ ...original, actions, processes, constraints });
}
