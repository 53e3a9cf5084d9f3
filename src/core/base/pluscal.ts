import type { Span } from "./source.js";

/**
 * What is checked of a module with PlusCal: its `algorithm`, or the translation in its `file`. `auto` takes the
 * algorithm if the translation is missing or outdated. `tlc` does only if it is missing, and keeps the places of TLC.
 */
export type PlusCalChoice = "auto" | "algorithm" | "file" | "tlc";

/**
 * How the translation in a file relates to its algorithm. It is `outdated` if the checksums show that the algorithm has
 * changed or was translated wrongly, and `not compared` if the algorithm cannot be translated.
 */
export type TranslationState = "current" | "missing" | "outdated" | "different" | "not compared";

export interface PlusCalUsed {
  readonly file: string;
  readonly translation: TranslationState;
  /** What the claims, counts and traces of a result are about. */
  readonly checked: "algorithm" | "file";
  /** The error that the algorithm has without the edits of its translation, or why that is not read. */
  readonly error?: string | undefined;
  /** Present if both had to hold. */
  readonly verdicts?: { readonly algorithm: Verdict; readonly file: Verdict } | undefined;
}

type Verdict = "holds" | "fails" | "incomplete";

/** A model with new translations, for files in which either the algorithm or its translation may be meant. */
export interface Renewed<Compilation> {
  /** It has no errors. */
  readonly compilation: Compilation;
  readonly files: readonly string[];
  /** The kinds of faults which mean that the model needs the edits of its translations. */
  readonly excusedFaults: readonly string[];
}

/** A note on a use of a definition, behind an assignment to a variable that it reads. */
export interface OldValueNote {
  readonly name: string;
  readonly message: string;
  readonly span: Span;
}
