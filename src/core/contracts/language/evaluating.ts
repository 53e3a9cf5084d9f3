import type { Span } from "../../base/source.js";
import type { Outline } from "../outline.js";
import type { Gap } from "../remarks/gap.js";

/*
 * The ability of a language whose search begins in an evaluator, as TLA+ does. Its specs can do more than take
 * steps. For example, one that writes a file must not be searched twice.
 */

export interface Evaluating<M extends Outline> {
  /** Returns a model that has `Outline.timeBound` in place of the constraints on the time, if it has any. */
  withTimeBound(model: M): M | undefined;
  /** Returns a copy like `apart` without the constraints on the level, if it has any, and their depth, up to `most`. */
  withDepthBound(model: M, most: number): { readonly model: M; readonly maxDepth: number } | undefined;
  /** Returns a call in the steps or claims whose result can depend on the order of a search. */
  findEffect(model: M): { readonly construct: string; readonly span: Span } | undefined;
  /** False if a second search of the model would repeat an effect. */
  maySearchAgain(model: M): boolean;
  /** Returns a copy with an evaluator of its own, which prints nothing, and has no `VIEW` and no postcondition. */
  apart(model: M): M;
  /**
   * Returns the `VIEW`, unless it is exact for deadlock, for errors and for these claims. Call it only after a complete
   * search, whose steps it may take again.
   */
  inexactView(model: M, claims: readonly string[]): InexactView | undefined;
  /** Returns the data files that the model has read so far. `size` counts characters. */
  dataFiles(model: M): readonly { readonly path: string; readonly size: number }[];
}

/** A `VIEW` under which a search may miss states that matter. */
export interface InexactView {
  readonly name: string;
  readonly span: Span;
  /** One for all claims, or one for each that it concerns. */
  readonly gaps: readonly Gap[];
  /** True if the model names it after `within`. */
  readonly isAccepted: boolean;
  /** True if a second search would write a file again. */
  readonly isWriting: boolean;
}
