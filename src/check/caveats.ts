import { isStackOverflow } from "../base/limits.js";
import { listAtomicityQuestions } from "../doubts/atomicity/doubt.js";
import { listLocalQuestions } from "../doubts/atomicity/joined-locals.js";
import { listBusyWaitQuestions } from "../doubts/busy-waits/question.js";
import {
  type CallAnswer,
  callQuestionOf,
  findCallCaveat,
  hasPassed,
  isUnrefuted,
  unanswered,
} from "../doubts/calls/doubt.js";
import { listCrashQuestions } from "../doubts/crashes/doubt.js";
import { listEndQuestions } from "../doubts/false-ends/doubt.js";
import { listWaitQuestions } from "../doubts/late-waits/doubt.js";
import { listChangeQuestions } from "../doubts/unseen-changes/doubt.js";
import type { Outline } from "../engine/outline.js";
import { hasRemark, isOfForm, withRemarks } from "../engine/remark.js";
import type { CheckResult } from "../engine/result.js";
import { checkClaims } from "./check-claims.js";
import { SearchLog } from "./further/search-log.js";
import { type Amendment, answerAll, type Question } from "./further/variant-search.js";
import type { Check, InternalOptions } from "./options.js";
import { withSmallStack } from "./outcome/unfinished.js";
import { type Clock, startClock } from "./progress.js";

/** Returns the options of the first search of a check that has caveats. */
export function optionsOfFirst(model: Outline, given: InternalOptions): InternalOptions {
  return { ...given, log: new SearchLog(model, given), examinesFairness: given.induct === undefined };
}

/** Runs `checkFirst`, and then `check` on the variants of the model. */
export async function checkWithCaveats(
  model: Outline,
  given: InternalOptions,
  checkFirst: (options: InternalOptions) => Promise<CheckResult>,
  check: Check = checkClaims,
): Promise<CheckResult> {
  const clock = startClock(given);
  const options = optionsOfFirst(model, given);
  return withCaveats(await checkFirst(options), model, options, clock, check);
}

/** Adds what variants of the model show about the claims of a result. That changes no status and no count. */
export async function withCaveats(
  result: CheckResult,
  model: Outline,
  options: InternalOptions,
  clock: Clock,
  check: Check = checkClaims,
): Promise<CheckResult> {
  const isAtLimit = result.cut !== undefined && result.counts.states > 0 && !options.signal?.aborted;
  if (options.induct !== undefined || !(result.exact || isAtLimit)) return result;
  // Only the claims of the spec itself are examined for forced branches.
  const later = { ...options, examinesFairness: undefined };
  const questions = listQuestions(result, model, later, clock);
  return questions.length === 0 ? result : answerAll(questions, result, later, check, clock);
}

export function listQuestions(result: CheckResult, model: Outline, options: InternalOptions, clock: Clock): Question[] {
  return [
    () => listCallQuestions(result, model),
    () => listWaitQuestions(model, listAskedClaims(result), result.exact),
    () => listCrashQuestions(result, model),
    () => listChangeQuestions(result, model, options),
    () => listEndQuestions(result, model, options),
    () => listBusyWaitQuestions(result, model, options),
    () => listAtomicityQuestions(result, model, () => ({ signal: options.signal, seconds: clock.secondsLeft() })),
    () => listLocalQuestions(result, model),
  ].flatMap(listWithinStack);
}

/** A variant can need more stack than the search of its model, whose verdict must not get lost. */
export function listWithinStack(list: () => Question[]): Question[] {
  try {
    return list();
  } catch (error) {
    if (!isStackOverflow(error)) throw error;
    return [{ name: "stack", leaveOpen: () => withSmallStack, answer: async () => withSmallStack }];
  }
}

function listAskedClaims(first: CheckResult): string[] {
  const isAsked = first.exact ? hasPassed : isUnrefuted;
  return first.claims.filter((claim) => isAsked(claim, first)).map(({ name }) => name);
}

function listCallQuestions(first: CheckResult, model: Outline): Question[] {
  const question = callQuestionOf(model, listAskedClaims(first));
  if (question === undefined) return [];
  const add =
    (answer: CallAnswer): Amendment =>
    (result) =>
      withRemarks(result, first.exact ? answer : withOnlyFailures(answer));
  return [
    {
      name: "labels",
      doubt: {
        search: "the search for races at calls",
        claims: question.claims,
        details: { caveat: "label at a call" },
      },
      leaveOpen: (reason) => add(unanswered(question, reason)),
      answer: async (check) => add(await findCallCaveat(question, check)),
    },
  ];
}

function withOnlyFailures(remarks: CallAnswer): CallAnswer {
  if (!hasRemark({ remarks }, "hidden race")) return remarks.filter((each) => !isOfForm("caveat", each));
  return remarks.map((each) => (isOfForm("caveat", each) ? { ...each, undecided: undefined } : each));
}
