import { present } from "../../core/base/present.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import { Refusal } from "../../core/language/lower/time/errors.js";
import type { Model } from "../../core/language/model.js";
import { Builder } from "../../core/model/build/terms.js";
import type { Claim, Expr, ExprNode } from "../../core/model/ir.js";
import { replaceParts } from "../../core/model/replace.js";
import { childrenOf, eachStatement, hasPart } from "../../core/model/visit.js";
import type { Urgency } from "./counters.js";
import { Inference } from "./infer.js";
import { isSteady } from "./steady.js";
import { resolveClaim, Ties, tieOf, Unresolvable } from "./ties.js";
import { withTime } from "./time.js";

/*
 * The spec with *open ties* has, in whole ticks, a rounded image of each run in continuous time. If that changes
 * nothing, the spec is *closed*. See docs/internals/time.md.
 */

export interface OpenTies {
  readonly model: Model;
  /** The invariants that `model` covers in continuous time. It also covers the assertions. */
  readonly claims: readonly string[];
  /** Those of them that the spec itself covers. Undefined unless it covers the assertions. */
  readonly closed: readonly string[] | undefined;
}

/** `original` is a model before its rewriting, for a check or a proof. Undefined if some step has no rule for ties. */
export function withOpenTies(original: Model): OpenTies | undefined {
  return unlessThrown([Refusal, Unresolvable], () => openTies(withMarks(original)));
}

function openTies(marked: Model): OpenTies | undefined {
  const t = new Builder(marked, marked.tree.spec.name.span);
  const resolve = ({ kind, predicate }: Claim) => {
    if (kind !== "invariant" && kind !== "inductive invariant") return undefined;
    // A `linearizable` claim reads only the order of the calls.
    return predicate ? unlessThrown([Unresolvable], () => resolveClaim(predicate, t)) : { predicate, isExact: true };
  };
  const resolved = marked.claims.map(resolve);
  const claims = marked.claims.map((claim, at) => ({
    ...claim,
    predicate: resolved[at]?.predicate ?? claim.predicate,
  }));
  const inBounds = new Ties(t, "any", "steps");
  const constraints = marked.constraints.map((each) => ({
    ...each,
    predicate: inBounds.resolve(each.predicate, true),
  }));

  let isClosed = marked.proof !== undefined || inBounds.changes === 0;
  const urgency: Urgency = {
    atTick(guard, builder) {
      const ties = new Ties(builder, "last");
      const sure = ties.resolve(guard, false);
      isClosed &&= ties.changes === 0;
      return sure;
    },
    betweenTicks(guard, actor) {
      isClosed &&= isSteady(guard, actor, marked);
      return new Ties(actor.t).resolve(guard, false);
    },
  };
  const { model: timed } = withTime(t.complete({ ...marked, claims, constraints }), undefined, urgency);
  if (timed === undefined) return undefined;
  const inSteps = new Ties(new Builder(timed, t.span), "any", "steps");
  const model = inSteps.t.complete(inSteps.openSteps(timed));
  // Open ties restart a count in doubt, which moves its deadline.
  const readsDeadline = (expr?: Expr) =>
    expr && hasPart(expr, marked.definitions, (part) => tieOf(part) === "deadline");
  const names = marked.claims.map(({ name }) => name);
  return {
    model,
    claims: names.filter((_, at) => resolved[at] && !readsDeadline(marked.claims[at]?.predicate)),
    closed: isClosed && inSteps.changes === 0 ? names.filter((_, at) => resolved[at]?.isExact) : undefined,
  };
}

/** Gives each expression its `Tie`. */
function withMarks(original: Model): Model {
  const { ties } = new Inference(original).arithmetic;
  const marked = replaceParts(original, (part, old) => {
    const tie = ties.get(old as Expr);
    return tie === undefined || tie === "none" ? part : { ...part, tie };
  });
  return replaceParts(marked, (part, old) => {
    if (!("kind" in part && "type" in part && "span" in part)) return part;
    const expr = old as Expr;
    if (expr.kind === "enabled") return readsTime(expr, marked) ? { ...part, tie: "opaque" } : part;
    const isTest = expr.kind === "require" || (expr.kind === "equal" && expr.right.kind === "literal");
    const [tested] = isTest ? childrenOf(expr) : [];
    return tested?.kind === "enabled" && tested.isDeadline && readsTime(tested, marked)
      ? { ...expr, tie: "deadline" }
      : part;
  });
}

function readsTime({ step, isDeadline }: ExprNode<"enabled">, model: Model): boolean {
  const ties = new Ties(new Builder(model, model.tree.spec.name.span));
  const action = step.kind === "action" ? present(model.actions[step.index]) : undefined;
  const steps = action ? [action] : present(model.processes[step.index]).labels;
  let isTimed = action?.parameters.some(({ set }) => ties.isTimed(set)) ?? false;
  for (const { body, within } of steps)
    if (within || !isDeadline) eachStatement(body, { expr: (expr) => (isTimed ||= ties.isTimed(expr)) });
  return isTimed;
}
