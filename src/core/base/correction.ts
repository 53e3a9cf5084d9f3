/** An edit that may correct a diagnostic. `proposeFixes` builds it, unless it could change the meaning there. */
export interface Correction {
  readonly kind: CorrectionKind;
  readonly code?: string | undefined;
}

/** What happens to the text that the diagnostic marks. */
export type CorrectionKind =
  | "replace" // by the code
  | "respell" // as the code, which is a similar name
  | "retype" // as the code, which is the same type
  | "increment" // the code is `+=` or `-=`
  | "prepend" // the code, which is a keyword or a sign
  | "append" // likewise
  | "commas" // insert one here, and one at each note
  | "close" // insert the code, which is a bracket, at the first note
  | "braces" // around the statement after it
  | "remove"
  | "uncall" // remove the `()` at its end
  | "index" // `(k)` becomes `[k]`
  | "unquote"
  | "range" // `in` replaces the `:` after it
  | "var" // replaces the `let` before the first note
  | "extend" // add the code, which is a module, to `EXTENDS`
  | "import"; // the same, in a new line `EXTENDS`
