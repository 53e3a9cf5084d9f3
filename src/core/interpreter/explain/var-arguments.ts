import { unlessThrown } from "../../base/unless-thrown.js";
import { expressionText } from "../../contracts/datum-text.js";
import { withShownValue } from "../../contracts/language/bit-words.js";
import { EvaluationFault, type Part } from "../../contracts/transition-system.js";
import type { CallSite, Expr } from "../../model/ir.js";
import { toDatum } from "../../model/values/datum.js";
import { wordsOf } from "../../model/values/words.js";
import { eachExpr } from "../../model/visit.js";
import type { RunningProcess } from "../semantics/branches.js";
import { evaluate } from "../semantics/expressions.js";
import type { Frame } from "../semantics/frame.js";
import { describeArgument } from "./call-events.js";
import { describePlace } from "./effects.js";

/* A procedure or a macro has one text for all locks. These functions say at which of them a step waits. */

/** Returns a function that replaces the `var` parameters of expressions in a text: `held` by `fork[2]`. */
export function argumentNamer(exprs: readonly Expr[], frame: Frame, running: RunningProcess | undefined) {
  const { varParameters = [] } = frame.program.model;
  const places = new Map<string, string | undefined>();
  const visit = (expr: Expr): void => {
    if (!varParameters.some(({ start, end }) => start === expr.span.start && end === expr.span.end)) return;
    const name = frame.text(expr.span);
    // The parts of an argument come after it, and may have its span.
    if (places.has(name)) return;
    const place = unlessThrown([EvaluationFault], () => describePlace(expr, frame, running));
    places.set(name, place);
  };
  for (const expr of exprs) eachExpr(expr, visit);
  return (text: string): string => text.replace(WORDS, (word) => places.get(word) ?? word);
}

/** Matches names. Strings and the names of fields match with their punctuation, so they equal no parameter. */
const WORDS = /"(?:[^"\\]|\\.)*"|\.\.|[{,]\s*[\p{L}\p{M}\d_]+:|\.?[\p{L}\p{M}\d_]+/gu;

/** Describes a call in progress, as `semWait(fork[1], 0)`, with the values of its `var` arguments. */
export function describeOpenCall(call: CallSite, frame: Frame, running: RunningProcess | undefined) {
  const given = call.parameters.map((parameter) => {
    const argument = describeArgument(parameter, frame, running);
    return {
      target: parameter.target,
      text: "text" in argument ? argument.text : expressionText(withShownValue(argument).value),
    };
  });
  const parts = given.flatMap(({ target, text }): Part[] => {
    const value = target && unlessThrown([EvaluationFault], () => toDatum(evaluate(target, frame)));
    return value === undefined ? [] : [{ text, value, ...(target && wordsOf(frame.program.model).ofExpr(target)) }];
  });
  return { span: call.span, text: `${call.procedure}(${given.map(({ text }) => text).join(", ")})`, parts };
}
