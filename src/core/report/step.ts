import type { Datum } from "../contracts/datum.js";
import { asLabelStep } from "../contracts/label-step.js";
import { withBits, withShownValue } from "../contracts/language/bit-words.js";
import type { MessageEvent, NamedValue, Trace, TraceState, TraceStep } from "../contracts/result.js";
import { groupBy, hasForm } from "./plain-data.js";
import { sanitize } from "./printable-text.js";
import { partsOf, type StatePart } from "./state.js";
import { currentNotation, formatArguments, formatBrief, formatDatum, formatKey } from "./values.js";

/** Formats a step: `Read(John)`, `P(2): Li3 → Li1` (`P(2): Li3` if it did not finish), `lose road[John]: Plan(1)`. */
export function formatStep(step: TraceStep): string {
  const name = sanitize(step.name);
  switch (step.kind) {
    case "action":
      return name + formatArguments(step.arguments) + formatBranches(step);
    case "label":
      return `${formatActor(step)}: ${formatLabels(step)}`;
    case "lose": {
      const lost = step.messages.map(({ message }) => formatDatum(message)).join(", ");
      return `lose ${formatMailbox(step.name, step.arguments[0])}${lost === "" ? "" : `: ${lost}`}`;
    }
  }
}

/** Formats the step of a process without the process: `Li3 → Li1`, or `in Li3` if more accesses follow. */
export function formatLabels(step: TraceStep): string {
  const { from = "", to = "" } = step.written ?? step;
  const retry = step.isRetry && step.says === undefined ? ", must test again" : "";
  if (step.isUnfinished) return `in ${sanitize(from)}${formatBranches(step)}${retry}`;
  return sanitize(from) + (step.to === undefined ? "" : ` → ${sanitize(to)}`) + formatBranches(step);
}

/** Formats the accesses under `memory` that change no shown variable: `reads number[2] = 0`, `turn := 1 waits`. */
export function formatHiddenAccesses(step: TraceStep): string[] {
  const { readSpans, effects = [], accesses = [] } = step;
  const reads = readSpans === undefined ? [] : effects.filter((_, at) => accesses[at]?.kind === "read");
  return [...reads.map(sanitize), ...formatWaitingWrites(step)];
}

/** True for an unfinished part with a sentence, which names all its reads. */
export function hasReadsInSentence({ isUnfinished, says }: TraceStep): boolean {
  return isUnfinished === true && says !== undefined;
}

/** Like `formatHiddenAccesses`, for a view that also shows the sentence. */
export function formatUnsaidAccesses(step: TraceStep): string[] {
  return hasReadsInSentence(step) ? formatWaitingWrites(step) : formatHiddenAccesses(step);
}

/** About the most characters of the value of a waiting write. */
const MAX_WAITING_VALUE = 60;

export function formatWaitingWrites({ buffered = [] }: TraceStep): string[] {
  const issued = buffered.filter(({ phase }) => phase === "waits" || phase === "dropped");
  return issued.map(withShownValue).map(({ phase, place, value, isSafe }) => {
    const effect = phase === "dropped" ? "changes nothing" : isSafe ? "begins" : "waits";
    return `${sanitize(place)} := ${formatBrief(value, MAX_WAITING_VALUE)} ${effect}`;
  });
}

/** Two enabled parts of a split step can differ only in this: `knows number[1] = 0`. */
export function formatKnown({ known = [] }: TraceStep): string[] {
  return known.map((text) => `knows ${sanitize(text)}`);
}

/** Formats the crash and the named branches of a step: ` (timeout)`. */
export function formatBranches({ isCrash, branches = [] }: TraceStep): string {
  const names = new Set(isCrash ? ["crash", ...branches] : branches);
  return names.size === 0 ? "" : ` (${[...names].map(sanitize).join(", ")})`;
}

/** Formats the calls and returns of a step: `calls rpc(1, stock)`, `rpc returns ok`. */
export function formatCalls({ calls = [] }: TraceStep): string[] {
  const brief = (value: Datum): string => formatBrief(value, MAX_CALL_VALUE);
  return calls.map(({ kind, procedure, arguments: given = [], result, words }) => {
    const name = sanitize(procedure);
    if (kind === "return")
      return result === undefined ? `${name} returns` : `${name} returns ${brief(withBits(result, words))}`;
    const texts = given.map((each) => ("text" in each ? sanitize(each.text) : brief(withBits(each.value, each.words))));
    return `calls ${name}(${texts.join(", ")})`;
  });
}

/** About the most characters of an argument or a result. */
const MAX_CALL_VALUE = 200;

/** Appends what a table of states does not show: the calls and returns of a step, and accesses under `memory`. */
export function withCalls(name: string, step: TraceStep): string {
  return [name, ...formatUnsaidAccesses(step), ...formatCalls(step)].join(", ");
}

/** Returns the actor of a step: `P(2)`, the first parameter of an action, or `system` without one. */
export function formatActor(step: TraceStep): string {
  const [first] = step.arguments;
  if (step.kind === "lose") return "system";
  if (step.kind === "label") return sanitize(step.name) + formatArguments(step.arguments);
  return first === undefined ? "system" : formatDatum(first);
}

/**
 * Formats the choices and bindings of a step: ` with j = 2`. A whole message is omitted, because it has a line of its
 * own. A binding of a loop is named once: ` with o = attack then retreat`.
 */
export function formatChoices(step: TraceStep): string {
  const bindings = [...groupBy(listChoices(step), ({ name }) => name)].map(([name, own]) => {
    const values = own.map(({ value }) => formatDatum(value));
    return `${sanitize(name)} = ${new Set(values).size === 1 ? values[0] : values.join(" then ")}`;
  });
  return bindings.length === 0 ? "" : ` with ${bindings.join(", ")}`;
}

export function listChoices({ bindings, messages }: TraceStep): readonly NamedValue[] {
  const messageTexts = messages.map(({ message }) => formatDatum(message));
  return bindings.filter(({ value }) => typeof value !== "object" || !messageTexts.includes(formatDatum(value)));
}

/** Formats the `says` sentence of a step: ` — 1 writes to 2`. */
export function formatSentence({ says }: TraceStep): string {
  return says === undefined ? "" : ` — ${sanitize(says)}`;
}

/** `1 writes to 2 — Send(1, 2)`. `choices` follow the name. */
export function formatSentenceFirst(step: TraceStep, choices = ""): string {
  return (step.says ? `${sanitize(step.says)} — ` : "") + formatStep(asLabelStep(step)) + choices;
}

/** `road[John]`. A tuple of TLA+ is a `seq`, so a `tuple` stands for the keys of nested functions: `net[1][2]`. */
export function formatMailbox(channel: string, key: MessageEvent["key"]): string {
  const keys = key === undefined ? [] : hasForm(key, "tuple") && currentNotation().tupleIsSequence ? key.tuple : [key];
  return sanitize(channel) + keys.map((each) => `[${formatKey(each)}]`).join("");
}

export const KEEPS_COPY = ", which keeps a copy";

/**
 * Returns one line for each message that a step sent or received. A `lose` step has none, because its own line names
 * the message.
 */
export function formatMessageLines(trace: Trace, before: TraceState, after: TraceState, step: TraceStep): string[] {
  const copies = findKeptCopies(trace, before.values, after.values, step);
  return formatMessages(step).map((line, at) => (copies[at] ? line + KEEPS_COPY : line));
}

/** Returns for each message of a step whether it is received from a mailbox that keeps a copy. */
export function findKeptCopies(trace: Trace, before: readonly Datum[], after: readonly Datum[], step: TraceStep) {
  return step.messages.map((event) => {
    if (event.kind !== "receive") return false;
    const box = formatMailbox(event.channel, event.key);
    const events = eventsOf(step, box);
    const remaining = countCopiesLeft(findMailbox(trace, before, box), findMailbox(trace, after, box), events);
    return remaining > 0 && remaining === countRemoved(events);
  });
}

/** Returns one line for each message, without the copies that stay in a mailbox. */
export function formatMessages(step: TraceStep): string[] {
  if (step.kind === "lose") return [];
  return step.messages.map(({ kind, message, channel, key }) =>
    formatTransfer(kind, formatDatum(message), formatMailbox(channel, key)),
  );
}

export function formatTransfer(kind: MessageEvent["kind"], message: string, mailbox: string): string {
  return `${kind}s ${message} ${kind === "send" ? "to" : "from"} ${mailbox}`;
}

/** True if the lines about messages show every change of a mailbox. */
export function isShownByMessages(part: StatePart, after: Datum, step: TraceStep): boolean {
  const events = eventsOf(step, part.path);
  if (events.length === 0) return false;
  const remaining = countCopiesLeft(part.value, after, events);
  return remaining === 0 || remaining === countRemoved(events);
}

function eventsOf(step: TraceStep, box: string): readonly MessageEvent[] {
  return step.messages.filter((event) => formatMailbox(event.channel, event.key) === box);
}

function findMailbox(trace: Trace, values: readonly Datum[], box: string): Datum {
  for (const [slot, variable] of trace.variables.entries()) {
    if (variable.role !== "channel") continue;
    const part = partsOf(variable, values[slot] ?? null, trace).find(({ path }) => path === box);
    if (part !== undefined) return part.value;
  }
  return null;
}

function countRemoved(events: readonly MessageEvent[]): number {
  return events.filter(({ kind }) => kind !== "send").length;
}

/** Returns how many of the messages received from a duplicating mailbox are still in it. */
function countCopiesLeft(before: Datum, after: Datum, events: readonly MessageEvent[]): number {
  const sends = events.length - countRemoved(events);
  return countMessages(after) - (countMessages(before) + sends - countRemoved(events));
}

function countMessages(mailbox: Datum): number {
  return hasForm(mailbox, "seq") ? mailbox.seq.length : 0;
}
