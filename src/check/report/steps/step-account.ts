import type { Datum } from "../../../core/contracts/datum.js";
import { isOfMemory } from "../../../core/contracts/memory/buffers.js";
import type { Trace, TraceStep } from "../../../core/contracts/result.js";
import { isShort } from "../../../core/report/differences.js";
import { joinWords } from "../../../core/report/phrases.js";
import { groupBy, hasForm, isEqual } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { listChanges, type StateChange } from "../../../core/report/state-changes.js";
import { findKeptCopies, formatMailbox, hasReadsInSentence } from "../../../core/report/step.js";
import { isCompound } from "../../../core/report/untyped-values.js";
import { formatContent } from "../messages/message-label.js";
import type { MovedMessage } from "../messages/set-messages.js";
import type { Arrow, DiagramStep, SpaceTimeDiagram } from "../messages/space-time-diagram.js";
import { findMissedWrites, type MissedWrite } from "./missed-writes.js";
import {
  accessesOf,
  isFromBuffer,
  isOverlapping,
  isWithin,
  type NamedPlace,
  namePlace,
  type Place,
  valueAt,
  valuesAround,
} from "./places.js";
import { findRaces, type Race } from "./races.js";
import { formatTickRow } from "./ticks.js";

/** What a step did, as data. Every view of a trace words its steps from this. Names are in the current language. */
export interface StepAccount {
  readonly step: TraceStep;
  /** Undefined for the loss of a message. */
  readonly participant: string | undefined;
  readonly sentence: string | undefined;
  /** Without the places that the step overwrites, and the variables that hold messages. */
  readonly reads: readonly StepRead[];
  /** The differences of the two states that neither the name nor the messages show, then writes that change nothing. */
  readonly changes: readonly StepChange[];
  readonly messages: readonly StepMessage[];
  /** `moves Ping from outbox to wire` */
  readonly moves: readonly string[];
  readonly races: readonly Race[];
  readonly missed?: readonly MissedWrite[] | undefined;
  /** The reads and assignments in the engine's words. No state has the values that a failing step has assigned. */
  readonly effects: readonly StepEffect[];
  readonly isFailing: boolean;
  /** What to add to the index of a step to get its number: `Trace.omitted`. */
  readonly omitted: number;
}

export interface StepRead extends NamedPlace {
  readonly value: Datum;
  /** True if the place is a process, and the value its label. */
  readonly isLabel: boolean;
  /** Present if the value is that of a waiting write, and memory has another. */
  readonly isFromBuffer?: true;
}

export interface StepChange extends NamedPlace, StateChange {
  readonly variable: string;
  /** The expression that the step has copied: `got + 1`. */
  readonly source: string | undefined;
  /** True for a write that leaves the value as it is. */
  readonly isIdle: boolean;
  readonly isMailbox: boolean;
}

export interface StepMessage extends Arrow {
  /** True if the spec keeps it in a variable that is no channel. */
  readonly isInVariable: boolean;
  /** True if it is received from a duplicating channel, which keeps a copy. */
  readonly hasCopy: boolean;
}

export interface StepEffect {
  /** A `summary` is a write whose text lacks the value. */
  readonly kind: "read" | "assignment" | "summary";
  readonly text: string;
  /** Undefined in a stored trace without `accesses`. */
  readonly target: Place | undefined;
}

/** If a variable changes, more writes that leave a part of it as it is are omitted. */
const MAX_IDLE_PARTS = 2;

/** Returns the accounts of all steps, indexed like `diagram.steps`. */
export function accountsOf(trace: Trace, diagram: SpaceTimeDiagram): readonly (StepAccount | undefined)[] {
  const accountAt = lazyAccountsOf(trace, diagram);
  return diagram.steps.map((_, state) => accountAt(state));
}

export type LazyAccounts = (state: number) => StepAccount | undefined;

/** Like `accountsOf`, for a view that shows few steps of a long trace. */
export function lazyAccountsOf(trace: Trace, diagram: SpaceTimeDiagram): LazyAccounts {
  const missed = findMissedWrites(trace, diagram);
  // Beside a missed write, the races of the writes that arrive would point to the wrong fence.
  const races = missed.some((writes) => writes.length > 0) ? [] : findRaces(trace, diagram);
  return (state) => {
    const taken = diagram.steps[state];
    const notes = { races: races[state] ?? [], missed: missed[state] };
    return taken && { ...accountOf(trace, state, taken, diagram.slots), ...notes };
  };
}

function accountOf(trace: Trace, state: number, taken: DiagramStep, slots: readonly number[]) {
  const { step, actor, arrows, moved = [] } = taken;
  const [before, after] = valuesAround(trace, state);
  const copies = after === undefined ? [] : findKeptCopies(trace, before, after, step);
  const messages = arrows.map((arrow, at): StepMessage => {
    return { ...arrow, isInVariable: at >= step.messages.length, hasCopy: copies[at] === true };
  });
  const carried = moved.flatMap(({ from, to }) => (to === undefined ? [] : [from, to]));
  const messagesIn = ({ slot }: Place): readonly { readonly isKept?: boolean }[] => {
    const isThere = ({ channel }: { readonly channel: string }): boolean => channel === trace.variables[slot]?.name;
    const isUnclear = moved.some(({ from, to }) => to === undefined && isThere(from));
    return slots.includes(slot) && !isUnclear ? [...messages, ...carried].filter(isThere) : [];
  };
  // A message is an element of a collection, or a key of a bag. A set of numbers may be no mailbox after all.
  const isMessage = (change: StepChange): boolean =>
    messagesIn(change).some(({ isKept }) => !isKept) &&
    ![change.before, change.after].some((value) => hasForm(value, "set") && typeof value.set[0] === "number") &&
    [change.before, change.after, ...change.keys].some((value) => value === undefined || isCompound(value));
  // The sentence of a flush or a tick is its change.
  const unsaid = step.isTick ? formatTickRow(trace, state) : lossIn(trace, step, arrows);
  const changes = after === undefined || isOfMemory(step) || step.isTick ? [] : changesOf(trace, step, before, after);
  return {
    step,
    participant: actor,
    sentence: step.says === undefined ? unsaid : sanitize(step.says),
    reads: readsOf(trace, step, before).filter((read) => messagesIn(read).length === 0),
    changes: changes.filter((change) => !isMessage(change)),
    messages,
    moves: formatMoves(moved),
    effects: effectsOf(trace, step, before).filter(
      ({ target }) => target === undefined || messagesIn(target).length === 0,
    ),
    isFailing: after === undefined,
    omitted: trace.omitted ?? 0,
  };
}

function formatMoves(moved: readonly MovedMessage[]): string[] {
  const boxOf = ({ channel, key }: MovedMessage["from"]): string => formatMailbox(channel, key);
  const routes = moved.flatMap(({ from, to }) => (to ? { ...from, route: `from ${boxOf(from)} to ${boxOf(to)}` } : []));
  return [...groupBy(routes, ({ route }) => route)].map(([route, own]) => {
    const texts = own.map(({ message }) => formatContent(message, () => false));
    return `moves ${joinWords(texts)} ${route}`;
  });
}

/** A spec cannot narrate the loss by a channel. So among sentences, that step gets one too. */
function lossIn({ states }: Trace, { kind }: TraceStep, [lost]: DiagramStep["arrows"]): string | undefined {
  if (kind !== "lose" || lost === undefined || !states.some(({ step }) => step?.says)) return undefined;
  return `“${lost.label}” is lost on its way to ${lost.to}`;
}

function readsOf(trace: Trace, step: TraceStep, before: readonly Datum[]): StepRead[] {
  const accesses = accessesOf(trace, step);
  const isOverwritten = (read: Place): boolean =>
    accesses.some(({ kind, slot, keys }) => kind === "write" && slot === read.slot && isEqual(keys, read.keys));
  // Under `memory`, the read of a local would look like a second access of the step.
  const isAccess = (step.readSpans ?? step.buffered) !== undefined;
  return accesses.flatMap((read) => {
    const place = namePlace(trace, step, read);
    if (read.isAssumed || (isAccess && place.isLocal)) return [];
    const value = isOverwritten(read) ? undefined : valueAt(before, read);
    const isLabel = trace.variables[read.slot]?.role === "pc";
    if (isFromBuffer(read, before)) return { ...place, value: read.seen ?? null, isLabel, isFromBuffer: true as const };
    return value === undefined || hasReadsInSentence(step) ? [] : { ...place, value, isLabel };
  });
}

function changesOf(trace: Trace, step: TraceStep, before: readonly Datum[], after: readonly Datum[]): StepChange[] {
  const writes = accessesOf(trace, step).filter(({ kind }) => kind === "write");
  const changes = listChanges(trace, before, after, step);
  const idle = writes.flatMap(({ slot, keys }): StateChange[] => {
    const [place, variable] = [{ slot, keys }, trace.variables[slot]];

    if (variable?.scope?.labels.includes(step.to ?? "") === false) return [];
    if (changes.some((change) => isOverlapping(change, place))) return [];
    const value = valueAt(before, place);
    if (value === undefined || !isEqual(value, valueAt(after, place))) return [];
    return [{ ...place, path: namePlace(trace, step, place).place, before: value, after: value }];
  });
  const isNotable = ({ slot, after: value = null }: StateChange): boolean =>
    !changes.some((change) => change.slot === slot) ||
    (isShort(value, value) && idle.filter((other) => other.slot === slot).length <= MAX_IDLE_PARTS);
  return [...changes, ...idle.filter(isNotable)].map((change, at) => {
    const source = writes.find((write) => isWithin(write, change) && isWithin(change, write))?.source;
    return {
      ...change,
      ...namePlace(trace, step, change),
      variable: namePlace(trace, step, { slot: change.slot, keys: [] }).place,
      source: source && sanitize(source),
      isIdle: at >= changes.length,
      isMailbox: trace.variables[change.slot]?.role === "channel",
    };
  });
}

function effectsOf(trace: Trace, step: TraceStep, before: readonly Datum[]): StepEffect[] {
  const accesses = accessesOf(trace, step);
  return (step.effects ?? []).map(sanitize).flatMap((text, at): StepEffect | StepEffect[] => {
    const target = accesses[at];
    if (target === undefined) return { kind: kindOfStoredEffect(text), text, target };
    if (isFromBuffer(target, before)) return { kind: "read", text: `${text} from its buffer`, target };
    if (target.kind === "read") return hasReadsInSentence(step) ? [] : { kind: "read", text, target };
    return { kind: target.isSummary ? "summary" : "assignment", text, target };
  });
}

/** Earlier releases stored only the texts. A variable can be named `reads`. */
function kindOfStoredEffect(text: string): StepEffect["kind"] {
  if (/^reads (?!:=)/.test(text)) return "read";
  return text.includes(" := ") ? "assignment" : "summary";
}
