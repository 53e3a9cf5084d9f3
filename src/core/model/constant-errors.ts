import { withCause } from "../base/cause.js";
import { type Diagnostic, error, joinList } from "../base/diagnostic.js";
import type { Span } from "../base/source.js";

/* Errors that only the values of the constants show. */

export function differentConstant(span: Span, name: string, there: string, here: string): Diagnostic {
  return error("E0617", span, `the constant \`${name}\` is ${there} in the abstract spec, but ${here} here`, {
    hint: "the abstract spec takes the value of this constant: change the value, or its type there",
  });
}

export function missingMember(span: Span, process: string, member: string): Diagnostic {
  return error("E0617", span, `the abstract spec has the process \`${process}(${member})\`, but this spec does not`, {
    hint: "give both processes the same members, or map the label and the locals in `with { … }`",
  });
}

export function assumptionFails(span: Span, values: readonly string[]): Diagnostic {
  const hint = values.length === 0 ? undefined : `the constants are ${joinList(values)}`;
  return error("E0652", span, "this assumption about the constants is false", { hint });
}

export const CONSTANT_FAULT = "E0653";

export function constantFaults({ kind, span, message }: { kind: string; span: Span; message: string }): Diagnostic {
  const found = error(CONSTANT_FAULT, span, `this cannot be evaluated: ${message}`);
  return kind === "limit" || kind === "recursion" || kind === "overflow" ? withCause(found, "limit of checker") : found;
}
