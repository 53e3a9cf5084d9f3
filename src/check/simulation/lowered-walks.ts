import { withinUnits } from "../../core/base/meter.js";
import { isForced, isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Outline } from "../../core/contracts/outline.js";
import { languageOf } from "../../speed/language.js";
import type { CompiledWalker } from "../../speed/search/walk/compiled-walker.js";
import type { FastWalker } from "../../speed/search/walk/simulation.js";
import { TieredWalker } from "../../speed/search/walk/tiered-walker.js";
import { walkCode } from "../../speed/search/walk/walk-code.js";
import { STEP_LIMITS } from "./shortening/by-likeness.js";

/*
 * Decides when walks move to interned code. For example, `simulate --runs 10000` moves in one of its first runs, and
 * the default of 100 runs mostly stays with the evaluator.
 */

/**
 * The work of the evaluator before the move: see `TieredWalker`. The `usual` one takes about as long as the lowering,
 * so that this at most doubles the time. A long simulation waits only for a violation in its `first` steps.
 */
const PATIENCE = { usual: 150_000, first: 5000 };

/** A simulation that may take this many steps is long. */
const MANY_STEPS = 50_000;

export interface WalksToLower {
  /** The most steps of all walks, if that is known. */
  readonly plannedSteps?: number | undefined;
  /** True for the walks of a check, which count their work. */
  readonly isCounting?: boolean;
}

/** Returns a walker that has the walks of `hosted`, and moves to interned code if the language has such code. */
export function withLowering(
  hosted: CompiledWalker,
  model: Outline,
  claims: readonly number[],
  { plannedSteps = 0, isCounting = false }: WalksToLower = {},
): FastWalker {
  const { evaluating } = languageOf(model);
  if (evaluating === undefined || isSwitchedOff("lowering") || isSwitchedOff("interning")) return hosted;
  const lower = () => {
    const limits = { isInterned: true, isDrawn: true, maxNodes: Infinity, isOver: () => false };
    const { compiled, groups } = evaluating.lowering(model, claims, limits).lower();
    return { ...walkCode(compiled, false, isCounting, hosted.code.plan.maxIterations), groups };
  };
  const patience = plannedSteps >= MANY_STEPS ? PATIENCE.first : PATIENCE.usual;
  const isAtOnce = isForced("lowering") || isForced("interning");
  return new TieredWalker(hosted, () => withinUnits(STEP_LIMITS.units, lower), isAtOnce ? 0 : patience);
}
