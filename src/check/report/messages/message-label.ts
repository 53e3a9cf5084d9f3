import { type End, endNamedBy } from "../../../core/base/words.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { TraceStep } from "../../../core/contracts/result.js";
import { hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatChoices, formatStep } from "../../../core/report/step.js";
import { formatBrief, formatDatum } from "../../../core/report/values.js";
import { addressOf, type Field, fieldsOf, isKindField, isName, kindOf } from "./message-fields.js";

/** About the most characters of a message. A longer one keeps all its fields, and each is cut. */
const MAX_CONTENT = 240;

/** True if the participant at this end of the arrow has this value as its name. */
export type IsAtEnd = (end: End, value: Datum) => boolean;

/**
 * Returns the text beside the arrow of a message: `retreat`, `Vote term 2, not granted`. The kind comes first. The only
 * values that it omits are the sender and the receiver, if the arrow shows them.
 */
export function labelMessage(message: Datum, isAtEnd: IsAtEnd): string {
  const all = fieldsOf(message);
  const isVariant = hasForm(message, "variant");
  const fields = withoutPrefix(
    all.filter((field) => !isShownByArrow(field, isVariant && all.length === 1, isAtEnd)),
    all,
  );
  const kind = isVariant ? undefined : findKind(fields);
  const head = isVariant ? sanitize(message.variant) : kind && labelMessage(kind[1], isAtEnd);
  const rest = fields.filter((field) => field !== kind);
  const values = rest.map((field) => formatField(field, rest.length === 1 && isVariant, isAtEnd)).join(", ");
  if (head === undefined) return values === "" ? formatValue(message) : values;
  return values === "" ? head : `${head}${isVariant ? "" : ","} ${values}`;
}

/** Formats a message as a value, without the fields that name the ends of its arrow: `Vote(term: 2)`. */
export function formatContent(message: Datum, isAtEnd: IsAtEnd): string {
  const all = fieldsOf(message);
  const isVariant = hasForm(message, "variant");
  const fields = all.filter((field) => !isShownByArrow(field, isVariant && all.length === 1, isAtEnd));
  if (!isVariant) return formatBrief(fields.length === 0 ? message : { record: fields }, MAX_CONTENT);
  const texts = fields.map((field) => {
    const [name, value] = field;
    const isBare = name === "" || (all.length === 1 && (name.length === 1 || isSelfEvident(field)));
    const text = formatBrief(value, MAX_CONTENT);
    return isBare ? text : `${sanitize(name)}: ${text}`;
  });
  return sanitize(message.variant) + (texts.length === 0 ? "" : `(${texts.join(", ")})`);
}

/** The only argument of a variant is the sender whatever its name, unless it is a number, which may be a chance. */
function isShownByArrow([name, value]: Field, isOnlyArgument: boolean, isAtEnd: IsAtEnd): boolean {
  const isAuthor = isOnlyArgument && hasForm(value, "variant");
  const end = endNamedBy(name) ?? (isAuthor ? "sender" : undefined);
  return end !== undefined && isAtEnd(end, value);
}

/** Removes the `m` of `mterm`, if the message has a field like `mtype` or `mdest`, and all others begin with it too. */
function withoutPrefix(fields: readonly Field[], all: readonly Field[]): readonly Field[] {
  const hasPrefix =
    all.every(([name]) => /^m./.test(name)) && all.some(([name]) => /^m(type|source|dest|term)$/.test(name));
  return hasPrefix ? fields.map(([name, value]) => [name.slice(1), value]) : fields;
}

/** Returns the field that says what the message is: one named `kind` or `type`, or else the only variant. */
function findKind(fields: readonly Field[]): Field | undefined {
  const variants = fields.filter(([, value]) => isName(value));
  const named = variants.find(([name]) => isKindField(name));
  const others = variants.filter(([name]) => endNamedBy(name) === undefined);
  const [only] = others.length === 1 ? others : [];
  return named ?? (only !== undefined && isSelfEvident(only) ? only : undefined);
}

/** A value like `attack` needs no name. `leader Zoe` and `RM#2` do. */
function isSelfEvident([name, value]: Field): boolean {
  if (!hasForm(value, "variant") || endNamedBy(name) !== undefined) return false;
  return value.arguments !== undefined || /^[a-z]{2,}[a-zA-Z_]*$/.test(value.variant);
}

function formatField([name, value]: Field, isOnlyArgument: boolean, isAtEnd: IsAtEnd): string {
  if (name === "") return formatValue(value);
  if (typeof value === "boolean") return `${value ? "" : "not "}${sanitize(name)}`;
  if (isOnlyArgument && isSelfEvident([name, value])) return labelMessage(value, isAtEnd);
  return isOnlyArgument && name.length === 1 ? formatValue(value) : `${sanitize(name)} ${formatValue(value)}`;
}

/** A function of 1 to n, such as a vector clock, is written like a sequence. */
function formatValue(value: Datum): string {
  const isVector = hasForm(value, "function") && !value.sparse && value.function.every(([key], at) => key === at + 1);
  return formatDatum(isVector ? { seq: value.function.map(([, each]) => each) } : value);
}

/**
 * Formats a step with each message among its arguments in few words: `Receive(1 → 2: Vote term 3)`. Without
 * `hasValues`, a message has only its ends, and its kind unless the action is named after it: `HandleVote(1 → 2)`.
 */
export function formatBriefStep(step: TraceStep, hasValues: boolean): string {
  if (step.kind !== "action" || !step.arguments.some(isAddressed)) return formatStep(step);
  const texts = step.arguments.map((value) => {
    if (!isAddressed(value)) return formatDatum(value);
    const [from = null, to = null] = [addressOf(value, "sender"), addressOf(value, "receiver")];
    const ends = `${formatDatum(from)} → ${formatDatum(to)}`;
    const kind = hasValues ? undefined : kindOf(value);
    if (kind !== undefined) return isNamedAfter(step, kind) ? ends : `${ends}: ${formatDatum(kind)}`;
    return `${ends}: ${labelMessage(value, (end, name) => name === (end === "sender" ? from : to))}`;
  });
  return `${sanitize(step.name)}(${texts.join(", ")})`;
}

function isAddressed(value: Datum): boolean {
  return addressOf(value, "sender") !== undefined && addressOf(value, "receiver") !== undefined;
}

function isNamedAfter({ name }: TraceStep, kind: Datum | undefined): boolean {
  return hasForm(kind, "variant") && name.endsWith(kind.variant);
}

/**
 * Returns the text of a step without what the arrows of these messages show: `Receive(Vote)`. Undefined if the step has
 * none of them as an argument or a binding.
 */
export function labelStep(step: TraceStep, messages: readonly string[]): string | undefined {
  if (step.kind !== "action" || messages.length === 0) return undefined;
  const values = [...step.arguments, ...step.bindings.map(({ value }) => value)];
  const drawn = values.filter((value) => fieldsOf(value).length > 0 && messages.includes(formatDatum(value)));
  if (drawn.length === 0) return undefined;
  const shown = drawn.flatMap((message) => [message, addressOf(message, "sender"), addressOf(message, "receiver")]);
  const short = {
    ...step,
    arguments: step.arguments.map((value) => (drawn.includes(value) ? (kindOf(value) ?? { variant: "…" }) : value)),
    bindings: step.bindings.filter(({ value }) => !shown.some((each) => isSameDatum(each, value))),
  };
  // `HandleVote(Vote)` would name the kind twice.
  const [first = null, second] = step.arguments;
  const isNamed = second === undefined && drawn.includes(first) && isNamedAfter(step, kindOf(first));
  return (isNamed ? sanitize(step.name) : formatStep(short)) + formatChoices(short);
}
