import { MODEL_BOUNDS } from "../base/bounds.js";
import type { Engine } from "../contracts/engine.js";
import type { InexactView } from "../contracts/language.js";
import type { Outline } from "../contracts/outline.js";
import { type Gap, gapsOf } from "../contracts/remarks/gap.js";
import type { CheckResult, ClaimResult, Rung, Status, Trace } from "../contracts/result.js";
import type { Searched } from "./searched.js";

/*
 * The only place that makes the status *holds*. An `Outcome` can have that status only as a `Granted`, whose brand no
 * other module can name. docs/internals/soundness.md lists what the evidence rests on.
 */

declare const brand: unique symbol;

export interface Granted {
  readonly status: "holds" | "holds within";
  readonly within: readonly string[];
  readonly [brand]: true;
}

export interface Withheld {
  readonly status: "undecided";
  readonly reason: string;
  readonly isUnrefutedInside?: true;
}

/** What a check without a violation has covered. */
export interface Coverage {
  /** `states`: also the steps between them. `induction`: the steps of all type-correct states. */
  readonly of: "states" | "behaviours" | "induction";
  readonly hasAllInitialStates: boolean;
  /** True if an initial state is inside the constraints. */
  readonly hasInitialState: boolean;
  /** True if every reachable state was expanded, or for induction every type-correct one. */
  readonly isComplete: boolean;
  /** True if two writes of a safe register overlap. A machine continues from there, but the search does not. */
  readonly hasOverlap?: boolean;
  /** The constraints outside of which no state was expanded. */
  readonly assumed: readonly string[];
  /** The name of a `VIEW` that is not exact, if the model accepts it. */
  readonly acceptedView?: string | undefined;
  /** The reductions that left out states. */
  readonly reductions: readonly { readonly name: string; readonly isVerified: boolean }[];
  /** Those that concern the claim. */
  readonly gaps: readonly Gap[];
}

/** The check of a variant that has an image of each behaviour. See docs/internals/stamps.md. */
interface Image {
  readonly of: "renumbering";
  readonly found: CheckResult;
  /** The index of the claim in `found.claims`. */
  readonly position: number;
  /** True if the claim has the same value in a behaviour and in its image. */
  readonly isPreserved: boolean;
  /** True if the spec is shown to have infinitely many states. */
  readonly isEndless: boolean;
  /** Those of the spec itself that concern the claim. */
  readonly gaps: readonly Gap[];
}

/** A complete search of all runs within the bounds that a model has accepted. See docs/internals/ladder.md. */
interface AcceptedRung {
  readonly of: "rung";
  readonly rung: Rung;
  readonly claim: Pick<ClaimResult, "kind" | "name" | "reason">;
  /** Those that concern the claim. */
  readonly gaps: readonly Gap[];
}

/** A `reachable` needs only a trace of the spec itself. */
export type Evidence = Coverage | Image | AcceptedRung | { readonly of: "witness"; readonly trace: Trace };

/** Returns *holds* if the evidence suffices, and otherwise the reason why the claim is undecided. */
export function grantHolds(evidence: Evidence): Granted | Withheld {
  const reason = findGap(evidence);
  if (reason !== undefined) return { status: "undecided", reason };
  if (evidence.of === "rung")
    return { status: "holds within", within: [...(evidence.rung.within ?? []), MODEL_BOUNDS] } as unknown as Granted;
  const within = "assumed" in evidence ? evidence.assumed : [];
  if (evidence.of === "behaviours" && within.length > 0) {
    const outside = `no behaviour inside ${within.join(" and ")} violates it, but others continue outside`;
    return { status: "undecided", reason: outside, isUnrefutedInside: true };
  }
  const bounds = "acceptedView" in evidence && evidence.acceptedView ? [...within, evidence.acceptedView] : within;
  return { status: bounds.length === 0 ? "holds" : "holds within", within: bounds } as Granted;
}

function findGap(evidence: Evidence): string | undefined {
  if (evidence.of === "witness") return evidence.trace.states.length > 0 ? undefined : "no trace leads to it";
  if (evidence.of === "renumbering") return findGapOfImage(evidence);
  if (evidence.of === "rung") return findGapOfRung(evidence);
  const { of, assumed } = evidence;
  const constraints = assumed.join(" and ");
  if (!evidence.isComplete) return `not every ${of === "induction" ? "type-correct " : ""}state was visited`;
  if (evidence.hasOverlap) return "the search does not continue after two overlapping writes";
  if (!evidence.hasAllInitialStates) return "not every initial state was visited";
  if (!evidence.hasInitialState) return `there is no initial state${constraints && ` inside ${constraints}`}`;
  const unverified = evidence.reductions.find(({ isVerified }) => !isVerified);
  if (unverified !== undefined) return `the ${unverified.name} reduction was not verified`;
  return evidence.gaps[0]?.reason;
}

/** True if all behaviours inside the constraints were checked, and satisfy the claim. */
export function isUnrefutedInside(claim: ClaimResult): boolean {
  return isGranted(claim) || (claim.status === "undecided" && claim.isUnrefutedInside === true);
}

function findGapOfImage({ found, position, isPreserved, isEndless, gaps }: Image): string | undefined {
  if (gaps[0] !== undefined) return gaps[0].reason;
  if (!isPreserved) return "it needs the true numbers";
  if (!isEndless) return "the spec may be finite";
  // An error ends its branch, so the states behind it are missing.
  if (!found.exact || found.faults.length > 0 || found.counts.outside > 0) return "not every image was visited";
  return found.claims[position]?.status === "holds" ? undefined : "it does not hold after renumbering";
}

/** A rung checks an inductive invariant as a plain one. */
function findGapOfRung({ rung, claim: { kind, name, reason }, gaps }: AcceptedRung): string | undefined {
  if (gaps[0] !== undefined) return gaps[0].reason;
  if (kind !== "inductive invariant" && [...rung.claims, ...rung.loops].includes(name)) return undefined;
  return reason ?? "the search within the bounds has not tested it";
}

/** Returns what a search has covered of a claim. Without one, it is about deadlock and errors. */
export function coverageOf<S>(engine: Engine<S>, search: Searched<S>, claim?: string): Coverage {
  const { model } = engine;
  const { counters, symmetry } = search;
  const isVerified = symmetry?.obstacle === undefined && search.isSymmetryVerified === true;
  const claims = claim === undefined ? [] : [claim];
  const view = inexactViewOf(model, search, claims);
  return {
    of: "states",
    hasAllInitialStates: counters.hasAllInitialStates,
    hasInitialState: counters.states > 0 || model.tla?.hasOnlyAssumptions === true,
    isComplete: counters.end === "exhausted" && counters.unexplored === 0,
    hasOverlap: search.verdicts.faults.some(({ fault }) => fault.isOverlap),
    assumed: cuttingConstraints(model, search),
    acceptedView: view?.isAccepted ? view.name : undefined,
    reductions: symmetry === undefined ? [] : [{ name: "symmetry", isVerified }],
    gaps: gapsOf(claim, gapsOfSearch(engine, search, claims)),
  };
}

/** No tick passes while a step is due, even if that step can only fail. */
const STOPPED_TIME: Gap = {
  code: "stopped time",
  reason: "a step has failed, which can stop time",
  repair: "Mend that step first.",
};

export function gapsOfSearch<S>(engine: Engine<S>, search: Searched<S>, claims: readonly string[]): readonly Gap[] {
  const gaps = [...(engine.gaps?.((search.evaluations ?? engine.counters).arms ?? []) ?? [])];
  const hasFailedStep = search.verdicts.faults.some(({ during }) => during.kind === "step");
  if (hasFailedStep && engine.model.time?.deadlines.length) gaps.push(STOPPED_TIME);
  const view = inexactViewOf(engine.model, search, claims);
  return view === undefined || view.isAccepted ? gaps : [...gaps, ...view.gaps];
}

function inexactViewOf<S>(
  model: Outline,
  { counters }: Searched<S>,
  claims: readonly string[],
): InexactView | undefined {
  return counters.end === "exhausted" ? model.language.evaluating?.inexactView(model, claims) : undefined;
}

/** Returns the names of the constraints that exclude states. */
export function cuttingConstraints<S>(model: Outline, { verdicts }: Searched<S>): readonly string[] {
  return model.constraints.flatMap(({ name }, index) =>
    (verdicts.constraints[index]?.outside ?? 0) > 0 ? [name] : [],
  );
}

/** True if a claim holds, perhaps only within constraints. */
export function isGranted({ status }: Pick<ClaimResult, "status">): boolean {
  return status === "holds" || status === "holds within";
}

/** One behaviour suffices to accept a log. Any other claim, also that about deadlock, needs all states. */
export function grantAcceptance(result: CheckResult): CheckResult {
  const { status, cut, claims, counts, gaps } = result;
  const isAccepted = status === "incomplete" && cut?.kind === "exit" && cut.isAccepted && counts.states > 0;
  return isAccepted && gaps === undefined && claims.every((claim) => claim.status === "not selected")
    ? { ...result, status: "holds" }
    : result;
}

/** Returns the status of a whole check. *Holds* needs a search that would suffice to rule out a deadlock. */
export function statusOf(claims: readonly ClaimResult[], hasFailed: boolean, coverage: Coverage): Status {
  const status = statusOfClaims(claims, hasFailed);
  return status === "holds" && findGap(coverage) !== undefined ? "incomplete" : status;
}

/** The same for a check that has selected an invariant, whose verdict needs that search. */
export function statusOfClaims(claims: readonly ClaimResult[], hasFailed: boolean): Status {
  if (hasFailed || claims.some(({ status }) => status === "fails")) return "fails";
  return claims.every((claim) => isGranted(claim) || claim.status === "not selected") ? "holds" : "incomplete";
}
