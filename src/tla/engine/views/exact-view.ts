import type { Span } from "../../../base/source.js";
import type { Finding } from "../../../engine/finding.js";
import { type DetailedRemark, remarkOn } from "../../../engine/remark.js";
import type { Declaration, Expr, Named } from "../../core.js";
import { childTermsOf } from "../../evaluate/children.js";
import { is, nativeNameOf, part, reachedBy, type Term, type TermOf, variableOf } from "../../evaluate/index.js";
import { unrepeatableCall } from "../findings.js";
import type { Machine } from "../machine.js";
import { originsOf } from "../origins.js";
import { HiddenReads, type Read } from "./hidden-reads.js";
import { mayWriteUnseen } from "./unseen-writes.js";

/*
 * A VIEW is exact if it lists whole variables, and the others are only written. Two states with the same view then have
 * successors with the same views, and no claim tells them or their steps apart. So equality of views is a bisimulation,
 * and the first state with a view stands for all: see docs/internals/symmetry.md.
 */

const UNCHECKED = "Errors in hidden variables are not checked, such as a wrong type, a missing key or an overflow";

/**
 * Returns the note that a view is exact, or the finding that it is assumed.
 *
 * @param isFinished true if a search has visited all views
 */
export function remarkOnView(machine: Machine, { name, expr }: Named, isFinished = true): Finding | DetailedRemark {
  const { spec, evaluator } = machine;
  const assumed = { code: "view assumed", name, span: expr.span } as const;
  const listed = listedVariables(machine, evaluator.term(expr));
  if (listed === undefined) return assumed;
  const hidden = spec.variables.filter((each) => !listed.includes(each));
  const obstacle = hidden.length === 0 ? undefined : findObstacle(machine, hidden, isFinished);
  if (obstacle !== undefined) {
    const checked = `only one state with each value of the \`VIEW\` ${name} was checked and expanded`;
    return { ...assumed, span: obstacle.span, message: `${checked}, but ${obstacle.clause}` };
  }
  const exact = `the \`VIEW\` ${name} is exact: no guard, claim or listed variable depends on what it hides`;
  const message = hidden.length === 0 ? exact : `${exact}. ${UNCHECKED}`;
  return { ...remarkOn("view exact", { claims: [], span: expr.span, message }), details: { view: name } };
}

/** Undefined unless the view is a variable, or a tuple or record of such views. */
function listedVariables(machine: Machine, view: Term): readonly Declaration[] | undefined {
  const term = machine.evaluator.resolve(view);
  const variable = variableOf(term.expr);
  if (variable !== undefined) return [variable];
  if (!is(term, "tuple") && !is(term, "record")) return undefined;
  const parts = childTermsOf(term).map((each) => listedVariables(machine, each));
  return parts.every((each) => each !== undefined) ? parts.flat() : undefined;
}

type SubscriptTest = (subscript: Term) => boolean;

function findObstacle(
  machine: Machine,
  hidden: readonly Declaration[],
  isFinished: boolean,
): { span: Span; clause: string } | undefined {
  const readWith = (isLikeView: SubscriptTest) => findRead(machine, new HiddenReads(machine, hidden), isLikeView);
  const hasAllListed = (subscript: Term): boolean => {
    const own = listedVariables(machine, subscript);
    return machine.spec.variables.every((each) => own && (own.includes(each) || hidden.includes(each)));
  };
  const first = readWith(() => false);
  const read =
    readWith(hasAllListed) ?? (first && (!isFinished || mayWriteUnseen(machine, hidden)) ? first : undefined);
  if (read !== undefined) return { span: read.span, clause: `it hides \`${read.variable.name}\`, which ${read.use}` };
  const call = unrepeatableCall(machine) ?? reachedBy(machine.spec.postconditions).find(mayCountStates);
  return call && { span: call.span, clause: `\`${nativeNameOf(call)}\` may depend on which states are visited` };
}

function mayCountStates(call: Expr): boolean {
  return nativeNameOf(call)?.startsWith("TLCGet") ?? false;
}

/** `Init` may read all variables, since a view skips none of its branches. */
function findRead(machine: Machine, reads: HiddenReads, isLikeView: SubscriptTest): Read | undefined {
  const { spec, evaluator, behaviour } = machine;
  const { invariants, properties, constraints, actionConstraints, possible, postconditions } = spec;
  const named = [...invariants, ...constraints, ...actionConstraints, ...possible, ...postconditions];
  if (behaviour !== undefined) reads.visitAction(behaviour.next.term);
  for (const { expr } of named) reads.visit(evaluator.term(expr));
  for (const { expr } of properties) reads.visitProperty(evaluator.term(expr), isLikeView);
  for (const { term } of behaviour?.temporal ?? []) {
    if (is(term, "fairness")) visitFairness(machine, term, reads, isLikeView);
    else reads.visit(term);
  }
  return reads.first;
}

/**
 * Fairness tests a step against its action, and so compares the new values of hidden variables. That is harmless for
 * disjuncts of `Next`: wherever the test passes for some hidden values, the action makes a step to the same view.
 */
function visitFairness(
  machine: Machine,
  term: TermOf<"fairness">,
  reads: HiddenReads,
  isLikeView: SubscriptTest,
): void {
  const action = part(term, term.expr.action);
  const isUsed = machine.claims.some((claim) => claim.part === "liveness");
  const isOfNext = () => machine.evaluator.solvesForRoot(action) && originsOf(machine).instancesOf(action);
  const subscript = part(term, term.expr.subscript);
  if (isUsed && !(isLikeView(subscript) && isOfNext())) reads.visitSubscript(subscript);
  if (!isUsed || isOfNext()) reads.visitAction(action);
  else reads.visit(action);
}
