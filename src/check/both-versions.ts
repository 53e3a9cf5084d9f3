import type { PlusCalUsed, Renewed } from "../base/pluscal.js";
import { present } from "../base/present.js";
import { isRequested } from "../engine/cut.js";
import type { CheckResult, Status } from "../engine/result.js";
import { type Clock, startClock, withTimeLimit } from "./clock.js";
import { withRemarksOfOther } from "./outcome/carry-remarks.js";
import { listUnrefuted, withUnfinished } from "./outcome/unfinished.js";

/*
 * Most specs have one version. But if a PlusCal algorithm differs from the translation in its file, and nothing says
 * which is meant, both are checked:
 *
 *   const versions = new Versions(compilation, 60);
 *   for (const { model } of versions) versions.add(await check(model, { seconds: versions.secondsLeft() }));
 *   const { result } = versions.join();
 */

/** A result, and the compilation that its spans and traces belong to. */
export interface Checked<C> {
  readonly compilation: C;
  readonly result: CheckResult;
}

const WORST_LAST: readonly Status[] = ["holds", "incomplete", "fails"];

export class Versions<C extends { readonly renewed?: Renewed<C> | undefined }> {
  /** The result of the text as it is in the file. */
  ofFile: CheckResult | undefined;
  #ofAlgorithm: CheckResult | undefined;
  readonly #compilation: C;
  readonly #seconds: number | undefined;
  readonly #clock: Clock;

  /** @param seconds the time limit of both checks together */
  constructor(compilation: C, seconds?: number) {
    this.#compilation = compilation;
    this.#seconds = seconds;
    this.#clock = startClock({ seconds });
  }

  /** Yields those that still need a result. If the loop is left early, the algorithm stays undecided. */
  *[Symbol.iterator](): Generator<C> {
    if (this.ofFile === undefined) yield this.#compilation;
    const [{ renewed }, { cut, isHunt, status }] = [this.#compilation, present(this.ofFile)];
    const isStopped = cut?.kind === "time" || isRequested(cut);
    // A hunt in the algorithm might never end.
    const hasFind = isHunt && status === "fails";
    if (renewed !== undefined && !isStopped && !hasFind) yield renewed.compilation;
  }

  secondsLeft(): number | undefined {
    return this.ofFile === undefined ? this.#seconds : this.#clock.secondsLeft();
  }

  add(result: CheckResult): void {
    if (this.ofFile === undefined) this.ofFile = result;
    else this.#ofAlgorithm = result;
  }

  /** Returns the worse result, and of equal ones that of the file. */
  join(): Checked<C> {
    const [compilation, ofFile, found] = [this.#compilation, present(this.ofFile), this.#ofAlgorithm];
    const { renewed } = compilation;
    if (renewed === undefined) return { compilation, result: ofFile };
    if (found === undefined) {
      const status = ofFile.status === "holds" ? "incomplete" : ofFile.status;
      return { compilation, result: withVerdicts({ ...ofFile, status }, renewed, ofFile.status, "incomplete") };
    }
    if (needsEdits(found, renewed))
      return { compilation, result: amended(ofFile, renewed, { error: found.faults[0]?.fault.message }) };
    const ofAlgorithm = withTimeLimit(found, this.#seconds);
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
