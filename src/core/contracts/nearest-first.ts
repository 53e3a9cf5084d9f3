import { present } from "../base/present.js";
import type { IdleActor, Wait } from "./result.js";

/* Orders blocked branches by how near they are to being enabled. See docs/internals/reports.md. */

/** A conjunct of a guard, a `receive`, or a choice from a set that depends on the state. */
export interface Requirement {
  readonly text: string;
  /** 0 if it is met, more for a comparison of numbers that is almost true, and otherwise `FAR`. */
  readonly gap: number;
  /** True if only constants and arguments decide it. */
  readonly isFixed?: boolean;
}

/** What a blocked branch needs, before and after the point at which it is blocked. */
export interface Needs {
  /** The name of the action or process. */
  readonly owner: string;
  /** A process has met one more: it is at its label. */
  readonly isProcess?: boolean;
  readonly requirements: readonly Requirement[];
}

const MAX_BRANCHES = 3;
/** The gap of a requirement that is false, and not near to being true. */
export const FAR = 5;

/** Returns the gap of a false requirement, from its sides if it compares them by size. */
export function gapBetween(left: unknown, right: unknown): number {
  return typeof left === "number" && typeof right === "number" ? Math.min(FAR, Math.abs(left - right) + 1) : FAR;
}

/** Returns a function that rates one of these branches. A requirement counts more if fewer of them get as near. */
export function nearnessAmong(all: readonly Needs[]): (branch: Needs) => number {
  const copies = new Map<Needs, number>();
  for (const needs of all) copies.set(needs, (copies.get(needs) ?? 0) + 1);
  const within = new Map<string, number>();
  for (const [needs, count] of copies)
    for (const [key, gap] of gapsOf(needs))
      for (let most = gap; most <= FAR; most++) within.set(most + key, (within.get(most + key) ?? 0) + count);
  const weigh = ([key, gap]: readonly [string, number]): number => {
    const [asNear, total] = [present(within.get(gap + key)), present(within.get(FAR + key))];
    return gap > 0 && asNear === total ? 1 / FAR : (total + 1) / asNear / Math.max(1, gap);
  };
  const rate = (needs: Needs): number => {
    if (needs.requirements.some(({ isFixed, gap }) => isFixed && gap > 0)) return 0;
    const nearness = [...gapsOf(needs)].reduce((product, each) => product * weigh(each), needs.isProcess ? 2 : 1);
    // Among equals, a branch that has passed its first requirement comes first.
    const hasPassed = needs.requirements.find(({ isFixed }) => !isFixed)?.gap === 0;
    return Math.round(nearness * 1e6) + (hasPassed ? 0.5 : 0);
  };
  const rates = new Map<Needs, number>();
  return (needs) => rates.getOrInsertComputed(needs, () => rate(needs));
}

function gapsOf({ owner, requirements }: Needs): ReadonlyMap<string, number> {
  return new Map(requirements.flatMap(({ text, gap, isFixed }) => (isFixed ? [] : [[`${owner} ${text}`, gap]])));
}

interface Entry {
  readonly point: string;
  readonly needs: Needs;
  /** Undefined if enough equal branches precede it. */
  readonly wait: Wait | undefined;
  /** The text of the condition without the arguments of a call. */
  readonly written: string | undefined;
  readonly isSampled: boolean | undefined;
  /** Set by `list`. */
  rank: number;
}

/** Collects blocked branches, and describes only those that may be listed. */
export class BlockedBranches {
  readonly #all: Entry[] = [];
  /** Equal branches share their `needs`, so that these are rated once. */
  readonly #alike = new Map<string, Entry[]>();

  /** `point` identifies the condition, and the process that it blocks. */
  add(
    point: string,
    { needs, describe }: { readonly needs: Needs; describe(): Wait },
    { written, isSampled }: { written?(): string; readonly isSampled?: boolean | undefined } = {},
  ): void {
    const alike = this.#alike.getOrInsert(point + JSON.stringify(needs), []);
    const wait = alike.length < MAX_BRANCHES ? describe() : undefined;
    const entry = { point, needs: alike[0]?.needs ?? needs, wait, written: wait && written?.(), isSampled, rank: 0 };
    alike.push(entry);
    this.#all.push(entry);
  }

  /** Returns a wait for each point, with its nearest branches. Both keep the order in which they were added. */
  list(): readonly Wait[] {
    const nearnessOf = nearnessAmong(this.#all.map(({ needs }) => needs));
    const rated = this.#all.map((entry) => ({ entry, nearness: nearnessOf(entry.needs) }));
    const sorted = rated.sort((one, other) => other.nearness - one.nearness);
    for (const [rank, { entry }] of sorted.entries()) entry.rank = rank;
    const byPoint = Map.groupBy(this.#all, (entry) => entry.point);
    return [...byPoint.values()].map(mergeBranches);
  }
}

const byRank = (one: { readonly rank?: number | undefined } = {}, other: typeof one = {}): number =>
  (one.rank ?? 0) - (other.rank ?? 0);

/** Returns waits and their branches in the order of a report, without ranks. Such lists can be joined. */
export function nearestFirst(waits: readonly Wait[]): readonly Wait[] {
  const ordered = waits.map((wait) => ({ ...wait, ways: wait.ways.toSorted(byRank) }));
  ordered.sort((one, other) => byRank(one.ways[0], other.ways[0]));
  return ordered.map((wait) => ({ ...wait, ways: wait.ways.map(({ rank, ...way }) => way) }));
}

/** Leaves out the blocked steps that would not have to be taken even if they were enabled. */
export function withoutUnfair<Actor extends Pick<IdleActor, "lacksFairness">>(idle: readonly Actor[] = []): Actor[] {
  return idle.filter(({ lacksFairness }) => !lacksFairness);
}

function mergeBranches(entries: readonly Entry[]): Wait {
  const nearest = entries.toSorted(byRank).slice(0, MAX_BRANCHES);
  const told = entries
    .filter((entry) => nearest.includes(entry))
    .flatMap(({ wait, rank }) => (wait ? { ...wait, ways: wait.ways.map((way) => ({ ...way, rank })) } : []));
  const first = present(told[0]);
  const replaced = told.find((wait) => wait.replaced)?.replaced;
  return {
    ...first,
    // Branches that pass different arguments share only the text as it is written.
    text: (told.some(({ text }) => text !== first.text) && entries[0]?.written) || first.text,
    ways: told.flatMap(({ ways }) => ways),
    untold: entries.length - told.length,
    ...(replaced && { replaced }),
    ...(entries.some(({ isSampled }) => isSampled) && { isSampled: true }),
  };
}
