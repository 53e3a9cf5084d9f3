import { wordsOf } from "../../base/words.js";
import type { Datum } from "../../engine/datum.js";
import { notationOf } from "../../engine/notation.js";
import type { Trace, TraceStep } from "../../engine/result.js";
import type { Type } from "../../engine/types.js";
import { hasForm, isEqual, isSameDatum } from "../plain-data.js";
import { withSameKeys } from "../sparse-maps.js";
import { elementsOf } from "../state-tables/shape.js";
import { entriesOf } from "../untyped-values.js";
import { currentNotation, formatDatum } from "../values.js";
import { addressOf, fieldsOf, kindOf } from "./message-fields.js";

/*
 * Finds the variables that hold messages, and what each step adds to them and removes. Such a variable is a set, a
 * sequence or a bag, or a function that has one for each receiver or pair. A bag is a function from messages to counts.
 *
 * Votes and log entries are kept in the same ways. So there has to be a sign of messages: the name of the variable or
 * of its type, fields for the sender and the receiver, or boxes that only others fill and their owners empty.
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

export interface MessageVariable {
  readonly slot: number;
  readonly name: string;
  readonly initial: readonly Change[];
  /** One list for each move. */
  readonly changes: readonly (readonly Change[])[];
}

const BOX = /^(msgs?|messages?|inbox(es)?|mailbox(es)?|mail|channels?|chans?|packets?)$/;
const NETWORK = /^(net|network|wire|ether|transit|flight|inflight|rpcs?)$/;
const HISTORY = /^(seen|received|rcvd|delivered|log|logs|history|processed|handled|acked|lost|dropped|ids|count)$/;
const DATA = /^(votes?|keys?|edges?|entries|ledger|moves)$/;
const MESSAGE_TYPE = /^(msg|message|packet|rpc|letter|envelope)s?$/;

export function findMessageVariables(trace: Trace, moves: readonly Move[]): readonly MessageVariable[] {
  const notation = notationOf(trace.language);
  const candidates = trace.variables.flatMap(({ name, role, type, scope }, slot) => {
    const words = wordsOf(name);
    if (role !== "variable" || scope !== undefined || words.some((word) => HISTORY.test(word))) return [];
    const depth = notation.isTyped ? 0 : depthOfBoxes(trace.states.map(({ values }) => values[slot] ?? null));
    const valueIn = (values: readonly Datum[] | undefined): Datum => asBoxes(values?.[slot] ?? null, depth);
    const first = valueIn(trace.states[0]?.values);
    const isNamed = words.some((word) => BOX.test(word) || NETWORK.test(word));
    const isTyped = hasMessageType(type);
    const form = formOf(first, isTyped);
    if (form === undefined || !(isNamed || isTyped || mayHaveFields(type))) return [];
    const initial = findChanges(null, first, WHOLE);
    const changes = moves.map(({ before, after }) => findChanges(valueIn(before), valueIn(after), WHOLE));
    const variable = { slot, name, initial, changes };
    return holdsMessages(variable, form, isTyped, moves) ? [{ variable, isNamed }] : [];
  });
  const found: MessageVariable[] = [];
  for (const { variable } of candidates.sort((left, right) => Number(right.isNamed) - Number(left.isNamed)))
    if (!isRecordOfOthers(variable, found, moves)) found.push(variable);
  return found;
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

function formOf(value: Datum, isTyped: boolean): Form | undefined {
  if (hasForm(value, "set")) return "set";
  if (hasForm(value, "seq")) return "seq";
  if (!hasForm(value, "function")) return undefined;
  const inner = value.function[0]?.[1] ?? null;
  if (!isCount(inner)) return formOf(inner, isTyped);
  return isTyped || value.function.some(([key]) => hasFields(key)) ? "bag" : undefined;
}

function isCount(value: Datum): value is number | boolean | null {
  return value === null || typeof value !== "object";
}

export function hasFields(message: Datum): boolean {
  return fieldsOf(message).length > 0;
}

/** Returns the type of the elements, or of the keys of a bag. */
function elementType(type: Type | undefined): Type | undefined {
  if (type?.kind === "set" || type?.kind === "seq") return type.of;
  if (type?.kind !== "function") return undefined;
  const { kind } = type.value.kind === "option" ? type.value.of : type.value;
  return kind === "range" || kind === "int" || kind === "bool" ? type.key : elementType(type.value);
}

function hasMessageType(type: Type | undefined): boolean {
  const element = elementType(type);
  return element?.kind === "variants" && MESSAGE_TYPE.test(wordsOf(element.name).at(-1) ?? "");
}

function mayHaveFields(type: Type | undefined): boolean {
  const kind = elementType(type)?.kind;
  return type === undefined || kind === "record" || kind === "variants";
}

function holdsMessages(variable: MessageVariable, form: Form, isTyped: boolean, moves: readonly Move[]): boolean {
  const changes = variable.changes.flat();
  const all = [...variable.initial, ...changes];
  const words = wordsOf(variable.name);
  const isBox = words.some((word) => BOX.test(word));
  const isNetwork = words.some((word) => NETWORK.test(word));
  if (all.length === 0) return false;
  if (isTyped && (form !== "seq" || isBox || isNetwork)) return true;
  if (!isTyped && !all.some(({ message }) => hasFields(message))) {
    const isPlainSet = all.every(({ keys, message }) => keys.length === 0 && typeof message === "number");
    return form === "seq" ? isBox || isNetwork : isBox && !isPlainSet;
  }
  if (isBox || isNetwork || (words.includes("sent") && form !== "seq")) return true;
  if (words.some((word) => DATA.test(word))) return false;
  const isConsumed = changes.some(({ count }) => count < 0);
  if (form === "seq" && !isConsumed && all.every(({ keys }) => keys.length < 2)) return false;
  const isAddressed = ({ message }: Change): boolean => {
    if (addressOf(message, "receiver") === undefined) return false;
    const hasSender = addressOf(message, "sender") !== undefined;
    if (kindOf(message) !== undefined) return hasSender || isConsumed;
    return hasSender && isConsumed && fieldsOf(message).length > 2;
  };
  return isTyped || all.every(isAddressed) || isFilledByOthers(variable, moves);
}

/** True if steps add to boxes of other participants only, and some step removes from a box that is its own. */
function isFilledByOthers({ changes }: MessageVariable, moves: readonly Move[]): boolean {
  const uses = changes.flatMap((own, at) => {
    const actor = moves[at]?.step.process?.self ?? moves[at]?.step.arguments[0];
    return own.map(({ keys, count }) => ({ count, keys, owns: keys.map((key) => isSameDatum(key, actor)) }));
  });
  const isTaken = uses.some(({ count, owns }) => count < 0 && owns.includes(true));
  return isTaken && uses.every(({ count, owns }) => count < 0 || owns.includes(false));
}

/** True if the variable only keeps a note of messages that the same step sends or receives elsewhere. */
function isRecordOfOthers(variable: MessageVariable, others: readonly MessageVariable[], moves: readonly Move[]) {
  return variable.changes.some((own, at) => {
    if (own.length === 0) return false;
    const inChannels = moves[at]?.step.messages.map(({ message }) => formatDatum(message)) ?? [];
    const inVariables = others.flatMap(({ changes }) => changes[at] ?? []).map(({ text }) => text);
    return own.some(({ message, text }) => hasFields(message) && [...inChannels, ...inVariables].includes(text));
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
