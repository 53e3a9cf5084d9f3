import type { Expr, Name, Node, Template } from "./expressions.js";

/** `says` gives a step its sentence, `marks` makes it stand out, and `by` names its participant. */
export type NarrationWord = "says" | "marks" | "by";

export interface NarrationClause extends Node {
  readonly word: NarrationWord;
  readonly template: Template;
}

/** `A says "…"` or `P.L says "…"`. A process without a label stands for each step that has no such clause itself. */
export interface NarratedStep extends Node {
  /** The action or process. */
  readonly owner: Name;
  readonly label: Name | undefined;
  readonly clauses: readonly NarrationClause[];
}

/** `compare "…" with m view e ends p`, in a model. */
export interface Comparison extends Node {
  readonly title: string;
  readonly model: Name | undefined;
  readonly view: Expr | undefined;
  readonly ends: Expr | undefined;
}
