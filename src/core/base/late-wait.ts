import type { AddedLabels } from "./joined-code.js";
import type { Span } from "./source.js";

/** A wait that follows a write in its step, so that no process sees the write while it waits. */
export interface LateWait extends AddedLabels {
  /** The statement that the edits change. */
  readonly span: Span;
  /** A clause that names the wait and the write. */
  readonly cause: string;
  /** A clause that describes the edits. */
  readonly advice: string;
  /** The statements that wait, and those that write. They may be in macros. */
  readonly waits: readonly Span[];
  readonly writes: readonly Span[];
}
