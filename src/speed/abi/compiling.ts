import type { Engine } from "../../core/contracts/engine.js";
import type { RepresentativeChoice } from "../../core/contracts/language/representative-choice.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { InductionChoices, RefinedSpec } from "../../core/contracts/temporal.js";
import type { EffectMode } from "./hosted.js";
import type { InductionCode } from "./induction.js";

/*
 * How a model becomes code. For example, `{ isReduced: true }` requests code in which each state stands for its orbit.
 */

/** The ability of a language whose variables have types, so that more than a search can be compiled. */
export interface Compiling<M extends Outline, S> {
  /** Makes an engine with the same results, which replays a costly step about as fast as compiled code takes it. */
  replayEngine(model: M, claims: readonly number[]): Engine<S>;
  /**
   * Compiles the choices of `TemporalSemantics.induction`.
   *
   * @throws Unsupported
   */
  compileInduction(model: M, choices: InductionChoices): InductionCode;
  /** True if release 0.2.0 mapped the states of this refinement correctly. */
  isPlainRefinement(model: M, refined: RefinedSpec): boolean;
}

export interface CompileModelOptions extends RepresentativeChoice {
  /** True to measure the cost of transitions. */
  readonly isProfiled?: boolean | undefined;
  /** True to reduce by symmetry: states then stand for their orbits. */
  readonly isReduced?: boolean | undefined;
  /** True to keep no results between states. Only TLA+ has such code. */
  readonly isUnmemoised?: boolean | undefined;
  /** True to leave out the writes of registers, if `EngineEffects.mayDropWrites`. */
  readonly dropsWrites?: boolean | undefined;
  /** Without it, a model that can print or have another effect is unsupported. */
  readonly effects?: EffectMode | undefined;
  /** The refinements to check on each step, after the step invariants. */
  readonly refinements?: readonly RefinedSpec[] | undefined;
  /** Cuts the actions, processes and losses, in their order, into parts of these sizes: see `EmittedParts`. */
  readonly parts?: readonly number[] | undefined;
}
