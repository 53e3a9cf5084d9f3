import type { Source, Span } from "./source.js";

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

/** New labels, and the edits that add them, in the order of the text. */
export interface AddedLabels extends Pick<JoinedCode, "edits"> {
  readonly labels: readonly Pick<JoinedCode, "label" | "body">[];
}

/** `in line 3`, with the name of an imported file. */
export function placeOf(offset: number, source: Source): string {
  const file = source.fileAt(offset);
  return `in line ${source.lineOf(offset)}${file.start === 0 ? "" : ` of ${file.source.name}`}`;
}

/** Returns the edits of all, in the order of the text. */
export function editsOf(joined: readonly Pick<JoinedCode, "edits">[]): JoinedCode["edits"] {
  return joined.flatMap(({ edits }) => edits).sort((one, other) => one.span.start - other.span.start);
}
