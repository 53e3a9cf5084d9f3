import type { CheckVariant } from "../../../core/contracts/remarks/doubt.js";

/*
 * Some claims fail once a spec has new labels. A label is needless if they still fail without it and without the
 * needless ones before it. Bisection finds the next needed one of n labels in log n trials.
 */

/** The budget of one question. Each trial compiles and searches a variant. */
const MAX_TRIALS = 20;

/** True if the claims still fail with only these labels. */
export type FailsWith<Label> = (labels: readonly Label[], check: CheckVariant) => Promise<boolean>;

/**
 * Returns the labels of the last trial that failed, in their order. The first `count` of them are needed, unless the
 * budget ends before.
 */
export async function withoutNeedlessLabels<Label>(
  all: readonly Label[],
  count: number,
  check: CheckVariant,
  failsWith: FailsWith<Label>,
): Promise<readonly Label[]> {
  const checkFewer: CheckVariant = (variant, claims, own) => check(variant, claims, { ...own, purpose: "bisection" });
  let labels = all;
  let trials = 0;
  for (let needed = 0; needed < Math.min(count, labels.length); needed++) {
    // Without any label, the claims hold.
    let removable = labels.length - Math.max(needed, 1);
    while (removable > 0 && trials++ < MAX_TRIALS) {
      const half = Math.ceil(removable / 2);
      const fewer = labels.toSpliced(needed, half);
      const stillFails = await failsWith(fewer, checkFewer);
      if (stillFails) labels = fewer;
      removable = stillFails ? removable - half : half - 1;
    }
  }
  return labels;
}
