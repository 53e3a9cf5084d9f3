import type { Span } from "./source.js";

/** A small change of the text of a spec. The changed text need not compile. */
export interface Mutant {
  /** The name of the changed file, unless it is the main file of `.steps`. The spans are offsets in its own text. */
  readonly file?: string;
  /** In TLA+, the definition, label or macro that is changed. */
  readonly within?: string;
  /** The text that `replacement` replaces. */
  readonly span: Span;
  readonly replacement: string;
  /** The text that a report points at, such as the operator. */
  readonly focus: Span;
  /** One line, such as "`<` to `<=`". */
  readonly description: string;
  /** True if only fairness changes, so that states and steps stay the same. */
  readonly isOfFairness?: boolean;
  /** True if the initial value of a variable changes. */
  readonly isOfStart?: boolean;
  /** In `.steps`, the claims that use the changed definition, and so mean something else in the mutant. */
  readonly changedClaims?: readonly string[];
}

export function applyMutant(text: string, { span, replacement }: Mutant): string {
  return text.slice(0, span.start) + replacement + text.slice(span.end);
}
