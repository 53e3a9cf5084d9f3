import { withRemarks } from "../../../core/contracts/remark.js";
import { type Caveat, type CrashCaveatCode, remarksOnCaveat } from "../../../core/contracts/remarks/caveat.js";
import type { Amendment, Doubt, Question } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult, ClaimResult, FaultResult } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { locationOf } from "../../../core/search/verdicts.js";
import { isGranted } from "../../../core/verdict/grant-holds.js";
import { stepsOf, undecidedIn } from "../../shared/doubts/claims.js";
import { type CrashVariant, crashVariant } from "./variants.js";

/*
 * A claim can hold only because of a rule of `on crash`. So the claims that hold are checked again, in variants of the
 * model with other rules. The results are caveats, and change no status and no count.
 */

/** The claims that each kind of caveat can be about. */
const SUBJECTS: readonly (readonly [CrashCaveatCode, (claim: ClaimResult) => boolean])[] = [
  ["crash at done", ({ kind }) => kind !== "reachable"],
  ["possible only by crash", ({ kind }) => kind === "always possible"],
  ["reachable only by crash", (claim) => claim.kind === "reachable" && stepsOf(claim).some(({ isCrash }) => isCrash)],
];

export const crashes: Doubt<Model> = { questions: listCrashQuestions, sought: "verdicts that depend on crashes" };

function listCrashQuestions(result: CheckResult, model: Model): Question[] {
  if (!model.processes.some(({ mayCrash }) => mayCrash)) return [];
  return listQuestions(result, model).map((question) => {
    const { variant, claims } = question;
    const supported = claims.filter((name) => !variant.excluded?.claims.includes(name));
    return {
      name: question.kind,
      leaveOpen: (reason, isStopped) => add({ ...undecidedCaveat(question, reason), isStopped }),
      answer: async (check) => add(caveatOf(question, await check(variant.model, supported))),
    };
  });
}

function add(caveat: Caveat | undefined): Amendment {
  return (result) => {
    if (caveat === undefined || (!result.exact && caveat.claims.length + caveat.faults.length === 0)) return result;
    return withRemarks(result, remarksOnCaveat(result.exact ? caveat : { ...caveat, undecided: undefined }));
  };
}

function listQuestions(result: CheckResult, model: Model): CrashQuestion[] {
  return SUBJECTS.flatMap(([kind, isSubject]) => {
    // A part of the states cannot show that only a crash leads to a goal.
    const isAsked = (claim: ClaimResult): boolean =>
      result.exact ? isGranted(claim) : kind === "crash at done" && (isGranted(claim) || claim.status === "undecided");
    const claims = result.claims.filter((claim) => isAsked(claim) && isSubject(claim)).map(({ name }) => name);
    const variant = claims.length === 0 ? undefined : crashVariant(model, kind);
    return variant === undefined ? [] : { kind, variant, claims, faults: result.faults };
  });
}

interface CrashQuestion {
  readonly kind: CrashCaveatCode;
  readonly variant: CrashVariant;
  /** The names of claims that hold in the model itself. */
  readonly claims: readonly string[];
  /** The errors of the model itself. */
  readonly faults: readonly FaultResult[];
}

function undecidedCaveat({ kind, variant, claims }: CrashQuestion, reason: string): Caveat {
  return { code: kind, claims: [], faults: [], undecided: { claims, reason }, repair: variant.repair?.([]) };
}

/** Returns undefined if the claims also hold in the variant, and it has no new error. */
function caveatOf(question: CrashQuestion, found: CheckResult): Caveat | undefined {
  const { kind, variant } = question;
  const lost = found.claims.filter((claim) => question.claims.includes(claim.name) && !isGranted(claim));
  const claims = lost.filter(({ status }) => status === "fails").map((claim) => variant.restate?.(claim) ?? claim);
  const known = new Set(question.faults.map(({ fault }) => locationOf(fault)));
  // The other variants have no step that the model lacks.
  const faults = kind === "crash at done" ? found.faults.filter(({ fault }) => !known.has(locationOf(fault))) : [];
  if (lost.length + faults.length === 0) return undefined;
  const open = lost.filter(({ status }) => status !== "fails");
  const undecided = undecidedIn(found, open, variant.excluded?.reason);
  return { code: kind, claims, faults, undecided, repair: variant.repair?.([...claims, ...faults].flatMap(stepsOf)) };
}
