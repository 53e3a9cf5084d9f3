import type { CheckResult, Finding } from "../../engine/result.js";
import type { Model } from "../../typed/ir/ir.js";
import { isInSync } from "../modules/sync.js";

const ABOUT_STEPS: readonly Finding["kind"][] = ["step never taken", "label never reached", "step changes nothing"];

/** Omits the idle steps of `sync.steps`: a right program need not sleep at each of its semaphores. */
export function withoutBuiltInSteps(result: CheckResult, { source }: Model): CheckResult {
  const isBuiltIn = ({ kind, span }: Finding): boolean => ABOUT_STEPS.includes(kind) && isInSync(span, source);
  return { ...result, findings: result.findings.filter((finding) => !isBuiltIn(finding)) };
}
