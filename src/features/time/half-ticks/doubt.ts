import { COPIES } from "../../../check/further/budgets.js";
import type { Cut } from "../../../core/contracts/cut.js";
import { isInGroup, subjectOf, withoutRemarks, withRemarks } from "../../../core/contracts/remark.js";
import type {
  Amendment,
  Doubt,
  Question,
  QuestionContext,
  VariantOptions,
} from "../../../core/contracts/remarks/doubt.js";
import { type Gap, gapsOf } from "../../../core/contracts/remarks/gap.js";
import { remarksOnTime } from "../../../core/contracts/remarks/time-scope.js";
import type { CheckResult, ClaimResult } from "../../../core/contracts/result.js";
import { type Model, withDeadlockAllowed } from "../../../core/language/model.js";
import { TICKS } from "../../../core/language/names/time.js";
import { isUnrefutedInside } from "../../../core/verdict/grant-holds.js";
import { DEADLOCK, faultsOf, listAskedClaims } from "../../shared/doubts/claims.js";
import { TICK } from "../tick.js";
import { assumeWholeTicks } from "../time.js";
import { Cover, type SearchSize, type Uncovered } from "./cover.js";
import { IF_DISCRETE } from "./violation.js";

/*
 * Whole ticks do not cover real time: `now > t + 1` can be true before `now >= t + 2`. So a verdict stands only if
 * cover.ts extends it to the time between ticks, or if the model says that the system has no such time.
 */

/** A search that need not end gets as many states as the first one, and at least these. */
export const MIN_STATES = 100_000;

/** Open ties get this many times the states of the first search. They can make a finite spec endless. */
const GROWTH_BY_TIES = 16;

export const halfTicks: Doubt<Model> = {
  assumptions: assumeWholeTicks,
  // If nothing ages, time passes without a step.
  review: (result, { model }) =>
    withoutRemarks(result, (each) => isInGroup("finding", each) && subjectOf(each) === TICK && !!model.time),
  questions: (first, model, context) => (first.exact && model.time ? askAboutTime(first, model, context) : []),
  sought: "violations between ticks",
};

/** Returns the claims of which the model says `within ticks`, unless it has a constraint of that name. */
export function listDiscrete({ chosen, constraints }: Model): string[] {
  if (constraints.some(({ name }) => name === TICKS)) return [];
  return (chosen?.expectations ?? []).flatMap((each) =>
    each.kind === "holds" && each.within.includes(TICKS) ? each.claim : [],
  );
}

function askAboutTime(first: CheckResult, model: Model, { limits }: QuestionContext): readonly Question[] {
  const passed = listAskedClaims(first);
  const stuck = first.claims.find(({ kind, status }) => kind === DEADLOCK && status === "fails");
  const isAsked = (claim: ClaimResult): boolean => {
    // More behaviours cannot break a `reachable`, but they can reach one that fails.
    if (claim.kind === "reachable") return claim.status === "fails";
    // Beside a deadlock, the assertions still have to hold.
    if (claim === stuck) return faultsOf(claim, first).length === 0;
    return passed.includes(claim.name) || (model.chosen?.bounds !== undefined && isUnrefutedInside(claim));
  };
  const claims = first.claims.filter(isAsked).map(({ name }) => name);
  const discrete = listDiscrete(model);
  if (claims.length === 0) return [];
  if (discrete.length > 0) return [known((result) => withinTicks(result, claims, discrete))];
  const cutting = first.constraints.map(({ name }) => name);
  const cover = new Cover(stuck ? withDeadlockAllowed(model) : model, claims, {
    isConstrained: first.counts.outside > 0,
    hasErrors: first.faults.some(({ step }) => step !== undefined),
    unnamed: model.time?.original.constraints.map(({ name }) => name).filter((name) => !cutting.includes(name)),
  });
  if (cover.left.length === 0) return [known((result) => withCover(result, cover))];
  const { dependent } = cover;
  const answer: Question["answer"] = async (check) => {
    await cover.search((variant, asked, size) => check(variant, asked, optionsOf(size, first, limits)));
    return (result) => withCover(result, cover);
  };
  const leaveOpen: Question["leaveOpen"] = (cause, isStopped) => (result) => {
    const cut = isStopped ? ({ kind: "interrupted" } as const) : undefined;
    const gap = gapOf({ claims: dependent, reason: `half ticks are not covered, since ${cause}`, cut });
    return withGaps(result, dependent.length === 0 ? [] : [gap]);
  };
  return [
    {
      name: "half ticks",
      decides: "by search",
      doubt: { search: "a further search between ticks", claims },
      answer,
      leaveOpen,
    },
  ];
}

/** Returns a question that needs no search. */
function known(amend: Amendment): Question {
  return { name: "half ticks", decides: "known", answer: async () => amend, leaveOpen: () => amend };
}

function optionsOf(
  size: SearchSize,
  { counts, engine }: CheckResult,
  limits: QuestionContext["limits"],
): VariantOptions {
  const { spare } = COPIES.states[engine.name];
  const common = { purpose: size, maxDepth: limits.maxDepth };
  if (size === "whole") return { ...common, ...limits, continue: false, maxSteps: limits.maxSteps ?? Infinity };
  const states = {
    brief: spare,
    "like the first": Math.max(counts.states, MIN_STATES),
    large: GROWTH_BY_TIES * counts.states + spare,
  }[size];
  const maxSteps = size === "large" && { maxSteps: GROWTH_BY_TIES * counts.steps + COPIES.stepsPerSpareState * spare };
  // In a search without a limit on depth, a sequence that grows makes the work quadratic.
  const maxDepth = Math.min(
    GROWTH_BY_TIES * counts.depth + COPIES.spareDepth[engine.name],
    limits.maxDepth ?? Infinity,
  );
  return { ...common, ...maxSteps, maxDepth, maxStates: Math.min(states, limits.maxStates ?? states) };
}

function withinTicks(result: CheckResult, claims: readonly string[], named: readonly string[]): CheckResult {
  const restate = (claim: ClaimResult): ClaimResult =>
    named.includes(claim.name) && claim.status.startsWith("holds") && claim.kind !== "reachable"
      ? { ...claim, status: "holds within", within: [...claim.within, TICKS] }
      : claim;
  return withRemarks({ ...result, claims: result.claims.map(restate) }, remarksOnTime({ discrete: claims }));
}

function withCover(result: CheckResult, { continuous, halved, violations, uncovered }: Cover): CheckResult {
  // The advice on a violation comes first, and a report shows equal advice once.
  const [first] = violations;
  const open = uncovered ? [{ ...gapOf(uncovered), ...(first && { repair: first.gap.repair }) }] : [];
  const gaps = [...violations.map(({ gap }) => gap), ...open];
  const unbroken = halved.filter((name) => gapsOf(name, gaps).length === 0);
  const remarks = [...violations.map(({ remark }) => remark), ...remarksOnTime({ continuous, halved: unbroken })];
  return withRemarks(withGaps(result, gaps), remarks);
}

function gapOf({ claims, reason, cut, advice = cut && adviseOnCut(cut) }: Uncovered): Gap {
  return { code: "half ticks undecided", reason, repair: advice ? `${advice} ${IF_DISCRETE}` : IF_DISCRETE, claims };
}

function adviseOnCut(cut: Cut): string {
  switch (cut.kind) {
    case "max-states":
    case "max-depth":
      return `To search on, raise --${cut.kind}, or leave it out.`;
    case "memory":
    case "disk":
      return "To search on, use more --memory, or smaller constants.";
    default:
      return "To search on, give the check more time. With --checkpoint, it can be resumed.";
  }
}

function withGaps(result: CheckResult, gaps: readonly Gap[]): CheckResult {
  if (gaps.length === 0) return result;
  const claims = result.claims.map((claim): ClaimResult => {
    const [gap] = claim.kind === DEADLOCK && claim.status === "fails" ? [] : gapsOf(claim.name, gaps);
    const { isUnrefutedInside, ...rest } = claim;
    return gap ? { ...rest, status: "undecided", within: [], reason: gap.reason } : claim;
  });
  const hasFailure = result.faults.length > 0 || claims.some(({ status }) => status === "fails");
  return { ...result, status: hasFailure ? "fails" : "incomplete", claims, gaps: [...(result.gaps ?? []), ...gaps] };
}
