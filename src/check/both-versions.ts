/* Checks a PlusCal algorithm and the translation in its file, if they differ and nothing says which is meant. */
import type { PlusCalUsed, Renewed } from "../base/pluscal.js";
import type { CheckResult, Status } from "../engine/result.js";
import { startClock, withTimeLimit } from "./clock.js";
import { withRemarksOfOther } from "./outcome/carry-remarks.js";
import { listUnrefuted, withUnfinished } from "./outcome/unfinished.js";

/** A result, and the compilation that its spans and traces belong to. */
export interface Checked<C> {
  readonly compilation: C;
  readonly result: CheckResult;
}

export interface Versions<C> {
  /** The time limit of both checks together. */
  readonly seconds: number | undefined;
  check(compilation: C, seconds: number | undefined): Promise<CheckResult>;
  /** Called before the second check. If it returns false, the algorithm stays undecided. */
  mayContinue?(ofFile: CheckResult): boolean | Promise<boolean>;
}

const WORST_LAST: readonly Status[] = ["holds", "incomplete", "fails"];

/** Returns the worse result, and of equal ones that of the file. */
export async function checkBothVersions<C extends { readonly renewed?: Renewed<C> | undefined }>(
  compilation: C,
  { seconds, check, mayContinue = () => true }: Versions<C>,
): Promise<Checked<C>> {
  const clock = startClock({ seconds });
  const ofFile = await check(compilation, seconds);
  const { renewed } = compilation;
  if (renewed === undefined) return { compilation, result: ofFile };
  const isStopped = ofFile.cut?.kind === "time" || ofFile.cut?.kind === "interrupted";
  // A hunt in the algorithm might never end.
  const hasFind = ofFile.isHunt && ofFile.status === "fails";
  if (isStopped || hasFind || !(await mayContinue(ofFile))) {
    const status = ofFile.status === "holds" ? "incomplete" : ofFile.status;
    return { compilation, result: withVerdicts({ ...ofFile, status }, renewed, ofFile.status, "incomplete") };
  }
  const found = await check(renewed.compilation, clock.secondsLeft());
  if (needsEdits(found, renewed))
    return { compilation, result: amended(ofFile, renewed, { error: found.faults[0]?.fault.message }) };
  const ofAlgorithm = withTimeLimit(found, seconds);
  const isWorse = WORST_LAST.indexOf(ofAlgorithm.status) > WORST_LAST.indexOf(ofFile.status);
  const worse = isWorse
    ? withRemarksOfOther(ofAlgorithm, ofFile, "translation")
    : withRemarksOfOther(ofFile, ofAlgorithm, "algorithm");
  const open = !isWorse && found.cut !== undefined && ofFile.cut === undefined ? listUnrefuted(found) : [];
  const result = withUnfinished(worse, "the check of the algorithm", open);
  return {
    compilation: isWorse ? renewed.compilation : compilation,
    result: withVerdicts(result, renewed, ofFile.status, ofAlgorithm.status),
  };
}

/** True if the algorithm breaks no claim, but cannot be evaluated without the edits of its translation. */
export function needsEdits({ claims, faults }: CheckResult, { excusedFaults }: Renewed<unknown>): boolean {
  const isUnusable = faults.length > 0 && faults.every(({ fault }) => excusedFaults.includes(fault.kind));
  return isUnusable && claims.every(({ status }) => status !== "fails");
}

export function withVerdicts(
  result: CheckResult,
  renewed: Renewed<unknown>,
  file: Status,
  algorithm: Status,
): CheckResult {
  return amended(result, renewed, { verdicts: { file, algorithm } });
}

function amended(result: CheckResult, { files }: Renewed<unknown>, more: Partial<PlusCalUsed>): CheckResult {
  return {
    ...result,
    pluscal: result.pluscal?.map((each) => (files.includes(each.file) ? { ...each, ...more } : each)),
  };
}
