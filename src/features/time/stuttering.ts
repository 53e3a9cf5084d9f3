import { present } from "../../core/base/present.js";
import type { Model } from "../../core/language/model.js";
import { ownLevelOf } from "../../core/model/analysis/levels.js";
import { changesVisibly, endsAs, listVisible } from "../../core/model/bookkeeping.js";
import { Builder } from "../../core/model/build/terms.js";
import type { Block, Expr, ExprNode } from "../../core/model/ir.js";
import { replaceParts } from "../../core/model/replace.js";
import { BOOL } from "../../core/model/terms.js";
import { allParts, hasStatement, statementsIn, targetsIn, withChildren } from "../../core/model/visit.js";
import type { Actor, Counter } from "./counters.js";

/*
 * A step with `within` restarts its count, and a message that is received and sent again gets a new countdown. Neither
 * is a change of the state that the spec describes. This hides both from `taken`, from fairness and from primes.
 */

/**
 * `model` has its counters and its tick. `actors` have the steps without them.
 *
 * @param isAboutSteps true if a written property has a prime or `taken`
 */
export function withCountsHidden(
  model: Model,
  actors: readonly Actor[],
  counters: readonly Counter[],
  isAboutSteps: boolean,
): Model {
  const resent = (body: Block): number[] =>
    statementsIn(body).flatMap((one) => {
      if (one.kind !== "receive") return [];
      const { slot, delay } = present(model.channels[one.channel]);
      return delay && hasStatement(body, (other) => other.kind === "send" && other.channel === one.channel) ? slot : [];
    });
  const mailboxes = actors.flatMap(({ steps }) => steps.flatMap(({ body }) => resent(body)));
  if (counters.length === 0 && mailboxes.length === 0) return model;
  const variables = model.variables.map((variable, slot) => {
    if (counters.some((each) => each.slot === slot)) return { ...variable, bookkeeping: "whole" as const };
    return mailboxes.includes(slot) ? { ...variable, bookkeeping: "countdowns" as const } : variable;
  });
  const mayOnlyCount = (kind: "action" | "process", index: number) => {
    const actor = actors.find((each) => each.is(kind, index));
    const isCounted = counters.some((each) => each.actor === actor);
    const staying = actor?.steps.filter(({ body, label }) => label === undefined || targetsIn(body).includes(label));
    return staying?.some(({ body }) => isCounted || resent(body).length > 0) && { mayOnlyCount: true as const };
  };
  const actions = model.actions.map((action, index) => ({ ...action, ...mayOnlyCount("action", index) }));
  const processes = model.processes.map((process, index) => ({ ...process, ...mayOnlyCount("process", index) }));
  const flagged = { ...model, variables, actions, processes };
  const t = new Builder(flagged, model.tree.spec.name.span);
  const maySkip = isAboutSteps && [...actions, ...processes].some((each) => each.mayOnlyCount);
  const hidden = replaceParts(flagged, (part) => {
    const expr = part as Expr;
    if (expr.kind === "taken") return takenVisibly(expr, t);
    const isTemporal = expr.kind === "always" || expr.kind === "eventually" || expr.kind === "leadsTo";
    return isTemporal && maySkip ? skippingCounts(expr, t) : part;
  });
  return { ...hidden, bindings: t.bindings };
}

/** Builds a part without text, which an explanation leaves out. */
function silently({ span: { start } }: Expr, t: Builder, build: () => Expr): Expr {
  return t.at({ start, end: start }, build);
}

function takenVisibly(taken: ExprNode<"taken">, t: Builder): Expr {
  if (taken.step.kind === "action" && t.model.actions[taken.step.index]?.isTick) return taken;
  const changes = silently(taken, t, () => changesVisibly(t.model, t));
  const alike = silently(taken, t, () => hasVisibleEffect(taken, t));
  return t.at(taken.span, () => t.join("and", changes, t.join("or", taken, alike)));
}

/** A temporal operator skips the stuttering steps. */
function skippingCounts(formula: ExprNode<"always" | "eventually" | "leadsTo">, t: Builder): Expr {
  return withChildren(formula, (operand) => {
    const levels = allParts(operand, t.definitions).map(ownLevelOf);
    if (!levels.includes("step") || levels.includes("temporal") || operand.kind === "taken") return operand;
    const changes = silently(operand, t, () => changesVisibly(t.model, t));
    const stutters = silently(operand, t, () => t.not(changes));
    return t.at(operand.span, () =>
      formula.kind === "always" ? t.join("or", operand, stutters) : t.join("and", operand, changes),
    );
  });
}

/** Returns "a branch of the step leads to the next state, apart from counts". */
function hasVisibleEffect({ step }: ExprNode<"taken">, t: Builder): Expr {
  const parts = listVisible(t.model, t).map((part) => ({ part, next: t.name(part.value.type) }));
  const outcome = t.all(parts.map(({ part, next }) => endsAs(part, next.value, t)));
  return parts.reduce<Expr>(
    (body, { part: { value }, next: { pattern } }) =>
      t.node("let", BOOL, { pattern, value: t.node("prime", value.type, { operand: value }), body }),
    t.node("enabled", BOOL, { step: t.renamed(step), moves: true, outcome }),
  );
}
