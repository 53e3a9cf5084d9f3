import type { Span } from "../core/base/source.js";
import type { EngineFactory } from "../core/contracts/engine.js";
import type { Advising } from "../core/contracts/language/advising.js";
import type { Bounding } from "../core/contracts/language/bounding.js";
import type { Evaluating } from "../core/contracts/language/evaluating.js";
import type { Groupings } from "../core/contracts/language/grouping.js";
import type { Comparison, StepTerms } from "../core/contracts/language/growth.js";
import type { Rewriting } from "../core/contracts/language/rewriting.js";
import type { Instance, LanguageCore } from "../core/contracts/language.js";
import type { Outline } from "../core/contracts/outline.js";
import type { Doubt } from "../core/contracts/remarks/doubt.js";
import type { Runs } from "../core/contracts/runs/run.js";
import type { CompiledModel } from "./abi/abi.js";
import type { CompileModelOptions, Compiling } from "./abi/compiling.js";
import type { Lowerable } from "./abi/lowering.js";

/*
 * What the checker needs of a language. The optional members are *abilities*, each of which a language has whole or
 * not at all:
 *
 *   const rungs = languageOf(model).bounding?.rungs(model);
 */

export interface Language<M extends Outline = Outline, S = unknown> extends LanguageCore<M, S> {
  /**
   * Compiles the model for the packed search. It has the same branches as the engine, in the same order.
   *
   * @throws Unsupported if only the engine can run it
   */
  compile(model: M, claims: readonly number[], options?: CompileModelOptions): CompiledModel;
  /**
   * Returns a model with `Outline.reduction` that has fewer states; undefined if it finds none. It has the same
   * variables, initial states and branches, and the same verdicts for the `selected` claims of any kind.
   *
   * @param hasOldResets true for the model that release 0.4.0 searched, which may have more states
   */
  reduce(model: M, selected: readonly number[], hasOldResets?: boolean): M | undefined;
  /** The tests of what a verdict rests on, in the order of their remarks. */
  readonly doubts: readonly Doubt<M>[];
  instance(model: M): Instance;
  /** Returns the variables that have no declared bound and that no constraint reads. */
  unbounded(model: M): readonly { readonly name: string; readonly span: Span }[];
  comparisons(model: M): readonly Comparison[];
  stepTerms(model: M): StepTerms;
  /** TLA+ has this ability. */
  readonly evaluating?: Evaluating<M> & Lowerable<M, S>;
  /** `.steps` has this one, and all that follow. */
  readonly compiling?: Compiling<M, S>;
  readonly rewriting?: Rewriting<M>;
  readonly bounding?: Bounding<M, S>;
  readonly advising?: Advising<M>;
  readonly grouping?: Groupings<M>;
  readonly runs?: Runs<M, S>;
}

/** Returns the language of a model. The core's own language has only an engine, and cannot be used here. */
export function languageOf<M extends Outline>({ language }: M): Language<M> {
  if (!("compile" in language)) throw new Error("internal error: a model that only the core has compiled");
  return language as Language<M>;
}

/** Returns the way to make the engine that replays and explains. With `reference`, it uses no compiled code. */
export function engineFactoryOf(model: Outline, chosen?: "reference" | "generated"): EngineFactory<unknown> {
  const { engine, compiling } = languageOf(model);
  return chosen === "reference" ? engine : (compiling?.replayEngine ?? engine);
}
