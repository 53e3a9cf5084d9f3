import { joinList } from "../base/diagnostic.js";
import type { Count } from "./datum.js";
import { NO_PLACE } from "./note.js";
import { type CodeOf, type HasRemarks, listRemarks, type Remark, remarkOn } from "./remark.js";
import { abridgeList, toClause } from "./remarks/phrases.js";

/*
 * Makes the remarks of the group `assumption`, and their sentences:
 *
 *     Liveness assumes weak fairness of Worker. The real system must eventually take these steps.
 */

/** What the real system has to guarantee for the verdicts to apply to it. It changes no status. */
export interface Assumed {
  /** All fairness of the spec, if a liveness claim holds. Within one strength, that of parts of steps comes first. */
  readonly fairness?: readonly AssumedFairness[] | undefined;
  /** The `fair lossy` channels, if a liveness claim holds. */
  readonly fairLoss?: readonly string[] | undefined;
  /** The channels whose `max` made a `send` wait. If that was not recorded in all states, all with a `max`. */
  readonly mailboxes?: readonly FullMailbox[] | undefined;
}

export interface AssumedFairness {
  /** Omitted for a temporal conjunct of a TLA+ specification that is neither `WF` nor `SF`. */
  readonly strength?: "weak" | "strong" | undefined;
  /** As declared, once for all instances: `Worker`, `Worker.ok`, `Send(p) or Retry(p) when up`. */
  readonly name: string;
}

export interface FullMailbox {
  readonly channel: string;
  readonly max: Count;
}

export function remarksOnAssumed({ fairness, fairLoss, mailboxes }: Assumed): Remark[] {
  const remarksOn = (code: CodeOf<"assumption">, details: Assumed): Remark[] => {
    const text = describeAssumed(details, { isFull: true }).flat().join(" ");
    return text === "" ? [] : [remarkOn(code, { claims: [], span: NO_PLACE, message: toClause(text), details })];
  };
  return [
    ...remarksOn("fairness assumed", { ...(fairness?.length && { fairness }), ...(fairLoss && { fairLoss }) }),
    ...remarksOn("senders wait", { mailboxes }),
  ];
}

export function assumedBy(result: HasRemarks): Assumed {
  return Object.assign({}, ...listRemarks("assumption", result).map(({ details }) => details));
}

/** Two sentences: what a verdict assumes, and what that means for the real system. */
type Sentences = readonly [assumption: string, meaning: string];

interface Length {
  /** True if the fairness is not shortened. */
  readonly isFull: boolean;
}

/** The characters for all fairness of a line, and for one name. Each strength keeps at least one name. */
const MAX_LENGTH = 80;
const MAX_NAME_LENGTH = 48;

export function describeAssumed(assumed: Assumed, { isFull = false } = {}): Sentences[] {
  const { fairness = [], fairLoss = [], mailboxes = [] } = assumed;
  const channels = mailboxes.map(({ channel, max }) => `${channel} (max ${max})`);
  return [
    ...(fairness.length > 0 ? [describeFairness(fairness, { isFull })] : []),
    ...(fairLoss.length > 0 ? [describeFairLoss(fairLoss)] : []),
    ...(mailboxes.length > 0 ? [describeMailboxes(channels)] : []),
  ];
}

function describeFairness(all: readonly AssumedFairness[], length: Length): Sentences {
  const duty = all.every(({ strength }) => strength) ? "eventually take these steps" : "guarantee that";
  return [`Liveness assumes ${formatFairness(all, length)}.`, `The real system must ${duty}.`];
}

/** `strong fairness of Grant, and weak fairness of Next` */
export function formatFairness(all: readonly AssumedFairness[], { isFull }: Length): string {
  // The earlier ones can hide more.
  const groups = [undefined, "strong", "weak"].flatMap((strength) => {
    const names = all.filter((each) => each.strength === strength).map(({ name }) => formatName(name, { isFull }));
    return names.length === 0 ? [] : { strength, names, shown: names.length };
  });
  const format = (): string => groups.map(formatGroup).join(", and ");
  for (const group of groups.toReversed())
    while (!isFull && group.shown > 1 && format().length > MAX_LENGTH) group.shown--;
  return format();
}

function describeFairLoss(channels: readonly string[]): Sentences {
  return [
    `Liveness assumes fair loss in ${joinList(channels)}.`,
    "A message that the real system loses infinitely often must be received infinitely often.",
  ];
}

interface Group {
  readonly strength: string | undefined;
  readonly names: readonly string[];
  readonly shown: number;
}

function formatGroup({ strength, names, shown }: Group): string {
  const list = joinList(abridgeList(names, shown));
  return strength === undefined ? list : `${strength} fairness of ${list}`;
}

function formatName(name: string, { isFull }: Length): string {
  const characters = [...name];
  const isCut = !isFull && characters.length > MAX_NAME_LENGTH;
  const text = (isCut ? [...characters.slice(0, MAX_NAME_LENGTH - 1), "…"] : characters).join("");
  return /^[\w.!]+(\([\w, ]*\)[\w.]*)?$/.test(text) ? text : `\`${text}\``;
}

export function describeMailboxes(channels: readonly string[]): Sentences {
  return [
    `Assumes that senders wait while ${joinList(channels, "or")} is full.`,
    "If real senders do not, `max` can hide a bug.",
  ];
}
