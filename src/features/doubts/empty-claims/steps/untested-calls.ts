import { type ArmSet, hasArm } from "../../../../core/contracts/arms.js";
import { emptiedClaimOf, findingOn } from "../../../../core/contracts/finding.js";
import type { Remark } from "../../../../core/contracts/remark.js";
import type { CheckResult } from "../../../../core/contracts/result.js";
import type { Model } from "../../../../core/language/model.js";
import type { Claim } from "../../../../core/model/ir.js";
import { freeNamesIn } from "../../../../core/model/values/evaluation-rules.js";

/** Adds the findings about the claims that hold. An error may have ended the branch of a mark. */
export function withUntestedCalls(result: CheckResult, taken: ArmSet, { arms = [], claims }: Model): CheckResult {
  const holding = result.claims.filter(({ status }) => status.startsWith("holds")).map(({ name }) => name);
  const found = arms
    .flatMap(({ reports }, arm) => (reports?.ifTaken === hasArm(taken, arm) ? reports.finding : []))
    .concat(claims.flatMap(findUnobserved))
    .filter((finding) => holding.some((name) => name === emptiedClaimOf(finding)));
  if (found.length === 0 || result.faults.length > 0) return result;
  return { ...result, remarks: [...found, ...result.remarks] };
}

/** Without an arm for its reads, any store is linearizable. */
function findUnobserved({ name, span, linearizable }: Claim): Remark[] {
  if (linearizable === undefined) return [];
  const { value, operations } = linearizable;
  const observers = operations
    .flatMap(({ arms }) => arms)
    .flatMap(({ when, pick = [], returns }) => [when, ...pick.map(({ set }) => set), returns]);
  if (observers.some((expr) => expr && freeNamesIn(expr).some(({ number }) => number === value.number))) return [];
  const cause = `no \`when\` or \`returns\` of ${name} reads \`${value.name}\``;
  const message = `${cause}, so every order of calls will do: give each operation an arm`;
  return [findingOn("object never read", { name, message, span })];
}
