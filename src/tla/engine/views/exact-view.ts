import { listAcceptedBounds } from "../../../core/base/config-expectations.js";
import type { Span } from "../../../core/base/source.js";
import { findingOn } from "../../../core/contracts/finding.js";
import type { InexactView } from "../../../core/contracts/language.js";
import { type Remark, remarkOn } from "../../../core/contracts/remark.js";
import type { Gap } from "../../../core/contracts/remarks/gap.js";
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
import { mayGrowForEver } from "./growth.js";
import { HiddenParts, type HiddenUse } from "./hidden-parts.js";
import { HiddenReads, type Read } from "./hidden-reads.js";
import { keptParts } from "./kept-parts.js";
import { mayWriteUnseen } from "./unseen-writes.js";

/*
 * A VIEW is exact for a claim if all that it hides is only written, or read by other claims. Two states with the same
 * view then have successors that agree in all that it keeps, and the claim does not tell them or their steps apart. So
 * that agreement is a bisimulation, and the first state with a view stands for all: see docs/internals/symmetry.md.
 */

const UNCHECKED = "Errors in hidden variables are not checked, such as a wrong type, a missing key or an overflow";

/**
 * Returns the note that a view is exact for these claims, or the finding that it is assumed.
 *
 * @param isFinished true if a search has visited all views
 */
export function remarkOnView(machine: Machine, view: Named, claims: readonly string[], isFinished = true): Remark {
  const { name, expr } = view;
  const judge = judgeOf(machine, view);
  const [obstacle] = judge.obstacles(claims, isFinished);
  if (obstacle !== undefined) {
    const checked = `only one state with each value of the \`VIEW\` ${name} was checked and expanded`;
    return findingOn("view assumed", { name, span: obstacle.span, message: `${checked}, but ${obstacle.clause}` });
  }
  const isAll = machine.claims.every((claim) => claims.includes(claim.name));
  const readers = `guard, ${isAll ? "" : "selected "}claim or listed variable`;
  const exact = `the \`VIEW\` ${name} is exact: no ${readers} depends on what it hides`;
  const message = judge.hidden.variables.length === 0 ? exact : `${exact}. ${UNCHECKED}`;
  return { ...remarkOn("view exact", { claims: [], span: expr.span, message }), details: { view: name } };
}

/** See `Evaluating.inexactView`. `everystep tlc` trusts a view, as TLC does. */
export function inexactViewOf(machine: Machine, claims: readonly string[]): InexactView | undefined {
  const { spec, options, behaviour } = machine;
  if (spec.view === undefined || behaviour === undefined || options.staysInConstraints) return undefined;
  const { name, expr } = spec.view;
  const gaps = judgeOf(machine, spec.view)
    .obstacles(claims, true)
    .map((obstacle) => gapOf(obstacle, name, obstacle.claim ?? claims[0], machine));
  const isAccepted = listAcceptedBounds(spec.input.config).includes(name);
  return gaps.length === 0 ? undefined : { name, span: expr.span, gaps, isAccepted, isWriting: isWriting(spec) };
}

/** @param example a claim for the line that accepts the view */
function gapOf({ uses, claim }: Obstacle, view: string, example: string | undefined, machine: Machine): Gap {
  const quoted = (some: readonly HiddenUse[]): string => some.map(({ name }) => `\`${name}\``).join(", ");
  const growing = uses.filter((each) => mayGrowForEver(each, machine));
  const add =
    growing.length === 0
      ? `Add ${quoted(uses)} to the \`VIEW\` ${view}.`
      : `Bound ${quoted(growing)} by a \`CONSTRAINT\` before you add it to the \`VIEW\` ${view}.`;
  const line = `\\* @everystep holds ${example} within ${view}`;
  const accept = `Only if states with the same view behave alike, add \`${line}\``;
  return {
    code: "view assumed",
    reason: `the \`VIEW\` ${view} hides ${quoted(uses)}, on which ${claim ?? "a step or claim"} may depend`,
    repair: example === undefined ? add : `${add} ${accept} to the configuration.`,
    ...(claim !== undefined && { claims: [claim] }),
  };
}

interface Obstacle {
  readonly span: Span;
  readonly clause: string;
  readonly uses: readonly HiddenUse[];
  /** Undefined if it concerns all claims, deadlock and errors. */
  readonly claim?: string | undefined;
}

const judges = new WeakMap<Machine, Judge>();

function judgeOf(machine: Machine, view: Named): Judge {
  return judges.getOrInsertComputed(machine, () => new Judge(machine, view));
}

class Judge {
  readonly hidden: HiddenParts;
  readonly #machine: Machine;
  readonly #ofSteps: Obstacle | undefined;
  /** For each claim, its first read of something hidden, without and with the subscripts that are like the view. */
  readonly #ofClaims: ReadonlyMap<string, readonly (Read | undefined)[]>;
  #mayWriteUnseen: boolean | undefined;

  constructor(machine: Machine, view: Named) {
    this.#machine = machine;
    this.hidden = new HiddenParts(machine, keptParts(machine, view));
    const isHiding = this.hidden.variables.length > 0;
    this.#ofSteps = isHiding ? this.#findInSteps() : undefined;
    const names = isHiding && this.#ofSteps === undefined ? machine.claims.map(({ name }) => name) : [];
    const tests = [(subscript: Term) => this.#hasAllListed(subscript), () => false];
    this.#ofClaims = new Map(names.map((name) => [name, tests.map((test) => this.#findInClaim(name, test))]));
  }

  obstacles(claims: readonly string[], isFinished: boolean): readonly Obstacle[] {
    if (this.#ofSteps !== undefined) return [this.#ofSteps];
    return [...new Set(claims)].flatMap((claim) => {
      const [read, ofSubscript] = this.#ofClaims.get(claim) ?? [];
      const found = read ?? (ofSubscript && (!isFinished || this.#isWrittenUnseen()) ? ofSubscript : undefined);
      return found === undefined ? [] : { ...obstacleOf(found), claim };
    });
  }

  #isWrittenUnseen(): boolean {
    this.#mayWriteUnseen ??= mayWriteUnseen(this.#machine, this.hidden.variables);
    return this.#mayWriteUnseen;
  }

  /** `Init` may read all variables, since a view skips none of its branches. */
  #findInSteps(): Obstacle | undefined {
    const machine = this.#machine;
    const { spec, evaluator, behaviour } = machine;
    const reads = new HiddenReads(machine, this.hidden);
    if (behaviour !== undefined) reads.visitAction(behaviour.next.term);
    for (const { expr } of [...spec.constraints, ...spec.actionConstraints, ...spec.possible, ...spec.postconditions])
      reads.visit(evaluator.term(expr));
    for (const { term } of behaviour?.temporal ?? []) {
      if (is(term, "fairness")) reads.visitAction(part(term, term.expr.action));
      else reads.visit(term);
    }
    if (reads.first !== undefined) return obstacleOf(reads.first);
    const call = unrepeatableCall(machine) ?? reachedBy(spec.postconditions).find(mayCountStates);
    if (call === undefined) return undefined;
    const clause = `\`${nativeNameOf(call)}\` may depend on which states are visited`;
    return {
      span: call.span,
      clause,
      uses: this.hidden.variables.map((variable) => ({ variable, name: variable.name })),
    };
  }

  #findInClaim(name: string, isLikeView: SubscriptTest): Read | undefined {
    const machine = this.#machine;
    const { spec, evaluator, behaviour, claims } = machine;
    const reads = new HiddenReads(machine, this.hidden);
    const termsOf = (all: readonly Named[]) =>
      all.flatMap((each) => (each.name === name ? evaluator.term(each.expr) : []));
    for (const term of termsOf(spec.invariants)) reads.visit(term);
    for (const term of termsOf(spec.properties)) reads.visitProperty(term, isLikeView);
    if (claims.some((claim) => claim.name === name && claim.part === "liveness"))
      for (const { term } of behaviour?.temporal ?? [])
        if (is(term, "fairness")) visitFairness(machine, term, reads, isLikeView);
    return reads.first;
  }

  /** A step may change only the hidden part of a variable, which `mayWriteUnseen` does not see. */
  #hasAllListed(subscript: Term): boolean {
    const { variables } = this.hidden;
    const own = listParts(this.#machine, subscript);
    const isCovered = (each: Declaration): boolean =>
      variables.includes(each) ? !this.hidden.isPartlyKept(each) : own.includes(each);
    return !own.includes(undefined) && this.#machine.spec.variables.every(isCovered);
  }
}

type SubscriptTest = (subscript: Term) => boolean;

function obstacleOf({ span, use, ...hidden }: Read): Obstacle {
  return { span, clause: `it hides \`${hidden.name}\`, which ${use}`, uses: [hidden] };
}

/** Returns the variables that are whole parts of a term, through tuples and records. Other parts are undefined. */
function listParts(machine: Machine, whole: Term): readonly (Declaration | undefined)[] {
  const term = machine.evaluator.resolve(whole);
  if (!is(term, "tuple") && !is(term, "record")) return [variableOf(term.expr)];
  return childTermsOf(term).flatMap((each) => listParts(machine, each));
}

function mayCountStates(call: Expr): boolean {
  return nativeNameOf(call)?.startsWith("TLCGet") ?? false;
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
  const isOfNext = machine.evaluator.solvesForRoot(action) && originsOf(machine).instancesOf(action);
  const subscript = part(term, term.expr.subscript);
  if (!(isLikeView(subscript) && isOfNext)) reads.visitSubscript(subscript);
  if (!isOfNext) reads.visit(action);
}
