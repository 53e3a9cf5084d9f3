import type { Datum } from "../../engine/datum.js";
import type { Receiver } from "../../engine/outline.js";
import type { AlgorithmProcess, MessageEvent, Trace, TraceStep } from "../../engine/result.js";
import { groupBy, hasForm } from "../plain-data.js";
import { sanitize } from "../printable-text.js";
import { formatActor, formatMailbox } from "../step.js";
import { formatArguments, formatDatum } from "../values.js";
import { kindOf, mayBeParticipant } from "./message-fields.js";
import type { SetEvent, StepMeaning } from "./set-messages.js";

/*
 * Names the participants of a space-time diagram. A message that is lost or in transit has no step that receives it,
 * and an initial message none that sends it. For a channel, the missing end is derived from the mailbox's key. Other
 * messages of the channel show which part of the key names the receiver; without any, it is the last part. A mailbox
 * without such a key has a line of its own. If the spec has only one receiver for a mailbox, that one comes first.
 *
 * A message in a variable has the ends that its fields or its box name. If it names no receiver, it goes to the only
 * participant that receives others of its kind. If there is no such participant, it stays at its sender.
 */

/** The actor of a step that names no participant. */
export const SYSTEM = "system";

export class Actors {
  /** One for each step; undefined for the loss of a message. */
  readonly ofStep: readonly (string | undefined)[];
  readonly aliases: ReadonlyMap<string, string> = new Map();
  readonly #trace: Trace;
  readonly #members: readonly { readonly key: string; readonly name: string }[];
  readonly #steps: readonly TraceStep[];
  /** The index of the part of a key that names the receiver, by channel and number of parts. */
  readonly #receivers = new Map<string, number | undefined>();
  /** The participants that receive messages in variables, by `destinationOf`. */
  readonly #readers = new Map<string, Set<string>>();

  constructor(
    trace: Trace,
    moves: readonly { readonly step: TraceStep }[],
    meanings: readonly StepMeaning[],
    groups: ReadonlyMap<string, string>,
    readonly known: readonly Receiver[],
  ) {
    this.#trace = trace;
    this.#members = listProcesses(trace);
    this.#steps = moves.map(({ step }) => step);
    const guesses = this.#steps.map((step, at) => {
      const { participant, isLoss } = meanings[at] ?? {};
      if (step.kind === "lose" || isLoss) return undefined;
      if (step.kind === "label") return formatActor(step);
      return participant === undefined ? (groups.get(step.name) ?? SYSTEM) : this.#nameOf(participant);
    });
    this.aliases = findAliases(this.#steps, guesses);
    this.ofStep = this.#steps.map(({ actor }, at) => (actor === undefined ? guesses[at] : sanitize(actor)));
    for (const [at, { events }] of meanings.entries()) {
      for (const destination of events.filter(({ kind }) => kind === "receive").map(destinationOf))
        this.#readers.set(destination, (this.#readers.get(destination) ?? new Set()).add(this.ofStep[at] ?? SYSTEM));
    }
  }

  /** True if the value is this participant, or the parameter of this process. */
  isNamedBy(participant: string, value: Datum): boolean {
    const text = formatDatum(value);
    const isIt = (name: string): boolean => (this.aliases.get(name) ?? name) === participant;
    return isIt(text) || this.#members.some(({ key, name }) => key === text && isIt(name));
  }

  /** Returns the receiver of a message that is lost or in transit. */
  receiverOf(event: MessageEvent | SetEvent, sender: string): string {
    if ("receiver" in event) {
      const [reader, other] = this.#readers.get(destinationOf(event)) ?? [];
      if (reader !== undefined && other === undefined) return reader;
      return event.receiver === undefined ? sender : this.#nameOf(event.receiver, sender);
    }
    const { channel, key } = event;
    const known = this.known.find((each) => each.channel === channel);
    if (known !== undefined) {
      const name = sanitize(known.process) + formatArguments(key === undefined ? [] : [key]);
      if (!known.isByKey || this.#members.some((member) => member.name === name)) return this.aliases.get(name) ?? name;
    }
    const parts = splitKey(key);
    const at = this.#receiverAt(channel, parts.length);
    const part = at === undefined ? undefined : parts[at];
    return part === undefined ? formatMailbox(channel, key) : this.#nameOf(part);
  }

  /** Returns the sender of an initial message: if the key is a pair, the part that does not name the receiver. */
  senderOf(event: MessageEvent | SetEvent): string {
    if ("sender" in event) return event.sender === undefined ? SYSTEM : this.#nameOf(event.sender);
    const parts = splitKey(event.key);
    const at = this.#receiverAt(event.channel, parts.length);
    const other = parts.length === 2 && at !== undefined ? parts[1 - at] : undefined;
    return other === undefined ? SYSTEM : this.#nameOf(other);
  }

  /** Orders participants as the processes and the keys of the spec's functions, then by number, with `system` last. */
  sort(names: readonly string[]): string[] {
    const order = [...new Set([...this.#members.map(({ name }) => name), ...listValueKeys(this.#trace)])];
    const ranks = new Map(order.map((name, at) => [this.aliases.get(name) ?? name, at]));
    const rank = (name: string): number => ranks.get(name) ?? order.length + (name === SYSTEM ? 1 : 0);
    const numberOf = (name: string): number => (/^-?\d+$/.test(name) ? Number(name) : Number.MAX_SAFE_INTEGER);
    return names.toSorted((left, right) => rank(left) - rank(right) || numberOf(left) - numberOf(right));
  }

  /**
   * Returns the process with this value as its parameter, if it is the only one, or else the value. If `Client(1)` is
   * the sender, then 1 is `Server(1)` rather than a client.
   */
  columnOf(text: string, sender?: string): string {
    const all = this.#members.filter(({ key }) => key === text);
    const processOf = (name: string | undefined) => name?.split("(")[0];
    const processes = all.length > 1 ? all.filter(({ name }) => processOf(name) !== processOf(sender)) : all;
    const name = processes.length === 1 ? (processes[0]?.name ?? text) : text;
    return this.aliases.get(name) ?? name;
  }

  #nameOf(value: Datum, sender?: string): string {
    return this.columnOf(formatDatum(value), sender);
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
    const found = this.#steps.flatMap((step, at) =>
      step.messages.flatMap((event) =>
        event.kind === kind && event.channel === channel ? [{ actor: this.ofStep[at], key: splitKey(event.key) }] : [],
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

/**
 * Returns the participants whose steps all have a `by` with one name for them. For an action, that name contains the
 * participant: `Expire(c) by "lock service"` does not rename the client.
 */
function findAliases(steps: readonly TraceStep[], guesses: Actors["ofStep"]): ReadonlyMap<string, string> {
  const aliases = new Map<string, string>();
  for (const [guess, own] of groupBy(steps.entries(), ([at]) => guesses[at] ?? SYSTEM)) {
    if (own.some(([, { actor }]) => actor === undefined)) continue;
    const names = own.flatMap(([, { kind, actor = "" }]) =>
      kind === "label" || actor.includes(guess) ? sanitize(actor) : [],
    );
    const [name, other] = new Set(names);
    if (guess !== SYSTEM && name !== undefined && other === undefined) aliases.set(guess, name);
  }
  return aliases;
}

/** Identifies the messages that go to the same participant: those of one kind with the same address. */
function destinationOf({ channel, receiver, message }: SetEvent): string {
  return JSON.stringify([channel, receiver, kindOf(message)]);
}

function splitKey(key: Datum | undefined): readonly Datum[] {
  if (key === undefined) return [];
  return hasForm(key, "tuple") ? key.tuple : [key];
}

export function keysOf(value: Datum): readonly Datum[] {
  return hasForm(value, "function") ? value.function.map(([key]) => key) : [];
}

function listProcesses(trace: Trace): { readonly key: string; readonly name: string }[] {
  const declared = trace.variables.flatMap(({ process, processes, role }, slot) => {
    if (processes !== undefined) return processes.flatMap(memberOf);
    if (role !== "pc") return [];
    const keys = keysOf(trace.states[0]?.values[slot] ?? null).map(formatDatum);
    return keys.map((key) => ({ key, name: `${sanitize(process ?? "")}(${key})` }));
  });
  if (declared.length > 0) return declared;
  // A translation of PlusCal has no `pc` if each process is one endless loop.
  const stepping = trace.states.flatMap(({ step }) => (step?.process === undefined ? [] : memberOf(step.process)));
  const distinct = [...new Map(stepping.map((member) => [member.name, member])).values()];
  return distinct.sort((one, other) => one.name.localeCompare(other.name, "en", { numeric: true }));
}

function memberOf({ name, arguments: values, self }: AlgorithmProcess) {
  return self === undefined ? [] : [{ key: formatDatum(self), name: sanitize(name) + formatArguments(values) }];
}

/** Returns the keys of functions, and the parts of these keys, in the form in which steps name their actors. */
function listValueKeys(trace: Trace): string[] {
  return trace.variables.flatMap(({ role, scope }, slot) => {
    if (role === "pc" || role === "local" || scope !== undefined) return [];
    const keys = keysOf(trace.states[0]?.values[slot] ?? null).filter(mayBeParticipant);
    return keys.flatMap((key) => [key, ...splitKey(key)].map(formatDatum));
  });
}
