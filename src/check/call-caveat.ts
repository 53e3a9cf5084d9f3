import type { JoinedCode } from "../base/joined-code.js";
import { present } from "../base/present.js";
import { spanBefore } from "../engine/crash-caveat.js";
import type { LabelVariant } from "../engine/language.js";
import type { Outline } from "../engine/outline.js";
import type { CallCaveat, CheckResult, Finding } from "../engine/result.js";
import { languageOf } from "../languages.js";
import { isGranted } from "./outcome/grant-holds.js";
import { type CheckVariant, undecidedIn } from "./variant-search.js";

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

export interface CallAnswer {
  /** The names of the claims that would fail, or end in an error. */
  readonly broken: readonly string[];
  readonly caveat: CallCaveat;
  readonly findings: readonly Finding[];
}

/** Returns undefined if none of the claims reads what such code assigns. */
export function callQuestionOf(model: Outline, holding: readonly string[]): CallQuestion | undefined {
  const all = languageOf(model).joinedCode?.(model) ?? [];
  const claims = holding.filter((name) => all.some(({ readers }) => readers.includes(name)));
  const joined = all.filter(({ readers }) => readers.some((name) => claims.includes(name)));
  return claims.length === 0 ? undefined : { model, claims, joined };
}

export function unanswered({ claims }: CallQuestion, reason: string): CallAnswer {
  return { broken: [], caveat: { claims: [], faults: [], undecided: { claims, reason } }, findings: [] };
}

/** Returns undefined if the claims also hold with the labels. The repair has no label that its failures do not need. */
export async function findCallCaveat(question: CallQuestion, check: CheckVariant): Promise<CallAnswer | undefined> {
  const first = await searchWithLabels(question, check);
  if (first === undefined || first.broken.length === 0) return first;
  let answer = first;
  let needed = question.joined;
  for (const code of question.joined) {
    const joined = needed.filter((each) => each !== code);
    const without = joined.length > 0 && (await searchWithLabels({ ...question, claims: first.broken, joined }, check));
    if (!without || without.broken.length < first.broken.length) continue;
    answer = without;
    needed = joined;
  }
  return { ...answer, caveat: { ...answer.caveat, undecided: first.caveat.undecided } };
}

async function searchWithLabels(question: CallQuestion, check: CheckVariant): Promise<CallAnswer | undefined> {
  const variant = languageOf(question.model).labelVariant?.(question.model, question.joined);
  if (variant === undefined) return unanswered(question, "the spec needs further changes with that label");
  let { claims } = question;
  let found: CheckResult | undefined;
  // A claim that fails in only one of the two merely lacks the new label in an `at`.
  for (const model of new Set([variant.widened, variant.model])) {
    found = await check(model, claims, { continue: claims.length > 1 });
    claims = found.claims.filter((claim) => claims.includes(claim.name) && !isGranted(claim)).map(({ name }) => name);
    if (claims.length === 0) return undefined;
  }
  return answerOf({ ...question, claims }, variant, present(found));
}

function answerOf(question: CallQuestion, { edits }: LabelVariant, found: CheckResult): CallAnswer {
  const { model, joined } = question;
  const asked = found.claims.filter(({ name }) => question.claims.includes(name));
  const claims = asked
    .filter(({ status }) => status === "fails")
    .map((claim) => ({ ...claim, span: claim.span && spanBefore(edits, claim.span) }));
  const faulty = asked.filter(({ kind, name }) => found.faults.some(({ during }) => during === `${kind} ${name}`));
  const faults = found.faults
    .filter(({ during }) => faulty.some(({ kind, name }) => during === `${kind} ${name}`))
    .map(({ fault, ...rest }) => ({ ...rest, fault: { ...fault, span: spanBefore(edits, fault.span) } }));
  const broken = [...new Set([...claims, ...faulty].map(({ name }) => name))];
  const open = asked.filter((claim) => !isGranted(claim) && !broken.includes(claim.name));
  const undecided = undecidedIn(found, open);
  if (broken.length === 0) return { broken, caveat: { claims, faults, undecided }, findings: [] };
  const changes = joined.map((each) => `${placeOf(each, model)}: ${each.advice}.`);
  const advice = `To check that, change the spec ${changes.join(" Also ")}`;
  const harm = `a step of its own would break ${broken.join(" and ")}`;
  const findings = joined.map(
    ({ variable, step, span }): Finding => ({
      kind: "step never taken",
      name: variable,
      message: `\`${variable}\` is assigned within the step ${step}; ${harm}`,
      hiddenFrom: broken,
      span,
    }),
  );
  return { broken, caveat: { claims, faults, undecided, repair: { advice, edits } }, findings };
}

function placeOf({ place }: JoinedCode, { source }: Outline): string {
  const file = source.fileAt(place);
  return `in line ${source.lineOf(place)}${file.start === 0 ? "" : ` of ${file.source.name}`}`;
}
