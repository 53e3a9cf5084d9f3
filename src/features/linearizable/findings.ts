import { quoteStart } from "../../core/contracts/arms.js";
import { findingOn } from "../../core/contracts/finding.js";
import type { Remark } from "../../core/contracts/remark.js";
import type { MarkedArm, Model } from "../../core/language/model.js";
import type { Claim, OperationArm } from "../../core/model/ir.js";

/* Prepares the findings on a `linearizable` claim. Its monitor marks events as arms, which every search collects. */

/** The numbers are indices into `all`. */
export interface Marks {
  /** Replaces `Model.arms`. */
  readonly all: readonly MarkedArm[];
  readonly overlap: number;
  /** The arm explains the result of a call that has returned. */
  readonly returned: ReadonlyMap<OperationArm, number>;
  /** It would explain a result that abandons the call. */
  readonly abandoned: ReadonlyMap<OperationArm, number>;
}

export function addMarks({ name, span }: Claim, arms: readonly OperationArm[], model: Model): Marks {
  const all = [...(model.arms ?? [])];
  const add = (finding: Remark, ifTaken: boolean) => all.push({ kind: "if", span, reports: { finding, ifTaken } }) - 1;
  const lonely = `no two calls of ${name} ever overlap, which takes two clients and a call of several steps`;
  const overlap = add(findingOn("calls never overlap", { name, message: lonely, span }), false);
  const [returned, abandoned] = [new Map<OperationArm, number>(), new Map<OperationArm, number>()];
  for (const arm of arms) {
    const about = { name, span: arm.span };
    const quoted = `the arm ${quoteStart(model.source.slice(arm.span))}`;
    const unused = `no call ever returns by ${quoted}, so ${name} does not test it`;
    const excused = `${quoted} can return the value after \`pending\`, so ${name} never checks that result`;
    returned.set(arm, add(findingOn("arm never used", { ...about, message: unused }), false));
    abandoned.set(arm, add(findingOn("result never checked", { ...about, message: excused }), true));
  }
  return { all, overlap, returned, abandoned };
}
