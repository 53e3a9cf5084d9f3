import { type Extra, error } from "../../core/base/diagnostic.js";
import { DiagnosticError } from "../../core/base/diagnostic-error.js";
import { limits } from "../../core/base/limits.js";
import { NOT_UTF8, type Span } from "../../core/base/source.js";

/** Ends parsing at the first error. Only `attempt` catches it. */
export class Refusal extends DiagnosticError {}

/** Returns the result of `parse`, or its refusal. */
export function attempt<Result>(parse: () => Result): Result | Refusal {
  try {
    return parse();
  } catch (thrown) {
    if (thrown instanceof Refusal) return thrown;
    throw thrown;
  }
}

function refusal(code: string): (span: Span, message: string, extra?: Extra) => Refusal {
  return ({ start, end }, message, extra) => new Refusal(error(code, { start, end }, message, extra));
}

export const syntaxError = refusal("E0851");
export const precedenceError = refusal("E0852");
export const configError = refusal("E0853");
const limitError = refusal("E0854");

export function undecodableString(span: Span): Refusal {
  return refusal(NOT_UTF8)(span, "this string is not UTF-8", { hint: "save the file with the encoding UTF-8" });
}

export function tooDeep(span: Span, levels: number): Refusal {
  const hint = "move parts of it into definitions, and write long conjunctions and disjunctions as bullet lists";
  return limitError(span, `this is nested deeper than ${levels} levels`, { hint });
}

export function checkSize(text: string, start: number): void {
  if (text.length <= limits.fileSize.value) return;
  throw limitError({ start, end: start }, `this file is larger than ${limits.fileSize.value} bytes`);
}
