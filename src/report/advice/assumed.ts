import { type Assumed, type AssumedFairness, assumedBy } from "../../engine/assumed.js";
import type { HasRemarks } from "../../engine/remark.js";
import { abridgeList, joinWords } from "../phrases.js";
import { sanitize } from "../printable-text.js";

/** Two sentences: what a verdict assumes, and what that means for the real system. */
type Sentences = readonly [assumption: string, meaning: string];

/** The characters for all fairness of a line, and for one name. Each strength keeps at least one name. */
const MAX_LENGTH = 80;
const MAX_NAME_LENGTH = 48;

/** Returns at most three lines. `isFull`: the fairness is not shortened. */
export function formatAssumedLines(result: HasRemarks, isFull = false): string[] {
  return describeAssumed(assumedBy(result), isFull).map((sentences) => sentences.join(" "));
}

export function describeAssumed(assumed: Assumed = {}, isFull = false): Sentences[] {
  const { fairness = [], fairLoss = [], mailboxes = [] } = assumed;
  const channels = mailboxes.map(({ channel, max }) => `${channel} (max ${max})`);
  return [
    ...(fairness.length > 0 ? [describeFairness(fairness, isFull)] : []),
    ...(fairLoss.length > 0 ? [describeFairLoss(fairLoss)] : []),
    ...(mailboxes.length > 0 ? [describeMailboxes(channels)] : []),
  ];
}

function describeFairness(all: readonly AssumedFairness[], isFull: boolean): Sentences {
  // The earlier ones can hide more.
  const groups = [undefined, "strong", "weak"].flatMap((strength) => {
    const names = all.filter((each) => each.strength === strength).map(({ name }) => formatName(name, isFull));
    return names.length === 0 ? [] : { strength, names, shown: names.length };
  });
  const format = (): string => groups.map(formatGroup).join(", and ");
  for (const group of groups.toReversed())
    while (!isFull && group.shown > 1 && format().length > MAX_LENGTH) group.shown--;
  const duty = all.every(({ strength }) => strength) ? "eventually take these steps" : "guarantee that";
  return [`Liveness assumes ${format()}.`, `The real system must ${duty}.`];
}

function describeFairLoss(channels: readonly string[]): Sentences {
  return [
    `Liveness assumes fair loss in ${joinWords(channels.map(sanitize))}.`,
    "A message that the real system loses infinitely often must be received infinitely often.",
  ];
}

interface Group {
  readonly strength: string | undefined;
  readonly names: readonly string[];
  readonly shown: number;
}

function formatGroup({ strength, names, shown }: Group): string {
  const list = joinWords(abridgeList(names, shown));
  return strength === undefined ? list : `${strength} fairness of ${list}`;
}

function formatName(name: string, isFull: boolean): string {
  const characters = [...sanitize(name)];
  const isCut = !isFull && characters.length > MAX_NAME_LENGTH;
  const text = (isCut ? [...characters.slice(0, MAX_NAME_LENGTH - 1), "…"] : characters).join("");
  return /^[\w.!]+(\([\w, ]*\)[\w.]*)?$/.test(text) ? text : `\`${text}\``;
}

export function describeMailboxes(channels: readonly string[]): Sentences {
  return [
    `Assumes that senders wait while ${joinWords(channels.map(sanitize), "or")} is full.`,
    "If real senders do not, `max` can hide a bug.",
  ];
}
