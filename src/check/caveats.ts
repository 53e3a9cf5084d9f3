import { withinStack } from "../core/base/limits.js";
import type { Outline } from "../core/contracts/outline.js";
import type { Doubt, Question, QuestionContext } from "../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../core/contracts/result.js";
import { engineFactoryOf, languageOf } from "../speed/language.js";
import { searchToEnd } from "./check-claims.js";
import type { Clock } from "./clock.js";
import { isCutByCaller } from "./further/search-beside.js";
import { SearchLog } from "./further/search-log.js";
import { answerAll } from "./further/variant-search.js";
import { searchWithoutView } from "./further/without-view.js";
import { type Check, type CheckOptions, type Options, splitOptions, startClockOf, withChanges } from "./options.js";
import { withSmallStack } from "./outcome/unfinished.js";
import { simulate } from "./simulation/simulate.js";

/** Returns the options of the first search of a check that has caveats. */
export function optionsOfFirst(model: Outline, given: Options): Options {
  const examinesFairness = given.request.induct === undefined;
  const log = new SearchLog(model, given.request, given.session);
  return withChanges(given, { role: { examinesFairness }, session: { log } });
}

/** Runs `checkFirst`, and then `check` on the variants of the model. */
export async function checkWithCaveats(
  model: Outline,
  given: Options,
  checkFirst: (options: Options) => Promise<CheckResult>,
  check: Check = searchToEnd,
): Promise<CheckResult> {
  const clock = startClockOf(given);
  const options = optionsOfFirst(model, given);
  return examineVerdicts(await checkFirst(options), model, options, clock, check);
}

/** Adds the search without an inexact `VIEW`, and then the caveats of the model whose search has decided. */
export async function examineVerdicts(
  first: CheckResult,
  model: Outline,
  options: Options,
  clock: Clock,
  check: Check = searchToEnd,
): Promise<CheckResult> {
  const decided = await searchWithoutView(first, model, options, clock);
  return withCaveats(decided.result, decided.model, options, clock, check);
}

/** Only the search and its caveats. */
export function checkRealStates(model: Outline, options: CheckOptions = {}): Promise<CheckResult> {
  return checkWithCaveats(model, splitOptions(options), (first) => searchToEnd(model, first));
}

/** Adds what variants of the model show about the claims of a result. That changes no status and no count. */
export async function withCaveats(
  result: CheckResult,
  model: Outline,
  options: Options,
  clock: Clock,
  check: Check = searchToEnd,
): Promise<CheckResult> {
  const isAtLimit = result.cut !== undefined && result.counts.states > 0 && !options.session.signal?.aborted;
  if (options.request.induct !== undefined || !(result.exact || isAtLimit)) return result;
  // Only the claims of the spec itself are examined for forced branches.
  const later = withChanges(options, { role: { examinesFairness: undefined } });
  const context = contextOf(later, clock);
  const questions = listQuestions(model, (doubt) => doubt.questions?.(result, model, context));
  return questions.length === 0 ? result : answerAll(questions, result, later, check, clock);
}

export function contextOf(options: Options, clock: Clock): QuestionContext {
  const [{ maxStates, maxSteps, maxDepth }, { signal }] = [options.request, options.session];
  return {
    signal,
    limits: { maxStates, maxSteps, maxDepth },
    secondsLeft: () => clock.secondsLeft(),
    isCutByCaller: (cut) => isCutByCaller(cut, options),
    engineOf: (model) => engineFactoryOf(model)(model, []),
    simulate: (model, walks) => simulate(model, { ...walks, signal }),
  };
}

/** A variant can need more stack than the search of its model, whose verdict must not get lost. */
export function listQuestions(model: Outline, ask: (doubt: Doubt) => readonly Question[] | undefined): Question[] {
  const tooDeep: Question = { name: "stack", leaveOpen: () => withSmallStack, answer: async () => withSmallStack };
  return languageOf(model).doubts.flatMap((doubt) => withinStack(() => ask(doubt) ?? []) ?? [{ ...tooDeep }]);
}
