import type { Span } from "../base/source.js";
import type { CodeOf, RemarkDetails } from "./remark.js";

/** A remark on a check. Unlike a finding, it changes no exit status, even with `--strict`. */
export interface CheckNote extends Omit<UnplacedNote, "kind" | "weakness" | "code"> {
  readonly code: CodeOf<"note">;
  readonly span: Span;
  readonly details?: RemarkDetails | undefined;
  /** The code that a later release has given it. */
  readonly laterCode?: string | undefined;
}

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

/** Something that costs a search its speed, its workers or its disk. `span` is the expression that causes it. */
export interface Slowdown extends Pick<UnplacedNote, "name" | "message"> {
  readonly span?: Span | undefined;
  /** True if it depends on the workers, the memory or a profile. Then the result has no note of it. */
  readonly mayVary?: boolean;
}

/** The name of the slowdown for a `WideStep`. */
export const WIDE_STEP = "branches";

/** True for a note on a variable or a monitor that keeps a search from ending. */
export function isGrowth({ code }: { readonly code: string }): boolean {
  return code === "variable grows" || code === "orders of calls grow";
}
