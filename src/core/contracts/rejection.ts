import type { Count, Datum } from "./datum.js";
import type { NamedValue } from "./trace-step.js";
import type { Part } from "./transition-system.js";

/** The record of a log that no behaviour of a TLA+ trace spec gets past. */
export interface LogRejection {
  /** One of `dataFiles`. Omitted if it is not known. */
  readonly file?: string | undefined;
  /** The line on which the record begins, from 1. Several if it is one of equal records, none if it is not known. */
  readonly lines: readonly Count[];
  /** Its index in the sequence that the spec follows, and the length of that. */
  readonly index: Count;
  readonly length: Count;
  readonly record: Datum;
  /** The failures that it explains: indices into `claims` and `faults`. */
  readonly claims: readonly Count[];
  readonly faults: readonly Count[];
  /** That of the branch that got furthest comes first. */
  readonly reasons: readonly FalseConjunct[];
  /** True if not all branches were compared, so that another may get further. */
  readonly isPartial?: boolean | undefined;
  /** The state in which these are false, and the number of steps to it. */
  readonly state: readonly NamedValue[];
  readonly steps: Count;
}

export interface FalseConjunct {
  readonly text: string;
  readonly file: string;
  readonly line: Count;
  /** The definitions around it, outermost first. */
  readonly calls: readonly { readonly name: string; readonly arguments: readonly Datum[] }[];
  readonly parts: readonly Part[];
}
