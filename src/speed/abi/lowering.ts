import type { Outline } from "../../core/contracts/outline.js";
import type { CompiledModel } from "./abi.js";
import type { CompileModelOptions } from "./compiling.js";

/** Lets a search that has begun in an evaluator move to compiled code. */
export interface Lowerable<M extends Outline, S> {
  /** Begins to translate a model whose compiled code is hosted to code that is not. */
  lowering(model: M, claims: readonly number[], options: CompileModelOptions & LoweringLimits): Lowering<S>;
}

export interface LoweringLimits {
  /** `LoweredModel.shapes` of a search that is resumed. */
  readonly shapes?: string | undefined;
  readonly maxNodes: number;
  /** True for code over interned values, which has loops, and needs no shapes. `shapes` overrules it. */
  readonly isInterned?: boolean | undefined;
  /** True if interned code is for a `TieredWalker`. It then has no initial state, and fails at a wide choice. */
  readonly isDrawn?: boolean | undefined;
  /** `solved`: interned code compiles an `Init` with many states, and is refused if it cannot. Default: `listed`. */
  readonly initial?: "listed" | "solved" | undefined;
  /** `CompiledModel.hasEffects`, if that is known. */
  readonly hasEffects?: boolean | undefined;
  /** True to give up at once. */
  readonly isOver: () => boolean;
}

/** The work that a search lets an attempt at lowering do. */
export interface Allowance {
  /** The steps and expansions of the search. Walks do about as many. */
  readonly searched: number;
  /** The most states that a round of sampling expands. */
  readonly expansions: number;
  /** True if the states multiply with each level. Then the search stays shallow, and its histories stay short. */
  readonly isShallow?: boolean;
}

/** See docs/internals/lowering.md. Each method may throw `Unsupported`. */
export interface Lowering<S> {
  /** True if its code works on interned values. */
  readonly isInterned: boolean;
  /** True if the spec and the states that it has first learnt are so large that unrolling is a gamble. */
  readonly isLarge: boolean;
  /**
   * Lets the shapes cover some states of a search. As that search can go on, `lower` then gives up early.
   *
   * @param arms its `Counters.arms`
   */
  learn(states: readonly S[], allowance: Allowance, arms?: ArrayLike<number>): void;
  /** True if the search takes more than this many steps and expansions, without a violation or an error. */
  isLong(work: number): boolean;
  lower(): LoweredModel;
  /** Call it after code was refused. True if the next code does without the part that was the cause. */
  mayRetry(): boolean;
  /** Widens the shapes after lowered code has failed in a state. Returns false if the engine fails or warns there. */
  widen(state: S): boolean;
}

export interface LoweredModel {
  /** Has the branches of the engine. An error of this code says only that the engine has to decide. */
  readonly compiled: CompiledModel;
  /** The text from which the same model is lowered again. */
  readonly shapes: string;
  /** Only with `isDrawn`: see `DrawnActions`. `expand(state, instance)` then runs one instance, or all for -1. */
  readonly groups?: readonly number[] | undefined;
}
