import { type Diagnostic, inTextOrder, isError } from "../base/diagnostic.js";
import type { Source, Span } from "../base/source.js";
import { locateDiagnostic } from "../base/sources/locate.js";
import type { Read } from "../base/sources/read-log.js";
import type { Combination } from "../contracts/language/combinations.js";
import { gapsOfWarnings } from "../contracts/remarks/gap.js";
import type { EachChoice, ModelChoice } from "./choose-model.js";
import { fixOf, withFix } from "./errors/fixes.js";
import type { Model } from "./model.js";
import { findSwallowedLines } from "./syntax/recovery/swallowed-code.js";

/* What the compiler takes and returns. */

export interface CompileOptions extends ModelChoice {
  readonly name?: string;
  /**
   * Returns the text of a file that an `import`, an `include` or a `refines` names. The path is relative to this spec,
   * whichever file names it. Throws an `Error` with the reason if there is none. If one file can have several paths, as
   * with links, give the function a member `identify` that returns one key for all of them.
   */
  readonly read?: Read;
  /** Also warns about steps that make several accesses of shared variables at once. */
  readonly atomicity?: boolean;
  /** False to leave out the check for deadlock. */
  readonly checksDeadlock?: boolean | undefined;
}

/** The library does not export these options. */
export interface ProofCompileOptions extends CompileOptions {
  /** Compiles a model for proofs, in which these integers and sets stay symbolic. The list may be empty. */
  readonly every?: readonly string[] | undefined;
}

/** The options that differ between two compilations of one text. */
export interface Choice extends Pick<ProofCompileOptions, "atomicity" | "checksDeadlock" | "every">, EachChoice {
  /** True if a model with `combinations` needs only these. */
  readonly isListing?: boolean | undefined;
}

/** Compiles one spec for any of its models. */
export type Compiler = (choice: Choice) => Compilation;

export interface Compilation {
  /** Present exactly if no diagnostic is an error. */
  readonly model: Model | undefined;
  /** The names of the spec's models, in order. Empty if the text has syntax errors. */
  readonly models: readonly string[];
  /** Errors in the order of the text. If there are none, warnings: an error might have caused them. */
  readonly diagnostics: readonly Diagnostic[];
  /** The file table that the spans refer to: the spec, the constants that were passed in, and imported files. */
  readonly source: Source;
  /** Present if the model has `N in …`. `model` then has the first of these that the assumptions allow. */
  readonly combinations?: readonly Combination[];
  /** The assumption that is false, if that is why there is no model. */
  readonly excludedBy?: Span | undefined;
}

/** Puts the diagnostics in order, and withholds the model if one is an error. */
export function toCompilation(
  model: Model | undefined,
  models: readonly string[],
  source: Source,
  diagnostics: readonly Diagnostic[],
): Compilation {
  const errors = diagnostics.filter(isError);
  const swallowed = findSwallowedLines(source);
  const reported = inTextOrder(errors.length > 0 ? errors : [...diagnostics, ...swallowed]);
  // A line that a comment has swallowed may be the cause of the errors.
  const causes = swallowed.flatMap(({ message, span }) => (span ? [{ message, span }] : []));
  const first = reported.find((each) => isError(each) && each.source === undefined);
  const ordered = reported.map((each) => {
    const noted = each === first ? { ...each, notes: [...each.notes, ...causes] } : each;
    return withFix(locateDiagnostic(noted, source), fixOf(each));
  });
  const misreadings = gapsOfWarnings(ordered);
  const marked = model && misreadings.length > 0 ? { ...model, misreadings } : model;
  return { model: errors.length > 0 ? undefined : marked, models, diagnostics: ordered, source };
}
