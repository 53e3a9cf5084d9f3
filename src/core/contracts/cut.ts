import type { Count } from "./datum.js";

/** Why a run did not visit every state. */
export type Cut =
  | { readonly kind: "max-states" | "max-depth"; readonly limit: Count }
  | { readonly kind: "time"; readonly seconds: number }
  /** `limit`: the limit in bytes, if that was reached. `disk`: true if the run could use a disk. */
  | {
      readonly kind: "memory";
      readonly limit?: number | undefined;
      readonly disk?: boolean | undefined;
      /** True if values that cannot spill have filled it: those of the initial states, or those built for one state. */
      readonly isByValues?: boolean | undefined;
      /** Which data file does not fit, as a clause. */
      readonly reason?: string | undefined;
    }
  /** `reason`: the error code of the operating system, like `ENOSPC`. */
  | { readonly kind: "disk"; readonly reason: string }
  /** `reason`: why a job has failed, or a file of the store cannot be used, as a clause. */
  | { readonly kind: "cluster"; readonly reason: string }
  | { readonly kind: "interrupted" }
  /** The search is proved to have no end, and has had its budget of work. */
  | { readonly kind: "endless" }
  /** The spec has stopped the search, by `TLCSet("exit", TRUE)`. `isAccepted`: its postconditions accept a log. */
  | { readonly kind: "exit"; readonly isAccepted?: boolean | undefined };

/** True if the user or the spec has asked the search to stop. */
export function isRequested(cut: Cut | undefined): boolean {
  return cut?.kind === "interrupted" || cut?.kind === "exit";
}
