import type { StampObstacle } from "../../../core/contracts/language.js";
import type { Model, StampFamily } from "../../../core/language/model.js";
import type { Claim } from "../../../core/model/ir.js";

/** What a rule may rely on. */
export interface Given {
  /** The selected claims of the kinds that the variant accepts. `refine` gets only the admitted ones. */
  readonly claims: readonly number[];
  /** The channels in which equal messages pile up. */
  readonly filling: readonly number[];
}

/**
 * One way to make a variant smaller. It may only add behaviours. Claims, steps and variables keep their indices. A
 * method returns undefined if it changes nothing.
 */
export interface Rule {
  /** Runs before the inference, which therefore sees each number that it adds. */
  rewrite?(model: Model, given: Given): Model | undefined;
  /** Runs after the inference. */
  refine?(families: readonly StampFamily[], model: Model, given: Given): readonly StampFamily[] | undefined;
  /** True to leave a family its true values if a claim needs them, in place of refusing that claim. */
  readonly keepsTrueValues?: boolean;
  /** True to accept `mod` with a constant. No model may then be written, because renumbering changes remainders. */
  readonly acceptsRemainders?: boolean;
  /** Present if it needs a channel that fills. Returns what rules out that channel. */
  obstacleIn?(channel: number, model: Model, claims: readonly number[]): StampObstacle | undefined;
  /** True if a step of the variant can change the state although its real step stutters. */
  readonly addsMoves?: boolean;
}

export interface Recipe {
  readonly rules: readonly Rule[];
  /** If none of these rules changes anything, an earlier variant is as good. */
  readonly needs?: readonly Rule[];
  /** The rules for a second search after a failure, which may be false. */
  readonly finer: readonly Rule[];
  /** Besides deadlock and assertions. No variant accepts a property with a prime. */
  readonly accepts: readonly Claim["kind"][];
}
