import { present } from "../../core/base/present.js";
import { NO_PLACE } from "../../core/contracts/note.js";
import { type Remark, remarkOn, withRemarks } from "../../core/contracts/remark.js";
import { type Gap, gapsOf } from "../../core/contracts/remarks/gap.js";
import { remarksOnTime } from "../../core/contracts/remarks/time-scope.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { type Model, withDeadlockAllowed } from "../../core/language/model.js";
import { magnitudeOf } from "../../core/model/values/domain.js";
import { Cover, listDiscrete, MIN_STATES, type Violation } from "../../features/assembly/doubts-of-proofs.js";
import { withOpenTies } from "../../features/time/open-ties.js";
import { evidenceInRealTime } from "../../features/time/real-time.js";
import { withTime } from "../../features/time/time.js";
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
 * A proof covers whole ticks, and continuous time too if the spec is closed. Any other claim needs the searches of a
 * check, within a cap. They have the constants of the model, so they confirm no proof for other values.
 */

/** A proof leaves out these errors, which whole ticks can have too. */
const LIMITS_OF_ENGINES = ["overflow", "limit", "recursion"];

/** Costly states get fewer, so that the search leaves time for the proof. The seconds are seconds of work. */
const COSTLY = { seconds: 5, states: 1000 };

/** If a collection can grow with each step, the memory of a search grows with the square of its depth. */
const DEPTH_OF_GROWTH = 1000;

/** The claims by what is known about the time between their ticks. `deadlock` stands for the errors of steps. */
export interface BetweenTicks {
  readonly covered: Parameters<typeof remarksOnTime>[0];
  /** Their traces have a real `now`. */
  readonly violations: readonly Violation[];
  /** Why the other claims are not covered, as a clause. */
  readonly reason: string;
}

type Verdicts = Parameters<typeof provedIn>[0] & Pick<ProofResult, "errors">;

/** `model` has the symbolic constants of the proof. Returns undefined if the spec has no time. */
export async function coverTime(problem: Problem, model: Model, deadline: Deadline): Promise<BetweenTicks | undefined> {
  if (!model.proof?.deadlines) return undefined;
  const all = [...model.claims.filter((_, at) => isProvable(at, model)).map(({ name }) => name), DEADLOCK];
  if (listDiscrete(model).length > 0) return { covered: { discrete: all }, violations: [], reason: "" };
  const { closed } = withOpenTies(model.proof.written as Model) ?? {};
  const continuous = closed ? [...closed, DEADLOCK] : [];
  const left = all.filter((name) => !continuous.includes(name));
  const searched = left.length > 0 ? problem.modelForCheck : undefined;
  if (searched?.time === undefined)
    return { covered: { continuous }, violations: [], reason: "the spec is neither closed nor fit for a search" };

  const search = (of: Model): Promise<Cover> => {
    const cover = new Cover(withDeadlockAllowed(of), left, {
      isConstrained: of.constraints.length > 0,
      needsErrors: true,
    });
    return cover.search((variant, claims) => searchCapped(variant, claims, deadline));
  };
  // A proof ignores the constraints, but a search within them gets deeper.
  const within = searched.constraints.length > 0 ? (await search(searched)).violations : [];
  const free = await search(present(withTime({ ...searched.time.original, constraints: [] }).model));
  const violations = [...within, ...free.violations].map((each) => ({
    ...each,
    remark: evidenceInRealTime(each.remark, searched),
  }));
  const [symbolic] = model.proof.every;
  if (symbolic !== undefined)
    return { covered: { continuous }, violations, reason: `no search with half ticks covers every ${symbolic}` };
  const covered = { continuous: [...continuous, ...free.continuous], halved: free.halved };
  return { covered, violations, reason: free.uncovered?.reason ?? "" };
}

async function searchCapped(variant: Model, claims: readonly string[], deadline: Deadline): Promise<CheckResult> {
  const searched = { ...withSafetyOnly(variant), constraints: variant.constraints };
  const mayGrow = searched.variables.some(({ type }) => type.kind !== "int" && magnitudeOf(type) === undefined);
  const limits = { maxStates: affordableStates(searched), ...(mayGrow && { maxDepth: DEPTH_OF_GROWTH }) };
  const result = await checkUntil(deadline, searched, { claims, continue: true, ...limits });
  const faults = result.faults.filter(({ fault }) => !LIMITS_OF_ENGINES.includes(fault.kind));
  // The states behind such an error are missing.
  const cut = faults.length < result.faults.length && { exact: false, claims: result.claims.map(withoutPass) };
  return { ...result, faults, ...cut };
}

function withoutPass(claim: CheckResult["claims"][number]): CheckResult["claims"][number] {
  return claim.status === "fails"
    ? claim
    : { ...claim, status: "undecided", reason: "a number or a value is too large" };
}

function affordableStates(model: Model): number {
  const cost = probe(new Runner(model), [], 200, new Deadline(0.1));
  const price = cost ? cost.steps * PRICES.compiledStep + cost.nodes * PRICES.compiledNode : Infinity;
  return Math.min(MIN_STATES, Math.max(COSTLY.states, Math.floor((SECOND * COSTLY.seconds) / price)));
}

/** Returns why some proved verdicts do not count, and the remarks on all. */
export function judgeBetweenTicks(time: BetweenTicks, proof: Verdicts): { gaps: Gap[]; remarks: Remark[] } {
  const proved = [...provedIn(proof), ...(proof.errors.status === "proved" ? [DEADLOCK] : [])];
  const isProved = (name: string): boolean => proved.includes(name);
  const violations = time.violations.filter(({ remark }) => remark.claims.some(isProved));
  const known = [...Object.values(time.covered).flat(), ...violations.flatMap(({ remark }) => remark.claims)];
  const claims = proved.filter((name) => !known.includes(name));
  const reason = `the proof covers only whole ticks, and ${time.reason}`;
  const open =
    claims.length === 0 ? [] : [remarkOn("half ticks undecided", { claims, span: NO_PLACE, message: reason })];
  const gaps = [...violations.map(({ gap }) => gap), ...open.map(({ code }) => ({ code, reason, repair: "", claims }))]
    // Each proof rests on the absence of errors.
    .map((gap) => (gap.claims?.includes(DEADLOCK) ? { ...gap, claims: undefined } : gap));
  const stands = (name: string): boolean => isProved(name) && gapsOf(name, gaps).length === 0;
  const covered = Object.entries(time.covered).map(([scope, names]) => [scope, names.filter(stands)]);
  const [evidence = open] = violations.map(({ remark }) => [remark]);
  return { gaps, remarks: [...evidence, ...remarksOnTime(Object.fromEntries(covered))] };
}

export function withTimeCovered(result: ProofResult, time: BetweenTicks | undefined): ProofResult {
  if (time === undefined) return result;
  const { gaps, remarks } = judgeBetweenTicks(time, result);
  const withheld = withoutProofsOf(result, gaps, ({ reason }) => reason);
  return withRemarks(withheld, remarks);
}
