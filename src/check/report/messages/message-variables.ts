import { hasWord } from "../../../core/base/words.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { Trace, TraceStep, TraceVariable } from "../../../core/contracts/result.js";
import { groupBy, hasForm, isEqual, isSameDatum } from "../../../core/report/plain-data.js";
import { withSameKeys } from "../../../core/report/sparse-maps.js";
import { entriesOf } from "../../../core/report/untyped-values.js";
import { currentNotation, formatDatum } from "../../../core/report/values.js";
import { elementsOf } from "../state-tables/shape.js";
import { addressOf, fieldsOf, kindOf, mayBeParticipant } from "./message-fields.js";
import { participantsIn } from "./step-lane.js";

/*
 * Finds the variables that may hold messages, and what each step adds to them and removes. Such a variable is a set, a
 * sequence or a bag, or a function that has one for each receiver or pair. A bag is a function from messages to counts.
 *
 * Jobs, votes and log entries are kept in the same ways. So there has to be a sign of messages: a field for the kind or
 * the receiver, boxes that others fill and their owners empty, or in TLA+ the name of the variable.
 */

/** A step, with the values before and after it. A step that ends in an error changes nothing. */
export interface Move {
  readonly step: TraceStep;
  readonly before: readonly Datum[];
  readonly after: readonly Datum[];
}

/** A message of which a box has gained or lost copies. */
export interface Change {
  /** The keys that lead to the box: none for `msgs`, two for `net[p][q]` and `net[p, q]`. */
  readonly keys: readonly Datum[];
  /** The same keys, one for each pair of brackets. */
  readonly path: readonly Datum[];
  readonly message: Datum;
  readonly text: string;
  /** Negative if copies were removed. */
  readonly count: number;
}

export interface MessageVariable extends Pick<TraceVariable, "name" | "lanes"> {
  readonly slot: number;
  /** True in TLA+ if its name is one for messages. */
  readonly isNamed: boolean;
  /** True if some step removes a message. */
  readonly isConsumed: boolean;
  readonly initial: readonly Change[];
  /** One list for each move. */
  readonly changes: readonly (readonly Change[])[];
}

export interface SurveyedTrace extends Trace {
  /** The variables that hold messages in other traces of the spec. Never stored. */
  readonly messageSlots?: readonly number[];
}

export function findCandidates(
  trace: SurveyedTrace,
  moves: readonly Move[],
  isTla: boolean,
): readonly MessageVariable[] {
  return trace.variables.flatMap(({ name, role, scope, lanes, isStack }, slot) => {
    if (role !== "variable" || scope !== undefined || isStack) return [];
    const depth = isTla ? depthOfBoxes(trace.states.map(({ values }) => values[slot] ?? null)) : 0;
    const valueIn = (values: readonly Datum[] | undefined): Datum => asBoxes(values?.[slot] ?? null, depth);
    const first = valueIn(trace.states[0]?.values);
    const form = formOf(first);
    if (form === undefined) return [];
    const initial = findChanges(null, first, WHOLE);
    const changes = moves.map(({ before, after }) => findChanges(valueIn(before), valueIn(after), WHOLE));
    const isNamed = isTla && hasWord(name, "mailbox", "network");
    const isConsumed = changes.flat().some(({ count }) => count < 0);
    const variable = { slot, name, lanes, isNamed, isConsumed, initial, changes };
    return trace.messageSlots?.includes(slot) || hasSignOfMessages(variable, form, moves) ? [variable] : [];
  });
}

/** Counts the outer levels at which the values of a TLA+ variable have fixed keys, each with a collection. */
function depthOfBoxes(values: readonly Datum[]): number {
  const all = values.map(entriesOf);
  const keys = all.map((entries) => entries.map(([key]) => key));
  const inner = all.flatMap((entries) => entries.map(([, item]) => item));
  if (inner.length === 0 || !keys.every((each) => isEqual(each, keys[0]))) return 0;
  const depth = depthOfBoxes(inner);
  const isCollection = (item: Datum) => hasForm(item, "set") || hasForm(item, "seq") || hasForm(item, "function");
  return depth > 0 || inner.every(isCollection) ? depth + 1 : 0;
}

function asBoxes(value: Datum, depth: number): Datum {
  return depth === 0 ? value : { function: entriesOf(value).map(([key, item]) => [key, asBoxes(item, depth - 1)]) };
}

type Form = "set" | "seq" | "bag";

function formOf(value: Datum): Form | undefined {
  if (hasForm(value, "set")) return "set";
  if (hasForm(value, "seq")) return "seq";
  if (!hasForm(value, "function")) return undefined;
  const inner = value.function[0]?.[1] ?? null;
  if (!isCount(inner)) return formOf(inner);
  return value.sparse || value.function.some(([key]) => hasFields(key)) ? "bag" : undefined;
}

function isCount(value: Datum): value is number | boolean | null {
  return value === null || typeof value !== "object";
}

export function hasFields(message: Datum): boolean {
  return fieldsOf(message).length > 0;
}

function hasSignOfMessages(variable: MessageVariable, form: Form, moves: readonly Move[]): boolean {
  const { isNamed, isConsumed } = variable;
  const all = variable.changes.flat();
  const isPlain = !all.some(({ message }) => hasFields(message));
  const isSetOfIds = form !== "seq" && all.every(({ keys, message }) => keys.length === 0 && isIdentifier(message));
  if (isSetOfIds || (isPlain && form === "bag") || (form === "seq" && isArray(variable))) return false;
  if (isNamed || isFilledByOthers(variable, form, moves)) return true;
  if (isPlain || (form === "seq" && !isConsumed)) return false;
  return all.every(({ message }) => {
    const hasSender = addressOf(message, "sender") !== undefined;
    const hasKind = kindOf(message) !== undefined;
    // An edge of a graph has nothing but its ends.
    if (addressOf(message, "receiver") !== undefined) return hasKind || fieldsOf(message).length > (hasSender ? 2 : 1);
    // A job in a queue and the address of a memory can have a kind, too.
    return hasKind && (hasSender || (form === "set" && (hasForm(message, "variant") || !isConsumed)));
  });
}

/** True if no step changes the length of a sequence, as with `sent = <<FALSE, FALSE>>`. */
function isArray({ changes }: MessageVariable): boolean {
  const boxes = changes.flatMap((own) => [...groupBy(own, ({ path }) => JSON.stringify(path)).values()]);
  return boxes.length > 0 && boxes.every((box) => box.reduce((sum, { count }) => sum + count, 0) === 0);
}

/** A string of TLA+ is more often the kind of a message. */
function isIdentifier(value: Datum): boolean {
  return typeof value === "number" || (hasForm(value, "variant") && !hasFields(value));
}

/** True if no step adds only to its own box, and some step takes a single element from its own. */
function isFilledByOthers({ changes, lanes }: MessageVariable, form: Form, moves: readonly Move[]): boolean {
  const uses = moves.map(({ step }, at) => {
    const { name, value } = step.lane ?? { name: step.name, value: participantsIn(step)[0] };
    const isOwn = (key: Datum, position: number): boolean => {
      const set = lanes?.find(({ part }) => part === position);
      return isSameDatum(key, value) && (set === undefined || [set.name, ...set.processes].includes(name));
    };
    const added = changes[at]?.filter(({ count }) => count > 0) ?? [];
    const [removed, another] = changes[at]?.filter(({ count }) => count < 0) ?? [];
    // A step that only clears a set does not take its element.
    const chosen = [...step.arguments, ...[...step.bindings, ...(step.witnesses ?? [])].map((each) => each.value)];
    const isChosen = form === "seq" || chosen.some((each) => isSameDatum(each, removed?.message));
    // A step without a participant can be that of the owner.
    const mayBeOwn = ({ keys }: Change): boolean =>
      keys.every(isOwn) || (form === "set" && step.kind === "action" && value === undefined);
    return {
      isKeeping: added.length > 0 && added.every(mayBeOwn),
      isTaking: isChosen && another === undefined && removed?.keys.some(isOwn),
    };
  });
  return uses.some(({ isTaking }) => isTaking) && !uses.some(({ isKeeping }) => isKeeping);
}

/** Leaves out the variables that only keep a record of messages that travel in another one, or in a channel. */
export function withoutRecords(variables: readonly MessageVariable[], moves: readonly Move[]): MessageVariable[] {
  const known = new Set(moves.flatMap(({ step }) => step.messages.map(({ message }) => formatDatum(message))));
  const rank = ({ isConsumed, changes }: MessageVariable) => (isConsumed ? -1 : changes.findIndex((own) => own[0]));
  const ranked = variables.toSorted((left, right) => rank(left) - rank(right));
  return ranked.filter((variable) => {
    if (isStoreOfReceivers(variable, variables, moves)) return false;
    const { isConsumed, changes } = variable;
    const texts = changes.flat().map(({ text }) => text);
    const isRecord = !isConsumed && texts.some((text) => known.has(text));
    for (const text of texts) known.add(text);
    return !isRecord;
  });
}

/** True if a participant puts a message into its own part of the variable when it takes it from another one. */
function isStoreOfReceivers(store: MessageVariable, all: readonly MessageVariable[], moves: readonly Move[]): boolean {
  return moves.some(({ step }, at) => {
    const taken = all.flatMap((other) => (other === store ? [] : (other.changes[at] ?? [])));
    const [own] = [...participantsIn(step), ...step.bindings.map(({ value }) => value).filter(mayBeParticipant)];
    return store.changes[at]?.some(
      ({ keys, text, count }) =>
        count > 0 &&
        keys.length === 1 &&
        isEqual(keys[0], own) &&
        taken.some((other) => other.count < 0 && other.text === text),
    );
  });
}

/** A bag of TLA+ has only the messages in it as keys, and is `<<>>` if it is empty. Marks two such values as sparse. */
function asBags(before: Datum, after: Datum): readonly [Datum, Datum] {
  const isBag = (value: Datum) => hasForm(value, "function") || isEqual(value, { seq: [] });
  if (!isBag(before) || !isBag(after)) return [before, after];
  const [old, present] = [entriesOf(before), entriesOf(after)];
  if (old.length === present.length && old.every(([key], at) => isEqual(key, present[at]?.[0]))) return [before, after];
  return [
    { function: old, sparse: true },
    { function: present, sparse: true },
  ];
}

type Box = Pick<Change, "keys" | "path">;

const WHOLE: Box = { keys: [], path: [] };

function innerBox({ keys, path }: Box, key: Datum): Box {
  const isPair = hasForm(key, "tuple") || (hasForm(key, "seq") && currentNotation().tupleIsSequence);
  return { keys: keys.concat(isPair ? entriesOf(key).map(([, item]) => item) : key), path: [...path, key] };
}

/** Compares two values of a variable. `before` is null for a variable without messages. */
function findChanges(earlier: Datum, later: Datum, box: Box): Change[] {
  const [before, after] = withSameKeys(...asBags(earlier, later));
  if (!hasForm(after, "function")) return findElementChanges(elementsOf(before), elementsOf(after), box);
  const old = hasForm(before, "function") ? before.function : [];
  const changes: Change[] = [];
  after.function.forEach(([key, value], at) => {
    const was = old[at]?.[1] ?? null;
    if (!isCount(value)) changes.push(...findChanges(was, value, innerBox(box, key)));
    else if (isCount(was) && Number(value) !== Number(was))
      changes.push({ ...box, message: key, text: formatDatum(key), count: Number(value) - Number(was) });
  });
  return changes;
}

/** How many elements in a row are tried as added or removed. More only cost time, because equal texts cancel out. */
const LOOKAHEAD = 32;

/** Skips the elements that both lists have in the same order, and counts the others by their text. */
function findElementChanges(before: readonly Datum[], after: readonly Datum[], box: Box): Change[] {
  const changes = new Map<string, Change>();
  const add = (messages: readonly Datum[], count: number): void => {
    for (const message of messages) {
      const text = formatDatum(message);
      changes.set(text, { ...box, message, text, count: count + (changes.get(text)?.count ?? 0) });
    }
  };
  let [old, next] = [0, 0];
  while (old < before.length && next < after.length) {
    const isAhead = (removed: number, added: number) => isEqual(before[old + removed], after[next + added]);
    let gap = 0;
    while (gap < LOOKAHEAD && !isAhead(gap, 0) && !isAhead(0, gap)) gap++;
    if (gap === 0) [old, next] = [old + 1, next + 1];
    else {
      const [removed, added] = gap === LOOKAHEAD ? [1, 1] : isAhead(gap, 0) ? [gap, 0] : [0, gap];
      add(before.slice(old, old + removed), -1);
      add(after.slice(next, next + added), 1);
      [old, next] = [old + removed, next + added];
    }
  }
  add(before.slice(old), -1);
  add(after.slice(next), 1);
  return [...changes.values()].filter(({ count }) => count !== 0);
}
