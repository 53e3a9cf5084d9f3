import type { Span } from "../base/source.js";

/** The statements of a process or a procedure, for a picture that shows them. */
export interface Listing {
  readonly span: Span;
  /** Undefined for a process. */
  readonly procedure: string | undefined;
  /** The names of the labels. */
  readonly labels: readonly Span[];
  /** The nested blocks, without their braces. */
  readonly blocks: readonly Span[];
  /** In the order of the text. They do not overlap. */
  readonly rewordings: readonly Rewording[];
}

/** A piece of the text, as it reads once the constants have their values. */
export interface Rewording extends Span {
  readonly text: string;
  /** How it reads with the declared values, if the model changes that. */
  readonly usual?: string | undefined;
  /** The constants that a reader needs beside it: `Hasty = true`. */
  readonly settings: readonly string[];
}
