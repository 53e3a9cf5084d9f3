import { asUnsupported } from "../engine/abi/unsupported.js";
import type { CrashCaveatKind } from "../engine/crash-caveat.js";
import type { CrashVariant } from "../engine/language.js";
import type { Outline } from "../engine/outline.js";
import type { CheckResult, ClaimResult, CrashCaveat, FaultResult, TraceStep } from "../engine/result.js";
import { languageOf } from "../languages.js";
import { locationOf } from "../search/verdicts.js";
import type { InternalOptions } from "./check.js";
import { isGranted } from "./outcome/grant-holds.js";
import { startClock } from "./progress.js";

/*
 * A claim can hold only because of a rule of `on crash`. So the claims that hold are checked again, in variants of the
 * model with other rules. The results are caveats, and change no status and no count.
 */

type Check = (model: Outline, options: InternalOptions) => Promise<CheckResult>;

/** A variant may have this many times the states, steps and depth of its model, and the spare ones. */
const GROWTH = 4;
const SPARE_DEPTH = { generated: 1000, reference: 100 };
const STEPS_PER_SPARE_STATE = 8;
const STATES = {
  generated: { spare: 250_000, max: 10_000_000 },
  reference: { spare: 5000, max: 200_000 },
};

/** The claims that each kind of caveat can be about. */
const SUBJECTS: readonly (readonly [CrashCaveatKind, (claim: ClaimResult) => boolean])[] = [
  ["crash at done", ({ kind }) => kind !== "reachable"],
  ["possible only by crash", ({ kind }) => kind === "always possible"],
  ["reachable only by crash", (claim) => claim.kind === "reachable" && stepsOf(claim).some(({ isCrash }) => isCrash)],
];

/** Adds the caveats to the result of a complete search, within the time that this search has left. */
export async function withCrashCaveats(
  result: CheckResult,
  model: Outline,
  options: InternalOptions,
  check: Check,
): Promise<CheckResult> {
  const hasCrashes = model.processes?.some(({ mayCrash }) => mayCrash);
  if (!hasCrashes || !result.exact || options.induct !== undefined) return result;
  const clock = startClock({});
  const totalSeconds = (): number => result.seconds + clock.elapsed();
  const checkVariant = async (variant: Outline, claims: readonly string[]): Promise<CheckResult> => {
    await options.reclaimMemory?.();
    const spent = totalSeconds() - (options.from?.seconds ?? 0);
    const { states, steps, depth } = result.counts;
    const found = await check(variant, {
      ...optionsAfter(result, options),
      claims,
      seconds: options.seconds && Math.max(0, options.seconds - spent),
      onProgress: ({ queue }) => options.onProgress?.({ states, steps, depth, queue, seconds: totalSeconds() }),
    });
    if (found.cut && found.counts.steps > maxStepsAfter(result)) return cutAtSteps(found, maxStepsAfter(result));
    return found.cut?.kind === "time" ? { ...found, cut: { kind: "time", seconds: options.seconds ?? 0 } } : found;
  };
  const questions = listQuestions(result, model);
  const crashCaveats: CrashCaveat[] = [];
  for (const [at, question] of questions.entries()) {
    const open = questions.slice(at).map((each) => undecidedCaveat(each, "that search was stopped"));
    options.onProvisional?.({ ...result, crashCaveats: [...crashCaveats, ...open] });
    const caveat = await findCrashCaveat(question, checkVariant);
    if (caveat !== undefined) crashCaveats.push(caveat);
  }
  return { ...result, seconds: totalSeconds(), ...(crashCaveats.length > 0 && { crashCaveats }) };
}

function listQuestions(result: CheckResult, model: Outline): CrashQuestion[] {
  return SUBJECTS.flatMap(([kind, isSubject]) => {
    const claims = result.claims.filter((claim) => isGranted(claim) && isSubject(claim)).map(({ name }) => name);
    const variant = claims.length === 0 ? undefined : languageOf(model).crashVariant?.(model, kind);
    return variant === undefined ? [] : { kind, variant, claims, faults: result.faults };
  });
}

/** Keeps the resources and reductions of a check, but not its checkpoints and listeners. */
function optionsAfter(result: CheckResult, options: InternalOptions): InternalOptions {
  const { counts, engine } = result;
  const { keeper, from, why, onRestart, onProfile, onDecided, onSlowdown, ...kept } = options;
  const { spare, max } = STATES[engine.name];
  return {
    ...kept,
    engine: engine.name,
    continue: true,
    maxStates: Math.min(GROWTH * counts.states + spare, max, options.maxStates ?? max),
    maxSteps: maxStepsAfter(result),
    maxDepth: Math.min(GROWTH * counts.depth + SPARE_DEPTH[engine.name], options.maxDepth ?? Number.POSITIVE_INFINITY),
  };
}

/** Few states can have many steps, for example if each restart doubles the range of a `pick`. */
function maxStepsAfter({ counts, engine }: CheckResult): number {
  return GROWTH * counts.steps + STEPS_PER_SPARE_STATE * STATES[engine.name].spare;
}

/** `Cut` has no kind for a limit on steps, so the undecided claims get it as their reason. */
function cutAtSteps(found: CheckResult, limit: number): CheckResult {
  const reason = `that search was cut off at ${limit.toLocaleString("en-US")} steps`;
  const claims = found.claims.map((claim) => (claim.status === "undecided" ? { ...claim, reason } : claim));
  return { ...found, claims, cut: undefined };
}

interface CrashQuestion {
  readonly kind: CrashCaveatKind;
  readonly variant: CrashVariant;
  /** The names of claims that hold in the model itself. */
  readonly claims: readonly string[];
  /** The errors of the model itself. */
  readonly faults: readonly FaultResult[];
}

/** Returns undefined if the claims also hold in the variant, and it has no new error. */
async function findCrashCaveat(
  question: CrashQuestion,
  check: (variant: Outline, claims: readonly string[]) => Promise<CheckResult>,
): Promise<CrashCaveat | undefined> {
  const { variant, claims } = question;
  const supported = claims.filter((name) => !variant.excluded?.claims.includes(name));
  try {
    return caveatOf(question, await check(variant.model, supported));
  } catch (error) {
    const refused = asUnsupported(error);
    if (refused === undefined) throw error;
    return undecidedCaveat(question, `the compiled engine does not support ${refused.construct}`);
  }
}

function undecidedCaveat({ kind, variant, claims }: CrashQuestion, reason: string): CrashCaveat {
  return { kind, claims: [], faults: [], undecided: { claims, reason }, repair: variant.repair?.([]) };
}

function caveatOf(question: CrashQuestion, found: CheckResult): CrashCaveat | undefined {
  const { kind, variant } = question;
  const lost = found.claims.filter((claim) => question.claims.includes(claim.name) && !isGranted(claim));
  const claims = lost.filter(({ status }) => status === "fails").map((claim) => variant.restate?.(claim) ?? claim);
  const known = new Set(question.faults.map(({ fault }) => locationOf(fault)));
  // The other variants have no step that the model lacks.
  const faults = kind === "crash at done" ? found.faults.filter(({ fault }) => !known.has(locationOf(fault))) : [];
  if (lost.length + faults.length === 0) return undefined;
  const open = lost.filter(({ status }) => status !== "fails");
  const cause = found.cut ? { cut: found.cut } : { reason: open[0]?.reason ?? variant.excluded?.reason };
  const undecided = open.length === 0 ? undefined : { claims: open.map(({ name }) => name), ...cause };
  return { kind, claims, faults, undecided, repair: variant.repair?.([...claims, ...faults].flatMap(stepsOf)) };
}

/** Includes the step that closes a loop, or that ends in an error. */
export function stepsOf(found: Pick<ClaimResult, "trace"> | FaultResult): TraceStep[] {
  const { states = [], loop } = found.trace ?? {};
  const last = "step" in found ? found.step : loop?.back;
  return [...states.map(({ step }) => step), last].filter((step) => step !== undefined);
}
