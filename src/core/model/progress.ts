import type { Span } from "../base/source.js";
import type { Binder, Expr, StepReference } from "./expressions.js";

/** A `progress` block. Its expressions may use the names that the leading `forall`s of its property bind. */
export interface Progress {
  /** The name of a property, or `deadlock`. */
  readonly claim: string;
  /** The condition of `while`, with the span of that line. */
  readonly wait: { readonly condition: Expr; readonly span: Span } | undefined;
  /** A line with commas occurs once for each of its items. */
  readonly lines: readonly ProgressLine[];
  readonly span: Span;
}

export interface ProgressLineOf {
  /** The measure is an integer, a Boolean or a set. */
  decreases: { readonly measure: Expr };
  /** The condition may have primes, to repeat that of a `fairness` declaration. */
  helpful: { readonly group: readonly StepReference[]; readonly condition: Expr | undefined };
  /** `<=` can compare the values of the key. */
  least: { readonly key: Expr };
}

interface LineHead {
  readonly binders: readonly Binder[];
  /** The head of the line with this item, on one line and without comments: `helpful(k in Proc): P(k)`. */
  readonly text: string;
  /** The item, without the head. */
  readonly span: Span;
}

export type ProgressLine<Kind extends keyof ProgressLineOf = keyof ProgressLineOf> = {
  [K in Kind]: { readonly kind: K } & LineHead & ProgressLineOf[K];
}[Kind];
