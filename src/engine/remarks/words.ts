import type { Finding } from "../finding.js";
import type { RemarkCode } from "../remark.js";

/** What reports say about the remarks of a doubt, besides their messages. A report makes these texts safe to print. */
export type Words = { readonly [Code in RemarkCode]?: Wording<Finding & { readonly code: Code }> };

export interface Wording<F = Finding> {
  /** Returns the message of a finding that has none. `quote` puts code on one line, in backquotes. */
  describe?(finding: F, quote: (code: string) => string): string;
  /** The label of a button that applies the repair. Such a repair removes no behaviour. */
  readonly button?: string;
  /** If the repair adds a model: a sentence on what that model covers. */
  readonly reasonForModel?: string;
  /** Follows "but" in the line of the verdict on deadlock. */
  readonly againstDeadlock?: string;
  readonly caveat?: CaveatWording;
}

/** `harm` is like "break Mutex", and `names` lists claims. */
export interface CaveatWording {
  /** See `RemarkEvidence`. */
  readonly premise: string;
  sentence(harm: string, names: string): string;
  /** Follows "It is not known whether". */
  question(harm: string, names: string): string;
  /** Precedes the traces of failures. Without it, a trace ends where only a crash leads to its goal. */
  rule?(isRepaired: boolean): string;
}
