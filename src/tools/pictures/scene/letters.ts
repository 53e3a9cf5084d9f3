import { type Arrow, type SpaceTimeDiagram, SYSTEM } from "../../../check/report/messages/space-time-diagram.js";
import { accessesOf, namePlace, type Place, valueAt, valuesAround } from "../../../check/report/steps/places.js";
import type { StepAccount } from "../../../check/report/steps/step-account.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { Trace } from "../../../core/contracts/result.js";
import { groupBy, hasForm, isEqual } from "../../../core/report/plain-data.js";
import { isCompound } from "../../../core/report/untyped-values.js";
import { formatBrief } from "../../../core/report/values.js";
import type { Causality } from "../../stepping/causality/causality.js";
import type { Cast } from "./cast.js";

/* Lists what travels between the actors of a trace. */

/** A message, or an access to the variable of another actor. */
export interface Letter {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly kind: "message" | "lost" | "telling" | "read";
  /** The first frame that shows it. */
  readonly start: number;
  /** The frame in which it is received or lost; undefined if it stays in transit. */
  readonly end: number | undefined;
  /** The `postOf` of each message that it stands for. A step that takes such a message belongs to this letter. */
  readonly posts?: readonly string[] | undefined;
}

/** Identifies a message in any trace. Equal messages in one mailbox count as one. */
export function postOf({ mailbox, message }: Arrow): string {
  return `${mailbox}: ${message}`;
}

/** The receiver of an unread message that names none. */
export const NOBODY = "";

const MAX_LABEL = 40;
/** A step that reads the variables of more actors surveys the whole state, which no message could do. */
const MAX_READS = 2;

/** Returns the messages, the oldest first. */
export function messagesOf(
  { arrows, columns }: Causality,
  accounts: readonly (StepAccount | undefined)[],
  { unreceived, slots }: SpaceTimeDiagram,
  { variables }: Trace,
): Letter[] {
  const hasOneChannel = slots.length + variables.filter(({ role }) => role === "channel").length === 1;
  // The arrows are these, and then those in transit.
  const taken = accounts.flatMap((account) => account?.messages.filter(({ kind }) => kind !== "send") ?? []);
  const kept = new Map<string, Letter>();
  const copies = new Map<string, Letter>();
  const letters = arrows.map(({ kind, from = -1, to, fromColumn, toColumn, label, text }, at): Letter => {
    const key = `${from} ${toColumn} ${text}`;
    const arrow = taken[at] ?? unreceived[at - taken.length];
    const isOpen = kind !== "received" && fromColumn === toColumn && !arrow?.isAddressed;
    // The diagram calls a bare number after its channel. On a road, `inbox 1` would read as the inbox of actor 1.
    const isBare = arrow !== undefined && label !== arrow.label;
    const words = isBare ? `${hasOneChannel ? "" : `${arrow.channel}: `}${arrow.label}` : (label ?? text);
    const letter: Letter = {
      id: `m${at}`,
      // A message that is there from the start, and names no sender, lies at its receiver.
      from: columns[from < 0 && columns[fromColumn] === SYSTEM ? toColumn : fromColumn] ?? "",
      to: isOpen ? NOBODY : (columns[toColumn] ?? ""),
      label: `${words}${isOpen ? " (to anyone)" : ""}`,
      kind: kind === "lost" ? "lost" : "message",
      // A message that stays after it is received sets out again.
      start: kept.get(key)?.end ?? from + 1,
      end: to === undefined ? undefined : to + 1,
      posts: arrow && [postOf(arrow)],
    };
    if (taken[at]?.hasCopy || taken[at]?.isKept) kept.set(key, letter);
    if (taken[at]?.hasCopy) copies.set(key, { ...letter, id: `c${at}`, start: letter.end ?? 0, end: undefined });
    else copies.delete(key);
    return letter;
  });
  return [...letters, ...copies.values()].sort((one, other) => one.start - other.start);
}

/** Returns the writes of the step into this state to other actors, also idle ones, or else its reads from them. */
export function accessesIn(trace: Trace, cast: Cast, state: number, account: StepAccount | undefined): Letter[] {
  const [before, after] = valuesAround(trace, state);
  if (account?.participant === undefined || after === undefined) return [];
  const { step, participant: actor } = account;
  const all = accessesOf(trace, step);
  const ownersOf = (slot: number, kind: string) =>
    new Set(all.flatMap((each) => (each.slot === slot && each.kind === kind ? cast.ownerOf(slot, each.keys) : [])));
  // A step that reads and rewrites everybody's cell, as to keep numbers small, tells nothing.
  const isSweep = ({ slot }: Place): boolean => {
    const { length } = cast.holdings.filter((each) => each.slot === slot);
    return length > 2 && ownersOf(slot, "write").size === length && ownersOf(slot, "read").size >= length - 1;
  };
  const accesses = all.flatMap((access) => {
    const owner = cast.ownerOf(access.slot, access.keys) ?? actor;
    const isHeld =
      cast.holdings.some(({ slot, isLabel }) => slot === access.slot && !isLabel) && cast.actors.includes(owner);
    return isHeld && owner !== actor && !access.isAssumed && !isSweep(access) ? { ...access, owner } : [];
  });
  const others = [...groupBy(accesses, ({ owner }) => owner)];
  const letter = (kind: Letter["kind"], from: string, to: string, label: string): Letter => {
    return { id: `${kind} ${state} ${from} ${to}`, from, to, label, kind, start: state, end: state };
  };
  // A step that reads a table of another actor and clears it, as a vote does, works for that actor.
  const isUsedUp = (place: Place): boolean => {
    const [old = null, now] = [valueAt(before, place), valueAt(after, place)];
    return isCompound(old) && !isEqual(old, now) && isEqual(now, valueAt(trace.states[0]?.values ?? [], place));
  };
  const nameOf = ({ slot, keys }: Place): string => namePlace(trace, step, { slot, keys: keys.slice(1) }).place;
  const tellings = others.flatMap(([owner, own]) => {
    const write = own.find((each) => each.kind === "write" && (valueAt(after, each) ?? null) !== null);
    if (write === undefined || own.some((each) => each.kind === "read" && isUsedUp(each))) return [];
    const value = valueAt(after, write);
    return letter("telling", actor, owner, (hasForm(value, "variant") ? "" : `${nameOf(write)} := `) + brief(value));
  });
  // What a receiver looks up at another actor, such as the stamp of an event, stands for a part of the message.
  const isReceipt = account.messages.some(({ kind }) => kind === "receive");
  if (isReceipt || accesses.some(({ kind }) => kind === "write") || others.length > MAX_READS) return tellings;
  // Beside messages, a guard about several actors is an assumption of the spec, such as "at most one crash".
  const isSurvey = ({ slot }: Place): boolean => {
    const read = ownersOf(slot, "read");
    const { length } = cast.holdings.filter((each) => each.slot === slot);
    return (length > 1 && read.size === length) || read.size - Number(read.has(actor)) > 1;
  };
  if (cast.hasMessages && accesses.some(isSurvey)) return tellings;
  return others.map(([owner, [read]]) => {
    return letter("read", owner, actor, `${namePlace(trace, step, read).place} = ${brief(valueAt(before, read))}`);
  });
}

function brief(value: Datum = null): string {
  return formatBrief(value, MAX_LABEL);
}
