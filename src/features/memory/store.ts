import type { Model } from "../../core/language/model.js";
import type { Block, Expr, StatementNode } from "../../core/model/ir.js";

/** What the accesses of one process do. The expressions may use its parameter. */
export interface ProcessStore {
  /** Returns the expression as the process sees it. */
  readonly see: (expr: Expr) => Expr;
  /** Returns what replaces an assignment to a shared variable. Its keys and its value are already seen. */
  readonly store: (write: StatementNode<"assign">) => Block;
  /** Returns statements that wait until no write of the process waits. */
  readonly drained: () => Block;
}

/** One level of memory. All levels split steps alike, and differ only in this. */
export interface Store {
  of(process: number): ProcessStore;
  /** Returns conditions that are all true if no write waits. */
  flushed(): readonly Expr[];
  /** Adds its steps and constraints to the rewritten model. The variables and names of the builder are added later. */
  finish(model: Model): Model;
}

export const SEQUENTIAL: Store = {
  of: () => ({ see: (expr) => expr, store: (write) => [write], drained: () => [] }),
  flushed: () => [],
  finish: (model) => model,
};
