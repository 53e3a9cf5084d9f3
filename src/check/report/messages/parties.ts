import type { Trace, TraceStep } from "../../../core/contracts/result.js";
import { groupBy, isSameDatum } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatMailbox } from "../../../core/report/step.js";
import { currentLanguage, formatDatum } from "../../../core/report/values.js";
import type { StepMeaning } from "./set-messages.js";

/*
 * An action that names no participant has a lane of its own. Such actions are one party if they share a variable that
 * no other participant uses, unless one of them receives a message of another. A group without messages is no party:
 * its actions may well be the threads of a shared memory.
 *
 * In TLA+, such an action is often one of many handlers of a server. So beside messages it has no lane of its own: a
 * party needs a common first word, and all other actions share one lane.
 */

/** The unknown sender of an initial message, and the common lane of actions that get none of their own. */
export const SYSTEM = "system";

/** A name lists at most this many actions. */
const MAX_NAMED = 3;

/** Returns the party of each action that has one. `lanes` and `meanings` have an entry for each step. */
export function findParties(
  trace: Trace,
  steps: readonly TraceStep[],
  lanes: readonly (string | undefined)[],
  meanings: readonly StepMeaning[],
): ReadonlyMap<string, string> {
  const taken = steps.flatMap((step, at) => {
    const lane = lanes[at];
    const isNameless = step.kind === "action" && step.actor === undefined && lane === sanitize(step.name);
    const events = [...step.messages, ...(meanings[at]?.events ?? [])];
    return lane === undefined ? [] : { step, lane, isNameless, events };
  });
  const events = taken.flatMap(({ lane, events: own }) => own.map((event) => ({ ...event, lane })));
  if (events.length === 0) return new Map();
  const posts = [
    ...groupBy(events, ({ channel, key, message }) => formatMailbox(channel, key) + formatDatum(message)).values(),
  ];
  const talksToItself = (party: readonly string[]): boolean =>
    posts.some((all) => {
      const own = all.filter(({ lane, kind }) => party.includes(lane) && kind !== "lose");
      return new Set(own.map(({ kind }) => kind)).size > 1 && new Set(own.map(({ lane }) => lane)).size > 1;
    });

  const mail = new Set(events.map(({ channel }) => channel));
  const users = trace.variables.flatMap(({ name, role }) => {
    const own = taken.filter(({ step }) => step.accesses?.some(({ variable }) => variable === name));
    const isPrivate = role === "variable" && !mail.has(name) && own.every(({ isNameless }) => isNameless);
    return isPrivate ? [[...new Set(own.map(({ lane }) => lane))]] : [];
  });
  const parties = new Map<string, readonly string[]>();
  for (const own of users.sort((one, other) => one.length - other.length)) {
    const party = [...new Set(own.flatMap((lane) => parties.get(lane) ?? lane))];
    if (party.length > 1 && !talksToItself(party)) for (const lane of party) parties.set(lane, party);
  }
  const all = [...new Set(taken.map(({ lane }) => lane))];
  const talking = [...parties].filter(([, party]) => events.some(({ lane }) => party.includes(lane)));
  if ((trace.language ?? currentLanguage()) !== "tla")
    return new Map(talking.map(([lane, party]) => [lane, commonWordOf(party, all) ?? listActions(party, all)]));
  const words = new Map(talking.map(([lane, party]) => [lane, commonWordOf(party, all)]));
  return new Map(taken.filter(({ isNameless }) => isNameless).map(({ lane }) => [lane, words.get(lane) ?? SYSTEM]));
}

/**
 * Returns the participant of each nameless action that reads only that one's mailbox, as `receive m from inbox[1]`
 * does, and of the other actions of its party. All other steps have to receive at their own key.
 */
export function findOwners(
  steps: readonly TraceStep[],
  lanes: readonly (string | undefined)[],
  parties: ReadonlyMap<string, string>,
): ReadonlyMap<string, string> {
  const receipts = steps.flatMap((step, at) =>
    step.messages.flatMap(({ kind, channel, key }) => (kind === "receive" ? { step, channel, key, at } : [])),
  );
  const isNameless = ({ step, at }: (typeof receipts)[number]): boolean =>
    step.kind === "action" && step.actor === undefined && lanes[at] === sanitize(step.name);
  const named = receipts.filter((each) => !isNameless(each));
  const ownerOf = ({ channel, key }: (typeof receipts)[number]): string | undefined => {
    const others = named.filter((each) => each.channel === channel);
    const like = others[0]?.step;
    const areOwners = others.every(({ step, key: own }) => own !== undefined && isSameDatum(own, step.lane?.value));
    const owner = steps.find(({ lane }) => lane?.name === like?.lane?.name && isSameDatum(lane?.value, key));
    return like && areOwners && owner ? (owner.actor ?? lanes[steps.indexOf(owner)]) : undefined;
  };
  const partyOf = (lane = ""): string => parties.get(lane) ?? lane;
  const owners = new Map<string, string>();
  for (const [party, own] of groupBy(receipts.filter(isNameless), ({ at }) => partyOf(lanes[at]))) {
    const mailboxes = groupBy(own, ({ channel, key }) => formatMailbox(channel, key));
    const [owner, ...others] = new Set([...mailboxes.values()].map(([first]) => ownerOf(first)));
    if (owner === undefined || others.length > 0) continue;
    for (const lane of new Set(lanes))
      if (lane !== undefined && partyOf(lane) === party) owners.set(lane, sanitize(owner));
  }
  return owners;
}

/** `TM` for `TMCommit` and `TMAbort`, if no other lane begins with that word. */
function commonWordOf(party: readonly string[], lanes: readonly string[]): string | undefined {
  const firstWordOf = (name: string): string => /^(?:[A-Z]+(?![a-z])|[A-Z]?[a-z]+)\d*/.exec(name)?.[0] ?? name;
  const word = firstWordOf(party[0] ?? "");
  return lanes.every((lane) => party.includes(lane) === (firstWordOf(lane) === word)) ? word : undefined;
}

/** `Ask/Hear` */
function listActions(party: readonly string[], lanes: readonly string[]): string {
  const names = lanes.filter((lane) => party.includes(lane));
  return (names.length > MAX_NAMED ? [...names.slice(0, MAX_NAMED - 1), "…"] : names).join("/");
}
