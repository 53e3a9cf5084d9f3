import type { Span } from "../base/source.js";

/** A remark on a check. Unlike a finding, it changes no exit status, even with `--strict`. */
export type CheckNote = UnplacedNote & { readonly span: Span };

/** The span of a note about the whole spec. */
export const NO_PLACE: Span = { start: 0, end: 0 };

export interface UnplacedNote {
  readonly kind:
    | "branch never taken"
    | "predicate not checked"
    | "variable grows"
    | "one element guessed"
    | "definition reads old value"
    | "search slowed";
  /** The step, definition or variable that the note is about. */
  readonly name: string;
  readonly message: string;
  /** For a predicate that is not checked, the line of a configuration that checks it. */
  readonly entry?: string | undefined;
  /** The field that grows, like `node[n].term`. Omitted if the note is about the whole variable. */
  readonly part?: string | undefined;
  /** True if a variable has grown only a few times, as it does in a finite model too. */
  readonly isEarly?: boolean | undefined;
  /** Present if `name` is a claim that tests less than it seems to. `kind` is then `branch never taken`. */
  readonly weakness?: "idle part" | "unchanged variables" | undefined;
  /** The code of its remark, if `name` is a claim and neither `kind` nor `weakness` describes the note. */
  readonly code?: string | undefined;
}

export function noteOnClaim(weakness: UnplacedNote["weakness"], name: string, message: string, span: Span): CheckNote {
  return { kind: "branch never taken", weakness, name, message, span };
}

/** Something that costs a search its speed, its workers or its disk. `span` is the expression that causes it. */
export interface Slowdown extends Pick<UnplacedNote, "name" | "message"> {
  readonly span?: Span | undefined;
  /** True if it depends on the workers, the memory or a profile. Then the result has no note of it. */
  readonly mayVary?: boolean;
}

/** The name of the slowdown for a `WideStep`. */
export const WIDE_STEP = "branches";

/** True if a remark says the same, and has the evidence too. */
export function isRepeatedBy(remarks: readonly { readonly message: string }[], note: CheckNote): boolean {
  return remarks.some(({ message }) => message === note.message);
}

export function withNotes<R extends { readonly notes?: readonly CheckNote[] | undefined }>(
  result: R,
  notes: readonly CheckNote[],
): R {
  return notes.length === 0 ? result : { ...result, notes: [...(result.notes ?? []), ...notes] };
}
