/**
 * What is checked of a module with PlusCal: its `algorithm`, or the translation in its `file`. `auto` takes the
 * algorithm if the translation is missing or outdated. `tlc` does only if it is missing, and keeps the places of TLC.
 */
export type PlusCalChoice = "auto" | "algorithm" | "file" | "tlc";

/**
 * How the translation in a file relates to its algorithm. It is `outdated` if the checksums show that the algorithm has
 * changed, and `not compared` if the algorithm cannot be translated.
 */
export type TranslationState = "current" | "missing" | "outdated" | "different" | "not compared";

export interface PlusCalUsed {
  readonly file: string;
  readonly translation: TranslationState;
  readonly checked: "algorithm" | "file";
}
