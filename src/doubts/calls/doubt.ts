import { type AddedLabels, editsOf, type JoinedCode, placeOf } from "../../base/joined-code.js";
import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import { type CheckVariant, undecidedIn } from "../../check/further/variant-search.js";
import { isGranted } from "../../check/outcome/grant-holds.js";
import { spanBefore } from "../../engine/crash-caveat.js";
import type { CheckNote } from "../../engine/note.js";
import type { Outline } from "../../engine/outline.js";
import { type AnyRemark, type Remark, remarkOn } from "../../engine/remark.js";
import type { CallCaveat, CheckResult, ClaimResult, FaultResult, Finding } from "../../engine/result.js";
import { languageOf } from "../../languages.js";
import { type FailsWith, withoutNeedlessLabels } from "../shared/needed-labels.js";

/*
 * A claim can hold only because the code after a call, or before a procedure's first label, has no step of its own. So
 * the claims that read what this code assigns are checked again, with labels before it.
 */

export interface CallQuestion {
  readonly model: Outline;
  /** The names of claims that hold in the model itself. */
  readonly claims: readonly string[];
  readonly joined: readonly JoinedCode[];
}

/** What a result gains. It is empty if the claims also hold with the labels. */
export type CallAnswer = readonly AnyRemark[];

/** The outcome of the claims with some labels. */
export interface Trial extends Pick<CallCaveat, "claims" | "faults" | "undecided"> {
  /** The names of the claims that would fail, or end in an error. */
  readonly broken: readonly string[];
  /** Those that would do so perhaps only because an `at` or the fairness lacks the new label. */
  readonly outdated: readonly string[];
  /** The failures of those that hold only if a process counts as `at` its next label before it has run the code. */
  readonly suspected: readonly ClaimResult[];
}

const DEADLOCK = "deadlock";
export const NEEDS_CHANGES = "the spec needs further changes with that label";

/** Returns undefined if none of the claims reads what such code assigns. */
export function callQuestionOf(model: Outline, holding: readonly string[]): CallQuestion | undefined {
  const all = languageOf(model).joinedCode?.(model) ?? [];
  const claims = holding.filter((name) => all.some(({ readers }) => readers.includes(name)));
  const joined = all.filter(({ readers }) => readers.some((name) => claims.includes(name)));
  return claims.length === 0 ? undefined : { model, claims, joined };
}

export function unanswered(question: CallQuestion, reason: string): CallAnswer {
  return answerOf(question, openTrial(question.claims, reason));
}

/** The repair leaves out the labels that its failures do not need. */
export async function findCallCaveat(question: CallQuestion, check: CheckVariant): Promise<CallAnswer> {
  const { model, joined } = question;
  const first = await tryLabels(question, { labels: joined, edits: editsOf(joined) }, check);
  const { broken } = first;
  let trial = first;
  const failsWith: FailsWith<JoinedCode> = async (labels, checkFewer) => {
    const found = await tryLabels({ model, claims: broken }, { labels, edits: editsOf(labels) }, checkFewer);
    if (found.broken.length < broken.length) return false;
    trial = { ...first, claims: found.claims, faults: found.faults };
    return true;
  };
  const needed = broken.length === 0 ? joined : await withoutNeedlessLabels(joined, Infinity, check, failsWith);
  const notes = first.outdated.map((name) => noteOnOutdated(name, question));
  const suspected = first.suspected.map((claim) => remarkOnSuspected(claim, question));
  return [...answerOf({ ...question, joined: needed }, trial), ...notes, ...suspected];
}

function openTrial(claims: readonly string[], reason: string): Trial {
  const undecided = claims.length === 0 ? undefined : { claims, reason };
  return { claims: [], faults: [], broken: [], outdated: [], suspected: [], undecided };
}

export async function tryLabels(
  question: Omit<CallQuestion, "joined">,
  added: AddedLabels,
  check: CheckVariant,
): Promise<Trial> {
  const variant = languageOf(question.model).labelVariant?.(question.model, added, question.claims.includes(DEADLOCK));
  if (variant === undefined) return openTrial(question.claims, NEEDS_CHANGES);
  const missing = question.claims.filter(
    (name) => name !== DEADLOCK && !variant.model.claims.some((each) => each.name === name),
  );
  const asked = question.claims.filter((name) => !missing.includes(name));
  if (asked.length === 0) return openTrial(missing, NEEDS_CHANGES);
  const search = (model: Outline, names: readonly string[]) => check(model, names, { continue: names.length > 1 });
  const found = await search(variant.model, asked);
  const lost = found.claims.filter((claim) => asked.includes(claim.name) && !hasPassed(claim, found));
  const failed = lost.filter((claim) => claim.status === "fails" || faultsOf(claim, found).length > 0);
  let broken = failed.filter((claim) => !variant.mayBeUnfair(claim));
  const unconfirmed: ClaimResult[] = [];
  let suspected: readonly ClaimResult[] = [];
  let unfinished = found;
  for (const model of variant.widened) {
    if (broken.length === 0) break;
    const again = await search(model, namesOf(broken));
    const holding = namesOf(again.claims.filter((claim) => hasPassed(claim, again)));
    const isCut = again.cut !== undefined || again.status === "incomplete";
    const standing = namesOf(again.claims.filter((claim) => isCut && isUnrefuted(claim, again)));
    const unknown = broken.filter(({ name }) => standing.includes(name) && !holding.includes(name));
    if (unknown.length > 0) unfinished = again;
    if (model === variant.ahead) suspected = broken.filter(({ name }) => holding.includes(name));
    unconfirmed.push(...unknown);
    broken = broken.filter((claim) => !holding.includes(claim.name) && !unknown.includes(claim));
  }
  const restore = (span: Span): Span => spanBefore(added.edits, span);
  const open = [
    ...lost.filter((claim) => !failed.includes(claim)),
    ...unconfirmed,
    ...missing.map((name) => ({ name })),
  ];
  const failuresOf = (claims: readonly ClaimResult[]): ClaimResult[] =>
    claims
      .filter(({ status }) => status === "fails")
      .map((each) => ({ ...each, span: each.span && restore(each.span) }));
  return {
    claims: failuresOf(broken),
    suspected: failuresOf(suspected),
    faults: broken
      .flatMap((claim) => faultsOf(claim, found))
      .map((each) => ({ ...each, fault: { ...each.fault, span: restore(each.fault.span) } })),
    broken: namesOf(broken),
    outdated: namesOf(failed.filter((claim) => !broken.includes(claim))),
    undecided: undecidedIn(unfinished, open, missing.length > 0 ? NEEDS_CHANGES : "that search ended in an error"),
  };
}

export function faultsOf({ kind, name }: ClaimResult, { faults }: CheckResult): FaultResult[] {
  return faults.filter(({ step, during }) => (kind === DEADLOCK ? step !== undefined : during === `${kind} ${name}`));
}

/** The claim about deadlock also stands for the errors of steps, even if deadlock is allowed. */
export function hasPassed(claim: ClaimResult, result: CheckResult): boolean {
  const isAllowed = claim.kind === DEADLOCK && claim.status === "not selected" && result.exact;
  return (isGranted(claim) || isAllowed) && faultsOf(claim, result).length === 0;
}

/** Like `hasPassed`, for a search that is cut off. */
export function isUnrefuted(claim: ClaimResult, result: CheckResult): boolean {
  const isChecked = claim.status !== "not selected" || claim.kind === DEADLOCK;
  return isChecked && claim.status !== "fails" && faultsOf(claim, result).length === 0;
}

function namesOf(claims: readonly ClaimResult[]): string[] {
  return claims.map(({ name }) => name);
}

function answerOf({ model, joined }: CallQuestion, { claims, faults, broken, undecided }: Trial): CallAnswer {
  if (broken.length === 0 && undecided === undefined) return [];
  const changes = joined.map((each) => `${placeOf(each.place, model.source)}: ${each.advice}.`);
  const repair = { advice: `To check that, change the spec ${changes.join(" Also ")}`, edits: editsOf(joined) };
  const named = broken.filter((name) => name !== DEADLOCK).join(" and ");
  const harm = `which hides ${named === "" ? "a failure" : `a violation of ${named}`}`;
  const findings = joined.map(({ variable, span }): Finding => {
    const message = `this assignment to \`${variable}\` has no step of its own, ${harm}`;
    return { code: "hidden race", name: variable, message, hiddenFrom: broken, span };
  });
  return [{ code: "label at a call", claims, faults, undecided, repair }, ...(broken.length === 0 ? [] : findings)];
}

function noteOnOutdated(name: string, { model, joined }: CallQuestion): CheckNote {
  const places = joined
    .filter(({ readers }) => readers.includes(name))
    .map((each) => placeOf(each.place, model.source));
  const subject = name === DEADLOCK ? "the check" : name;
  const excuse = "perhaps only because an `at` or the fairness does not provide for that step";
  const message = `${subject} would fail with a label ${places.join(" and ")}, ${excuse}`;
  const { span } = model.claims.find((each) => each.name === name) ?? present(joined[0]);
  return { code: "possible hidden race", name, message, span };
}

function remarkOnSuspected(claim: ClaimResult, question: CallQuestion): Remark {
  const { span, message } = noteOnOutdated(claim.name, question);
  const evidence = { claims: [claim], faults: [], premise: "with one more label at a call" };
  return remarkOn("possible hidden race", { claims: [claim.name], span, message, evidence });
}
