import { decide } from "../../check/decide/decide.js";
import type { Decision } from "../../check/decide/decision.js";
import type { Way } from "../../check/decide/way.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { createStepper } from "../../tools/stepping/stepper.js";
import { runResult } from "../../tools/stepping/walk-result.js";

interface RunLimits {
  /** Seconds. */
  readonly time?: number | undefined;
  readonly maxStates?: number | undefined;
}

/** A run that fits makes no claim hold, but it does pass. It evaluates each claim on its way. */
const RUNS: Way<CheckResult> = {
  statusOf: ({ run, cut, gaps }) => (run?.misfit ? (cut ? "incomplete" : "fails") : gaps ? "incomplete" : "holds"),
  withhold: (result, gaps) => (result.run?.misfit || gaps.length === 0 ? result : { ...result, gaps }),
};

/** Follows a run of a model. Returns its result, or the mistakes in its lines. */
export async function followRun(
  name: string,
  model: Outline,
  { time = Number.POSITIVE_INFINITY, maxStates }: RunLimits,
  interrupt: AbortSignal,
): Promise<Decision<unknown, CheckResult> | { readonly diagnostics: readonly Diagnostic[] }> {
  const start = performance.now();
  const seconds = (): number => (performance.now() - start) / 1000;
  let cut: CheckResult["cut"];
  // A timer could not end a line that never yields.
  const signal = {
    get aborted() {
      if (interrupt.aborted) cut = { kind: "interrupted" };
      else if (seconds() > time) cut = { kind: "time", seconds: time };
      return cut !== undefined;
    },
  };
  const stepper = createStepper(model);
  const followed = await stepper.follow(name, { maxStates, signal });
  if (followed.kind === "invalid") return followed;
  const result = { ...runResult(name, followed, stepper, cut), seconds: seconds() };
  return decide({ model }, RUNS, { run: async () => result });
}
