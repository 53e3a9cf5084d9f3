import { present } from "../../core/base/present.js";
import { allExcluded, type Combination } from "../../core/contracts/language/combinations.js";
import type { Decided, Verdict } from "./decision.js";
import { recall } from "./recall.js";

/*
 * The loop over the combinations of constants, and how they share the time. Each *turn* is a whole check or hunt of one
 * combination. A hunt in N = 2..4 that finds a bug at its second try of N = 4 has these turns:
 *
 *   N = 2, 3 and 4 for 1 s each;   N = 2, 3 and 4 for 2 s each;   N = 2 and 3 again, briefly
 *
 * The next turn follows from the rows alone, and the command's main thread keeps them. So the loop goes on where it was
 * if that thread has to terminate a check. See docs/internals/decide.md.
 */

/** Plain data. */
export type Outcome = (Decided<Verdict> | { readonly status: "skipped" | "error" }) & {
  /** True if a further turn could decide or find more. */
  readonly isOutOfTime?: boolean;
};

export interface Row<O extends Outcome> {
  readonly values: Combination;
  /** That of its latest turn. */
  readonly outcome?: O | undefined;
  readonly turns: number;
  /** The limit of its latest turn, and the seconds of all. */
  readonly limit: number;
  readonly seconds: number;
  /** True if it has had its turn after the find in a larger combination. */
  readonly isRetried?: boolean;
  /** True during a turn, once the model is compiled. */
  readonly isSearching?: boolean;
}

export interface Policy {
  /** The limit of all turns together. */
  readonly seconds?: number | undefined;
  readonly isHunt?: boolean | undefined;
  /** True to go on after a failure. */
  readonly mayContinue?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Sees the rows as they change, and keeps them beyond the end of this thread. */
export interface Journal<O extends Outcome> {
  /** The rows of a terminated thread. */
  readonly kept: ReadonlyMap<number, Row<O>> | undefined;
  keep(at: number, row: Row<O>): void;
  /** Present while this thread reports on the turn of a terminated one. */
  termination(): { readonly seconds: number; readonly cut: string } | undefined;
  /** Called before a turn, with the time that is left for all. */
  onBegin(seconds: number | undefined): void;
  /** Called after a turn, unless the loop was stopped. */
  onGoOn(): void;
  /** Gets each row once, in their order, as soon as it cannot change. */
  onFinal(row: Row<O>): void;
}

export interface Turn<O extends Outcome> extends Pick<Row<O>, "values" | "turns" | "outcome"> {
  /** Call it between compiling and searching. Returns the time limit of the search. */
  beginSearch(): number | undefined;
}

/** In seconds: the first turn of a hunt, and the least time for which a further turn is worth its start. */
const [FIRST_HUNT, LEAST] = [1, 0.1];

function hasFailed({ outcome }: Row<Outcome>): boolean {
  return outcome?.status === "fails" || outcome?.status === "error";
}

function isOpen({ outcome }: Row<Outcome>): boolean {
  return outcome === undefined || outcome.isOutOfTime === true;
}

/**
 * Takes turns until none is left. Returns the rows, and the worst of their verdicts. An error decides nothing.
 *
 * @throws CallError E0769 if the assumptions exclude every combination
 */
export async function takeTurns<O extends Outcome>(
  combinations: readonly Combination[],
  policy: Policy,
  take: (turn: Turn<O>) => Promise<O>,
  journal?: Journal<O>,
): Promise<Decided<Verdict & { readonly rows: readonly Row<O>[] }>> {
  const blank = { turns: 0, limit: 0, seconds: 0 };
  const rows = combinations.map((values, at): Row<O> => journal?.kept?.get(at) ?? { values, ...blank });
  const keep = (at: number, row: Row<O>): void => {
    rows[at] = row;
    journal?.keep(at, row);
  };
  const countFinal = (): number => (rows.some(isOpen) ? rows.findIndex(isOpen) : rows.length);
  let final = countFinal();
  for (let next = chooseTurn(rows, policy); next !== undefined; next = chooseTurn(rows, policy)) {
    const [{ at, ...changes }, ended, start] = [next, journal?.termination(), performance.now()];
    const row = present(rows[at]);
    // Assumptions can take as long as a search. If the terminated thread was in one, it is not evaluated again.
    if (ended === undefined) journal?.onBegin(finite(secondsLeft(rows, policy)));
    const beginSearch = (): number | undefined => {
      if (ended === undefined) keep(at, { ...row, isSearching: true });
      return finite(changes.limit);
    };
    const outcome = ended && !row.isSearching ? row.outcome : await take({ ...row, beginSearch });
    // A turn that overruns its limit, as by compiling, takes nothing from the others.
    const spent = (ended?.seconds ?? 0) + (performance.now() - start) / 1000;
    const seconds = row.seconds + Math.min(spent, changes.limit);
    keep(at, { ...row, ...changes, outcome, turns: row.turns + 1, seconds, isSearching: false });
    for (; final < countFinal(); final++) journal?.onFinal(present(rows[final]));
    // Even an interrupted loop needs one result.
    const isInterrupted = policy.signal?.aborted && outcome?.status !== "skipped";
    if (isInterrupted || (ended !== undefined && ended.cut !== "time")) break;
    journal?.onGoOn();
  }
  for (const row of rows.slice(final)) journal?.onFinal(row);

  const statuses = rows.map(({ outcome }) => outcome?.status).filter((status) => status !== "skipped");
  if (statuses.length === 0) throw allExcluded();
  const isDecided = statuses.every((status) => status === "holds");
  return recall({ status: statuses.includes("fails") ? "fails" : isDecided ? "holds" : "incomplete", rows });
}

/** Returns the row that has the next turn, and its time limit. */
export function chooseTurn(rows: readonly Row<Outcome>[], policy: Policy) {
  const left = Math.max(0, secondsLeft(rows, policy));
  if (left <= 0 && rows.some(({ turns, outcome }) => turns > 0 && outcome?.status !== "skipped")) return undefined;

  // A failure ends the loop. A hunt first tries the smaller combinations again.
  const failed = policy.mayContinue ? undefined : rows.find(hasFailed);
  if (failed !== undefined) {
    const smaller = rows.slice(0, rows.indexOf(failed)).filter((row) => isOpen(row) && !row.isRetried);
    const [first] = policy.isHunt && failed.outcome?.status === "fails" ? smaller : [];
    const limit = Math.min(Math.max(FIRST_HUNT, failed.seconds), left / smaller.length);
    return first && { at: rows.indexOf(first), limit, isRetried: true };
  }

  // Those with the fewest turns share the time. A check starts anew, so it needs a longer turn than before.
  const isWorthATurn = ({ turns, limit }: Row<Outcome>): boolean =>
    turns === 0 || left > Math.max(LEAST, policy.isHunt ? 0 : 1.5 * limit);
  const open = rows.filter((row) => isOpen(row) && isWorthATurn(row));
  const fewest = Math.min(...open.map(({ turns }) => turns));
  const waiting = open.filter(({ turns }) => turns === fewest);
  const [row] = waiting;
  if (row === undefined) return undefined;
  const [at, share] = [rows.indexOf(row), left / waiting.length];
  if (!policy.isHunt) return { at, limit: Math.min(left, Math.max(share, 2 * row.limit)) };
  // The turns of a hunt double. They share the rest if it is too short for one more round.
  const doubled = FIRST_HUNT * 2 ** fewest;
  const isLast = left < doubled * (waiting.length + 2 * open.length);
  return { at, limit: isLast ? share : doubled };
}

function secondsLeft(rows: readonly Row<Outcome>[], { seconds = Infinity }: Policy): number {
  return rows.reduce((left, row) => left - row.seconds, seconds);
}

function finite(seconds: number): number | undefined {
  return Number.isFinite(seconds) ? Math.ceil(1000 * seconds) / 1000 : undefined;
}
