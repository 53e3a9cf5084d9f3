import type { Engine } from "./engine.js";
import type { Evaluating } from "./language/evaluating.js";
import type { Outline } from "./outline.js";
import type { LanguageName } from "./result.js";

/* What the core needs of a language. The rest of the checker needs more: see `Language`. */

export type * from "./language/bounding.js";
export type * from "./language/evaluating.js";
export type * from "./language/grouping.js";
export type * from "./language/growth.js";
export type * from "./language/rewriting.js";

/** Runs the models `M` of one language. `claims` are indices of claims about single states and steps. */
export interface LanguageCore<M extends Outline = Outline, S = unknown> {
  readonly name: LanguageName;
  /** Makes the reference engine. */
  engine(model: M, claims: readonly number[]): Engine<S>;
  /** Only TLA+ has this. */
  readonly evaluating?: Evaluating<M>;
}

/** Values of constants, as the text after `--const`. */
export type GivenConstants = Readonly<Record<string, string>>;

/** The choices that make a model of a spec. */
export interface Instance {
  /** The file of a TLA+ configuration. */
  readonly config?: string | undefined;
  /** True if `--claim` has named claims, which the configuration may lack. */
  readonly addsClaims?: boolean;
  readonly given: GivenConstants;
}

/**
 * Returns the language of a file by its ending. A configuration belongs to TLA+. The explorer's page calls this, and
 * must not load the front ends with it.
 */
export function languageOfFile(path: string): LanguageName {
  return /\.(tla|cfg)$/i.test(path) ? "tla" : "steps";
}
