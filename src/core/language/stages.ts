import type { Diagnostic } from "../base/diagnostic.js";
import type { Span } from "../base/source.js";
import type { Symmetry } from "../contracts/engine.js";
import type { LanguageCore } from "../contracts/language.js";
import type { InterpretedEngine } from "../interpreter/engine.js";
import type { State } from "../interpreter/semantics/frame.js";
import type { MemorySettings } from "../model/analysis/settings.js";
import type { ExprNode } from "../model/ir.js";
import type { Program } from "../model/program/program.js";
import type { Model } from "./model.js";
import type { ResolvedSpec } from "./names/symbols.js";

/*
 * What features add to the compiler and the interpreter of `.steps`. The core has none of it. A spec with time would
 * be another spec without its rewriting, so a stage that changes the meaning is reached only through `requireStage`.
 */

export interface StepsLanguage extends LanguageCore<Model> {
  readonly stages: Stages;
}

export interface Stages {
  readonly time?: {
    /** Finds what rules out time before the spec is lowered. */
    findRefusal(resolved: ResolvedSpec, memory: { readonly span: Span } | undefined): Diagnostic | undefined;
    rewrite(model: Model, queries?: TimedQueries): Rewritten;
    /** Returns the model that traces show, in which `now` rises. */
    withRealNow(stored: Model, mayIdle: boolean): Model;
    /** Adds `Engine.withRealNow`. */
    withClock(engine: InterpretedEngine, makeReal: (mayIdle: boolean) => InterpretedEngine): InterpretedEngine;
  };
  readonly memory?: {
    rewrite(model: Model, settings: MemorySettings): Rewritten;
    withSeparateReads(model: Model): Model | undefined;
    findNonAtomicSteps(model: Model): readonly Diagnostic[];
  };
  readonly symmetry?: {
    symmetryOf(program: Program, claims: readonly number[], labellingLimit?: number): Symmetry<State> | undefined;
    findOrderedLoops(model: Model, folds: readonly ExprNode<"fold">[]): readonly Diagnostic[];
  };
}

export interface Rewritten {
  /** Undefined if the model is refused. */
  readonly model: Model | undefined;
  readonly diagnostics: readonly Diagnostic[];
}

/** The copy of a spec ends with `count` shows, which are evaluated in the states of `searched`. */
export interface TimedQueries {
  readonly searched: Model;
  readonly count: number;
}

/** Thrown for a spec that the core alone cannot check. */
export class AbsentStage extends Error {
  constructor(readonly stage: string) {
    super(`the spec needs the stage for ${stage}, which the core does not have`);
  }
}

/** @throws AbsentStage */
export function requireStage<K extends keyof Stages>({ language }: Model, name: K): NonNullable<Stages[K]> {
  const stage = language.stages[name];
  if (stage === undefined) throw new AbsentStage(name);
  return stage;
}
