import { checkInRealTime } from "../check/time/real-time.js";
import { findViolation, isDiscrete, MIN_STATES, type Violation } from "../doubts/of-proofs.js";
import { type Remark, withRemarks } from "../engine/remark.js";
import type { CheckResult } from "../engine/result.js";
import type { Model } from "../steps/model.js";
import { withHalfTicks } from "../steps/time/time.js";
import { magnitudeOf } from "../typed/values/domain.js";
import { isProvable } from "./check/obligations.js";
import { Runner } from "./concrete/runner.js";
import { Deadline } from "./deadline.js";
import { withoutProofsOf } from "./misread.js";
import type { Problem } from "./problem.js";
import { DEADLOCK } from "./progress/rule/rule.js";
import { checkUntil, withSafetyOnly } from "./refute/breadth.js";
import { probe } from "./refute/probe.js";
import { type ProofResult, provedIn } from "./result.js";
import { PRICES, SECOND } from "./work.js";

/*
 * A proof covers whole ticks. As in a check, a claim that half ticks break is false in real time, and stays undecided.
 * The search has the constants of the model, so it is a test and no proof.
 */

/** A proof leaves out these errors, which whole ticks can have too. */
const LIMITS_OF_ENGINES = ["overflow", "limit", "recursion"];

/** Costly states get fewer, so that the search leaves time for the proof. The seconds are seconds of work. */
const COSTLY = { seconds: 5, states: 1000 };

/** If a collection can grow with each step, the memory of a search grows with the square of its depth. */
const DEPTH_OF_GROWTH = 1000;

export interface HalfTicks {
  /** Its traces have a real `now`. */
  readonly found: CheckResult;
  readonly span: Remark["span"];
}

type Verdicts = Parameters<typeof provedIn>[0] & Pick<ProofResult, "errors">;

/** Returns no search if the spec has no time, or if half ticks do not apply to it. */
export async function searchHalfTicks(problem: Problem, deadline: Deadline): Promise<HalfTicks[]> {
  const model = problem.model.proof?.deadlines && problem.modelForCheck;
  if (!model?.time || model.time.countsTicks || isDiscrete(model)) return [];
  const halved = withHalfTicks(model.time.original);
  if (halved === undefined) return [];
  const claims = halved.claims.filter((_, at) => isProvable(at, halved)).map(({ name }) => name);
  const free = withSafetyOnly(halved);
  const { constraints } = halved;
  // A proof ignores the constraints, but a search within them gets deeper.
  const within = constraints.length > 0 ? [await search({ ...free, constraints }, claims, deadline)] : [];
  return [...within, await search(free, claims, deadline)];
}

async function search(searched: Model, claims: readonly string[], deadline: Deadline): Promise<HalfTicks> {
  const mayGrow = searched.variables.some(({ type }) => type.kind !== "int" && magnitudeOf(type) === undefined);
  const limits = { maxStates: affordableStates(searched), ...(mayGrow && { maxDepth: DEPTH_OF_GROWTH }) };
  const result = await checkUntil(deadline, searched, { claims: [...claims, DEADLOCK], continue: true, ...limits });
  const faults = result.faults.filter(({ fault }) => !LIMITS_OF_ENGINES.includes(fault.kind));
  return { found: checkInRealTime({ ...result, faults }, searched), span: searched.tree.spec.name.span };
}

function affordableStates(model: Model): number {
  const cost = probe(new Runner(model), [], 200, new Deadline(0.1));
  const price = cost ? cost.steps * PRICES.compiledStep + cost.nodes * PRICES.compiledNode : Infinity;
  return Math.min(MIN_STATES, Math.max(COSTLY.states, Math.floor((SECOND * COSTLY.seconds) / price)));
}

/** Returns what half ticks break of the proved verdicts. `deadlock` stands for the errors of steps. */
export function findBetweenTicks(searches: readonly HalfTicks[], proof: Verdicts): Violation | undefined {
  const proved = [...provedIn(proof), ...(proof.errors.status === "proved" ? [DEADLOCK] : [])];
  return searches.map(({ found, span }) => findViolation(found, proved, span)).find(Boolean);
}

export function withoutBrokenProofs(result: ProofResult, searches: readonly HalfTicks[]): ProofResult {
  return searches.reduce(withoutProofsBrokenBy, result);
}

function withoutProofsBrokenBy(result: ProofResult, halves: HalfTicks): ProofResult {
  const violation = findBetweenTicks([halves], result);
  if (violation === undefined) return result;
  const { remark, gap } = violation;
  // Each proof rests on the absence of errors.
  const gaps = [remark.claims.includes(DEADLOCK) ? { ...gap, claims: undefined } : gap];
  const withheld = withoutProofsOf(result, gaps, ({ reason }) => reason);
  return withRemarks(withheld, [remark]);
}
