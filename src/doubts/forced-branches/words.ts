import { joinList } from "../../base/diagnostic.js";
import type { Words } from "../../engine/remarks/words.js";

export const forcedBranches: Words = {
  "fair branch only stutters": {
    describe: ({ name, instead, claims }, quote) => formatStutteringBranch(name, instead && quote(instead), claims),
  },
};

function formatStutteringBranch(name: string, fairness: string | undefined, claims: readonly string[] = []): string {
  const effect = claims.length === 0 ? "" : `, without which ${joinList(claims)} would fail`;
  const advice =
    fairness === undefined
      ? "to let it do nothing for ever, remove its fairness"
      : `to let the process stay for ever, make it fair only by ${fairness}`;
  const finding = `a branch of ${name} only stutters, so fairness forces another branch${effect}`;
  return `${finding}; ${advice}. If the real system guarantees that branch or outcome, declare fairness for it`;
}
