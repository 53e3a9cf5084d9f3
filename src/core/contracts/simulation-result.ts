import type { Count } from "./datum.js";
import type { HasRemarks } from "./remark.js";
import type { Gap } from "./remarks/gap.js";
import type { ClaimResult, FaultResult, OfTla, Subject, Trace } from "./result.js";

export interface SimulationResult extends HasRemarks, Subject, Pick<OfTla, "dataFiles" | "defaultConfig" | "pluscal"> {
  readonly seed: Count;
  /** True if some runs were weighted. Omitted if all were uniform. */
  readonly mix?: boolean | undefined;
  /** True if most runs were calm. Omitted if none was. */
  readonly calm?: boolean | undefined;
  readonly runs: Count;
  /** Steps taken in all runs. */
  readonly steps: Count;
  /** Number of runs by the reason why they ended. A run that was stopped has none. */
  readonly endings: {
    readonly length: Count;
    readonly deadlock: Count;
    readonly done: Count;
    readonly constraint: Count;
    readonly violation: Count;
  };
  readonly status: "fails" | "no violation found" | "undecided";
  /** Why runs without a violation say nothing about what is written. Present exactly if the status is `undecided`. */
  readonly gaps?: readonly Gap[] | undefined;
  /** The reason why the simulation ended before its last run did. */
  readonly stopped?: "time" | "interrupted" | undefined;
  /** The selected claims that were checked besides deadlock, and those that a simulation cannot refute. */
  readonly checked: readonly ClaimName[];
  readonly unchecked: readonly ClaimName[];
  /**
   * For each selected `reachable`, the number of runs that reach it, and of those in which its evaluation has an error
   * before that. Such an error does not fail the simulation. Omitted if there are none.
   */
  readonly reached?: readonly { readonly name: string; readonly runs: Count; readonly errors: Count }[] | undefined;
  /** The claims that neither the model nor the caller names. Omitted if there are none. */
  readonly notSelected?: readonly ClaimName[] | undefined;
  /** The violated claims and errors, each with the trace of the first run that found it. */
  readonly claims: readonly ClaimResult[];
  readonly faults: readonly FaultResult[];
  /** The same without the steps that do not matter, if there are such steps. Reports show these. */
  readonly shortened?: { readonly claims: readonly ClaimResult[]; readonly faults: readonly FaultResult[] } | undefined;
  /** The last run, as an example if nothing failed. */
  readonly sample: Trace | undefined;
  /** The steps of the last run, if `sample` has only the first of them. */
  readonly sampleSteps?: Count | undefined;
  /** The runs before the last one. Only a text report of a few runs has them. */
  readonly earlierSamples?: readonly Trace[] | undefined;
}

type ClaimName = Pick<ClaimResult, "kind" | "name" | "linearizable">;
