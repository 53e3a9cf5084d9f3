import type { Expectation } from "../../base/claims.js";
import type { Outline } from "../../engine/outline.js";
import { languageOf } from "../../languages.js";
import type { Pause } from "../options.js";
import type { Attempts } from "../renumbering/attempts.js";
import { finish } from "../simulate.js";
import { isTemporal } from "../temporal/check-temporal.js";
import { hasAllTraces, isAnswered } from "../test-answer.js";
import { seekEndlessRun } from "./endless-run.js";
import { prepareWalkers, type Walkers } from "./walks.js";

/*
 * A test continues after violations, so its search of an endless spec would never end. It ends once traces have
 * settled whether the model passes. A finite search goes on, and keeps its result.
 */

/** The first attempts of renumbering come before this, and may decide all claims. A deep search has large states. */
const FIRST = { states: 50_000, depth: 2000 };

/** The test looks again whenever the search has grown by this factor. */
const GROWTH = 2;

/** The work of the random runs for each state of the search. */
const WORK_PER_STATE = 16;

/** Returns the pause that ends a test whose answer is known. */
export function endAtAnswer(attempts: Attempts): Pause | undefined {
  const { model, options } = attempts;
  const { tested } = options;
  if (tested === undefined || languageOf(model).maySearchAgain?.(model) === false) return undefined;
  const needsGraph = (expected: Expectation): boolean => expected.kind === "fails" && isOfGraph(expected.claim, model);
  const withoutGraph = { ...tested, expectations: tested.expectations.filter((each) => !needsGraph(each)) };
  const expectsLasso = tested.expectations.some(needsGraph);
  let due = 0;
  let walkers: Walkers | undefined;
  let isEndless = false;
  return async (search) => {
    const { states, depth } = search.counts;
    if (states < due || (states < FIRST.states && depth < FIRST.depth)) return undefined;
    due = GROWTH * states;
    const known = search.result();
    const isSettled = isAnswered(known, tested);
    if (!isSettled && !(expectsLasso && hasAllTraces(known, withoutGraph))) return undefined;
    if (!isEndless && !attempts.isEndless && languageOf(model).unbounded?.(model).length) {
      walkers ??= prepareWalkers(model, { ...options, claims: [] });
      const work = WORK_PER_STATE * Math.max(states, FIRST.states);
      isEndless = await finish(seekEndlessRun(walkers, work, () => attempts.isStopped));
    }
    if (!isEndless && !attempts.isEndless) return undefined;
    if (isSettled) return { ...known, cut: { kind: "max-states", limit: states } };
    // The paused search has no graph yet.
    const start = await attempts.searchStart(search, states / GROWTH, true);
    return start.cut?.kind === "max-states" && isAnswered(start, tested) ? start : undefined;
  };
}

function isOfGraph(name: string, { claims }: Outline): boolean {
  return claims.some((claim) => claim.name === name && isTemporal(claim));
}
