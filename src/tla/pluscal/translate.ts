/* Translates the PlusCal algorithm of a module to TLA+. */
import type { Diagnostic } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";

/** The flags of the translator. The options in the file are added to them. */
export interface TranslateOptions {
  readonly fairness?: "wf" | "sf" | "wfNext" | "nof";
  readonly termination?: boolean;
  readonly noDoneDisjunct?: boolean;
  readonly label?: boolean;
  readonly labelRoot?: string;
  readonly lineWidth?: number;
}

/** A range of `lines.join("\n")`, and the text of the algorithm that it stands for. */
export interface Origin extends Span {
  readonly source: Span;
}

export interface Translation {
  /** The lines between `BEGIN TRANSLATION` and `END TRANSLATION`. */
  readonly lines: readonly string[];
  /** For words, statements, declarations and definitions. They nest, and are sorted by start, the outer one first. */
  readonly origins: readonly Origin[];
  readonly addedLabels: readonly { readonly name: string; readonly span: Span }[];
  readonly checksums: { readonly pcal: string; readonly tla: string };
  /** The options that were given, with those in the file. */
  readonly options: TranslateOptions;
}

export interface Translated {
  /** Undefined if there is no algorithm, or if it has an error. */
  readonly translation: Translation | undefined;
  readonly diagnostics: readonly Diagnostic[];
}

/** `text` is the whole file, and `start` its offset, which is added to all spans in the algorithm. */
export function translate(_text: string, _start: number, _options: TranslateOptions = {}): Translated {
  return { translation: undefined, diagnostics: [] };
}
