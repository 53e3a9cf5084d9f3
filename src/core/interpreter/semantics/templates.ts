import { datumText } from "../../contracts/datum-text.js";
import { withBits } from "../../contracts/language/bit-words.js";
import { EvaluationFault } from "../../contracts/transition-system.js";
import type { Expr, Template } from "../../model/ir.js";
import { toDatum } from "../../model/values/datum.js";
import { wordsOf } from "../../model/values/words.js";
import { evaluate } from "./expressions.js";
import { type Frame, UnboundName } from "./frame.js";

/**
 * Formats the first sentence whose condition is true; undefined if there is none. An expression that cannot be
 * evaluated is replaced by the reason. A condition with a name that this branch has not bound is false.
 */
export function formatTemplate({ parts, condition, otherwise }: Template, frame: Frame): string | undefined {
  try {
    if (condition === undefined || evaluate(condition, frame) === true)
      return parts.map((part) => (typeof part === "string" ? part : formatPart(part, frame))).join("");
  } catch (error) {
    if (error instanceof EvaluationFault) return `(${error.fault.message})`;
    if (!(error instanceof UnboundName)) throw error;
  }
  return otherwise && formatTemplate(otherwise, frame);
}

/** Formats the value of an expression. A name that this branch has not bound is printed as written. */
function formatPart(part: Expr, frame: Frame): string {
  try {
    return datumText(withBits(toDatum(evaluate(part, frame)), wordsOf(frame.program.model).ofExpr(part).words));
  } catch (error) {
    if (error instanceof UnboundName) return `{${frame.text(part.span)}}`;
    if (error instanceof EvaluationFault) return `(${error.fault.message})`;
    throw error;
  }
}
