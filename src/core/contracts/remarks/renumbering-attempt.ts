import type { Count } from "../datum.js";

export interface ObstacleLine {
  readonly line: Count;
  /** The name of the file that has the line, if it is an imported one. */
  readonly file?: string | undefined;
  /** A clause. */
  readonly reason: string;
}

export interface RenumberingAttempt {
  /**
   * - `refused`: the text at `obstacle` needs the true values. `claims` hold in the variant, and so in the spec.
   * - `switched off`: by `option`.
   * - `not endless`: no run was found in which the numbers grow for ever.
   * - `too large`: the variant has more than `states` states. `obstacle` rules out sets of messages.
   * - `failed`: the variant has an error, or `claims` fail in it. That may not be true of the spec.
   * - `out of time`: the time limit or an interrupt came first.
   * - `running`: it may still succeed. Only a search that goes on has this outcome.
   */
  readonly outcome: "refused" | "switched off" | "not endless" | "too large" | "failed" | "out of time" | "running";
  /** The variables that grow. */
  readonly variables: readonly string[];
  /** Those of `variables` that are channels in which equal messages pile up. */
  readonly channels?: readonly string[] | undefined;
  /** True if the outcome is that of a variant in which `channels` are the sets of all messages ever sent. */
  readonly hasSets?: boolean | undefined;
  /** The names of the variants that were searched. The outcome is that of the latest search. */
  readonly variants?: readonly string[] | undefined;
  readonly obstacle?: ObstacleLine | undefined;
  /** If it is `refused`: the later lines that need the true values too. */
  readonly furtherObstacles?: readonly ObstacleLine[] | undefined;
  /** A line because of which many small numbers keep their values. */
  readonly delay?: ObstacleLine | undefined;
  /** `expected count`: the model expects a number of states or steps. */
  readonly option?: "max-states" | "max-depth" | "expected count" | undefined;
  readonly states?: Count | undefined;
  readonly claims?: readonly string[] | undefined;
  /** True if only loops violate `claims` in the variant, and the search for hangs has confirmed none. */
  readonly hasOnlyLoops?: boolean | undefined;
  /** A time limit to try, if the present one was too short for an attempt. */
  readonly seconds?: number | undefined;
}
