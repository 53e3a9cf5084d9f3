import type { Way } from "../../check/decide/way.js";
import { formatUndecided } from "../../check/report/verdict/undecided.js";

export interface Conformance {
  readonly status: "matches" | "fails" | "undecided";
  readonly report: string;
}

const STATUSES = { matches: "holds", undecided: "incomplete", fails: "fails" } as const;

/**
 * The way of a test of a log or a program. A match carries the claims of the spec over to the program, so each gap
 * concerns it. A log is read only once, so it is compared with one version of PlusCal.
 */
export function wayOfTests<R extends Conformance>(): Way<R> {
  return {
    statusOf: ({ status }) => STATUSES[status],
    withhold(result, gaps) {
      if (result.status !== "matches" || gaps.length === 0) return result;
      return { ...result, status: "undecided", report: `${formatUndecided(gaps)}\n` };
    },
  };
}
