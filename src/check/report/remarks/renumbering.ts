/* The words for a verdict by renumbering, and for an attempt that gave none. */
import type {
  CheckResult,
  ClaimResult,
  Counts,
  Renumbering,
  RenumberingAttempt,
} from "../../../core/contracts/result.js";
import { abridgeList, joinWords, pluralize } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatClaimName } from "../claims.js";

const MAX_NAMES = 5;

/** Returns the counts that the verdict rests on. Those of an endless search say nothing. */
export function shownCountsOf({ exact, counts, renumbering }: CheckResult): Counts {
  return exact || renumbering === undefined ? counts : renumbering.counts;
}

/** "however large `number` grows", "however many messages wait", or both. */
export function formatGrowth({ growing, channels = [] }: Pick<Renumbering, "growing" | "channels">): string {
  const numbers = growing.filter((name) => !channels.includes(name));
  const large = `however large ${formatNames(numbers)} ${numbers.length === 1 ? "grows" : "grow"}`;
  if (channels.length === 0) return large;
  return `${numbers.length === 0 ? "" : `${large}, and `}however many messages wait`;
}

/** Qualifies the counts of a variant. */
export function formatVariant({ variant, channels }: Renumbering): string {
  if (variant === "sets") return " with sets of messages";
  if (variant === "covering") return " with the largest sets of messages";
  return channels ? " with equal messages merged" : " after renumbering";
}

/** "`number` renumbered", "equal messages in `inbox` merged", both, or "sets of messages in `inbox`". */
function formatChange({ variables, channels = [], hasSets }: RenumberingAttempt): string {
  if (hasSets) return `sets of messages in ${formatNames(channels)}`;
  const numbers = variables.filter((name) => !channels.includes(name));
  const renumbered = numbers.length === 0 ? [] : [`${formatNames(numbers)} renumbered`];
  const merged = channels.length === 0 ? [] : [`equal messages in ${formatNames(channels)} merged`];
  return [...renumbered, ...merged].join(" and ");
}

function formatNames(variables: readonly string[]): string {
  const all = variables.map((name) => `\`${sanitize(name)}\``);
  return joinWords(abridgeList(all, MAX_NAMES - 1, MAX_NAMES));
}

/**
 * Says why renumbering has given no verdict, and what to change if an option or the time is the cause.
 *
 * @param hasFlags false for the page
 */
export function describeAttempt({ renumberingAttempt: attempt }: CheckResult, hasFlags = true): readonly string[] {
  if (attempt === undefined) return [];
  const { outcome, variables, channels, obstacle, option, states = 0, claims = [], seconds } = attempt;
  const names = formatNames(variables);
  const promise = `may decide the claims ${formatGrowth({ growing: variables, channels })}`;
  const line = `line ${obstacle?.line}${obstacle?.file === undefined ? "" : ` of ${obstacle.file}`}`;
  const cause = sanitize(`because of ${line}: ${obstacle?.reason}`);
  switch (outcome) {
    case "refused": {
      if (claims.length > 0) {
        const decided = sanitize(joinWords(claims.map((name) => (name === "deadlock" ? "no deadlock" : name))));
        return [`Shown however many messages wait: ${decided}. The rest needs the real search, ${cause}.`];
      }
      const change = channels
        ? `Equal messages in ${formatNames(channels)} cannot be merged`
        : `${names} cannot be renumbered`;
      return [`${change} ${cause}.`];
    }
    case "switched off":
      if (option === "expected count")
        return [`The count that the model expects switches off renumbering, which ${promise}. Remove that count.`];
      return hasFlags
        ? [`\`--${option}\` switches off renumbering, which ${promise}. Use \`--time\` in its place.`]
        : [`An option of the saved check has switched off renumbering, which ${promise}. Check again.`];
    case "not endless":
      return [
        `Renumbering of ${names} gives no verdict: that needs a short run that can repeat for ever, and found none.`,
      ];
    case "too large":
      return [
        `Even with ${formatChange(attempt)}, the spec has more than ${pluralize(states, "state")}.`,
        ...(obstacle ? [`Sets of messages have fewer states, but are ruled out ${cause}.`] : []),
      ];
    case "failed": {
      if (attempt.hasOnlyLoops) return [describeUnconfirmed(attempt)];
      const named = claims.filter((name) => name !== "deadlock");
      const failures = [
        ...(named.length > 0 ? [`a violation of ${sanitize(joinWords(named))}`] : []),
        ...(named.length < claims.length ? ["a deadlock"] : []),
      ];
      const failure = failures.join(", and ") || "an error";
      const doubt = `${channels ? "merging" : "renumbering"} can add behaviours`;
      return [`With ${formatChange(attempt)}, there is ${failure}. That decides nothing: ${doubt}.`];
    }
    case "out of time":
    case "running": {
      const remedy = hasFlags && seconds !== undefined ? `Try \`--time ${seconds}s\`` : "Let the check end by itself";
      return [`${remedy}. Renumbering had not finished, and may give a verdict for all runs.`];
    }
  }
}

function describeUnconfirmed(attempt: RenumberingAttempt): string {
  const { claims = [], channels } = attempt;
  const [is, it] = claims.length === 1 ? ["is", "it"] : ["are", "each"];
  const causes = channels
    ? "or the loop fills a mailbox, or it must end because a number catches up or the copies of a message run out"
    : "or the loop must end because a number catches up";
  return [
    `${sanitize(joinWords(claims))} ${is} undecided.`,
    `With ${formatChange(attempt)}, a loop violates ${it}, but random runs found no real one.`,
    `Either they missed it, ${causes}.`,
  ].join(" ");
}

/** Says what a further run from the checkpoint cannot do. */
export function describeResuming({ renumberingAttempt: attempt }: CheckResult): readonly string[] {
  if (attempt?.seconds !== undefined) return ["A run of this length is too short for renumbering."];
  if (attempt === undefined || ["out of time", "too large"].includes(attempt.outcome)) return [];
  return [`While nothing bounds ${formatNames(attempt.variables)}, a resumed search can only find a violation.`];
}

/** True if no verdict depends on a constraint any longer. */
export function holdsWithoutConstraints({ status, claims, renumbering }: CheckResult): boolean {
  return renumbering !== undefined && status === "holds" && !claims.some(isOnlyWithin);
}

function isOnlyWithin({ status, holdsWithout }: ClaimResult): boolean {
  return status === "holds within" && holdsWithout === undefined;
}

/** Returns the sentences of a headline that say which claims also hold without the constraints, and which may not. */
export function formatBeyondConstraints(result: CheckResult): string[] {
  const { claims, renumbering } = result;
  const free = claims.filter(({ holdsWithout }) => holdsWithout !== undefined);
  const constraints = free[0]?.holdsWithout?.map(sanitize);
  if (renumbering === undefined || constraints === undefined) return [];
  const scope = `without ${joinWords(constraints)}, ${formatGrowth(renumbering)}`;
  if (holdsWithoutConstraints(result)) return [`It also holds ${scope}.`];
  const bounded = claims.filter(isOnlyWithin).map(formatClaimName);
  return [
    `Also true ${scope}: ${joinWords(free.map(formatClaimName))}.`,
    ...(bounded.length === 0 ? [] : [`Checked only inside: ${joinWords(bounded)}.`]),
  ];
}
