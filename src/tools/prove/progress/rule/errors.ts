import { error, joinCode } from "../../../../core/base/diagnostic.js";
import { DiagnosticError } from "../../../../core/base/diagnostic-error.js";
import type { Span } from "../../../../core/base/source.js";

/** Thrown if the rule does not apply to a property or to a line. */
export class NoArgument extends DiagnosticError {}

export function otherForm(span: Span): NoArgument {
  const hint = "write one property for each `p ~> q`, `eventually q`, `always eventually q` or `eventually always q`";
  return new NoArgument(error("E1322", span, "a `progress` block cannot prove a property of this form", { hint }));
}

export function aboutSteps(span: Span): NoArgument {
  const hint = "replace the prime or `taken` by what is true after the step";
  return new NoArgument(error("E1322", span, "a `progress` block needs a property about states", { hint }));
}

export function changingScope(span: Span): NoArgument {
  const hint = "move it into the left side of `~>`: `forall i in Proc: i in waiting ~> …`";
  return new NoArgument(error("E1322", span, "a `progress` block needs a value here that no step changes", { hint }));
}

/** `related`: the fair groups that share an action or a process with the line. */
export function notFair(span: Span, related: readonly string[]): NoArgument {
  const hint =
    related.length === 0
      ? "without fairness, the step need never be taken, so the property may be false. " +
        "If you declare it `fair`, the real system must eventually take it, which no user or fault has to"
      : `name one fair group, and narrow it with \`when\`: the spec has ${joinCode(related)}`;
  return new NoArgument(error("E1323", span, "the spec declares no fairness for this helpful step", { hint }));
}
