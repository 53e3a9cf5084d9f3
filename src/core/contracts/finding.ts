import { joinList } from "../base/diagnostic.js";
import type { Span } from "../base/source.js";
import { type CodeOf, type Remark, type RemarkDetails, remarkOn, rowOf, subjectOf } from "./remark.js";
import { pluralize, withoutLayout } from "./remarks/phrases.js";

/*
 * Makes the remarks of the group `finding`. Several searches, and the reader of stored files, share their words:
 *
 *     findingOn("step never taken", { name: "Send", span }).message === "Send is never taken"
 */

export interface FindingFacts {
  readonly span: Span;
  /** The step, variable, fairness or other part of the spec. For a finding on one claim, that claim. */
  readonly name: string;
  /** The idle part of that claim. */
  readonly text?: string | undefined;
  /** The kind of `name`: `variable`, `channel` or `constant`. */
  readonly what?: string | undefined;
  /** Code that repairs the spec. */
  readonly instead?: string | undefined;
  /** The claims that would fail without a forced branch. */
  readonly claims?: readonly string[] | undefined;
  /** The number of states that a constraint has cut off. */
  readonly outside?: number | undefined;
  /** Present if that constraint is the bound of a `linearizable` claim. */
  readonly maxPending?: number | undefined;
  /** Replaces the usual words. A code without a row in `WORDS` needs it. */
  readonly message?: string | undefined;
  readonly details?: RemarkDetails | undefined;
}

const WORDS: Partial<Record<CodeOf<"finding">, (facts: FindingFacts) => string>> = {
  "step never taken": ({ name }) => `${name} is never taken`,
  "label never reached": ({ name }) => `label ${name} is never reached`,
  "step changes nothing": ({ name }) => `${name} is taken, but never changes anything`,
  "left side never true": ({ name, text }) => `in ${name}, ${quote(text)} is never true, so its \`=>\` holds trivially`,
  "leads from nowhere": ({ name, text }) => `in ${name}, ${quote(text)} is never true, so its \`~>\` holds trivially`,
  "always over an empty set": ({ name, text }) => `in ${name}, ${quote(text)} ranges over a set that is always empty`,
  "true of every behaviour": ({ name }) => `${name} is always true, whatever the steps do`,
  "needs no step": ({ name }) =>
    `${name} would also hold if no step were ever taken, so it says nothing about progress`,
  "fair to nothing": ({ name }) => `${quote(name)} has no effect: none of these steps ever changes anything`,
  "no fair behaviour": ({ name }) => `no behaviour satisfies the fairness of ${name}, so no liveness claim can fail`,
  "fair branch only stutters": describeStutteringBranch,
  "equal values add once": ({ name, instead }) =>
    `equal values in ${quote(name)} are added once; to add each: ${quote(instead)}`,
  "no claim depends on": ({ what, name }) => `no claim depends on the ${what} ${name}`,
  "no model checks": ({ name }) => `no model checks ${name}: add \`holds ${name}\` to a model`,
  "model checks no claim": ({ name }) =>
    `model ${name} names no claims, so it checks none: add \`holds\` and their names`,
  "symmetry broken": ({ name }) => `the spec breaks the symmetry ${name}, so TLC may miss states: remove \`SYMMETRY\``,
  "view assumed": ({ name }) => `only one state with each value of the \`VIEW\` ${name} was checked and expanded`,
  "class not used": ({ name }) => `${name} was not used, but TLC would replace definitions of its module with it`,
  "cut off by a constraint": describeCutOff,
};

export function findingOn(code: CodeOf<"finding">, facts: FindingFacts): Remark {
  const { span, name, claims = [], message = WORDS[code]?.(facts) ?? code, details } = facts;
  const named = rowOf({ code })?.about === "one claim" ? [name] : claims;
  return remarkOn(code, { claims: named, span, message, details: { name, ...details } });
}

function quote(code = ""): string {
  return `\`${withoutLayout(code)}\``;
}

function describeStutteringBranch({ name, instead, claims = [] }: FindingFacts): string {
  const effect = claims.length === 0 ? "" : `, without which ${joinList(claims)} would fail`;
  const advice =
    instead === undefined
      ? "to let it do nothing for ever, remove its fairness"
      : `to let the process stay for ever, make it fair only by ${quote(instead)}`;
  const finding = `a branch of ${name} only stutters, so fairness forces another branch${effect}`;
  return `${finding}; ${advice}. If the real system guarantees that branch or outcome, declare fairness for it`;
}

function describeCutOff({ name, outside = 0, maxPending }: FindingFacts): string {
  const [states, them] = [pluralize(outside, "state"), outside === 1 ? "it" : "them"];
  if (maxPending === undefined)
    return `constraint ${name} cut off ${states}: claims were checked in ${them}, but no steps were taken from ${them}`;
  const cut = `the bound of ${pluralize(maxPending, "abandoned call")} cut off ${states}`;
  return `${cut}: to raise it, write \`pending max ${maxPending + 2}\` before the brace`;
}

/** The findings about a step that does nothing. */
export const IDLE_STEPS: readonly string[] = ["step never taken", "label never reached", "step changes nothing"];

/** The findings about fairness that has no effect. */
export const IDLE_FAIRNESS: readonly string[] = ["fair to nothing", "fair action omits variables"];

/** True for the finding that the fairness of this step has no effect. */
export function isFairTo(finding: Remark, step: string): boolean {
  return (
    IDLE_FAIRNESS.includes(finding.code) &&
    subjectOf(finding)
      .split(/[^\w!.]+/)
      .includes(step)
  );
}

/** Returns the claim of a finding that says that it tests nothing, or less than it seems to. */
export function emptiedClaimOf(remark: Remark): string | undefined {
  const row = rowOf(remark);
  return row?.group === "finding" && row.about === "one claim" ? remark.claims[0] : undefined;
}
