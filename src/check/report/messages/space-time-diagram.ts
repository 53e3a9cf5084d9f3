import { actorKeyOf, asLabelStep } from "../../../core/contracts/label-step.js";
import type { Receiver } from "../../../core/contracts/lanes.js";
import type { MessageEvent, Trace, TraceStep } from "../../../core/contracts/result.js";
import { groupBy, hasForm } from "../../../core/report/plain-data.js";
import { partsOf } from "../../../core/report/state.js";
import { formatMailbox } from "../../../core/report/step.js";
import { keysOf } from "../../../core/report/untyped-values.js";
import { formatDatum } from "../../../core/report/values.js";
import { endOfLoop } from "../rising-loop.js";
import { Actors } from "./diagram-actors.js";
import { formatContent, type IsAtEnd, labelMessage } from "./message-label.js";
import { SYSTEM } from "./parties.js";
import { findSetMessages, type MovedMessage, type SetEvent } from "./set-messages.js";
import { laneOf } from "./step-lane.js";

/*
 * The space-time diagram of a trace (Lamport, "Time, clocks, and the ordering of events in a distributed system", CACM
 * 21(7), 1978): a line for each participant, and arrows for messages.
 *
 * A spec sends to mailboxes, not to participants, so the ends of an arrow are derived. The sender took the step that
 * sent the message, and the receiver the step that received it. Of equal messages in a mailbox, the oldest is received
 * first. `set-messages.ts` finds the messages that a spec keeps in variables, and `diagram-actors.ts` names the ends.
 */

export interface Arrow {
  readonly kind: MessageEvent["kind"];
  readonly from: string;
  readonly to: string;
  /** The name of the channel or variable, as in `Trace.variables`. */
  readonly channel: string;
  readonly mailbox: string;
  readonly message: string;
  /** The message in few words, without the sender and the receiver. */
  readonly label: string;
  /** The message as a value, without the sender and the receiver. */
  readonly content: string;
  /** False for a message in a variable that names no receiver. */
  readonly isAddressed: boolean;
  /** True if it is in its sender's own part of a variable, where others read it and leave it. */
  readonly isBroadcast: boolean;
  /** Number of the state after the sending step, from 1; undefined for an initial message. */
  readonly sent: number | undefined;
  /** True if a message in a variable is received and stays there. */
  readonly isKept: boolean;
}

/** A step of the trace in the diagram. */
export interface DiagramStep {
  readonly step: TraceStep;
  /** Undefined for the loss of a message. */
  readonly actor: string | undefined;
  /** Those of `step.messages`, then those of messages in variables. */
  readonly arrows: readonly Arrow[];
  readonly moved?: readonly MovedMessage[] | undefined;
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
  readonly unreceived: readonly Arrow[];
  /** Those of them that cannot have enabled a step. */
  readonly inTransit: readonly Arrow[];
  /** The variables that hold messages, apart from channels, as indices into `Trace.variables`. */
  readonly slots: readonly number[];
  /** The participants that the spec renames with `by`: `server 1` for `1` or `P(1)`. */
  readonly aliases: ReadonlyMap<string, string>;
  /** Returns the participant that a value of a set names, which may have no column. */
  readonly nameOf: Actors["nameOf"];
}

export { SYSTEM };

/** `failing`: a step that began in the last state and ended in an error. `idle`: participants that need no step. */
export function drawSpaceTime(
  trace: Trace,
  failing?: TraceStep,
  idle: readonly string[] = [],
  receivers: readonly Receiver[] = [],
): SpaceTimeDiagram {
  const moves = listMoves(trace, failing);
  const { slots, initial, steps: meanings } = findSetMessages(trace, moves);
  const actors = new Actors(trace, moves, meanings, receivers);
  const messages = new Messages([...listInitialMessages(trace), ...initial]);
  const transfers = moves.map(({ step, state }, at) => {
    const { events = [], duplicates = [], moved = [], used = [] } = meanings[at] ?? {};
    for (const event of used) messages.use(event);
    for (const each of moved) messages.move(each);
    for (const event of duplicates) messages.duplicate(event);
    return [...step.messages, ...events].map((event) => messages.transfer(event, actors.ofStep[at], state + 1));
  });
  const removals = transfers.flat().filter(({ kind, isKept }) => kind !== "send" && !isKept);
  const consumed = new Set(removals.map(({ message }) => message.event.channel));
  const steps: (DiagramStep | undefined)[] = trace.states.map(() => undefined);
  for (const [at, { step, state }] of moves.entries())
    steps[state] = {
      step,
      actor: actors.ofStep[at],
      arrows: (transfers[at] ?? []).map((each) => arrowOf(each, actors, consumed)),
      moved: meanings[at]?.moved,
    };
  const left = messages.inTransit();
  const unreceived = left.map((message) => arrowOf({ kind: "send", message }, actors, consumed));
  const inTransit = unreceived.filter((_, at) => !left[at]?.isUsed);
  const taken = steps.filter((step) => step !== undefined);
  const ends = [...taken.flatMap(({ arrows }) => arrows), ...unreceived].flatMap(({ from, to }) => [from, to]);
  const names = new Set([...taken.flatMap(({ actor }) => actor ?? []), ...ends]);
  for (const name of idle) names.add(actors.columnOf(name));
  const participants = actors.sort(names.size === 0 ? [SYSTEM] : [...names]);
  const nameOf = actors.nameOf.bind(actors);
  return mergeMailboxes({ participants, steps, unreceived, inTransit, slots, aliases: actors.aliases, nameOf });
}

/** Returns a function that gives the lane of a step in this trace's diagram, also of a blocked or enabled step. */
export function laneFinder(trace: Trace): (step: TraceStep) => string {
  const { steps, aliases } = drawSpaceTime(trace);
  const taken = new Map(steps.map((each) => [each?.step, each?.actor]));
  const alike = new Map(steps.map((each) => [each && actorKeyOf(each.step), each?.actor]));
  return (step) => {
    const guessed = step.lane === undefined && step.kind === "action" ? alike.get(actorKeyOf(step)) : undefined;
    return taken.get(step) ?? guessed ?? aliases.get(laneOf(step)) ?? laneOf(step);
  };
}

/** Removes the column of a mailbox if exactly one participant receives from it. Its arrows then end there. */
function mergeMailboxes({ participants, steps, unreceived, inTransit, ...rest }: SpaceTimeDiagram): SpaceTimeDiagram {
  const received = steps.flatMap((step) => step?.arrows ?? []).filter(({ kind }) => kind === "receive");
  const byMailbox = groupBy(received, ({ mailbox }) => mailbox);
  const owners = new Map([...byMailbox].map(([mailbox, arrows]) => [mailbox, new Set(arrows.map(({ to }) => to))]));
  // With `by`, a participant can have the name of a mailbox.
  for (const step of steps) if (step?.actor !== undefined) owners.delete(step.actor);
  // Any member of a process could take the other messages of a mailbox without a key.
  const ofMembers = steps.flatMap((each) =>
    each?.step.kind === "label" && each.step.arguments.length > 0 ? each.step.messages : [],
  );
  for (const { kind, channel, key } of ofMembers)
    if (kind === "receive" && key === undefined) owners.delete(formatMailbox(channel, key));
  const ownerOf = (column: string): string => {
    const [first = column, second] = owners.get(column) ?? [];
    return second === undefined ? first : column;
  };
  const redirect = (arrow: Arrow): Arrow => ({ ...arrow, to: ownerOf(arrow.to) });
  return {
    participants: participants.filter((column) => ownerOf(column) === column),
    steps: steps.map((step) => step && { ...step, arrows: step.arrows.map(redirect) }),
    unreceived: unreceived.map(redirect),
    inTransit: inTransit.map(redirect),
    ...rest,
  };
}

/** Returns the steps, each with the index of the state after it. */
function listMoves({ states, loop }: Trace, failing: TraceStep | undefined) {
  const end = loop?.back ? endOfLoop({ states, loop }) : states.at(-1);
  const last = { step: loop?.back ?? failing, values: end?.values ?? [] };
  return [...states, last].flatMap(({ step, values }, state) =>
    step === undefined
      ? []
      : [{ step: asLabelStep(step), state, before: states[state - 1]?.values ?? values, after: values }],
  );
}

function listInitialMessages(trace: Trace): readonly MessageEvent[] {
  return trace.variables.flatMap((variable, slot) => {
    if (variable.role !== "channel") return [];
    const value = trace.states[0]?.values[slot] ?? null;
    const keys = keysOf(value);
    return partsOf(variable, value, trace).flatMap(({ value: mailbox }, at) => {
      const messages = hasForm(mailbox, "seq") ? mailbox.seq : [];
      return messages.map(
        (message): MessageEvent => ({ kind: "send", channel: variable.name, key: keys[at], message }),
      );
    });
  });
}

/** A message, and the participants that sent and first received it. */
interface SentMessage {
  readonly event: MessageEvent | SetEvent;
  readonly sender: string | undefined;
  /** Number of the state after the sending step, from 1. */
  readonly sent: number | undefined;
  receiver: string | undefined;
  /** True if it is lost, or has left its box in another way than by being received. */
  isGone: boolean;
  isUsed?: true;
}

interface MessageTransfer {
  readonly kind: MessageEvent["kind"];
  readonly message: SentMessage;
  /** The participant that has just received it. A copy can have another receiver than the original. */
  readonly receiver?: string | undefined;
  readonly isKept?: boolean;
}

/** The messages of a trace. Each event sends, receives or loses one of them. */
class Messages {
  readonly #all: SentMessage[] = [];
  /** By mailbox and text. */
  readonly #equal = new Map<string, SentMessage[]>();

  constructor(initial: readonly MessageEvent[]) {
    for (const event of initial) this.#add(event);
  }

  transfer(event: MessageEvent | SetEvent, actor: string | undefined, state: number): MessageTransfer {
    const { kind } = event;
    if (kind === "send") return { kind, message: this.#add(event, actor, state) };
    const message = this.#findOldest(event);
    if (kind === "lose") {
      message.isGone = true;
      return { kind, message };
    }
    message.receiver ??= actor;
    return { kind, message, receiver: actor, isKept: "isKept" in event };
  }

  /** Adds a copy that the same step has sent as the original. */
  duplicate(event: MessageEvent): void {
    const { sender, sent } = this.#findOldest(event);
    this.#add(event, sender, sent);
  }

  /** The message keeps its sender. */
  move({ from, to }: MovedMessage): void {
    const message = this.#findOldest(from);
    message.isGone = true;
    if (to !== undefined) this.#add(to, message.sender, message.sent);
  }

  use(event: MessageEvent): void {
    for (const message of this.#equal.get(identify(event)) ?? []) message.isUsed = true;
  }

  inTransit(): readonly SentMessage[] {
    return this.#all.filter(isInTransit);
  }

  #add(event: MessageEvent, sender?: string, sent?: number): SentMessage {
    const message = createMessage(event, sender, sent);
    this.#all.push(message);
    this.#equal.getOrInsert(identify(event), []).push(message);
    return message;
  }

  /** Returns the oldest of several equal messages. If none is in transit, a copy of a received one. */
  #findOldest(event: MessageEvent): SentMessage {
    const equal = this.#equal.get(identify(event)) ?? [];
    return equal.find(isInTransit) ?? equal.at(-1) ?? createMessage(event);
  }
}

function identify({ channel, key, message }: MessageEvent): string {
  return `${formatMailbox(channel, key)}: ${formatDatum(message)}`;
}

function createMessage(event: MessageEvent, sender?: string, sent?: number): SentMessage {
  return { event, sender, sent, receiver: undefined, isGone: false };
}

function isInTransit({ receiver, isGone }: SentMessage): boolean {
  return receiver === undefined && !isGone;
}

/** `consumed`: the channels and variables from which some step removes a message. */
function arrowOf(
  { kind, message, receiver = message.receiver, isKept = false }: MessageTransfer,
  actors: Actors,
  consumed: ReadonlySet<string>,
): Arrow {
  const { event, sender, sent } = message;
  const from = sender ?? actors.senderOf(event);
  const to = receiver ?? actors.receiverOf(event, from);
  const isAtEnd: IsAtEnd = (end, name) => actors.isNamedBy(end === "sender" ? from : to, name);
  const isAddressed = !("receiver" in event) || event.receiver !== undefined;
  const isOwn = event.key !== undefined && sender !== undefined && actors.isNamedBy(sender, event.key);
  const isBroadcast = isOwn && !isAddressed && !consumed.has(event.channel);
  const label = labelMessage(event.message, isAtEnd);
  const content = formatContent(event.message, isAtEnd);
  const mailbox = formatMailbox(event.channel, event.key);
  const [{ channel }, text] = [event, formatDatum(event.message)];
  return { kind, from, to, channel, mailbox, message: text, label, content, isAddressed, isBroadcast, sent, isKept };
}
