import { type Diagnostic, error } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";

export function bareAction(span: Span, isBox: boolean | undefined): Diagnostic {
  const message =
    isBox === undefined
      ? "an action in a temporal formula needs a subscript"
      : `${isBox ? "`[A]_v` needs `[]`" : "`<<A>>_v` needs `<>`"} directly before it`;
  return error("E1101", span, message, {
    hint: "write `[][A]_vars` if every step is to satisfy `A`, or `<><<A>>_vars` if some step is",
  });
}

export function changingSet(span: Span): Diagnostic {
  return error("E1102", span, "a quantifier around a temporal formula needs a set that does not depend on the state", {
    hint: "quantify over a constant set, and test membership inside: `\\A x \\in All : (x \\in S) ~> P(x)`",
  });
}

export function endlessSet(span: Span, hint: string): Diagnostic {
  return error("E1102", span, "a quantifier around a temporal formula needs a set that can be enumerated", { hint });
}

/** `what` names the construct. */
export function unsupported(span: Span, what: string): Diagnostic {
  return error("E1103", span, `${what} is not supported`, {
    hint: "temporal formulas can be joined by `[]`, `<>`, `~>`, Boolean operators, `IF`, `CASE`, `\\A` and `\\E`",
  });
}

export function tooLarge(span: Span, limit: string): Diagnostic {
  return error("E1103", span, `this temporal formula has more than ${limit}`);
}
