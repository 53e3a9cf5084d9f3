import { present } from "../base/present.js";
import type { ArmSet } from "../engine/arms.js";
import type { StutterVariant } from "../engine/language.js";
import { NO_PLACE, withNotes } from "../engine/note.js";
import type { Outline } from "../engine/outline.js";
import type { CheckResult, ClaimResult } from "../engine/result.js";
import { languageOf } from "../languages.js";
import { type CallAnswer, callQuestionOf, findCallCaveat, hasPassed, unanswered } from "./call-caveat.js";
import type { InternalOptions } from "./check.js";
import { listCrashQuestions } from "./crash-caveats.js";
import { isGranted } from "./outcome/grant-holds.js";
import { type Amendment, answerAll, type Check, type Question } from "./variant-search.js";

/** Runs `checkFirst`, and then `check` on the variants of the model. */
export async function checkWithCaveats(
  model: Outline,
  options: InternalOptions,
  checkFirst: (options: InternalOptions) => Promise<CheckResult>,
  check: Check,
): Promise<CheckResult> {
  let arms: ArmSet = [];
  const onArms = (found: ArmSet): void => {
    arms = found;
  };
  const result = await checkFirst({ ...options, onArms });
  return withCaveats(result, model, options, check, arms);
}

/**
 * Adds what variants of the model show about the claims of a result. That changes no status and no count.
 *
 * @param arms `Counters.arms` of its search. Without them, fairness is not examined
 */
export async function withCaveats(
  result: CheckResult,
  model: Outline,
  options: InternalOptions,
  check: Check,
  arms?: ArmSet,
): Promise<CheckResult> {
  if (options.induct !== undefined) return result;
  const questions = [
    ...(arms === undefined ? [] : listFairnessQuestions(result, model, arms)),
    ...(result.exact ? [...listCallQuestions(result, model), ...listCrashQuestions(result, model)] : []),
  ];
  return questions.length === 0 ? result : answerAll(questions, result, options, check);
}

/** A part of the states can show that a branch is forced, so the claims may be undecided. */
function listFairnessQuestions(result: CheckResult, model: Outline, arms: ArmSet): Question[] {
  const isFinished = result.exact || result.cut?.kind === "max-states" || result.cut?.kind === "max-depth";
  const claims = result.claims
    .filter(({ kind }) => kind === "property" || kind === "refines")
    .filter((claim) => isGranted(claim) || claim.status === "undecided");
  const variant = isFinished && claims.length > 0 ? languageOf(model).stutterVariant?.(model, arms) : undefined;
  return variant === undefined ? [] : [fairnessQuestion(variant, claims)];
}

function fairnessQuestion(variant: StutterVariant, claims: readonly ClaimResult[]): Question {
  const noteOn = ({ name, span = NO_PLACE }: ClaimResult, reason: string) => {
    const message = `it is not known whether ${name} holds only because fairness forces a branch: ${reason}`;
    return { kind: "branch never taken", name, message, span } as const;
  };
  const leaveOpen = (some: readonly ClaimResult[], reason: string): Amendment => {
    const notes = some.filter(isGranted).map((claim) => noteOn(claim, reason));
    return (result) => withNotes(result, notes);
  };
  return {
    leaveOpen: (reason) => leaveOpen(claims, reason),
    answer: async (check) => {
      const names = claims.map(({ name }) => name);
      const found = await check(variant.model, names);
      const again = ({ name }: ClaimResult) => present(found.claims.find((each) => each.name === name));
      const findings = variant.findingsOf(claims.map(again).filter(({ status }) => status === "fails"));
      const open = claims.filter((claim) => again(claim).status === "undecided");
      const addNotes = leaveOpen(open, "that search did not finish");
      return (result) => addNotes({ ...result, findings: [...result.findings, ...findings] });
    },
  };
}

function listCallQuestions(first: CheckResult, model: Outline): Question[] {
  const holding = first.claims.filter((claim) => hasPassed(claim, first));
  const names = holding.map(({ name }) => name);
  const question = callQuestionOf(model, names);
  if (question === undefined) return [];
  const add =
    ({ findings, notes = [], ...caveat }: CallAnswer): Amendment =>
    (result) =>
      withNotes({ ...result, ...caveat, findings: [...result.findings, ...findings] }, notes);
  return [
    {
      leaveOpen: (reason) => add(unanswered(question, reason)),
      answer: async (check) => add(await findCallCaveat(question, check)),
    },
  ];
}
