import type { Axis, Bounds } from "../../base/bounds.js";
import type { Span } from "../../base/source.js";
import type { Outline } from "../outline.js";
import type { Rung } from "../result.js";
import type { SplitModel } from "../split-model.js";
import type { RisingRule } from "./loops.js";

/*
 * The ability to search an endless model in finite parts or copies. For example, a rung allows "at most 3 messages in
 * flight", and a variant renumbers the tickets of the bakery. See docs/internals/ladder.md and variants.md.
 */

export interface Bounding<M extends Outline, S> {
  hasChannels(model: M): boolean;
  /** Lists the ways to make an endless model finite, in the order in which to try them. It makes none of them. */
  variants(model: M, selected: readonly number[]): readonly VariantRow[];
  /** Returns undefined if no numbers can rise, or if the steps, these claims or the fairness need their true values. */
  risingRule(model: M, claims: readonly number[]): RisingRule<S> | undefined;
  /** Returns the ways to search the model within bounds. */
  rungs(model: M): Rungs;
  /**
   * Sorts the branches of a spec for the search by events. Returns undefined if that cannot search it.
   *
   * @param searched the model itself, or the one that a search of its orbits needs
   * @param claims invariants, step invariants and `reachable` claims
   */
  splitSteps(model: M, searched: M, claims: readonly number[]): SplitModel | undefined;
}

export interface Rungs {
  /** Has the dimensions and all counters of the model. */
  readonly lowest: Bounds;
  /** The names of its actions and labels, and of the marks that tell whether a step has room for its messages. */
  readonly steps: readonly string[];
  /** The steps that have a `receive`. */
  readonly handlers: readonly string[];
  /** @param unseen the watched names that a rung has reported as never taken */
  lacksOf(unseen: readonly string[]): Pick<Rung, "untaken" | "crowded">;
  /** True if a conjunct of the claim has none of these parts, which no state has put to the test. */
  isTestedDespite(claim: string, idle: readonly Span[]): boolean;
  within(bounds: Bounds, request: RungRequest): RungModel;
  risingFrom(bounds: Bounds): RisingBounds;
}

/** The bounds of one climb. */
export interface RisingBounds {
  readonly bounds: Bounds;
  /** A search to try before that rung. */
  readonly scout: Scout | undefined;
  /**
   * @param cutting of the complete rung, not empty
   * @param covered the bounds of a rung that has covered all numbers
   * @param blocking see `RungModel.blockingOf`
   */
  raise(cutting: readonly Axis[], states: number, covered: Bounds | undefined, blocking?: readonly Axis[]): void;
}

/** A search that can find a violation, but gives no rung. */
export interface Scout {
  readonly bounds: Bounds;
  readonly maxStates: number;
}

/** The bounds of a rung that have cut a state. */
export interface Cutting {
  readonly axes: readonly Axis[];
  /** They give the same search. */
  readonly bounds: Bounds;
  readonly conditions: readonly string[];
  /** The other bounds, as they were written, except those that `RungModel.raised` has raised. */
  readonly idle: Bounds;
}

export interface RungRequest {
  /** The model, or a variant with the same variables. */
  readonly base: Outline;
  /** The steps that count as never taken unless they end within the bounds. */
  readonly watched: readonly string[];
  /** The claims that get a probe, if they promise something or need a witness. */
  readonly probed: readonly string[];
}

/** A model with further constraints. Its probes follow its other claims. */
export interface RungModel {
  readonly model: Outline;
  /** The names of the added constraints. They are phrases: "at most 3 messages in flight". */
  readonly limits: readonly string[];
  /** The variables, in backquotes, whose counters have different bounds. The greatest applies to all their numbers. */
  readonly raised: readonly string[];
  /** @param cut the names of the constraints that have cut a state */
  cuttingOf(cut: readonly string[]): Cutting;
  /** Returns the bounds that keep an enabled step from ever ending inside. `unseen` is as for `Rungs.lacksOf`. */
  blockingOf(unseen: ReadonlySet<string>): readonly Axis[];
  /**
   * The names of added claims. That of a property fails if a fair run within the bounds puts the property to the test.
   * That of a `reachable` holds if a witness lies within the bounds.
   */
  readonly probes: ReadonlyMap<string, string>;
}

export interface VariantRow {
  readonly name: string;
  readonly stages: readonly Stage[];
  /**
   * Returns undefined if nothing may grow, or if an earlier row is as good. `effort` scales the search for channels
   * that fill, so more of it can still give a variant.
   */
  make(effort?: number): StampVariant | StampRefusal | undefined;
}

/**
 * A variant may have `budget` states once the real search has `early` ones, or `late` ones if its last attempt was far
 * from its end. `effort` scales the proof of endlessness.
 */
export interface Stage {
  /** While no larger share of its states is in the queue, the attempt gets most of the work. Default: near its end. */
  readonly maxQueued?: number;
  readonly early: number;
  readonly late: number;
  readonly budget: number;
  readonly effort: number;
  /** True to seek that proof only once the variant has held. */
  readonly isProofLast?: boolean;
}

/**
 * Renumbers the stamps after each step: numbers of which only the order and small gaps matter. It may also merge the
 * repeats of a message.
 */
export interface StampVariant {
  /**
   * Has an image of each behaviour of `real`, and maybe other behaviours. So only its *holds* counts, and only if it
   * has no error and no constraint cuts it. Claims, steps and variables keep their indices.
   */
  readonly model: Outline;
  /** Returns a model in which more is exact, so that it has fewer false failures. It may be `model` itself. */
  finerModel(): Outline;
  /** Returns a model that a constraint cuts where a wide gap shrinks. So none of its loops lets a number catch up. */
  withoutGuesses?(): Outline;
  /** The original without the constraints that read a stamp. It is the same object if there are none. */
  readonly real: Outline;
  /** The selected claims that can be checked in `model`. Deadlock and assertions always can. */
  readonly claims: readonly number[];
  /** The other selected claims. */
  readonly refused: readonly (StampObstacle & { readonly claim: number })[];
  /** The written variables that hold stamps. */
  readonly variables: readonly string[];
  /** The channels in which one message stands for its repeats. */
  readonly channels: readonly string[];
  /** True if `channels` are the sets of all messages ever sent. A step that only removes a message then stutters. */
  readonly hasSets?: boolean;
  /** The steps that send or receive. With sets, they can stutter in `model` although they change a real mailbox. */
  readonly transfers?: readonly string[];
  /** True if a step of `model` can change the state although its real step stutters. That can hide a busy wait. */
  readonly addsMoves: boolean;
  /** Why some numbers without a bound keep their values. If one of them grows, `model` is endless too. */
  readonly kept: readonly StampRefusal[];
  /** The text because of which many small stamps keep their values. That delays the proof, and enlarges `model`. */
  readonly anchoring?: StampObstacle | undefined;
  /**
   * Seeks steps of `real` that can be repeated for ever, with ever larger stamps or mailboxes. Returns the variables
   * that grow; undefined if it finds none. No verdict of `model` counts without this proof. Its seed is fixed, and
   * `effort` scales its work.
   */
  proveEndless(effort?: number): readonly string[] | undefined;
}

export interface StampObstacle {
  /** A clause about the text at `span`, like "it adds two numbers without a bound". */
  readonly reason: string;
  readonly span: Span;
}

/** What prevents the renumbering of some variables. */
export interface StampRefusal extends StampObstacle {
  /** The first of `variables`. */
  readonly variable: string;
  readonly variables: readonly string[];
  /** True if they are channels, whose repeats cannot be merged. */
  readonly isOfChannels?: boolean;
  /** True if they cannot be sets of messages. */
  readonly hasSets?: boolean;
  /** If no variant is made, the further obstacles, also of other variables. */
  readonly others?: readonly StampRefusal[];
}
