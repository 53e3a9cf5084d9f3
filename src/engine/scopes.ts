/** The part of a spec in which a variable is in use. Elsewhere it has its initial value, and reports omit it. */
export interface VariableScope {
  /**
   * - `named`: a local or a parameter of a procedure, or the name of a `for` with labels.
   * - `hidden`: a key of a `var` argument, or the pending elements of such a `for`.
   * - `temporary`: it is in use only within a step.
   */
  readonly kind: "named" | "hidden" | "temporary";
  /** The labels of its process at which it is in use, as in `TraceStep.from`. */
  readonly labels: readonly string[];
}

/** True if no claim can name the variable. A state needs its value, but no report shows it. */
export function isInternal({ scope }: { readonly scope?: Pick<VariableScope, "kind"> | undefined }): boolean {
  return scope !== undefined && scope.kind !== "named";
}
