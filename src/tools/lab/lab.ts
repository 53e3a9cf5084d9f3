import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Source } from "../../core/base/source.js";
import type { CheckResult } from "../../core/contracts/result.js";
import type { CompileOptions } from "../../core/language/compilation.js";
import type { ResolvedSpec } from "../../core/language/names/symbols.js";
import type {
  Declaration,
  Expr,
  MacroDeclaration,
  ModelDeclaration,
  Name,
  Spec,
} from "../../core/language/syntax/ast.js";

/** A spec with marks in comments, such as `// @answer`. `docs/teaching/README.md` describes them. */
export interface Lab {
  readonly source: Source;
  readonly spec: Spec;
  readonly resolved: ResolvedSpec;
  readonly read: CompileOptions["read"];
  readonly exercises: readonly Exercise[];
  /** Declarations that the handout leaves out, and that an answer cannot use. */
  readonly hidden: readonly Declaration[];
  /** Names of the models in which an answer must allow the runs of the solution, and no others. */
  readonly exact: ReadonlySet<string>;
  readonly proofs: readonly LabProof[];
  /** The macros that are marked `@test`. They are hidden too. */
  readonly tests: readonly MacroDeclaration[];
  /** The cases of each of `trialsOf(lab)`, in the same order. Without `@each`, there is one, which has no values. */
  readonly cases: readonly (readonly Case[])[];
  /** False for a handout: its marked declarations are only a start. */
  readonly hasSolution: boolean;
}

/** A `proved` expectation of a model that is marked `@prove`. */
export interface LabProof {
  readonly model: string;
  /** As written: `no deadlock` is one. */
  readonly claims: readonly string[];
  readonly every: readonly string[];
  /** False if the written invariants have to suffice. */
  readonly maySearch: boolean;
}

/** A model or a test. */
export type Trial = ModelDeclaration | MacroDeclaration;

/** Values for some constants. */
export type Case = readonly { readonly name: Name; readonly value: Expr; readonly text: string }[];

export type Answerable = Extract<
  Declaration,
  { kind: "def" | "macro" | "procedure" | "action" | "process" | "claim" | "const" | "progress" }
>;

/** A declaration that the student writes. */
export interface Exercise {
  readonly declaration: Answerable;
  /** The first of its `answerNamesOf`. */
  readonly name: Name;
  /** The lab's names that it may use, besides types and their values. Undefined: all that are not hidden. */
  readonly uses: readonly string[] | undefined;
  /** The body that it has in the handout. */
  readonly start: string | undefined;
}

export interface Grade {
  /**
   * - `wrong`: a model of the lab does not give the expected result
   * - `invalid`: the answer has errors, lacks a declaration, or uses a name that it may not
   * - `limit`: a check ran out of time or memory
   * - `unproved`: the answer passes all models and tests, but a proof is missing. It may be right or wrong
   */
  readonly status: "right" | "wrong" | "invalid" | "limit" | "unproved";
  /** One line without a full stop. Empty if the answer is right. */
  readonly cause: string;
  /** The errors of an invalid answer. Each has its `source`: the answer, or the lab. */
  readonly diagnostics: readonly Diagnostic[];
  /** The lab's other declarations that the answer's file changes, such as `invariant Fits`. They have no effect. */
  readonly ignored: readonly string[];
  /** The first model or test that shows that the answer is wrong, or that reached a limit. */
  readonly model?: string;
  /** The values of its `@each` marks, as text. */
  readonly constants?: Readonly<Record<string, string>>;
  /** Of a right answer: its remarks that the solution does not have, and the tests for which it is too costly. */
  readonly notes?: readonly string[];
  readonly hint?: Hint;
}

/** A run that shows why an answer is wrong. */
export interface Hint {
  /** `allows`: the answer allows this run and should not. `forbids`: the solution has this run, and the answer not. */
  readonly kind: "allows" | "forbids";
  /** Lines, some of them indented. The first paragraph introduces the run, and a second one explains its end. */
  readonly text: string;
  /** A result whose only trace is the run, as far as the answer allows it. Undefined if there is no run to show. */
  readonly result: CheckResult | undefined;
  /** The text that the spans of `result` refer to: the lab with the answer in it. */
  readonly source: Source;
}

/** The note of a right answer whose search for remarks has reached a limit. */
export const REMARKS_SKIPPED = "too costly for the search for findings";
