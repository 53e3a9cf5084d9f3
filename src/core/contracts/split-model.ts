import type { Outline } from "./outline.js";

/**
 * Each branch of a spec with channels is in one of these parts:
 *
 * - `deliveries`: it takes a message out of a channel. A loss does too.
 * - `events`: it receives nothing.
 * - `copies`: it receives, but each message stays in its `duplicating` channel. The user sees an event.
 * - `forgotten`: it loses a message of a forgettable channel. Only step invariants need this part.
 */
export const BRANCH_KINDS = ["deliveries", "events", "copies", "forgotten"] as const;

export type BranchKind = (typeof BRANCH_KINDS)[number];

/** A model for the search by events. It has the states and branches of the spec, and only compiled code can run it. */
export interface SplitModel {
  readonly model: Outline;
  /** The given claims, without each `reachable` that would notice a forgotten message. */
  readonly claims: readonly number[];
  /** See `CompileModelOptions.parts`. They are in the order of `BRANCH_KINDS`. */
  readonly parts: readonly number[];
  /** One for each transition of compiled code. */
  readonly transitions: readonly SplitTransition[];
  readonly channels: readonly SplitChannel[];
}

interface SplitTransition {
  /** That of its step in the text. */
  readonly name: string;
  readonly part: BranchKind;
  readonly isLoss: boolean;
  /** The names of its branches that can receive nothing, like `P.wait (timeout)`. Without a `receive`, only `name`. */
  readonly events: readonly string[];
}

export interface SplitChannel {
  readonly name: string;
  readonly slot: number;
  readonly hasKey: boolean;
  /** True if more messages in it only allow more steps, and only break more claims. */
  readonly isForgettable: boolean;
}
