import type { Diagnostic } from "../../base/diagnostic.js";
import type { Outline } from "../../engine/outline.js";
import type { CheckResult } from "../../engine/result.js";
import { createStepper } from "../../explore/stepper.js";
import { runResult } from "../../explore/walk-result.js";

interface RunLimits {
  /** Seconds. */
  readonly time?: number | undefined;
  readonly maxStates?: number | undefined;
}

/** Follows a run of a model. Returns its result, or the mistakes in its lines. */
export async function followRun(
  name: string,
  model: Outline,
  { time = Number.POSITIVE_INFINITY, maxStates }: RunLimits,
  interrupt: AbortSignal,
): Promise<CheckResult | { readonly diagnostics: readonly Diagnostic[] }> {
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
  return followed.kind === "invalid" ? followed : { ...runResult(name, followed, stepper, cut), seconds: seconds() };
}
