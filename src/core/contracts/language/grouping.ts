import type { Diagnostic } from "../../base/diagnostic.js";
import type { Query } from "../engine.js";
import type { Outline } from "../outline.js";
import type { ViewPart } from "../temporal.js";

/* The ability to group the states of a graph with compiled code, as for `everystep graph --by "len(queue)"`. */

/** Groups the states of a graph by the values of expressions. */
export interface Groupings<M extends Outline> {
  /** Compiles the texts of `by`. With `hasMarks`, the parts also decide the invariants, constraints and termination. */
  compile(
    model: M,
    by: readonly string[],
    hasMarks?: boolean,
  ): CompiledGrouping<M> | { readonly diagnostics: readonly Diagnostic[] };
  /** Returns the labels that the tuple of a text stands for; undefined if the text is no process. */
  labelsIn(text: string, model: M): readonly string[] | undefined;
}

export interface CompiledGrouping<M extends Outline> {
  /** A copy of the model that has the expressions. */
  readonly model: M;
  /** One for each text of `by`. */
  readonly queries: readonly Query<unknown>[];
  /** All expressions, for compiled code. */
  readonly parts: readonly ViewPart[];
}
