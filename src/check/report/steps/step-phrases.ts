import { formatDifference, formatSelector, isShort } from "../../../core/report/differences.js";
import { abridgeList, joinWords, pluralize } from "../../../core/report/phrases.js";
import { groupBy, hasForm, isEqual } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatCalls, formatKnown, formatWaitingWrites } from "../../../core/report/step.js";
import { formatBrief, formatDatum } from "../../../core/report/values.js";
import { type Arrow, SYSTEM } from "../messages/space-time-diagram.js";
import { withBriefChanges } from "./brief-changes.js";
import { isWithin } from "./places.js";
import type { StepAccount, StepChange, StepMessage, StepRead } from "./step-account.js";
import { joinReads, MAX_READS, splitEffects } from "./step-effects.js";

/** One thing that a step did. */
export interface Phrase {
  readonly kind: "receive" | "lose" | "read" | "change" | "local" | "call" | "send" | "race";
  readonly text: string;
  /** Present for a message that the spec keeps in a variable. The text names that variable. */
  readonly isInVariable?: true;
  /** What a change names, in full: `jobs[1].owner`. */
  readonly places?: readonly string[];
}

/** About the most characters of a value. */
const MAX_VALUE = 60;
/** Further changes of one variable are counted. */
const MAX_PARTS = 12;

/** PlusCal's value of a variable that has none yet. */
const UNASSIGNED = { variant: "defaultInitValue" };

/** Returns all phrases of a step in reading order, to be joined by `; `. */
export function phrasesOf(account: StepAccount): readonly Phrase[] {
  const messages = messagePhrasesOf(account, (sent) => ` (step ${sent + account.omitted})`);
  const ofKind = (kind: Phrase["kind"], texts: readonly string[]) => texts.map((text) => ({ kind, text }));
  // Only the engine's texts have the values of a failing step, and the accesses of a trace from an earlier release.
  const isWorded = account.isFailing || account.step.accesses === undefined;
  const { effects, changes } = isWorded ? splitEffects(account) : { effects: [], changes: account.changes };
  return [
    ...messages.filter(({ kind }) => kind !== "send"),
    ...effects.map(({ kind, text }): Phrase => ({ kind: kind === "read" ? kind : "change", text })),
    ...ofKind("read", isWorded ? [] : formatReads(account)),
    ...ofKind("change", [...formatWaitingWrites(account.step), ...account.moves]),
    ...changePhrasesOf({ ...account, changes }),
    ...messages.filter(({ kind }) => kind === "send"),
    ...ofKind("call", formatCalls(account.step)),
    ...ofKind("race", formatRaces(account)),
  ];
}

/** Returns the phrases of a step's row. A sentence stands for locals and calls, and without `memory` for reads. */
export function rowPhrasesOf(account: StepAccount): readonly Phrase[] {
  if (!account.sentence) return phrasesOf(account);
  return phrasesOf(withBriefChanges(account)).filter((phrase) => isBesideSentence(phrase, account));
}

function isBesideSentence({ kind }: Phrase, { step }: StepAccount): boolean {
  if (kind === "read") return step.readSpans !== undefined;
  return kind !== "local" && kind !== "call";
}

/** Returns the texts that tell a step from its alternatives. They name no other step, and include the locals. */
export function formatOutcome(account: StepAccount): string[] {
  const messages = account.messages.map((message) => ({ ...message, sent: undefined }));
  return phrasesOf({ ...account, messages, races: [], missed: [] })
    .filter(({ kind }) => !account.sentence || kind !== "read" || account.step.readSpans !== undefined)
    .map(({ text }) => text)
    .concat(formatKnown(account.step));
}

/** Leaves out what the step knows from its own write. */
export function formatKnownBefore({ step, changes }: StepAccount): string[] {
  if (step.known === undefined) return [];
  const writes = [...changes.map(({ place, after = null }) => ({ place, value: after })), ...(step.buffered ?? [])];
  const written = writes.map(({ place, value }) => `${place} = ${formatBrief(value, MAX_VALUE)}`);
  return formatKnown({ ...step, known: step.known.filter((text) => !written.includes(text)) });
}

/** Returns `CausalEvent.effects`: the calls, reads and assignments of a step without a sentence. */
export function formatEffects(account: StepAccount): string[] {
  if (account.sentence !== undefined) return [];
  const { effects, changes } = splitEffects(account);
  const others = changePhrasesOf({ ...account, changes }).map(({ text }) => text);
  const { step, moves } = account;
  return [...formatCalls(step), ...joinReads(effects), ...formatWaitingWrites(step), ...moves, ...others];
}

/** Returns a text for each missed write, or one for all races: `steps 2 and 5 read registry before this write`. */
export function formatRaces({ races, missed = [], omitted }: StepAccount, quote = (place: string) => place): string[] {
  const misses = missed.map(({ write: { place, value, state }, isOwn }) => {
    const write = quote(`${sanitize(place)} := ${formatBrief(value, MAX_VALUE)}`);
    const origin = state === undefined ? "" : ` of step ${state + omitted}`;
    return `${isOwn ? "passes its own" : "misses the"} waiting write ${write}${origin}`;
  });
  const list = (texts: readonly string[]): string => joinWords(abridgeList(texts, MAX_READS - 1, MAX_READS));
  const places = [...groupBy(races, ({ place }) => place)].map(([place, own]) => {
    const numbers = own.map(({ state }) => String(state + omitted));
    return { place: quote(place), readers: `${own.length === 1 ? "step" : "steps"} ${list(numbers)}` };
  });
  const clauses = [...groupBy(places, ({ readers }) => readers)].map(
    ([readers, own]) => `${readers} read ${list(own.map(({ place }) => place))}`,
  );
  return clauses.length === 0 ? misses : [`${clauses.join(", and ")} before this write`];
}

function formatReads({ reads, changes }: StepAccount): string[] {
  const shown = changes.filter(({ isIdle }) => !isIdle);
  const short = reads.filter((read) => isShort(read.value) && !shown.some((change) => isWithin(read, change)));
  const all = short.filter((read) => !short.some((outer) => isWithin(read, outer) && !isWithin(outer, read)));
  // Each variable gets its turn. Its last read decides a quantifier that ends early.
  const ranked = [...groupBy(all, ({ slot }) => String(slot)).values()]
    .flatMap((own) => own.map((read, at) => ({ read, rank: own.length - at })))
    .sort((one, other) => one.rank - other.rank);
  const kept = new Set(ranked.slice(0, MAX_READS).map(({ read }) => read));
  const texts = all.filter((read) => kept.has(read)).map(formatRead);
  if (all.length > kept.size) texts.push(`${all.length - kept.size} more`);
  return texts.length === 0 ? [] : [`reads ${joinWords(texts)}`];
}

function formatRead({ place, value, isLabel, isFromBuffer }: StepRead): string {
  return `${place} ${isLabel ? "at" : "="} ${formatDatum(value)}${isFromBuffer ? " from its buffer" : ""}`;
}

function changePhrasesOf(account: StepAccount): Phrase[] {
  const isNews = ({ isLocal, isIdle, source, after }: StepChange): boolean =>
    !isLocal || (isIdle ? source !== undefined : !isEqual(after, UNASSIGNED));
  const byVariable = groupBy(account.changes.filter(isNews), ({ slot }) => String(slot));
  return [...byVariable.values()].flatMap((all) => {
    const listed = all.length > MAX_PARTS ? all.slice(0, MAX_PARTS - 2) : all;
    let previous: StepChange | undefined;
    const nameOf = (change: StepChange): string => {
      const name = formatPlaceAfter(previous, change);
      previous = change;
      return name;
    };
    // Elements with the same change share a phrase.
    const equal = groupBy(listed, (change) => fieldsOf(change) + formatValues(change, account));
    const kind = all[0].isLocal ? "local" : "change";
    const phrases = [...equal.values()].map((own): Phrase => {
      const values = formatValues(own[0], account);
      return { kind, text: own.map(nameOf).join(", ") + values, places: own.map(({ place }) => place) };
    });
    const rest = `writes ${pluralize(all.length - listed.length, "more part")} of ${all[0].variable}`;
    return listed === all ? phrases : [...phrases, { kind, text: rest }];
  });
}

function fieldsOf({ keys }: StepChange): string {
  return JSON.stringify(keys.slice(1).filter((key) => hasForm(key, "string")));
}

/** A further field of the same record has only its own name: `.owner`. */
function formatPlaceAfter(previous: StepChange | undefined, { keys, place }: StepChange): string {
  const last = keys.at(-1);
  const isSibling = keys.length > 1 && isEqual(previous?.keys.slice(0, -1), keys.slice(0, -1));
  return isSibling && hasForm(last, "string") ? formatSelector(last) : place;
}

/** Formats what follows the place: `: 1 → 1 (from got + 1)`. */
function formatValues(change: StepChange, { sentence, reads }: StepAccount): string {
  const { source, before, after = null, isNew, isIdle, isLocal } = change;
  const isObvious = sentence ? !isIdle : reads.some(({ place }) => place === source);
  const origin = source === undefined || isObvious ? "" : ` (from ${source})`;
  if (isNew || (isLocal && isEqual(before, UNASSIGNED))) return ` = ${formatBrief(after, MAX_VALUE)}${origin}`;
  return `: ${formatDifference(change, MAX_VALUE)}${origin}`;
}

export interface MessagePhrase extends Phrase {
  /** Its messages, as indices into `StepAccount.messages`. */
  readonly arrows: readonly number[];
}

/** Returns what a step receives and loses, then what it sends. `formatSent` gets the index of the sending step. */
export function messagePhrasesOf(
  { step, messages }: StepAccount,
  formatSent: (state: number) => string,
): MessagePhrase[] {
  // The name of a `lose` step includes its message.
  if (step.kind === "lose") return [];
  const all = messages.map((message, at) => ({ ...message, at }));
  const incoming = all.filter(({ kind }) => kind !== "send").map((message) => [message] as const);
  const outgoing = groupBy(
    all.filter(({ kind }) => kind === "send"),
    ({ content, channel, isInVariable }) => (isInVariable ? `${channel} ${content}` : content),
  );
  return [...incoming, ...outgoing.values()].map((equal) => {
    const [{ kind, content, sent, hasCopy, isInVariable }] = equal;
    const since = kind === "send" || sent === undefined ? "" : formatSent(sent - 1);
    const text = `${formatTransfer(content, equal)}${since}${hasCopy ? ", and a copy stays" : ""}`;
    return { kind, text, arrows: equal.map(({ at }) => at), ...(isInVariable && { isInVariable }) };
  });
}

/** `sends Ack to 1`, `broadcasts Ready(red)`. `text` stands for a message that is no broadcast. */
export function formatTransfer(text: string, equal: readonly [StepMessage, ...StepMessage[]]): string {
  const [{ kind, from, content, isBroadcast }] = equal;
  if (!isBroadcast) return `${kind}s ${text} ${formatEnds(equal)}`;
  return kind === "send" ? `broadcasts ${content}` : `receives ${content} from ${from}`;
}

/** `from 1`, `to A and B in msgs`. The mailbox stands for an end that is no known participant. */
function formatEnds(equal: readonly [StepMessage, ...StepMessage[]]): string {
  const [first] = equal;
  const { kind, from, mailbox, channel, isInVariable } = first;
  const ends = kind === "send" ? equal.map(receiverOf) : [from !== SYSTEM ? from : mailbox];
  const variable = isInVariable && !ends.includes(mailbox) ? ` in ${sanitize(channel)}` : "";
  const target = kind === "lose" && first.isAddressed && first.to !== SYSTEM ? ` to ${first.to}` : "";
  return `${kind === "send" ? "to" : "from"} ${joinWords(ends)}${target}${variable}`;
}

function receiverOf({ to, mailbox, isAddressed }: Arrow): string {
  return isAddressed && to !== SYSTEM ? to : mailbox;
}
