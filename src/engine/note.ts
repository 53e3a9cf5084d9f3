import type { Span } from "../base/source.js";

/** A remark on a check. Unlike a finding, it changes no exit status, even with `--strict`. */
export type CheckNote = UnplacedNote & { readonly span: Span };

export interface UnplacedNote {
  readonly kind:
    | "branch never taken"
    | "predicate not checked"
    | "variable grows"
    | "one element guessed"
    | "definition reads old value";
  /** The step, definition or variable that the note is about. */
  readonly name: string;
  readonly message: string;
  /** For a predicate that is not checked, the line of a configuration that checks it. */
  readonly entry?: string | undefined;
}

export function withNotes<R extends { readonly notes?: readonly CheckNote[] | undefined }>(
  result: R,
  notes: readonly CheckNote[],
): R {
  return notes.length === 0 ? result : { ...result, notes: [...(result.notes ?? []), ...notes] };
}
