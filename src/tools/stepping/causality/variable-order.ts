import { isOverlapping, isWithin } from "../../../check/report/steps/places.js";
import { groupBy, isSameDatum } from "../../../core/report/plain-data.js";
import { formatDatum } from "../../../core/report/values.js";
import type { CausalArrow, CausalEvent, Causality } from "./causality.js";
import type { SharedAccess } from "./shared-accesses.js";

/*
 * The order that shared variables give to the steps of a trace, and its arrows.
 *
 * `after` gets only what the rest of the order does not imply. Arrows for just that would hide reads that explain a
 * bug, so there are more. A read has an arrow from the write whose value it gets, if it is the participant's first read
 * of that write. A write that changes a value has an arrow from each participant's last read of the old value.
 */

type AccessPair = NonNullable<CausalArrow["access"]>;

/** A longer value is left out of a label. */
const MAX_VALUE_LENGTH = 40;

/** An access, and the index of its event. */
interface Use {
  readonly event: number;
  readonly column: number;
  readonly access: SharedAccess;
}

/** Two uses of the same variable or element whose order matters. */
interface Conflict {
  readonly earlier: Use;
  readonly later: Use;
  readonly pair: AccessPair;
  /** The access of the two that names less: an element rather than the whole variable. */
  readonly part: SharedAccess;
}

/** Adds the order of shared variables and its arrows. `accesses` has a list for each step. */
export function withVariables(own: Causality, accesses: readonly (readonly SharedAccess[])[]): Causality {
  const arrows: CausalArrow[] = [];
  const uses = new VariableUses();
  /** For each event, the events before it, as a row of bits. */
  const pasts: bigint[] = [];
  const withPast = (event: number): bigint => (pasts[event] ?? 0n) | (1n << BigInt(event));
  const seen = new Set<string>();
  const isNews = (conflict: Conflict): boolean => {
    const { earlier, later, pair, part } = conflict;
    if (earlier.column === later.column || pair === "write-write") return false;
    if (pair === "read-write") return isChanged(conflict);
    const read = `${later.column} ${earlier.event} ${part.text}`;
    return !seen.has(read) && seen.add(read).size > 0;
  };
  const events = own.events.map((event, at): CausalEvent => {
    const after = [...event.after];
    let past = after.reduce((bits, other) => bits | withPast(other), 0n);
    const found = uses.add(at, event.column, accesses[event.state - 1] ?? []);
    // The latest come first, because they imply earlier ones.
    found.sort((left, right) => right.earlier.event - left.earlier.event);
    for (const conflicts of groupBy(found, ({ earlier }) => String(earlier.event)).values()) {
      const from = conflicts[0].earlier.event;
      const news = conflicts.filter(isNews);
      const isNeeded = ((past >> BigInt(from)) & 1n) === 0n;
      if (isNeeded) {
        after.push(from);
        past |= withPast(from);
      }
      if (isNeeded || news.length > 0) arrows.push(arrowOf(conflicts, news.length > 0 ? news : conflicts));
    }
    pasts[at] = past;
    return { ...event, after };
  });
  return { ...own, events, arrows: [...own.arrows, ...arrows] };
}

function isChanged({ later: { access } }: Conflict): boolean {
  return !isSameDatum(access.valueBefore(), access.valueAfter());
}

/** `shown`: those of the conflicts between the two events that the label may describe. */
function arrowOf(conflicts: readonly [Conflict, ...Conflict[]], shown: readonly Conflict[]): CausalArrow {
  const { earlier, later } = conflicts[0];
  const has = (pair: AccessPair): boolean => shown.some((conflict) => conflict.pair === pair);
  const access = has("write-read") ? "write-read" : has("read-write") ? "read-write" : "write-write";
  const own = shown.filter(({ pair }) => pair === access);
  const certain = own.filter((each) => !each.earlier.access.isAssumed && !each.later.access.isAssumed);
  const texts =
    certain.length > 0
      ? certain.map((each) => formatPartsRead(each) ?? formatValue(each))
      : own.map(({ part }) => part.text);
  const values = [...new Set(texts)].join(", ");
  const verb = access === "write-write" ? "overwrites" : certain.length > 0 ? "reads" : "may read";
  const end = access === "read-write" ? " before this write" : "";
  return {
    kind: "variable",
    from: earlier.event,
    to: later.event,
    fromColumn: earlier.column,
    toColumn: later.column,
    text: [...new Set(conflicts.map(({ part }) => part.text))].join(", "),
    label: `${verb} ${values}${end}`,
    access,
  };
}

/** Formats what the reader gets of the write, if it uses only smaller parts: `jobs[1].owner = 0`. */
function formatPartsRead({ earlier, later, pair, part }: Conflict): string | undefined {
  if (pair === "write-write") return undefined;
  const [reader, writer] = pair === "read-write" ? [earlier, later] : [later, earlier];
  const recorded = reader.access.recorded();
  const used = recorded.filter((each) => isOverlapping(each, part.place));
  if (recorded.length === 0 || used.some((each) => isWithin(part.place, each))) return undefined;
  const writes = writer.access.recorded().filter(({ kind }) => kind === "write");
  const text = used
    .filter((each) => each.kind === "read" && writes.some((write) => isOverlapping(each, write)))
    .map((read) => (read.value === undefined ? read.text : `${read.text} = ${formatDatum(read.value)}`))
    .join(", ");
  return text === "" || text.length > part.text.length + MAX_VALUE_LENGTH ? part.text : text;
}

/** Formats the part with the value that it has between the two uses: `turn = 1`. */
function formatValue({ earlier, pair, part }: Conflict): string {
  const isWritten = part === earlier.access && pair !== "read-write";
  const value = formatDatum(isWritten ? part.valueAfter() : part.valueBefore());
  if (value.length > MAX_VALUE_LENGTH) return part.text;
  return part.process === undefined ? `${part.text} = ${value}` : `${part.process} at ${value}`;
}

/** The last uses of a variable, or of one element of it. */
interface LastUses {
  readonly write: Use | undefined;
  /** The last read of each participant since the last write, by column. */
  readonly reads: Map<number, Use>;
  /** Messages sent, received and lost since the last write. Only reads of the whole mailbox are ordered with them. */
  readonly messages: Use[];
}

class VariableUses {
  /** By variable, then by key. The whole variable has the key undefined. */
  readonly #last = new Map<string, Map<string | undefined, LastUses>>();

  /** Adds an event, and returns its conflicts with earlier ones. */
  add(event: number, column: number, accesses: readonly SharedAccess[]): Conflict[] {
    const uses = withoutRepeats(accesses).map((access) => ({ event, column, access }));
    const found = uses.flatMap((later) =>
      this.#findEarlier(later.access).map((earlier): Conflict => {
        const part = later.access.key === undefined && earlier.access.key !== undefined ? earlier.access : later.access;
        const pair =
          earlier.access.kind === "read" ? "read-write" : later.access.kind === "read" ? "write-read" : "write-write";
        return { earlier, later, pair, part };
      }),
    );
    for (const use of uses) this.#record(use);
    return found;
  }

  /** Two reads do not conflict, and neither do two messages. */
  #findEarlier({ kind, variable, key }: SharedAccess): readonly Use[] {
    const parts = this.#last.get(variable);
    if (parts === undefined) return [];
    const usesIn = (last: LastUses | undefined): readonly Use[] => {
      if (last === undefined) return [];
      const writes = last.write === undefined ? [] : [last.write];
      return [...writes, ...(kind === "read" ? [] : last.reads.values()), ...(kind === "message" ? [] : last.messages)];
    };
    if (key === undefined) return [...parts.values()].flatMap(usesIn);
    const element = parts.get(key);
    // The last write of the element is already ordered with earlier uses of the whole variable.
    const since = element?.write?.event ?? -1;
    return [...usesIn(element), ...usesIn(parts.get(undefined)).filter(({ event }) => event >= since)];
  }

  #record(use: Use): void {
    const { kind, variable, key } = use.access;
    const parts = this.#last.getOrInsertComputed(variable, () => new Map<string | undefined, LastUses>());
    if (kind === "write" && key === undefined) parts.clear();
    const last = parts.getOrInsertComputed(key, (): LastUses => ({ write: undefined, reads: new Map(), messages: [] }));
    if (kind === "read") last.reads.set(use.column, use);
    else if (kind === "message") last.messages.push(use);
    else parts.set(key, { write: use, reads: new Map(), messages: [] });
  }
}

/** Omits repeated accesses, and reads of what the step itself has written. */
function withoutRepeats(accesses: readonly SharedAccess[]): readonly SharedAccess[] {
  const seen = new Set<string>();
  return accesses.filter(({ kind, text }) => {
    if (seen.has(`${kind} ${text}`) || seen.has(`write ${text}`)) return false;
    seen.add(`${kind} ${text}`);
    return true;
  });
}
