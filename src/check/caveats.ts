import { withNotes } from "../engine/note.js";
import type { Outline } from "../engine/outline.js";
import type { CheckResult } from "../engine/result.js";
import { type CallAnswer, callQuestionOf, findCallCaveat, hasPassed, unanswered } from "./call-caveat.js";
import type { InternalOptions } from "./check.js";
import { listCrashQuestions } from "./crash-caveats.js";
import { type Amendment, answerAll, type Check, type Question } from "./variant-search.js";

/** Runs `checkFirst`, and then `check` on the variants of the model. */
export async function checkWithCaveats(
  model: Outline,
  options: InternalOptions,
  checkFirst: (options: InternalOptions) => Promise<CheckResult>,
  check: Check,
): Promise<CheckResult> {
  const result = await checkFirst({ ...options, examinesFairness: options.induct === undefined });
  return withCaveats(result, model, options, check);
}

/** Adds what variants of the model show about the claims of a result. That changes no status and no count. */
export async function withCaveats(
  result: CheckResult,
  model: Outline,
  options: InternalOptions,
  check: Check,
): Promise<CheckResult> {
  if (options.induct !== undefined) return result;
  const questions = result.exact ? [...listCallQuestions(result, model), ...listCrashQuestions(result, model)] : [];
  return questions.length === 0 ? result : answerAll(questions, result, options, check);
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
