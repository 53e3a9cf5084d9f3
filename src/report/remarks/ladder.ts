import { formatBounds } from "../../base/bounds.js";
import type { Bounded, CheckResult, Rung } from "../../engine/result.js";
import { formatDuration, joinWords, pluralize } from "../phrases.js";
import { sanitize } from "../printable-text.js";

/* What the rungs of a ladder have shown, and what they lack. */

const MAX_NAMED_BRANCHES = 3;

/** Returns the sentences that follow the verdict. */
export function describeRungs({ bounded, status, claims }: CheckResult, hasFlags = true): readonly string[] {
  if (bounded === undefined) return [];
  const { rung, renumbered, last = [], idle } = bounded;
  if (status === "fails") {
    const shorter = last.length === 0 ? "" : ` Only runs with ${joinWords(last)} were searched for a shorter one.`;
    return [sanitize(`The trace is real.${shorter}`)];
  }
  const rungs = [renumbered, rung].filter((each) => each !== undefined);
  if (rungs.length === 0) return ["No search within bounds was complete, or got beyond the initial states."];
  const covered = rungs.flatMap((each) => [...each.claims, ...each.loops]);
  const open = claims.filter(
    ({ kind, status, name }) => kind !== "reachable" && status === "undecided" && !covered.includes(name),
  );
  const unchecked = open.length === 0 ? [] : [`This says nothing about ${joinWords(open.map(({ name }) => name))}.`];
  const inductive = claims.flatMap(({ kind, name }) =>
    kind === "inductive invariant" && covered.includes(name) ? name : [],
  );
  return [
    ...rungs.flatMap((each) => describeRung(each, hasFlags)),
    ...(idle ? [`Within the other bounds, \`${formatBounds(idle)}\` cuts nothing.`] : []),
    ...unchecked,
    ...(inductive.length === 0 ? [] : [`No inductive step of ${joinWords(inductive, "or")} was checked.`]),
    "A bug that needs more is not ruled out.",
  ].map(sanitize);
}

/** @param counts those of the last search within bounds, as text */
export function formatLastSearch({ bounded, cut, seconds }: CheckResult, counts: string): string {
  const time = formatDuration(seconds);
  if (cut === undefined) return `${counts} within the bounds, in ${time}.`;
  const where = bounded?.last?.length ? ` with ${sanitize(joinWords(bounded.last))}` : "";
  return `The search${where} was stopped at ${counts}, after ${time} in all.`;
}

/** Returns a line for each rung that has more states than that of `before`. */
export function describeNewRungs({ rung, renumbered, idle }: Bounded, before: Bounded = {}): readonly string[] {
  if (idle) return [sanitize(`\`${formatBounds(idle)}\` cuts nothing, so the check goes on without bounds.`)];
  const ifLarger = (now?: Rung, last?: Rung) => (now && now.counts.states !== last?.counts.states ? [now] : []);
  const news = [...ifLarger(rung, before.rung), ...ifLarger(renumbered, before.renumbered)];
  return news.map((each) => sanitize(`no violation ${formatScope(each)}: ${pluralize(each.counts.states, "state")}.`));
}

function describeRung(rung: Rung, hasFlags: boolean): readonly string[] {
  const { bounds, counts, claims, loops, untaken, branches, reached, reachedOutside, unreached } = rung;
  const named = claims.filter((name, at) => name !== "deadlock" || at > 0);
  const failures = [
    ...(named.length > 0 ? [`violation of ${joinWords(named, "or")}`] : []),
    ...(named.length < claims.length ? ["deadlock"] : []),
    "error",
  ];
  const states = `${pluralize(counts.states, "state")}${rung.renumbered ? " after renumbering" : ""}`;
  const flag = hasFlags ? `, with \`--bounded=${formatBounds(bounds)}\`` : "";
  const ofLoops =
    `No fair run that stays within these bounds for ever breaks ${joinWords(loops, "or")}. ` +
    (rung.renumbered ? "A livelock that piles up messages still can." : "A livelock that leaves them still can.");
  const more =
    branches.length > MAX_NAMED_BRANCHES ? [`${branches.length - MAX_NAMED_BRANCHES} more branches are not taken`] : [];
  const lacks = [
    ...(untaken.length > 0 ? [`no run takes ${joinWords(untaken, "or")}`] : []),
    ...branches.slice(0, MAX_NAMED_BRANCHES),
    ...more,
    ...(unreached.length > 0 ? [`no run reaches ${joinWords(unreached, "or")}`] : []),
  ];
  return [
    `There is no ${failures.join(", no ").replace(/, (no error)$/, " and $1")} ${formatScope(rung)}.`,
    `  That search is complete: ${states}, depth ${counts.depth}${flag}.`,
    ...(loops.length > 0 ? [`  ${ofLoops}`] : []),
    ...(reached.length > 0 ? [`  Its runs reach ${joinWords(reached)}.`] : []),
    ...(reachedOutside ? [`  Only a step out of these bounds reaches ${joinWords(reachedOutside, "or")}.`] : []),
    ...(lacks.length > 0 ? [`  Within these bounds, ${lacks.join("; ")}.`] : []),
  ];
}

function formatScope({ conditions, within = [], renumbered }: Rung): string {
  const inside = within.length === 0 ? "" : ` inside ${joinWords(within)}`;
  const names = joinWords((renumbered ?? []).map((name) => `\`${name}\``));
  const however = renumbered ? `, however large the numbers in ${names} grow` : "";
  return `in any run${inside} with ${joinWords(conditions)}${however}`;
}
