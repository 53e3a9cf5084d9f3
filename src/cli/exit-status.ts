import { type Decided, isWorse, type Verdict } from "../check/decide/decision.js";
import type { Status } from "../core/contracts/result.js";

/** Exit statuses. The last line of every `--help` and docs/cli.md list them. */
export const status = {
  /** A command without a verdict has done its work. A verdict gets this status only from `exitStatusOf`. */
  done: 0,
  /** A claim fails, `--strict` has a finding, or `test` an unmet expectation. */
  fails: 1,
  /** The spec or the command line has errors. */
  wrong: 2,
  /** A limit or an interruption ended the search, or a claim is not checked yet. */
  incomplete: 3,
  /** A bug of Everystep. */
  internal: 4,
} as const;

export type ExitStatus = (typeof status)[keyof typeof status];

/** `own`: the status by a command's further rules, such as `--strict`. The worse of the two counts. */
export function exitStatusOf(decided: Decided<Verdict>, own: Status = "holds"): ExitStatus {
  const worse = isWorse(own, decided.status) ? own : decided.status;
  return worse === "holds" ? status.done : status[worse];
}
