import { isStackOverflow } from "../../core/base/limits.js";
import { asUnsupported } from "../../core/contracts/language/unsupported.js";
import type { Amendment, CheckVariant, Question } from "../../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { isGranted } from "../../core/verdict/grant-holds.js";
import { type Clock, startClock } from "../clock.js";
import { type Check, type Options, type Request, splitOptions } from "../options.js";
import { withSmallStack, withUnfinished } from "../outcome/unfinished.js";
import type { SearchSize } from "../running/pauses.js";
import { COPIES, GRACE } from "./budgets.js";
import { isCutByCaller, searchBeside } from "./search-beside.js";

/* Searches variants of a model after its check, each within a budget of work. */

/** Amends a result, within the time that its check has left. A result that is cut off gains only failures. */
export async function answerAll(
  questions: readonly Question[],
  result: CheckResult,
  options: Options,
  check: Check,
  clock: Clock,
): Promise<CheckResult> {
  const checkVariant = variantChecker(result, options, check, clock);
  let amended = result;
  const searches = new Map<string, number>();
  for (const [at, question] of questions.entries()) {
    if (!options.role.hasOtherVersion)
      options.session.onProvisional?.(result.exact ? questions.slice(at).reduce(withStopped, amended) : amended);
    const open = new Set<string>();
    const amend = await answerIfSupported(question, async (variant, claims, { purpose, ...wanted } = {}) => {
      const count = searches.get(question.name) ?? 0;
      searches.set(question.name, count + 1);
      const searchName = `${question.name} ${count} for ${claims.join()}${purpose ? `: ${purpose}` : ""}`;
      // An error of the model itself would end the search too early.
      const own = splitOptions({ ...(result.faults.length === 0 && wanted), claims, searchName });
      const found = await checkVariant(variant, own);
      if (result.exact && isCutByCaller(found.cut, options))
        for (const each of found.claims)
          if (claims.includes(each.name) && each.status !== "fails" && !isGranted(each)) open.add(each.name);
      return found;
    });
    amended = amend(amended);
    if (question.doubt) amended = withUnfinished(amended, question.doubt.search, [...open], question.doubt.details);
  }
  return { ...amended, seconds: clock.totalSeconds() };
}

function withStopped(result: CheckResult, { leaveOpen, doubt }: Question): CheckResult {
  const open = leaveOpen("that search was stopped", true)(result);
  return doubt ? withUnfinished(open, doubt.search, doubt.claims, doubt.details) : open;
}

function variantChecker(result: CheckResult, options: Options, check: Check, clock: Clock): Check {
  const { request, session } = options;
  const activity = "checking a copy of the spec";
  // An earlier slice of a resumed check may have reported a failure that it found in this time.
  const hasGrace = !result.exact || session.from !== undefined;
  const grace = hasGrace ? Math.min(GRACE.seconds, GRACE.share * (request.seconds ?? 0)) : 0;
  const rest = startClock({ seconds: request.seconds && Math.max(grace, clock.secondsLeft() ?? 0) });
  return async (variant, own) => {
    await session.reclaimMemory?.();
    // The interpreter would take minutes for the spare states of the compiled engine.
    const name = own.request.engine ?? result.engine.name;
    const size = { counts: result.counts, engine: { ...result.engine, name } };
    const limits = {
      ...budgetAfter(size, request),
      ...(!result.exact && limitsAfterCut(result, request)),
      // A search without a limit on its steps has none on its work either.
      ...(own.request.maxSteps === Infinity && { knownStates: undefined }),
    };
    const beside = { options, clock, size, activity };
    const found = await searchBeside(check, variant, beside, {
      request: { ...limits, ...own.request, seconds: rest.secondsLeft() },
      role: { ...own.role, isVariant: true },
      // After a cut-off, the checkpoint remains that of the model.
      session: { ...(!result.exact && { log: undefined }), ...own.session },
    });
    const maxSteps = Math.max(maxStepsAfter(size), own.request.maxSteps ?? 0);
    return found.cut && found.counts.steps > maxSteps ? cutAtSteps(found, maxSteps) : found;
  };
}

/** A variant that got further than the search of the model could be blamed for a bug of the model itself. */
function limitsAfterCut(result: CheckResult, request: Request): Request {
  const reached = result.cut?.kind === "max-depth" ? (request.maxStates ?? Infinity) : result.counts.states;
  const maxSteps = request.maxSteps ?? maxStepsAfter(result);
  return { maxStates: Math.min(reached, COPIES.states[result.engine.name].spare), maxSteps };
}

async function answerIfSupported(question: Question, check: CheckVariant): Promise<Amendment> {
  try {
    return await question.answer(check);
  } catch (error) {
    const refused = asUnsupported(error);
    if (refused === undefined) throw error;
    const leaveOpen = question.leaveOpen(`the compiled engine does not support ${refused.construct}`);
    return isStackOverflow(error) ? (result) => withSmallStack(leaveOpen(result)) : leaveOpen;
  }
}

/** Returns the request of a search with a budget. */
export function budgetAfter(result: SearchSize, request: Request): Request {
  const { counts, engine } = result;
  const { spare, max } = COPIES.states[engine.name];
  return {
    engine: engine.name,
    continue: true,
    maxStates: Math.min(COPIES.growth * counts.states + spare, max, request.maxStates ?? max),
    maxSteps: maxStepsAfter(result),
    knownStates: counts.states,
    maxDepth: Math.min(
      COPIES.growth * counts.depth + COPIES.spareDepth[engine.name],
      request.maxDepth ?? Number.POSITIVE_INFINITY,
    ),
  };
}

/** Few states can have many steps, for example if each restart doubles the range of a `pick`. */
function maxStepsAfter({ counts, engine }: SearchSize): number {
  return COPIES.growth * counts.steps + COPIES.stepsPerSpareState * COPIES.states[engine.name].spare;
}

/** `Cut` has no kind for a limit on steps, so the undecided claims get it as their reason. */
function cutAtSteps(found: CheckResult, limit: number): CheckResult {
  const reason = `that search was cut off at ${limit.toLocaleString("en-US")} steps`;
  const claims = found.claims.map((claim) => (claim.status === "undecided" ? { ...claim, reason } : claim));
  return { ...found, claims, cut: undefined };
}
