import type { RemarkCode } from "../remark.js";

/** What reports say about the remarks of a doubt, besides their messages. A report makes these texts safe to print. */
export type Words = { readonly [Code in RemarkCode]?: Wording };

export interface Wording {
  /** The label of a button that applies the repair. Such a repair removes no behaviour. */
  readonly button?: string;
  /** If the repair adds a model: a sentence on what that model covers. */
  readonly reasonForModel?: string;
  /** Follows "but" in the line of the verdict on deadlock. */
  readonly againstDeadlock?: string;
  /** Precedes the traces of a caveat. Without it, a trace ends where only a crash leads to its goal. */
  rule?(traces: { readonly isRepaired?: boolean }): string;
}
