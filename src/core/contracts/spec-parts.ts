/*
 * Parts of a spec that the check passes from the engine of a language to the compiled code of the same language. Only
 * that language knows their contents.
 */

/** An atomic predicate of a state or a step. */
export type Atom = object;

/** An expression over the state, with the values of names that are bound outside. */
export type ViewPart = object;

/** A refinement with its abstract spec. */
export interface RefinedSpec {
  /** The same object for the same mapping. */
  readonly parts: object;
  /** Returns `Fairness.conditions` of the abstract spec. */
  conditions(): readonly Atom[];
}
