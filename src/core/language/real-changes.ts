import type { Builder } from "../model/build/terms.js";
import type { Expr } from "../model/ir.js";
import type { Model } from "./model.js";

export interface Watched {
  readonly slots: ReadonlySet<number>;
  /** The slots of which `equal` compares all parts. */
  readonly whole: ReadonlySet<number>;
  equal(slot: number, one: Expr, other: Expr, t: Builder): Expr;
}

export interface RealChanges {
  readonly model: Model;
  /** They change exactly if the real values of `Watched.slots` do. */
  readonly slots: ReadonlySet<number>;
  /** Flips if any other step shrinks a wide gap. */
  readonly guessed?: Expr | undefined;
}

/** Renumbering can undo the change of a stamp, and can move one that a step leaves alone. The result shows both. */
export function withRealChanges(model: Model, parts: Watched): RealChanges {
  return model.renumbering?.watch(parts) ?? { model, slots: parts.slots };
}
