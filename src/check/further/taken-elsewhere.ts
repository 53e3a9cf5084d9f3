import { isFairTo } from "../../core/contracts/finding.js";
import type { Outline } from "../../core/contracts/outline.js";
import { listRemarks, type Remark, replaceRemarks, subjectOf } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { checkClaims } from "../check-claims.js";
import type { InternalOptions } from "../options.js";

/* The other models get a short search of their own, so the answer depends neither on their order nor on a shard. */

const BUDGET = { maxStates: 100_000, maxSteps: 2_000_000, knownStates: 1 };

/** Compiles a model. Returns undefined if it has errors. */
export type OtherModel = () => Outline | undefined;

const takenSteps = new WeakMap<OtherModel, Promise<readonly string[]>>();

/** Removes the findings about untaken steps that another model of the spec takes. */
export async function withoutTakenElsewhere(
  result: CheckResult,
  others: readonly OtherModel[],
  options: Pick<InternalOptions, "signal" | "seconds" | "engine" | "symmetry">,
): Promise<CheckResult> {
  let findings = listRemarks("finding", result);
  for (const other of others) {
    const idle = findings.flatMap((each) => untakenStepOf(each) ?? []);
    // A model that takes no step at all shows nothing.
    if (idle.length === 0 || result.counts.steps === 0) break;
    const taken = await takenSteps.getOrInsertComputed(other, () => listTakenSteps(other(), options));
    const accepted = idle.filter((name) => taken.includes(name));
    findings = findings.filter(
      (each) => !accepted.some((name) => untakenStepOf(each) === name || isFairTo(each, name)),
    );
  }
  return replaceRemarks("finding", result, findings);
}

function untakenStepOf(finding: Remark): string | undefined {
  const isUntaken = finding.code === "step never taken" || finding.code === "label never reached";
  return isUntaken ? subjectOf(finding) : undefined;
}

async function listTakenSteps(model: Outline | undefined, options: InternalOptions): Promise<readonly string[]> {
  const names: string[] = [];
  const onProfile: InternalOptions["onProfile"] = ({ steps }) =>
    names.push(...steps.flatMap(({ name, taken }) => (taken > 0 ? name : [])));
  if (model) await checkClaims(model, { ...options, ...BUDGET, claims: [], continue: true, workers: 1, onProfile });
  return names;
}
