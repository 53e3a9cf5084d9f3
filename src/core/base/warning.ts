import type { Span } from "./source.js";

/** A likely mistake that an evaluation meets. It becomes a finding. */
export interface Warning {
  readonly span: Span;
  readonly message: string;
  /** Defined for an action that gives variables of its subscript no value. */
  readonly omission?: { readonly action: string; readonly variables: readonly string[] } | undefined;
}
