import type { CheckResult } from "../../../core/contracts/result.js";
import { firstTraceOf } from "../titled-traces.js";

const NAMED_BY_RUNS = ["invariant", "step invariant", "deadlock"];

/** Says how to turn the first counterexample into a `run`, if a `fails` line can name its claim. */
export function adviseOnRun(result: CheckResult): string[] {
  const trace = firstTraceOf(result)?.trace;
  if (result.language === "tla" || trace === undefined || trace.arbitrary || trace.omitted) return [];
  const claim = result.claims.find((each) => each.trace === trace && each.status === "fails");
  if (claim === undefined || claim.linearizable || !NAMED_BY_RUNS.includes(claim.kind)) return [];
  return ["To keep the trace as a test, add `--out bug.run`. Then type `run` in `everystep step SPEC --from bug.run`."];
}
