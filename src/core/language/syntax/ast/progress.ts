import type { Binder, Expr, Node, StepReference } from "./expressions.js";

/** `A(p, _) or B(p) when q` */
export interface StepGroup extends Node {
  readonly group: readonly StepReference[];
  /** Steps count from states in which it is true. */
  readonly condition: Expr | undefined;
}

interface Line<Kind, Item> extends Node {
  readonly kind: Kind;
  readonly binders: readonly Binder[];
  readonly items: readonly Item[];
}

/** `while` and `least` have one item. `while` has no binders. */
export type ProgressLine = Line<"while" | "decreases" | "least", Expr> | Line<"helpful", StepGroup>;
