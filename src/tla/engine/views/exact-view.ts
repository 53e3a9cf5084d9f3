import { cached } from "../../../base/cached.js";
import { listAcceptedBounds } from "../../../base/config-expectations.js";
import type { Span } from "../../../base/source.js";
import { findingOn } from "../../../engine/finding.js";
import type { InexactView } from "../../../engine/language.js";
import { type Remark, remarkOn } from "../../../engine/remark.js";
import type { Declaration, Expr, Named } from "../../core.js";
import { childTermsOf } from "../../evaluate/children.js";
import {
  is,
  isWriting,
  nativeNameOf,
  part,
  reachedBy,
  type Term,
  type TermOf,
  variableOf,
} from "../../evaluate/index.js";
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
export function remarkOnView(machine: Machine, view: Named, isFinished = true): Remark {
  const { name, expr } = view;
  const obstacle = isFinished ? obstacleAfterSearch(machine, view) : findObstacle(machine, view, { isFinished });
  if (obstacle !== undefined) {
    const checked = `only one state with each value of the \`VIEW\` ${name} was checked and expanded`;
    return findingOn("view assumed", { name, span: obstacle.span, message: `${checked}, but ${obstacle.clause}` });
  }
  const exact = `the \`VIEW\` ${name} is exact: no guard, claim or listed variable depends on what it hides`;
  const message = hiddenBy(machine, view).length === 0 ? exact : `${exact}. ${UNCHECKED}`;
  return { ...remarkOn("view exact", { claims: [], span: expr.span, message }), details: { view: name } };
}

/** See `Evaluating.inexactView`. `everystep tlc` trusts a view, as TLC does. */
export function inexactViewOf(machine: Machine): InexactView | undefined {
  const { spec, options, behaviour, claims } = machine;
  if (spec.view === undefined || behaviour === undefined || options.staysInConstraints) return undefined;
  const obstacle = obstacleAfterSearch(machine, spec.view);
  if (obstacle === undefined) return undefined;
  const { name, expr } = spec.view;
  const missing = obstacle.variables.map((each) => `\`${each.name}\``).join(", ");
  const claim = claims[0]?.name;
  const accept = `Only if states with the same view behave alike, add \`\\* @everystep holds ${claim} within ${name}\``;
  const gap = {
    code: "view assumed",
    reason: `the \`VIEW\` ${name} hides ${missing}, on which a step or claim may depend`,
    repair: `Add ${missing} to the \`VIEW\` ${name}.${claim === undefined ? "" : ` ${accept} to the configuration.`}`,
  };
  const isAccepted = listAcceptedBounds(spec.input.config).includes(name);
  return { name, span: expr.span, gap, isAccepted, isWriting: isWriting(spec) };
}

/** Returns the variables that are whole parts of a term, through tuples and records. Other parts are undefined. */
function listParts(machine: Machine, whole: Term): readonly (Declaration | undefined)[] {
  const term = machine.evaluator.resolve(whole);
  if (!is(term, "tuple") && !is(term, "record")) return [variableOf(term.expr)];
  return childTermsOf(term).flatMap((each) => listParts(machine, each));
}

/** A part that is no variable can only keep more states apart. */
function hiddenBy(machine: Machine, { expr }: Named): readonly Declaration[] {
  const listed = listParts(machine, machine.evaluator.term(expr));
  return machine.spec.variables.filter((each) => !listed.includes(each));
}

interface Obstacle {
  readonly span: Span;
  readonly clause: string;
  /** The hidden variables that it concerns. */
  readonly variables: readonly Declaration[];
}

const obstacles = new WeakMap<Machine, { readonly obstacle: Obstacle | undefined }>();

function obstacleAfterSearch(machine: Machine, view: Named): Obstacle | undefined {
  return cached(obstacles, machine, () => ({ obstacle: findObstacle(machine, view, { isFinished: true }) })).obstacle;
}

type SubscriptTest = (subscript: Term) => boolean;

function findObstacle(machine: Machine, view: Named, { isFinished }: { isFinished: boolean }): Obstacle | undefined {
  const hidden = hiddenBy(machine, view);
  if (hidden.length === 0) return undefined;
  const readWith = (isLikeView: SubscriptTest) => findRead(machine, new HiddenReads(machine, hidden), isLikeView);
  const hasAllListed = (subscript: Term): boolean => {
    const own = listParts(machine, subscript);
    const isCovered = (each: Declaration): boolean => own.includes(each) || hidden.includes(each);
    return !own.includes(undefined) && machine.spec.variables.every(isCovered);
  };
  const first = readWith(() => false);
  const read =
    readWith(hasAllListed) ?? (first && (!isFinished || mayWriteUnseen(machine, hidden)) ? first : undefined);
  if (read !== undefined) {
    const { span, variable, use } = read;
    return { span, clause: `it hides \`${variable.name}\`, which ${use}`, variables: [variable] };
  }
  const call = unrepeatableCall(machine) ?? reachedBy(machine.spec.postconditions).find(mayCountStates);
  if (call === undefined) return undefined;
  const clause = `\`${nativeNameOf(call)}\` may depend on which states are visited`;
  return { span: call.span, clause, variables: hidden };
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
