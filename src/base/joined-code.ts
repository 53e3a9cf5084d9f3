import type { Span } from "./source.js";

/** Code that runs in a step of another body, and assigns what a claim reads. One label gives it a step of its own. */
export interface JoinedCode {
  /** The names of those claims. `deadlock` also stands for the assertions and errors of steps. */
  readonly readers: readonly string[];
  /** The first such assignment, and its variable. */
  readonly span: Span;
  readonly variable: string;
  /** The new label, the offset of its statement, and the process or procedure that gets it. */
  readonly label: string;
  readonly place: number;
  readonly body: Span;
  /** A clause that describes the edits. */
  readonly advice: string;
  readonly edits: readonly { readonly span: Span; readonly text: string }[];
}

/** Returns the edits of all, in the order of the text. */
export function editsOf(joined: readonly JoinedCode[]): JoinedCode["edits"] {
  return joined.flatMap(({ edits }) => edits).sort((one, other) => one.span.start - other.span.start);
}
