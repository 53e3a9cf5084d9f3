import { type End, endNamedBy } from "../../../core/base/words.js";
import type { Datum } from "../../../core/contracts/datum.js";
import { fieldPart, type LaneSet, laneIn, type Reader, type Receiver } from "../../../core/contracts/lanes.js";
import type { AlgorithmProcess, MessageEvent, Trace, TraceStep } from "../../../core/contracts/result.js";
import { groupBy, hasForm } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatActor, formatMailbox } from "../../../core/report/step.js";
import { keysOf } from "../../../core/report/untyped-values.js";
import { formatArguments, formatDatum } from "../../../core/report/values.js";
import { addressOf, fieldsOf, kindOf, mayBeParticipant } from "./message-fields.js";
import { findOwners, findParties, SYSTEM } from "./parties.js";
import type { SetEvent, StepMeaning } from "./set-messages.js";
import { formatLane } from "./step-lane.js";

/*
 * Names the participants of a space-time diagram. A message that is lost or in transit has no step that receives it,
 * and an initial message none that sends it. A message of a channel goes to the only participant whose `receive`
 * can take it. Otherwise, the missing end is derived from the mailbox's key. Other messages of the channel show which
 * part of the key names the receiver; without any, it is the last part. A mailbox without such a key has its own line.
 *
 * A message in a variable has the ends that its fields or its box name. If it names no receiver, it goes to the only
 * participant that receives others of its kind. If there is no such participant, it stays at its sender.
 */

/** If there would be more lanes, those that are named after actions become one. */
export const MAX_LANES = 10;

/** `2` or `Node(2)` */
const NUMBERED = /(^|\()-?\d+\)?$/;

/** A lane, with the text of the value that it stands for. */
interface Member {
  readonly key: string;
  readonly name: string;
}

export class Actors {
  /** One for each step; undefined for the loss of a message, and for a tick. */
  readonly ofStep: readonly (string | undefined)[];
  readonly aliases: ReadonlyMap<string, string> = new Map();
  readonly #trace: Trace;
  readonly #processes: ReadonlySet<string>;
  /** The processes and the declared lanes of the steps, by their keys. */
  readonly #members: ReadonlyMap<string, readonly Member[]>;
  readonly #steps: readonly TraceStep[];
  /** The index of the part of a key that names the receiver, by channel and number of parts. */
  readonly #receivers = new Map<string, number | undefined>();
  /** The participants that receive messages in variables, by `destinationOf`. */
  readonly #readers = new Map<string, Set<string>>();

  constructor(
    trace: Trace,
    moves: readonly { readonly step: TraceStep }[],
    meanings: readonly StepMeaning[],
    readonly known: readonly Receiver[],
  ) {
    this.#trace = trace;
    this.#steps = moves.map(({ step }) => step);
    const processes = listProcesses(trace);
    const lanes = this.#steps.flatMap(({ lane }) =>
      lane?.value === undefined ? [] : { key: formatDatum(lane.value), name: formatLane(lane) },
    );
    this.#processes = new Set(processes.map(({ name }) => name));
    this.#members = groupBy(withoutCopies([...processes, ...lanes]), ({ key }) => key);
    const own = this.#steps.map((step, at) => {
      const { participant, isLoss } = meanings[at] ?? {};
      if (step.kind === "lose" || step.isTick || isLoss) return undefined;
      if (step.kind === "label") return formatActor(step);
      if (step.lane !== undefined) return formatLane(step.lane);
      return participant === undefined ? sanitize(step.name) : this.nameOf(participant);
    });
    const parties = findParties(trace, this.#steps, own, meanings);
    const owners = findOwners(this.#steps, own, parties);
    this.aliases = new Map([...findAliases(this.#steps, own), ...parties, ...owners]);
    this.ofStep = own.map((name, at) => name && sanitize(this.#steps[at]?.actor ?? this.columnOf(name)));
    for (const [at, { events }] of meanings.entries()) {
      for (const destination of events.filter(({ kind }) => kind === "receive").map(destinationOf))
        this.#readers.set(destination, (this.#readers.get(destination) ?? new Set()).add(this.ofStep[at] ?? SYSTEM));
    }
  }

  /** True if the value is this participant, or the parameter of this process. */
  isNamedBy(participant: string, value: Datum): boolean {
    const text = formatDatum(value);
    const names = this.#members.get(text)?.map(({ name }) => name) ?? [];
    return participant.endsWith(`(${text})`) || [text, ...names].some((name) => this.columnOf(name) === participant);
  }

  /** Returns the receiver of a message that is lost or in transit. */
  receiverOf(event: MessageEvent | SetEvent, sender: string): string {
    if ("receiver" in event) {
      const [reader, other] = this.#readers.get(destinationOf(event)) ?? [];
      if (reader !== undefined && other === undefined) return reader;
      const set = this.#setOf(event.channel, event.receiverAt ?? partOf(event.message, "receiver"));
      return event.receiver === undefined ? sender : this.nameOf(event.receiver, set, sender);
    }
    const { channel, key } = event;
    const { readers = [] } = this.known.find((each) => each.channel === channel) ?? {};
    const [reader, ...others] = new Set(readers.flatMap((each) => this.#takersOf(event, each, sender)));
    if (reader !== undefined && others.length === 0) return reader;
    const parts = splitKey(key);
    const at = this.#receiverAt(channel, parts.length);
    const part = at === undefined ? undefined : parts[at];
    return part === undefined ? formatMailbox(channel, key) : this.nameOf(part, this.#setOf(channel, at));
  }

  /** Returns nothing if this `receive` cannot take the message, and else its participant, which can be unknown. */
  #takersOf({ key, message }: MessageEvent, reader: Reader, sender: string): readonly (string | undefined)[] {
    const { key: wanted = [], kind, varies } = reader;
    const parts = wanted.length > 1 ? [...splitKey(key), ...fieldsOf(key ?? null).map(([, value]) => value)] : [key];
    const differs = (fixed: unknown, value: Datum | undefined): boolean =>
      (typeof fixed === "string" || typeof fixed === "number") &&
      fixed !== (hasForm(value, "variant") ? value.variant : value);
    if (differs(kind, message) || wanted.some((fixed, at) => differs(fixed, parts[at]))) return [];
    if (varies === undefined) return [this.#participantOf(reader, sender)];
    const value = parts[wanted.indexOf(true)] ?? addressOf(message, "receiver");
    if (varies === "freely" || value === undefined) return [undefined];
    const name = sanitize(reader.lane) + formatArguments([value]);
    return this.#processes.has(name) ? [this.columnOf(name)] : [];
  }

  /** An action that has taken no step belongs to the only other participant that uses its variables, if any. */
  #participantOf({ lane, variables }: Reader, sender: string): string | undefined {
    const column = this.columnOf(sanitize(lane));
    if (variables === undefined || this.ofStep.includes(column)) return column;
    const users = this.#steps.flatMap(({ accesses, lane: own, kind }, at) =>
      kind === "action" && own?.value === undefined && accesses?.some(({ variable }) => variables.includes(variable))
        ? (this.ofStep[at] ?? [])
        : [],
    );
    const [user, other] = new Set(users.filter((each) => each !== sender));
    return other === undefined ? user : undefined;
  }

  /** Returns the sender of an initial message: if the key is a pair, the part that does not name the receiver. */
  senderOf(event: MessageEvent | SetEvent): string {
    if ("sender" in event) {
      const set = this.#setOf(event.channel, partOf(event.message, "sender"));
      return event.sender === undefined ? SYSTEM : this.nameOf(event.sender, set);
    }
    const parts = splitKey(event.key);
    const at = this.#receiverAt(event.channel, parts.length);
    if (parts.length !== 2 || at === undefined) return SYSTEM;
    return this.nameOf(parts[1 - at] ?? null, this.#setOf(event.channel, 1 - at));
  }

  /** Orders participants as the processes and the keys of the spec's functions, then by set and number. */
  sort(names: readonly string[]): string[] {
    const order = [...new Set([...this.#processes, ...listValueKeys(this.#trace)])];
    const originals = new Map([...this.aliases].map(([name, alias]) => [alias, name]));
    const ranks = new Map(order.map((name, at) => [name, at]));
    const ranked = names.map((name) => {
      const own = ranks.has(name) || NUMBERED.test(name) ? name : (originals.get(name) ?? name);
      const isNumbered = NUMBERED.test(own);
      const rank = ranks.get(own) ?? order.length + (name === SYSTEM ? 2 : isNumbered ? 0 : 1);
      return { name, rank, text: isNumbered ? own : "" };
    });
    ranked.sort((left, right) => left.rank - right.rank || compareNames(left.text, right.text));
    return ranked.map(({ name }) => name);
  }

  columnOf(lane: string): string {
    return this.aliases.get(lane) ?? lane;
  }

  /**
   * Returns the participant that a value names. If its set is unknown, that is the only lane with this value, or else
   * the value. If `Client(1)` is the sender, then 1 is `Server(1)` rather than a client.
   */
  nameOf(value: Datum, set?: LaneSet, sender?: string): string {
    const hasMember = (name: string): boolean => this.#processes.has(formatLane({ name, value }));
    if (set !== undefined) return this.columnOf(formatLane(laneIn(set, value, hasMember)));
    const text = formatDatum(value);
    const all = this.#members.get(text) ?? [];
    const processOf = (name: string | undefined) => name?.split("(")[0];
    const [only, other] = all.length > 1 ? all.filter(({ name }) => processOf(name) !== processOf(sender)) : all;
    return this.columnOf(only === undefined || other !== undefined ? text : only.name);
  }

  #setOf(variable: string, part: number | string | undefined): LaneSet | undefined {
    return this.#trace.variables.find(({ name }) => name === variable)?.lanes?.find((each) => each.part === part);
  }

  /** Returns the index of the part that names the receiver in the channel's keys of this length. */
  #receiverAt(channel: string, parts: number): number | undefined {
    const name = `${parts} ${channel}`;
    return this.#receivers.getOrInsertComputed(name, () => this.#findReceiver(channel, parts));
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
        return part !== undefined && this.nameOf(part, this.#setOf(channel, at)) === actor;
      }),
    );
  }
}

/** Returns the lanes whose steps all have the same `by`, and those that become `system`. */
function findAliases(steps: readonly TraceStep[], lanes: Actors["ofStep"]): ReadonlyMap<string, string> {
  const taken = steps.flatMap((step, at) => (lanes[at] === undefined ? [] : { step, lane: lanes[at] }));
  const isCrowded = new Set(taken.map(({ step, lane }) => step.actor ?? lane)).size > MAX_LANES;
  const aliasOf = ({ step, lane }: (typeof taken)[number]): string | undefined => {
    if (step.actor !== undefined) return step.kind === "label" || step.lane ? sanitize(step.actor) : undefined;
    return isCrowded && step.kind === "action" && lane === step.name ? SYSTEM : undefined;
  };
  const aliases = new Map<string, string>();
  for (const [lane, own] of groupBy(taken, (each) => each.lane)) {
    const [alias, ...others] = new Set(own.map(aliasOf));
    if (alias !== undefined && others.length === 0) aliases.set(lane, alias);
  }
  return aliases;
}

function partOf(message: Datum, end: End): string {
  const [field = ""] = fieldsOf(message).find(([name]) => endNamedBy(name) === end) ?? [];
  return fieldPart(hasForm(message, "variant") ? message.variant : undefined, field);
}

/** Identifies the messages that go to the same participant: those of one kind with the same address. */
function destinationOf({ channel, receiver, message }: SetEvent): string {
  return JSON.stringify([channel, receiver, kindOf(message)]);
}

function splitKey(key: Datum | undefined): readonly Datum[] {
  if (key === undefined) return [];
  return hasForm(key, "tuple") ? key.tuple : [key];
}

function listProcesses(trace: Trace): readonly Member[] {
  const declared = trace.variables.flatMap(({ process, processes, role }, slot) => {
    if (processes !== undefined) return processes.flatMap(memberOf);
    if (role !== "pc") return [];
    const keys = keysOf(trace.states[0]?.values[slot] ?? null);
    return keys.map((value) => ({ key: formatDatum(value), name: formatLane({ name: process, value }) }));
  });
  if (declared.length > 0) return declared;
  // A translation of PlusCal has no `pc` if each process is one endless loop.
  const stepping = trace.states.flatMap(({ step }) => (step?.process === undefined ? [] : memberOf(step.process)));
  return withoutCopies(stepping).sort((one, other) => compareNames(one.name, other.name));
}

function withoutCopies(members: readonly Member[]): Member[] {
  return [...new Map(members.map((member) => [member.name, member])).values()];
}

export function compareNames(one: string, other: string): number {
  return one === other ? 0 : one.localeCompare(other, "en", { numeric: true });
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
