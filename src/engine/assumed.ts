import type { Count } from "./datum.js";
import { type HasRemarks, listRemarks } from "./remark.js";

/** What the real system has to guarantee for the verdicts to apply to it. It changes no status. */
export interface Assumed {
  /** All fairness of the spec, if a liveness claim holds. Within one strength, that of parts of steps comes first. */
  readonly fairness?: readonly AssumedFairness[] | undefined;
  /** The `fair lossy` channels, if a liveness claim holds. */
  readonly fairLoss?: readonly string[] | undefined;
  /** The channels whose `max` made a `send` wait. If that was not recorded in all states, all with a `max`. */
  readonly mailboxes?: readonly FullMailbox[] | undefined;
}

export type Assumption =
  | (Pick<Assumed, "fairness" | "fairLoss"> & { readonly code: "fairness assumed" })
  | (Pick<Assumed, "mailboxes"> & { readonly code: "senders wait" });

export interface AssumedFairness {
  /** Omitted for a temporal conjunct of a TLA+ specification that is neither `WF` nor `SF`. */
  readonly strength?: "weak" | "strong" | undefined;
  /** As declared, once for all instances: `Worker`, `Worker.ok`, `Send(p) or Retry(p) when up`. */
  readonly name: string;
}

export interface FullMailbox {
  readonly channel: string;
  readonly max: Count;
}

export function remarksOnAssumed({ fairness, fairLoss, mailboxes }: Assumed): Assumption[] {
  const ofLiveness = { ...(fairness?.length && { fairness }), ...(fairLoss && { fairLoss }) };
  return [
    ...(fairness?.length || fairLoss ? [{ code: "fairness assumed", ...ofLiveness } as const] : []),
    ...(mailboxes?.length ? [{ code: "senders wait", mailboxes } as const] : []),
  ];
}

export function assumedBy(result: HasRemarks): Assumed | undefined {
  const parts = listRemarks("assumption", result).map(({ code, ...part }) => part);
  return parts.length === 0 ? undefined : Object.assign({}, ...parts);
}
