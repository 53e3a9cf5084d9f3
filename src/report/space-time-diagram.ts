import type { MessageEvent, Trace, TraceStep } from "../engine/result.js";
import type { Datum } from "../values/datum.js";
import { labelMessage } from "./message-label.js";
import { hasForm } from "./plain-data.js";
import { sanitize } from "./printable-text.js";
import { partsOf } from "./state.js";
import { formatActor, formatMailbox } from "./step.js";
import { formatDatum } from "./values.js";

/*
 * The space-time diagram of a trace (Lamport, "Time, clocks, and the ordering of events in a distributed system", CACM
 * 21(7), 1978): a line for each participant, and arrows for messages.
 *
 * A spec sends to mailboxes, not to participants, so the ends of an arrow are derived. The sender took the step with
 * the `send`, the receiver the step with the `receive`. Each is a process, or the first parameter of an action. Of
 * equal messages in a mailbox, the oldest is received first. If one end is missing, it is derived from the mailbox's
 * key: the receiver of a message that is lost or in transit, or the sender of an initial message. Other messages of the
 * channel show which part of the key names the receiver; without any, it is the last part. A mailbox without such a key
 * has a line of its own.
 */

export interface Arrow {
  readonly kind: MessageEvent["kind"];
  readonly from: string;
  readonly to: string;
  readonly mailbox: string;
  readonly message: string;
  /** The message in few words, without the sender and the receiver. */
  readonly label: string;
  /** Number of the state after the sending step, from 1; undefined for an initial message. */
  readonly sent: number | undefined;
}

/** A step of the trace in the diagram. */
export interface DiagramStep {
  readonly step: TraceStep;
  /** Undefined for the loss of a message. */
  readonly actor: string | undefined;
  readonly arrows: readonly Arrow[];
}

export interface SpaceTimeDiagram {
  /** Processes and other actors. They are ordered as the keys of the spec's functions, with `system` last. */
  readonly participants: readonly string[];
  /**
   * One for each state of the trace, undefined for the first; then one for the step after the last state, if there is
   * one.
   */
  readonly steps: readonly (DiagramStep | undefined)[];
  /** Messages that are neither received nor lost. */
  readonly inTransit: readonly Arrow[];
}

/** The actor of a step without a parameter. */
export const SYSTEM = "system";

/** `failing`: a step that began in the last state and ended in an error. */
export function drawSpaceTime(trace: Trace, failing?: TraceStep): SpaceTimeDiagram {
  const last = trace.loop?.back ?? failing;
  const steps = [...trace.states.map(({ step }) => step), ...(last === undefined ? [] : [last])];
  const actors = new Actors(trace, steps);
  const messages = new Messages(trace);
  const events = steps.map(
    (step, index) => step?.messages.map((event) => messages.transfer(event, step, index + 1)) ?? [],
  );
  const drawn = steps.map((step, index): DiagramStep | undefined => {
    if (step === undefined) return undefined;
    const arrows = (events[index] ?? []).map((event) => arrowOf(event, actors));
    return { step, actor: step.kind === "lose" ? undefined : actors.actorOf(step), arrows };
  });
  const inTransit = messages.inTransit().map((message) => arrowOf({ kind: "send", message }, actors));
  return { participants: participantsOf(trace, drawn, inTransit), steps: drawn, inTransit };
}

/** A message, and the steps that sent and received it. */
interface SentMessage {
  readonly channel: string;
  readonly key: Datum | undefined;
  readonly value: Datum;
  readonly text: string;
  readonly sender: TraceStep | undefined;
  /** Number of the state after the sending step, from 1. */
  readonly sent: number | undefined;
  receiver: TraceStep | undefined;
  isLost: boolean;
}

interface MessageTransfer {
  readonly kind: MessageEvent["kind"];
  readonly message: SentMessage;
  /** The step that has just received it. A copy can have another receiver than the original. */
  readonly receiver?: TraceStep | undefined;
}

/** The messages of a trace. Each event sends, receives or loses one of them. */
class Messages {
  readonly #all: SentMessage[] = [];
  /** By mailbox and text. */
  readonly #equal = new Map<string, SentMessage[]>();

  constructor(trace: Trace) {
    for (const [slot, variable] of trace.variables.entries()) {
      if (variable.role !== "channel") continue;
      const value = trace.states[0]?.values[slot] ?? null;
      for (const [at, { value: mailbox }] of partsOf(variable, value, trace).entries()) {
        const key = keysOf(value)[at];
        const messages = hasForm(mailbox, "seq") ? mailbox.seq : [];
        for (const message of messages)
          this.#add(createMessage({ kind: "send", channel: variable.name, key, message }));
      }
    }
  }

  transfer(event: MessageEvent, step: TraceStep, state: number): MessageTransfer {
    const { kind } = event;
    if (kind === "send") {
      const message = createMessage(event, step, state);
      this.#add(message);
      return { kind, message };
    }
    const message = this.#findOldest(event);
    if (kind === "lose") {
      message.isLost = true;
      return { kind, message };
    }
    message.receiver ??= step;
    return { kind, message, receiver: step };
  }

  inTransit(): readonly SentMessage[] {
    return this.#all.filter(isInTransit);
  }

  #add(message: SentMessage): void {
    this.#all.push(message);
    const name = `${formatMailbox(message.channel, message.key)}: ${message.text}`;
    const equal = this.#equal.get(name);
    if (equal === undefined) this.#equal.set(name, [message]);
    else equal.push(message);
  }

  /** Returns the oldest of several equal messages. If none is in transit, a copy of a received one. */
  #findOldest(event: MessageEvent): SentMessage {
    const equal = this.#equal.get(`${formatMailbox(event.channel, event.key)}: ${formatDatum(event.message)}`) ?? [];
    return equal.find(isInTransit) ?? equal.at(-1) ?? createMessage(event);
  }
}

function createMessage({ channel, key, message }: MessageEvent, sender?: TraceStep, sent?: number): SentMessage {
  const text = formatDatum(message);
  return { channel, key, value: message, text, sender, sent, receiver: undefined, isLost: false };
}

function isInTransit({ receiver, isLost }: SentMessage): boolean {
  return receiver === undefined && !isLost;
}

function arrowOf({ kind, message, receiver = message.receiver }: MessageTransfer, actors: Actors): Arrow {
  const { channel, key, value, text, sender, sent } = message;
  const to = receiver === undefined ? actors.receiverOf(message) : actors.actorOf(receiver);
  const from = sender === undefined ? actors.senderOf(message) : actors.actorOf(sender);
  const label = labelMessage(value, (end, name) => actors.isNamedBy(end === "sender" ? from : to, name));
  return { kind, from, to, mailbox: formatMailbox(channel, key), message: text, label, sent };
}

/** Names the actors of steps, and the senders and receivers of messages. */
class Actors {
  readonly #members: readonly { readonly key: string; readonly name: string }[];
  readonly #steps: readonly TraceStep[];
  /** The index of the part of a key that names the receiver, by channel and number of parts. */
  readonly #receivers = new Map<string, number | undefined>();

  constructor(trace: Trace, steps: readonly (TraceStep | undefined)[]) {
    this.#members = listProcesses(trace);
    this.#steps = steps.filter((step) => step !== undefined);
  }

  actorOf(step: TraceStep): string {
    const [first] = step.arguments;
    return step.kind === "action" && first !== undefined ? this.#nameOf(first) : formatActor(step);
  }

  /** True if the value is this participant, or the parameter of this process. */
  isNamedBy(participant: string, value: Datum): boolean {
    const text = formatDatum(value);
    return text === participant || this.#members.some(({ key, name }) => key === text && name === participant);
  }

  /** Returns the receiver of a message that is lost or in transit. */
  receiverOf({ channel, key }: SentMessage): string {
    const parts = splitKey(key);
    const at = this.#receiverAt(channel, parts.length);
    const part = at === undefined ? undefined : parts[at];
    return part === undefined ? formatMailbox(channel, key) : this.#nameOf(part);
  }

  /** Returns the sender of an initial message: if the key is a pair, the part that does not name the receiver. */
  senderOf({ channel, key }: SentMessage): string {
    const parts = splitKey(key);
    const at = this.#receiverAt(channel, parts.length);
    const other = parts.length === 2 && at !== undefined ? parts[1 - at] : undefined;
    return other === undefined ? SYSTEM : this.#nameOf(other);
  }

  /** Returns the process with this value as its parameter, if it is the only one, or else the value. */
  #nameOf(value: Datum): string {
    const text = formatDatum(value);
    const processes = this.#members.filter(({ key }) => key === text);
    return processes.length === 1 ? (processes[0]?.name ?? text) : text;
  }

  /** Returns the index of the part that names the receiver in the channel's keys of this length. */
  #receiverAt(channel: string, parts: number): number | undefined {
    const name = `${parts} ${channel}`;
    if (!this.#receivers.has(name)) this.#receivers.set(name, this.#findReceiver(channel, parts));
    return this.#receivers.get(name);
  }

  #findReceiver(channel: string, parts: number): number | undefined {
    const positions = Array.from({ length: parts }, (_, at) => at);
    const receivers = this.#partsNamingActor(channel, "receive", positions);
    if (receivers !== undefined) return receivers.at(-1);
    const senders = this.#partsNamingActor(channel, "send", positions) ?? [];
    return positions.filter((at) => !senders.includes(at)).at(-1);
  }

  /** Returns the parts that name the actor in every such event; undefined if there is no event. */
  #partsNamingActor(channel: string, kind: MessageEvent["kind"], positions: readonly number[]): number[] | undefined {
    const found = this.#steps.flatMap((step) =>
      step.messages.flatMap((event) =>
        event.kind === kind && event.channel === channel
          ? [{ actor: this.actorOf(step), key: splitKey(event.key) }]
          : [],
      ),
    );
    if (found.length === 0) return undefined;
    return positions.filter((at) =>
      found.every(({ actor, key }) => {
        const part = key[at];
        return part !== undefined && this.#nameOf(part) === actor;
      }),
    );
  }
}

function splitKey(key: Datum | undefined): readonly Datum[] {
  if (key === undefined) return [];
  return hasForm(key, "tuple") ? key.tuple : [key];
}

function keysOf(value: Datum): readonly Datum[] {
  return hasForm(value, "function") ? value.function.map(([key]) => key) : [];
}

function listProcesses(trace: Trace): { readonly key: string; readonly name: string }[] {
  return trace.variables.flatMap(({ process, role }, slot) => {
    if (role !== "pc") return [];
    const keys = keysOf(trace.states[0]?.values[slot] ?? null).map(formatDatum);
    return keys.map((key) => ({ key, name: `${sanitize(process ?? "")}(${key})` }));
  });
}

function participantsOf(trace: Trace, steps: SpaceTimeDiagram["steps"], inTransit: readonly Arrow[]): string[] {
  const taken = steps.filter((step) => step !== undefined);
  const actors = taken.flatMap(({ actor }) => (actor === undefined ? [] : [actor]));
  const ends = [...taken.flatMap(({ arrows }) => arrows), ...inTransit].flatMap(({ from, to }) => [from, to]);
  const names = new Set([...actors, ...ends]);
  if (names.size === 0) names.add(SYSTEM);
  const order = [...listProcesses(trace).map(({ name }) => name), ...listValueKeys(trace)];
  const rank = (name: string): number => {
    const at = order.indexOf(name);
    if (at >= 0) return at;
    return order.length + (name === SYSTEM ? 1 : 0);
  };
  return [...names].sort((left, right) => rank(left) - rank(right));
}

/** Returns the keys of functions, and the parts of these keys, in the form in which steps name their actors. */
function listValueKeys(trace: Trace): string[] {
  return trace.variables.flatMap(({ role }, slot) => {
    if (role === "pc" || role === "local") return [];
    return keysOf(trace.states[0]?.values[slot] ?? null).flatMap((key) => [key, ...splitKey(key)].map(formatDatum));
  });
}
