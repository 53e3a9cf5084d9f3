import { type End, hasWord, isNameOfData, type WordGroup } from "../../../core/base/words.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { MessageEvent, TraceStep } from "../../../core/contracts/result.js";
import type { StepAccess } from "../../../core/contracts/trace-step.js";
import { hasForm, isEqual } from "../../../core/report/plain-data.js";
import { withSameKeys } from "../../../core/report/sparse-maps.js";
import { formatMailbox } from "../../../core/report/step.js";
import { entriesOf } from "../../../core/report/untyped-values.js";
import { currentLanguage, currentNotation, formatDatum } from "../../../core/report/values.js";
import { addressOf, fieldsOf, mayBeParticipant } from "./message-fields.js";
import {
  type Change,
  findCandidates,
  hasFields,
  type MessageVariable,
  type Move,
  type SurveyedTrace,
  withoutRecords,
} from "./message-variables.js";
import { laneOf, participantsIn } from "./step-lane.js";
import { crashOf } from "./step-tags.js";

/*
 * Reads the steps of a spec that keeps its messages in variables as sends, receives and losses, and finds the
 * participant of each step. A step sends the messages that it adds. It receives those that it removes, binds to a name,
 * or finds by a condition. A message that stays can be received many times. One that it removes unread is lost,
 * unless the step puts it elsewhere: `outbox' = {} /\ wire' = wire \cup outbox` moves messages. If it is unclear why
 * a message disappears, the step has no event for it, and a report shows the change of the variable.
 *
 * A variable counts only if one participant takes or finds what another has added.
 *
 * Without `TraceStep.lane`, the participant of an action is the first of these: the receiver of the message that it
 * takes, its first argument that is not data, the sender of the messages that it adds, and the key that it picks first.
 */

/** An event of a message in a variable. Its sender and receiver are those that its fields or its box name. */
export interface SetEvent extends MessageEvent, Readonly<Record<End, Datum | undefined>> {
  /** The position of the key that names the receiver. */
  readonly receiverAt: number | undefined;
  /** True if it is received and stays in the variable. */
  readonly isKept?: boolean;
}

export interface StepMeaning {
  /** The value that names the participant of an action, if there is one. */
  readonly participant: Datum | undefined;
  /** True if the step is nothing but the loss of a message. */
  readonly isLoss: boolean;
  readonly events: readonly SetEvent[];
  /** Messages of which the network makes another copy. */
  readonly duplicates?: readonly SetEvent[];
  readonly moved?: readonly MovedMessage[];
  /** Messages that stay, and that may have enabled the step although it has no event for them. */
  readonly used?: readonly SetEvent[];
}

/** A message that leaves its box, and is neither received nor known to be lost. */
export interface MovedMessage {
  readonly from: SetEvent;
  /** Undefined unless it is now in another box. */
  readonly to?: SetEvent;
}

export interface SetMessages {
  /** The variables that hold messages. */
  readonly slots: readonly number[];
  readonly initial: readonly SetEvent[];
  /** One for each move. */
  readonly steps: readonly StepMeaning[];
}

export function findSetMessages(trace: SurveyedTrace, moves: readonly Move[]): SetMessages {
  const isTla = (trace.language ?? currentLanguage()) === "tla";
  const read = (some: readonly MessageVariable[]) => new StepReader(some, moves, isTla);
  const exchanged = findCandidates(trace, moves, isTla).filter(
    (variable) => trace.messageSlots?.includes(variable.slot) || read([variable]).hasExchange,
  );
  const variables = withoutRecords(exchanged, moves);
  const { initial, steps } = read(variables);
  const events = initial.flatMap(({ letter, count }) => repeat(count, eventOf("send", letter)));
  return { slots: variables.map(({ slot }) => slot), initial: events, steps };
}

/** A message in a box, with all its copies. */
interface Letter extends Omit<SetEvent, "kind"> {
  count: number;
  /** The participant that added it last; undefined for an initial message. */
  author: string | undefined;
  /** The participants that have received it since. */
  readonly readers: Set<string>;
}

interface LetterChange {
  readonly letter: Letter;
  readonly count: number;
}

/** Reads the steps in their order, and keeps track of the messages. */
class StepReader {
  readonly initial: readonly LetterChange[];
  readonly steps: readonly StepMeaning[];
  /** True if a message has reached another participant than its sender, or the network has lost one. */
  hasExchange = false;
  readonly #isTla: boolean;
  readonly #isNamed: boolean;
  readonly #moves: readonly Move[];
  readonly #slots: ReadonlySet<number>;
  /** The names of the variables from which some step removes a message. */
  readonly #consumed: ReadonlySet<string>;
  /** By their text. Several boxes can hold the same message. */
  readonly #letters = new Map<string, Letter[]>();
  readonly #changes: readonly (readonly LetterChange[])[];
  readonly #contents: ReadonlySet<string>;
  readonly #peers: ReadonlySet<string> | undefined;
  readonly #isIdle = new Map<string, boolean>();
  /** The messages in the boxes that no step can have used yet. */
  readonly #unused = new Set<Letter>();

  constructor(variables: readonly MessageVariable[], moves: readonly Move[], isTla: boolean) {
    this.#isTla = isTla;
    this.#isNamed = variables.some(({ isNamed }) => isNamed);
    this.#moves = moves;
    this.#slots = new Set(variables.map(({ slot }) => slot));
    this.#consumed = new Set(variables.flatMap(({ name, isConsumed }) => (isConsumed ? name : [])));
    const readers = variables.map((variable) => {
      const receiverAt = findReceiverKey(variable, moves);
      const read = (change: Change) => ({
        letter: this.#letterOf(variable.name, change, receiverAt),
        count: change.count,
      });
      return { variable, read };
    });
    this.initial = readers.flatMap(({ variable, read }) => variable.initial.map(read));
    this.#changes = moves.map((_, at) =>
      readers.flatMap(({ variable, read }) => (variable.changes[at] ?? []).map(read)),
    );
    this.#apply(this.initial);
    this.#contents = new Set(isTla ? this.#listContents() : []);
    this.#peers = isTla ? this.#findPeers() : undefined;
    this.steps = moves.map((move, at) => this.#read(move, at));
  }

  /** Returns the values that only travel in messages: their field never has a sender, a receiver or a key. */
  #listContents(): readonly string[] {
    const letters = [...this.#letters.values()].flat();
    const keys = this.#moves[0]?.before.flatMap((value) => entriesOf(value).map(([key]) => key)) ?? [];
    const ends = letters.flatMap(({ sender, receiver }) => [sender ?? null, receiver ?? null]);
    const owners = new Set([...keys, ...ends].map((value) => formatDatum(value)));
    const fields = letters.flatMap(({ message }) => fieldsOf(message));
    const ofOwners = new Set(fields.flatMap(([name, value]) => (owners.has(formatDatum(value)) ? name : [])));
    return fields.flatMap(([name, value]) => (ofOwners.has(name) ? [] : formatDatum(value)));
  }

  /** If all messages name both ends, returns these and the keys beside them. Other values are no participants. */
  #findPeers(): ReadonlySet<string> | undefined {
    const named = [...this.#letters.values()].flat().flatMap(({ sender, receiver }) => [sender, receiver]);
    if (named.length === 0 || named.includes(undefined)) return undefined;
    const ends = new Set(named.map((end = null) => formatDatum(end)));
    const domains = this.#moves[0]?.before.map((value) => entriesOf(value).map(([key]) => formatDatum(key))) ?? [];
    return new Set([...ends, ...domains.filter((keys) => keys.some((key) => ends.has(key))).flat()]);
  }

  #hasWord({ name, from = "" }: TraceStep, group: WordGroup): boolean {
    return this.#isTla && hasWord(`${name} ${from}`, group);
  }

  #read(move: Move, at: number): StepMeaning {
    const changes = this.#changes[at] ?? [];
    const meaning = this.#readDuplicate(move, changes) ?? this.#readStep(move, changes);
    this.#apply(changes);
    return meaning;
  }

  #apply(changes: readonly LetterChange[]): void {
    for (const { letter, count } of changes) {
      letter.count += count;
      if (count > 0) this.#unused.add(letter);
      else if (letter.count === 0) this.#unused.delete(letter);
    }
  }

  #readDuplicate(move: Move, changes: readonly LetterChange[]): StepMeaning | undefined {
    const { step } = move;
    if (changes.some(({ letter, count }) => count < 0 || letter.count === 0)) return undefined;
    const bound = this.#findBound(step);
    const [participant] = this.#participantsIn(step);
    const isCopy =
      participant === undefined && changes.length > 0 && changes.every(({ letter }) => bound.includes(letter));
    if (!isCopy && !(this.#hasWord(step, "duplicates") && !this.#hasWord(step, "receives"))) return undefined;
    const duplicates = changes.flatMap(({ letter, count }) => repeat(count, eventOf("send", letter)));
    return { participant, isLoss: false, events: [], duplicates };
  }

  #readStep(move: Move, changes: readonly LetterChange[]): StepMeaning {
    const { step } = move;
    const [own] = this.#participantsIn(step);
    const { removed, added, moved } = this.#separateMoves(move, changes);
    const isDrop = added.length === 0 && removed.length > 0 && this.#isDrop(step);
    if (isDrop && moved.length === 0 && !removed.some((letter) => isStoredElsewhere(letter, move))) {
      const isLoss =
        step.kind === "action" && removed.length === 1 && (own === undefined || this.#changesNothingElse(move));
      this.hasExchange ||= isLoss && (this.#isNamed || removed[0]?.receiver !== undefined);
      return { participant: own, isLoss, events: removed.map((letter) => eventOf("lose", letter)) };
    }
    const gone = changes.flatMap(({ letter, count }) => (count < 0 ? letter : []));
    const bound = this.#findBound(step).filter((letter) => !gone.includes(letter));
    const chosen = [...step.arguments, ...step.bindings.map(({ value }) => value)];
    const inQuorums = chosen.flatMap((value) => (hasForm(value, "set") ? value.set.filter(hasFields) : []));
    const found = this.#findLetters([...(step.witnesses ?? []).map(({ value }) => value), ...inQuorums]).filter(
      (letter) => removed.includes(letter) || !gone.includes(letter),
    );
    const isDeclared = step.kind === "label" || step.lane !== undefined;
    const participant = isDeclared
      ? (step.lane?.value ?? own)
      : this.#findParticipant(move, removed.length > 0 ? removed : bound, found, added);
    const actor = isDeclared ? laneOf(step) : formatDatum(participant ?? { variant: step.name });
    const isForOther = ({ receiver }: Letter): boolean =>
      receiver !== undefined && participant !== undefined && !isEqual(receiver, participant);
    const isToSelf = (letter: Letter): boolean => letter.receiver !== undefined && !isForOther(letter);
    // A condition can find the same message in every step, which is news only once.
    const news = found.filter((letter) => !letter.readers.has(actor) && !removed.includes(letter));
    const kept = [...new Set([...bound, ...news])].filter(
      (letter) => !isForOther(letter) && (letter.author !== actor || isToSelf(letter)),
    );
    const isReply = added.length > 0 && crashOf(step, false) === undefined;
    const isDiscarded = (letter: Letter): boolean =>
      isDrop ||
      (step.kind === "action" && isForOther(letter)) ||
      (!found.includes(letter) && this.#isUnread(letter, step, isReply));
    const unclear = removed.filter((letter) => isDiscarded(letter) && (this.#isTla || isStoredElsewhere(letter, move)));
    const taken = removed.filter((letter) => !unclear.includes(letter));
    const events = [
      ...taken.map((letter) => eventOf(isDiscarded(letter) ? "lose" : "receive", letter)),
      ...kept.map((letter) => ({ ...eventOf("receive", letter), isKept: true })),
      ...added.map((letter) => eventOf("send", letter)),
    ];
    this.hasExchange ||= [...removed, ...kept].some(
      (letter) =>
        (letter.author ?? actor) !== actor &&
        (this.#isNamed || letter.receiver === undefined || isEqual(letter.receiver, participant)),
    );
    for (const letter of kept) letter.readers.add(actor);
    for (const letter of added) {
      letter.author = actor;
      letter.readers.clear();
    }
    moved.push(...unclear.map((letter) => ({ from: eventOf("send", letter) })));
    const used = this.#takeUsed(step, changes, [...bound, ...found], isForOther);
    return { participant, isLoss: false, events, moved, used };
  }

  /**
   * Sets apart the messages that a step only carries on. A participant that takes a message and sends an equal one to
   * somebody else has received it.
   */
  #separateMoves(move: Move, changes: readonly LetterChange[]) {
    const { step } = move;
    const own = step.lane?.value ?? this.#participantsIn(step)[0] ?? this.#findChosenKey(move);
    const removed: Letter[] = [];
    const added = changes.flatMap(({ letter, count }) => repeat(count, letter));
    const moved: MovedMessage[] = [];
    for (const letter of changes.flatMap((change) => repeat(-change.count, change.letter))) {
      const from = eventOf("send", letter);
      const isAuthor = letter.author === laneOf(step) || letter.author === formatDatum(own ?? null);
      const isOnItsWay = ({ receiver }: Letter): boolean =>
        own === undefined || (receiver !== undefined && [letter.receiver, own].some((end) => isEqual(end, receiver)));
      const copy = added.find(
        (each) => isEqual(each.message, letter.message) && (isAuthor || (hasFields(each.message) && isOnItsWay(each))),
      );
      const isForOther = letter.receiver !== undefined && !isEqual(letter.receiver, own);
      const isReceiverNamed = step.bindings.some(({ value }) => isEqual(value, letter.receiver));
      const isCarrier = isAuthor || (own === undefined && !isReceiverNamed && isTransfer(move));
      if (copy !== undefined) {
        added.splice(added.indexOf(copy), 1);
        copy.author = letter.author;
        copy.readers.clear();
        moved.push({ from, to: eventOf("send", copy) });
      } else if (isForOther && isCarrier && isStoredElsewhere(letter, move)) {
        this.hasExchange = true;
        moved.push({ from });
      } else removed.push(letter);
    }
    return { removed, added, moved };
  }

  /**
   * Returns the messages that the step may be the first to use. Not every condition shows which ones it has `found`, so
   * it may use all that are for it in a variable that it reads. That read is no sign if the step takes or adds a
   * message there, and others are taken by removing them.
   */
  #takeUsed(
    step: TraceStep,
    changes: readonly LetterChange[],
    found: readonly Letter[],
    isForOther: (letter: Letter) => boolean,
  ): SetEvent[] {
    const mayRead = (channel: string): boolean =>
      (this.#isTla || found.length === 0) &&
      !((this.#consumed.has(channel) || !this.#isTla) && changes.some(({ letter }) => letter.channel === channel)) &&
      (step.accesses?.some(({ kind, variable }) => kind === "read" && variable === channel) ?? this.#isTla);
    const used = [...this.#unused].filter(
      (letter) => found.includes(letter) || (!isForOther(letter) && mayRead(letter.channel)),
    );
    for (const letter of used) this.#unused.delete(letter);
    return used.map((letter) => eventOf("send", letter));
  }

  /**
   * True if the step does not name the message, and either takes another one or uses none of that variable. For a
   * reply, it is enough to test whether there is any.
   */
  #isUnread({ channel, message }: Letter, step: TraceStep, isReply: boolean): boolean {
    const named = [...step.arguments, ...step.bindings.map(({ value }) => value)];
    if (named.some((value) => isEqual(value, message))) return false;
    if (this.#findBound(step).some((other) => this.#isTla || other.channel === channel)) return true;
    const isUse = ({ kind, variable, isOfEmptiness }: StepAccess): boolean =>
      kind === "read" && variable === channel && (isReply || !isOfEmptiness);
    return step.accesses !== undefined && !step.accesses.some(isUse) && !this.#hasWord(step, "receives");
  }

  #findParticipant(move: Move, taken: readonly Letter[], found: readonly Letter[], added: readonly Letter[]) {
    const named = this.#participantsIn(move.step);
    const isNamed = (value: Datum | undefined): boolean => named.some((each) => isEqual(each, value));
    const [first, ...others] = named;
    const receiver = commonEnd(taken.length > 0 ? taken : found, "receiver");
    const sender = commonEnd(added, "sender");
    if (first === undefined) {
      const end = taken.length > 0 ? (receiver ?? sender) : (sender ?? receiver);
      return end ?? this.#findChosenKey(move);
    }
    if (taken.length > 0 && isNamed(receiver)) return receiver;
    if (taken.length === 0 && isNamed(sender) && isEqual(first, commonEnd(added, "receiver"))) return sender;
    // In `ReceivePrepared(r)`, the argument is the sender.
    const used = [...taken, ...found];
    const isSender = used.length > 0 && used.every(({ author }) => author === formatDatum(first));
    if (!isSender || isEqual(sender, first) || isEqual(receiver, first)) return first;
    const written = this.#findWrittenKeys(move);
    // Without a sign of the receiver, the sender may have taken its message back, or passed it on in another form.
    const isReceipt =
      !this.#isTla || this.#hasWord(move.step, "receives") || written.some((key) => isEqual(key, receiver));
    if (receiver !== undefined && taken.length > 0) return isReceipt ? receiver : first;
    if (receiver !== undefined && isNamed(receiver)) return receiver;
    if (written.some((key) => isEqual(key, first)) && !this.#hasWord(move.step, "receives")) return first;
    return others.find((other) => written.some((key) => isEqual(key, other)));
  }

  /** Returns the `p` of `Enter == \E p \in Proc : …`, if it is a key of a variable and not named like data. */
  #findChosenKey({ step, before }: Move): Datum | undefined {
    const [first] = step.bindings;
    if (!this.#isTla || first === undefined || !mayBeParticipant(first.value)) return undefined;
    if (this.#isData(first.value) || isNameOfData(first.name) || hasWord(first.name, "boundData")) return undefined;
    const isKey = before.some((value) => entriesOf(value).some(([key]) => isEqual(key, first.value)));
    return isKey ? first.value : undefined;
  }

  /** Returns the keys at which the step changes functions that hold no messages. */
  #findWrittenKeys({ before, after }: Move): readonly Datum[] {
    return after.flatMap((now, slot) => {
      const [old, value] = withSameKeys(before[slot] ?? null, now);
      if (this.#slots.has(slot)) return [];
      const [entries, earlier] = [entriesOf(value), entriesOf(old)];
      const isFunction = hasForm(value, "function") && hasForm(old, "function");
      if (!isFunction && !(currentNotation().sequenceIsFunction && entries.length === earlier.length)) return [];
      const changed = entries.filter(([, each], at) => !isEqual(each, earlier[at]?.[1]));
      return changed.map(([key]) => (hasForm(key, "tuple") ? (key.tuple[0] ?? key) : key));
    });
  }

  /** Without a telling name, an action drops messages if it has no participant and never does anything else. */
  #isDrop(step: TraceStep): boolean {
    if (this.#hasWord(step, "receives")) return false;
    if (this.#hasWord(step, "loses")) return true;
    if (step.kind !== "action" || this.#participantsIn(step).length > 0) return false;
    // A receiver that ignores a stale message has read its own state.
    if (step.actor !== undefined || (step.variables?.length ?? 0) > 1) return false;
    return this.#isIdle.getOrInsertComputed(step.name, () =>
      this.#moves.every(
        (move, at) =>
          move.step.name !== step.name ||
          (this.#changesNothingElse(move) && !this.#changes[at]?.some(({ count }) => count > 0)),
      ),
    );
  }

  #changesNothingElse({ before, after }: Move): boolean {
    return after.every((value, slot) => this.#slots.has(slot) || isEqual(value, before[slot]));
  }

  #participantsIn(step: TraceStep): readonly Datum[] {
    return participantsIn(step).filter((value) => step.kind === "label" || !this.#isData(value));
  }

  #isData(value: Datum): boolean {
    const text = formatDatum(value);
    return (
      (hasFields(value) && this.#letters.has(text)) || this.#contents.has(text) || this.#peers?.has(text) === false
    );
  }

  /** A number or a plain name in a box could be equal to an argument by chance, so it does not count. */
  #findBound(step: TraceStep): readonly Letter[] {
    const messages = step.arguments.filter(
      (value, at) => hasFields(value) || (hasForm(value, "variant") && step.dataArguments?.includes(at)),
    );
    return this.#findLetters([...messages, ...step.bindings.map(({ value }) => value).filter(hasFields)]);
  }

  /** Returns those of the values that are in a box before the step. */
  #findLetters(values: readonly Datum[]): readonly Letter[] {
    return values.flatMap((value) => this.#letters.get(formatDatum(value)) ?? []).filter(({ count }) => count > 0);
  }

  #letterOf(channel: string, { keys, path, message, text }: Change, receiverAt: number | undefined): Letter {
    const written = currentNotation().tupleIsSequence ? path : keys;
    const key = written.length > 1 ? { tuple: written } : written[0];
    const equal = this.#letters.get(text) ?? [];
    const known = equal.find((other) => formatMailbox(other.channel, other.key) === formatMailbox(channel, key));
    if (known !== undefined) return known;
    const receiver = keys[receiverAt ?? -1] ?? addressOf(message, "receiver");
    const sender = keys.find((_, at) => at !== receiverAt) ?? addressOf(message, "sender");
    const ends = { sender, receiver, receiverAt };
    const letter = { channel, key, message, ...ends, count: 0, author: undefined, readers: new Set<string>() };
    this.#letters.set(text, [...equal, letter]);
    return letter;
  }
}

/** Returns the position of the key that names the receiver of a box: the last one that is not always the sender. */
function findReceiverKey({ name, isNamed, initial, changes }: MessageVariable, moves: readonly Move[]) {
  const all = [...initial, ...changes.flat()];
  const positions = [...(all[0]?.keys.keys() ?? [])];
  const addressed = all.map(({ keys, message }) => ({ keys, receiver: addressOf(message, "receiver") }));
  if (addressed.every(({ receiver }) => receiver !== undefined))
    return positions.findLast((at) => addressed.every(({ keys, receiver }) => isEqual(keys[at], receiver)));
  if (isNamed && hasWord(name, "mailbox")) return positions[0];
  const sends = changes.flatMap((own, at) => {
    const step = moves[at]?.step;
    const [sender] = step === undefined ? [] : participantsIn(step);
    return sender === undefined || own.some(({ count }) => count < 0) ? [] : own.map(({ keys }) => ({ keys, sender }));
  });
  return positions.findLast(
    (at) => sends.length === 0 || !sends.every(({ keys, sender }) => isEqual(keys[at], sender)),
  );
}

/** True if a step changes nothing but the two variables between which a message may move. */
function isTransfer({ before, after }: Move): boolean {
  return after.filter((value, slot) => !isEqual(value, before[slot])).length === 2;
}

/** True if another variable gains the message, also within a larger value. A number could be equal by chance. */
function isStoredElsewhere({ message }: Letter, { before, after }: Move): boolean {
  const count = (value: Datum | undefined): number => JSON.stringify(value).split(JSON.stringify(message)).length;
  return typeof message === "object" && after.some((value, slot) => count(value) > count(before[slot]));
}

/** Returns the sender or the receiver that all these messages name. */
function commonEnd(letters: readonly Letter[], end: End): Datum | undefined {
  const first = letters[0]?.[end];
  return letters.every((letter) => isEqual(letter[end], first)) ? first : undefined;
}

function eventOf(kind: SetEvent["kind"], { channel, key, message, sender, receiver, receiverAt }: Letter): SetEvent {
  return { kind, channel, key, message, sender, receiver, receiverAt };
}

/** A count can be any number, so a diagram shows a limited number of the copies that one step adds or removes. */
const MAX_COPIES = 20;

function repeat<T>(count: number, item: T): T[] {
  return Array.from({ length: Math.min(count, MAX_COPIES) }, () => item);
}
