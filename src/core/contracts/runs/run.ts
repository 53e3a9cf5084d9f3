import type { Bounds } from "../../base/bounds.js";
import type { Diagnostic } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import type { WantedCall } from "../calls.js";
import type { Count } from "../datum.js";
import type { Branch, Engine, Query } from "../engine.js";
import type { Explanation, TraceStep } from "../result.js";
import type { Fault } from "../transition-system.js";

/** A `run` that a spec declares. */
export interface DeclaredRun {
  readonly name: string;
  readonly doc: string | undefined;
  readonly span: Span;
}

/** The runs of the models `M` of a language. */
export interface Runs<M, S> {
  declared(model: M): readonly DeclaredRun[];
  /** Compiles one of `declared`, or lines that the spec does not contain. */
  compile(
    model: M,
    run: DeclaredRun | { readonly lines: string },
  ): CompiledRun<S> | { readonly diagnostics: readonly Diagnostic[] };
}

export interface CompiledRun<S> {
  readonly lines: readonly RunLine<S>[];
  /** `claims`: those that the run checks, as indices into `Outline.claims`. Undefined if no channel qualifies. */
  copiesFor(claims: readonly number[]): Copies<S> | undefined;
}

/** The `duplicating` channels in which a state with more messages has all steps and violations of one with fewer. */
export interface Copies<S> {
  /** Has the same states. Its `receive` keeps each message of these channels, and its `send` ignores their `max`. */
  readonly engine: Engine<S>;
  /** For each line: true if the states with all copies cannot decide it. */
  readonly seesRemoval: readonly boolean[];
  readonly hasMax: boolean;
  isOverfull(state: S): boolean;
  /** True if a claim that is false in the state may have an error with fewer copies. */
  mayHideError(claim: number, state: S): boolean;
  /** Takes the same steps, but keeps a copy only if one of them, or one of the `later` steps, needs it. */
  trim(start: S, branches: readonly Branch<S>[], later: readonly TraceStep[]): readonly Branch<S>[] | undefined;
}

export type RunLine<S> = { readonly text: string; readonly span: Span } & (
  | { readonly kind: "step" | "refused"; stepIn(state: S): WantedStep | Fault }
  | { readonly kind: "until" | "expect"; readonly condition: Query<S>; explain(state: S): Explanation }
  | { readonly kind: "fails"; readonly claim: string }
);

/** The step of a line, with the values that its expressions have in some state. */
export interface WantedStep {
  readonly call: WantedCall;
  /** True under `memory` if the line has a target label. It then stands for all remaining parts of the step. */
  readonly isWhole: boolean;
  /** True if it stands for them only if no single part fits, because another part may decide its branch or choice. */
  readonly mayBeWhole: boolean;
  /** True for `P: in wait`, which ends before the last part. */
  readonly isUnfinished: boolean;
  /** The arrival of a waiting write of the process, if its writes can wait. */
  readonly flush: WantedCall | undefined;
  /** Why no state has such a step; undefined if one may. */
  readonly impossible: string | undefined;
  /** True if a step of the call has the arguments. It may be blocked half way. */
  hasArguments(step: TraceStep): boolean;
  /** True if it also has the label at which it begins, and is a crash exactly if that is wanted. */
  begins(step: TraceStep): boolean;
  /** True if a step that an error has ended might have fitted. */
  mayFit(step: TraceStep): boolean;
  fits(step: TraceStep): boolean;
}

/** The kind of the line that does not fit, a broken claim, an error, or a limit, which decides nothing. */
export type MisfitReason = "step" | "until" | "expect" | "refused" | "fails" | "claim" | "error" | "limit";

/** What `check --run` has found. */
export interface RunVerdict {
  readonly name: string;
  readonly doc?: string | undefined;
  /**
   * The least values of `--bounded` that contain a fitting run: of a rung, and of a search by events if there is one.
   * Empty if the run goes on outside a constraint. Missing if the spec has nothing to bound.
   */
  readonly bounds?: readonly Bounds[] | undefined;
  /** Missing if the run fits. */
  readonly misfit?:
    | {
        readonly reason: MisfitReason;
        readonly line: Count;
        /** Present if the line is in a part of the spec. */
        readonly file?: string | undefined;
        /** The line as written. */
        readonly text: string;
        readonly message: string;
        /** The false guards or the values that decide, one line each. */
        readonly details: readonly string[];
      }
    | undefined;
}
