import { present } from "../../core/base/present.js";
import type { Outline } from "../../core/contracts/outline.js";
import { listRemarks, needsAllStates, remarkOn, withoutRemarks, withRemarks } from "../../core/contracts/remark.js";
import { type CheckResult, listSelected } from "../../core/contracts/result.js";
import { onlyFailures } from "../../core/verdict/untraced.js";
import { languageOf } from "../../speed/language.js";
import { searchToEnd } from "../check-claims.js";
import type { Clock } from "../clock.js";
import type { Check, Options, Request } from "../options.js";
import { listUnrefuted, withUnfinished } from "../outcome/unfinished.js";
import type { PausedSearch } from "../running/pauses.js";
import { WITHOUT_VIEW } from "./budgets.js";
import { isCutByCaller, searchBeside } from "./search-beside.js";

/*
 * A `VIEW` that is not exact can hide a violation. So a complete search under such a view is followed by one without
 * it. The result keeps the counts of the first search, which are those of TLC.
 */

const SPARE_DEPTH = 5000;
const STEPS_PER_LOOK = 2000;
const SEARCH = "the search without the `VIEW`";

/** Returns the joined result, and the model whose search gave its verdicts. */
export async function searchWithoutView(
  first: CheckResult,
  model: Outline,
  options: Options,
  clock: Clock,
): Promise<{ readonly result: CheckResult; readonly model: Outline }> {
  const { request, role, session } = options;
  const language = languageOf(model);
  const view =
    first.exact && first.cut === undefined ? language.evaluating?.inexactView(model, listSelected(first)) : undefined;
  if (view === undefined || view.isWriting) return { result: first, model };

  if (!role.hasOtherVersion) session.onProvisional?.(withUnfinished(first, SEARCH, listUnrefuted(first)));
  await session.reclaimMemory?.();
  const unviewed = present(language.evaluating?.apart(model));
  const beside = { options, clock, size: first, activity: "searching without the view" };
  const budget = Math.max(WITHOUT_VIEW.states, WITHOUT_VIEW.growth * first.counts.states);
  const checkWhileSmall: Check = (each, own) =>
    searchToEnd(each, own, async (paused) => endIfStatesGrow(paused, first, request));
  // Compiled code would meet the effect of a temporal claim only after the whole search, which then starts again.
  const isInterpreted = first.engine.name === "reference" && model.claims.some(({ kind }) => kind === "property");
  const found = await searchBeside(checkWhileSmall, unviewed, beside, {
    request: {
      ...(isInterpreted && { engine: "reference" }),
      why: request.why,
      maxStates: Math.min(budget, request.maxStates ?? budget),
      knownStates: first.counts.states,
      // The look at a partial graph has a limit of time, not of work.
      isTemporalAtEnd: true,
    },
    role: { searchName: "without view", stepsPerTurn: Math.max(STEPS_PER_LOOK, first.counts.steps / 16) },
    session: { onDecided: onlyFailures(session.onDecided) },
  });
  const isComplete = found.exact && found.cut === undefined;
  const joined = isComplete ? withVerdictsOf(found, first) : withFailuresOf(found, first);
  const message = `the \`VIEW\` ${view.name} is not exact, and a search without it ${describeOutcome(found)}`;
  const noted = withRemarks(joined, [remarkOn("search without view", { claims: [], span: view.span, message })]);
  const open = joined.status !== "fails" && isCutByCaller(found.cut, options) ? listUnrefuted(joined) : [];
  const result = { ...withUnfinished(noted, SEARCH, open), seconds: clock.totalSeconds() };
  return { result, model: isComplete ? unviewed : model };
}

/**
 * The states of a hidden log that gains an element with each step would take quadratic memory. After a
 * failure, only `--continue` needs the other verdicts. Without it, the limit counts states in place of levels.
 */
function endIfStatesGrow(
  { counts, findGrowth, result }: PausedSearch,
  first: CheckResult,
  request: Request,
): CheckResult | undefined {
  const spent = first.status === "fails" && !request.continue ? counts.states : counts.depth - first.counts.depth;
  if (spent < SPARE_DEPTH) return undefined;
  const isGrowing = listRemarks("note", { remarks: findGrowth() }).some(({ details }) => details?.gainsElements);
  return isGrowing ? { ...result(), cut: { kind: "max-states", limit: counts.states } } : undefined;
}

function describeOutcome({ exact, cut, status, counts }: CheckResult): string {
  const states = `${counts.states.toLocaleString("en-US")} ${counts.states === 1 ? "state" : "states"}`;
  if (exact && cut === undefined) return `has decided the claims, with ${states}`;
  return status === "fails" ? "has found a violation" : `was cut off after ${states}, and has found no violation`;
}

/** Postconditions are about the first search, as are the counts and what they depend on. */
function withVerdictsOf(found: CheckResult, first: CheckResult) {
  const { counts, engine, reduction, postconditions, faults: ofFirst, rejection } = first;
  const faults = postconditions === undefined || found.faults.length > 0 ? found.faults : ofFirst;
  const status = faults.length > 0 ? "fails" : found.status;
  return {
    ...found,
    status,
    counts,
    engine,
    ...(reduction && { reduction }),
    faults,
    ...(postconditions && { postconditions }),
    ...(rejection && { rejection }),
  };
}

function withFailuresOf(found: CheckResult, first: CheckResult): CheckResult {
  // The second search has taken steps that the view hides from the first.
  const known = withoutRemarks(first, needsAllStates);
  if (found.status !== "fails") return first.status === "holds" ? first : known;
  const claims = first.claims.map((claim, at) => (found.claims[at]?.status === "fails" ? found.claims[at] : claim));
  const { faults } = found.faults.length > 0 ? found : first;
  return { ...known, status: "fails", claims, faults };
}
