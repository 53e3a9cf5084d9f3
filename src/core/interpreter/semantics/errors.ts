import { limits } from "../../base/limits.js";
import type { Span } from "../../base/source.js";
import { briefText, expressionText } from "../../contracts/datum-text.js";
import { EvaluationFault, type FaultKind } from "../../contracts/transition-system.js";
import { type Expr, type StatementNode, type Type, typeName } from "../../model/ir.js";
import { spelledOut } from "../../model/short-forms.js";
import { toDatum } from "../../model/values/datum.js";
import { findOutsideType, MAX_SET_SIZE, MAX_STORED_INT, MIN_STORED_INT } from "../../model/values/domain.js";
import type { Value } from "../../model/values/value.js";
import type { Frame } from "./frame.js";
import type { Activation } from "./recursion.js";
import { informativePartsOf } from "./subexpression-values.js";
import { formatTemplate } from "./templates.js";
import { PART_WORK, withinWork } from "./work.js";

/*
 * The errors of a spec at run time, with one constructor each. `operands` are the sub-expressions whose values explain
 * the error.
 */

function fault(kind: FaultKind, message: string, span: Span, operands: readonly Expr[], frame: Frame): EvaluationFault {
  return new EvaluationFault({ kind, message, span, parts: informativePartsOf(operands, frame) });
}

function withHint(error: EvaluationFault, hint: string | undefined): EvaluationFault {
  return hint === undefined ? error : new EvaluationFault({ ...error.fault, hint });
}

export function outsideType(operand: Expr, value: Value, type: Type, frame: Frame): EvaluationFault {
  const text = spelledOut(operand, (span) => frame.text(span));
  const subject = text === expressionText(toDatum(value)) ? `\`${text}\`` : `\`${text}\` is ${valueText(value)}, which`;
  const outside = findOutsideType(value, type);
  const why = outside === undefined ? "" : `: ${outside.value} is not ${typeText(outside.type)}`;
  const message = `${subject} is not ${typeText(type)}${why}${rangeHint(outside ?? { value, type })}`;
  return withHint(fault("range", message, operand.span, [operand], frame), boundHint(value, type, frame));
}

/** Begins advice that accepts the error. No hint offers a `when`, which would remove the race that led to it. */
const ONLY_IF = "this may be a bug of the design; only if the real system";
const IF_GROWING = 'If the value grows for ever, see "Bounds" in the manual';

/** Returns how to admit a number outside its range, or a sequence beyond its `max`. */
function boundHint(value: Value, type: Type, frame: Frame): string | undefined {
  if (type.kind === "option") return boundHint(value, type.of, frame);
  const outside = findOutsideType(value, type);
  if (outside === undefined && type.kind === "seq" && type.max !== undefined)
    return `${ONLY_IF} allows this length, raise the \`max\`. ${IF_GROWING}`;
  const { value: number, type: range } = outside ?? { value, type };
  if (typeof number !== "number" || range.kind !== "range") return undefined;
  const hasSafeRegisters = frame.program.model.actions.some(({ ofBuffer }) => ofBuffer?.phase === "flickers");
  if (hasSafeRegisters && number > range.low) {
    const change = `declare \`${range.low}..\` and bound the search with \`memory safe up to …\``;
    return `${ONLY_IF} allows any larger value, ${change}. A read during a write can see the top of any range`;
  }
  const advice = `${ONLY_IF} allows this value, declare a wider range. Can the real step happen in this state?`;
  return number < range.low ? advice : `${advice} ${IF_GROWING}`;
}

/** An `int` that is too large for a variable may be declared as a range, which has no such limit. */
function rangeHint({ value, type }: { readonly value: Value; readonly type: Type }): string {
  if (typeof value !== "number" || (type.kind === "option" ? type.of : type).kind !== "int") return "";
  const range = value > 0 ? `0..${value}` : `${value}..0`;
  return `; for larger numbers, declare a range instead of \`int\`, such as \`${range}\``;
}

export function overflow(expr: Expr, operands: readonly Expr[], frame: Frame): EvaluationFault {
  const message = `\`${frame.text(expr.span)}\` exceeds the limit of ±2^53 for integers`;
  return fault("overflow", message, expr.span, operands, frame);
}

export function notPositive(expr: Expr, divisor: Expr, value: Value, operands: readonly Expr[], frame: Frame) {
  const text = `\`${frame.text(divisor.span)}\` is ${valueText(value)}, but a divisor must be positive`;
  return fault("division", text, expr.span, operands, frame);
}

export function negativeBits(expr: Expr, operand: Expr, value: Value, frame: Frame): EvaluationFault {
  const text = `\`${frame.text(operand.span)}\` is ${valueText(value)}, but a bit operator takes no negative number`;
  return fault("range", text, expr.span, [operand], frame);
}

/** An access to a part of a value. `text` is the source text of that value. */
export interface AccessTarget {
  readonly text: string;
  readonly span: Span;
  readonly operands: readonly Expr[];
}

export function noSuchKey(key: Value, { text, span, operands }: AccessTarget, frame: Frame) {
  return fault("key", `${valueText(key)} is not a key of \`${text}\``, span, operands, frame);
}

export function noSuchPosition(position: number, length: number, { text, span, operands }: AccessTarget, frame: Frame) {
  const size = length === 1 ? "1 element" : `${length} elements`;
  const first = position === 0 ? "; positions start at 1" : "";
  return fault("key", `position ${position} is outside \`${text}\`, which has ${size}${first}`, span, operands, frame);
}

export function noSuchProcess(process: string, key: Value, expr: Expr, operands: readonly Expr[], frame: Frame) {
  return fault("key", `${valueText(key)} is not a process of \`${process}\``, expr.span, operands, frame);
}

export function emptyOperand(builtin: string, kind: "sequence" | "set", expr: Expr, operand: Expr, frame: Frame) {
  return fault("empty", `\`${builtin}\` of an empty ${kind}`, expr.span, [operand], frame);
}

export function noneUsed(operand: Expr, frame: Frame): EvaluationFault {
  const message = `\`${frame.text(operand.span)}\` is \`none\`, but a value is needed`;
  return fault("none", message, operand.span, [operand], frame);
}

/** A `none` among values to be ordered or added: in a set or a tuple. */
export function noneWithin(whole: Expr, frame: Frame): EvaluationFault {
  const message = `\`${frame.text(whole.span)}\` contains \`none\`, but values are needed`;
  return fault("none", message, whole.span, [whole], frame);
}

export function noneInPath(target: string, span: Span, frame: Frame): EvaluationFault {
  return fault("none", `\`${target}\` is \`none\`, but a value is needed`, span, [], frame);
}

export function notExactlyOne(found: "none" | "several", expr: Expr, set: Expr, frame: Frame): EvaluationFault {
  const count = found === "none" ? "no element" : "more than one element";
  const text = frame.text(expr.span);
  const hint = found === "none" ? undefined : `${ONLY_IF} allows several, let a step try each with \`pick\``;
  return withHint(fault("the", `${count} satisfies \`${text}\``, expr.span, [set], frame), hint);
}

export function noMatch(value: Value, span: Span, operand: Expr, frame: Frame): EvaluationFault {
  return fault("match", `${valueText(value)} does not match the pattern`, span, [operand], frame);
}

export function missingKey(key: Value, expr: Expr, operands: readonly Expr[], frame: Frame): EvaluationFault {
  const message = `\`${frame.text(expr.span)}\` has no value for ${valueText(key)}`;
  return fault("function", message, expr.span, operands, frame);
}

export function repeatedKey(key: Value, expr: Expr, frame: Frame): EvaluationFault {
  return fault("function", `\`${frame.text(expr.span)}\` has the key ${valueText(key)} twice`, expr.span, [], frame);
}

/** The key of an entry of `[a: 1, b: 2]`. */
export function keyOutsideType(key: Value, expr: Expr, keys: Type, frame: Frame): EvaluationFault {
  return fault("key", `the key ${valueText(key)} is not ${typeText(keys)}`, expr.span, [expr], frame);
}

export function assertionFailed(
  { condition, says, span, message, hint, isOverlap }: StatementNode<"assert">,
  frame: Frame,
): EvaluationFault {
  if (message !== undefined) {
    const added = withHint(fault("assert", message, span, [], frame), hint);
    return isOverlap ? new EvaluationFault({ ...added.fault, isOverlap }) : added;
  }
  const failure = `the assertion \`${frame.text(condition.span)}\` is false`;
  const sentence = says && withinWork(PART_WORK, () => formatTemplate(says, frame));
  const failed = fault("assert", sentence ? `${failure}: ${sentence}` : failure, span, [condition], frame);
  return sentence ? new EvaluationFault({ ...failed.fault, hasSentence: true }) : failed;
}

export function tooLarge(span: Span, frame: Frame): EvaluationFault {
  const message = `\`${frame.text(span)}\` has more than ${MAX_SET_SIZE} values`;
  return fault("limit", message, span, [], frame);
}

/** Calls that are listed at each end of a chain that is too long. */
const LISTED_CALLS = 3;

export function tooDeep(last: Activation): EvaluationFault {
  const chain: Activation[] = [];
  for (let each: Activation | undefined = last; each !== undefined; each = each.caller) chain.push(each);
  const list = (calls: readonly Activation[]): string => calls.map(callText).join(" → ");
  const calls = `${list(chain.reverse().slice(0, LISTED_CALLS))} → … → ${list(chain.slice(-LISTED_CALLS))}`;
  const message = `the recursion of \`${last.definition.name}\` is more than ${limits.recursion.value} calls deep`;
  return new EvaluationFault({ kind: "recursion", message: `${message}: ${calls}`, span: last.call.span, parts: [] });
}

const MAX_ARGUMENT_LENGTH = 40;

function callText({ definition, values }: Activation): string {
  const texts = values.map((value) => briefText(toDatum(value), MAX_ARGUMENT_LENGTH));
  return `\`${definition.name}${texts.length === 0 ? "" : `(${texts.join(", ")})`}\``;
}

/** Maximum length of a value in a message. The parts of the error have the whole value. */
const MAX_VALUE_LENGTH = 100;

export function valueText(value: Value): string {
  return briefText(toDatum(value), MAX_VALUE_LENGTH);
}

/** Formats a type as it follows "which is not": `in 1..3`, `a Proc`. */
function typeText(type: Type): string {
  switch (type.kind) {
    case "range":
      return type.isOpen ? `in \`${typeName(type)}\`` : `in ${type.low}..${type.high}`;
    case "int":
      return `in ${MIN_STORED_INT}..${MAX_STORED_INT}`;
    case "option":
      return `none or ${typeText(type.of)}`;
    default:
      return `of type \`${typeName(type)}\``;
  }
}
