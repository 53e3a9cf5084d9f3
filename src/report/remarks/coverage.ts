import { isGrowth } from "../../engine/note.js";
import type { Remark } from "../../engine/remark.js";
import type { Bounded, CheckResult, Rung } from "../../engine/result.js";
import { formatClaimName } from "../claims.js";
import { abridgeList, joinWords, pluralize } from "../phrases.js";
import { sanitize } from "../printable-text.js";
import { listShownNotes } from "../unchecked-claims.js";
import { formatScope } from "./ladder.js";
import { isOfEvents, listEquals, listStrongest } from "./strongest-searches.js";

/* What a check that is cut off has covered, in a few lines. `--full` has the sentences of ladder.ts in their place. */

const MAX_NAMES = { events: 5, growing: 5 };

/** Returns the complete searches that a brief report describes. */
export function listDescribed({ bounded }: CheckResult): readonly Rung[] {
  return bounded ? listEquals(listStrongest(bounded)) : [];
}

/** Returns nothing if the check has only its first search, or has failed. */
export function describeCoverage(result: CheckResult): readonly string[] {
  const { status, claims, walks, bounded = {} } = result;
  const searches = listDescribed(result);
  const [best] = searches;
  if (status !== "incomplete" || (best === undefined && walks === undefined)) return [];
  const open = claims.filter((claim) => claim.status === "undecided");
  const isCovered = ({ kind, name }: (typeof open)[number]): boolean =>
    best
      ? searches.every((each) => each.claims.includes(name))
      : kind === "deadlock" || (walks?.checked?.includes(name) ?? kind.endsWith("invariant"));
  const covered = open.filter(isCovered);
  const named = [...new Set(covered.filter(({ kind }) => kind !== "deadlock").map(formatClaimName))];
  const hasDeadlock = covered.some(({ kind }) => kind === "deadlock");
  const left = open.filter((claim) => !isCovered(claim) && !best?.unreached.includes(claim.name));
  const names = [...new Set(left.map((claim) => (claim.kind === "deadlock" ? "Deadlock" : formatClaimName(claim))))];
  const inductive = covered.filter(({ kind }) => kind === "inductive invariant").map(formatClaimName);
  const rest = [
    "Other runs may have a bug.",
    ...(names.length > 0 ? [`${joinWords(names)} ${names.length === 1 ? "is" : "are"} not covered.`] : []),
    ...(inductive.length > 0 ? [`No inductive step of ${joinWords(inductive, "or")} was checked.`] : []),
  ].join(" ");
  const subject = named.length > 0 ? `No violation of ${joinWords(named, "or")}` : "No error and no failed assertion";
  const finding = hasDeadlock ? `${subject} and no deadlock` : subject;
  if (best === undefined)
    return [sanitize(`${finding} so far, also in ${pluralize(walks?.runs ?? 0, "random run")}. ${rest}`)];
  return [
    `${finding} in any run`,
    ...searches.map((each, at) => `  ${formatScope(each)}${at + 1 < searches.length ? ", or" : "."}`),
    ...describeLacks(best),
    ...(searches.some(isOfEvents) ? [describeEvents(bounded)] : []),
    rest,
  ].map(sanitize);
}

/** A search that lacks something stands alone. */
function describeLacks({ untaken, unreached, reachedOutside = [], crowded = [] }: Rung): readonly string[] {
  const never = (names: readonly string[], verb: string) =>
    names.length > 0 ? `${joinWords(names)} ${names.length === 1 ? "is" : "are"} never ${verb}` : [];
  const late = crowded.length > 0 ? `no message is late at ${joinWords(crowded, "or")}` : [];
  const lacks = [never(untaken, "taken"), never([...unreached, ...reachedOutside], "reached"), late].flat();
  return lacks.length === 0 ? [] : [`  In these runs, ${lacks.join(", and ")}.`];
}

function describeEvents({ events = [], hasCopies }: Bounded): string {
  const names = abridgeList(events, MAX_NAMES.events, MAX_NAMES.events + 1);
  const all = hasCopies ? [...names, "a `receive` that leaves a copy"] : names;
  return `Events: ${joinWords(all) || "none"}.`;
}

/** Returns the names of what grows, in backquotes. */
export function listGrowing(result: CheckResult, withAmount = false): readonly string[] {
  const nameOf = ({ details }: Remark, at: number): string => {
    const amount = withAmount && at === 0 ? details?.amount : undefined;
    return sanitize(`\`${details?.part ?? details?.name}\`${amount === undefined ? "" : ` (now ${amount})`}`);
  };
  return abridgeList(listShownNotes(result).filter(isGrowth).map(nameOf), MAX_NAMES.growing - 1, MAX_NAMES.growing);
}

/** Names what grows, and the line that keeps renumbering from deciding the spec. */
export function describeGrowth(result: CheckResult): readonly string[] {
  const growing = listGrowing(result, true);
  const { outcome, obstacle, channels, claims = [] } = result.renumberingAttempt ?? {};
  const sentences = growing.length > 0 ? [`Still growing: ${joinWords(growing)}.`] : [];
  if (outcome !== "refused" || obstacle === undefined || claims.length > 0) return sentences;
  const line = `Line ${obstacle.line}${obstacle.file === undefined ? "" : ` of ${obstacle.file}`}`;
  const goal = channels ? "a verdict for any number of messages" : "renumbering";
  return [...sentences, sanitize(`${line} prevents ${goal}: ${obstacle.reason}.`)];
}
