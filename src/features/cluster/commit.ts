import { joinArms } from "../../speed/abi/arm-sets.js";
import { isFailure, isOfState, keyOf } from "./events.js";
import type { FlagName, Flags } from "./expander.js";
import type { ClusterEvent, Manifest, SearchFiles, Totals } from "./files.js";
import type { JobResult, SearchPlan } from "./job.js";
import { StoreError } from "./store.js";

const NOTHING: Totals = {
  states: 0,
  initial: 0,
  outside: 0,
  excluded: [],
  steps: 0,
  depth: 0,
  stored: 0,
  spilled: 0,
  reloads: 0,
};

/**
 * Writes the manifest of a level from the results of its jobs, unless it exists, and removes the successors that the
 * level has read. It may run any number of times, in several processes at once.
 */
export async function commitLevel(
  files: SearchFiles,
  plan: SearchPlan,
  level: number,
  results: readonly JobResult[],
  onCommitted?: () => Promise<void>,
): Promise<void> {
  if ((await files.find(level)) === undefined) {
    const before = level === 0 ? undefined : await files.manifest(level - 1);
    await files.commit(manifestOf(plan, level, before, results));
  }
  await onCommitted?.();
  const { end } = await files.manifest(level);
  for (const read of [level - 1, ...(end === undefined ? [] : [level])])
    if (read >= 0) await files.store.remove(await files.store.list(files.folderOf("out", read)));
}

function manifestOf(
  plan: SearchPlan,
  level: number,
  before: Manifest | undefined,
  given: readonly JobResult[],
): Manifest {
  const results = given.toSorted((one, other) => one.partition - other.partition);
  const sum = (of: (result: JobResult) => number): number => results.reduce((total, each) => total + of(each), 0);
  const isWhole = results.every((each, at) => each.partition === at && each.level === level);
  if (!isWhole || results.length !== plan.partitions || sum(({ received }) => received) !== (before?.sent ?? 0))
    throw new StoreError(`the jobs of level ${level} have not read all that the level before has sent`);
  const earlier = before?.totals ?? NOTHING;
  const frontier = sum(({ inside }) => inside);
  const constraints = Math.max(earlier.excluded.length, ...results.map(({ outside }) => outside.length));
  const totals: Totals = {
    states: earlier.states + frontier,
    initial: level === 1 ? frontier : earlier.initial,
    outside: earlier.outside + sum(({ found }) => found) - frontier,
    excluded: Array.from(
      { length: constraints },
      (_, at) => (earlier.excluded[at] ?? 0) + sum(({ outside }) => outside[at] ?? 0),
    ),
    steps: earlier.steps + sum(({ steps }) => steps),
    depth: frontier > 0 ? level : earlier.depth,
    stored: earlier.stored + sum((each) => [...each.new, ...each.out].reduce((total, bytes) => total + bytes, 0)),
    spilled: earlier.spilled + sum(({ spilled }) => spilled),
    reloads: earlier.reloads + sum(({ isReloaded }) => Number(isReloaded)),
  };
  // Such a state would be unexplored, without a constraint that the verdict names.
  if (totals.outside > totals.excluded.reduce((total, count) => total + count, 0))
    throw new Error("internal error: a new state is neither inside nor outside the constraints");
  const events = eventsOf(plan, before?.events ?? [], results);
  const sent = sum((each) => each.sent);
  const isCut = frontier > 0 && level >= (plan.maxDepth ?? Number.POSITIVE_INFINITY);
  const hasFailed = !plan.continue && events.some(isFailure);
  return {
    level,
    jobs: results.map(({ attempt, new: found, out }) => ({ attempt, new: found, out })),
    sent,
    frontier,
    totals,
    flags: joined([...(before === undefined ? [] : [before.flags]), ...results.map(({ flags }) => flags)]),
    events,
    end: hasFailed ? "violation" : isCut ? "max-depth" : sent === 0 ? "exhausted" : undefined,
  };
}

/** A search that ends at a wrong state reports nothing about the steps of that level. */
function eventsOf(plan: SearchPlan, earlier: readonly ClusterEvent[], results: readonly JobResult[]): ClusterEvent[] {
  const found = results.flatMap(({ events }) => events);
  const ofStates = found.filter(isOfState);
  const ofSteps = !plan.continue && ofStates.some(isFailure) ? [] : found.filter((event) => !isOfState(event));
  const first = new Map<string, ClusterEvent>();
  for (const event of [...earlier, ...ofStates, ...ofSteps]) first.getOrInsert(keyOf(event.happening), event);
  return [...first.values()];
}

function joined(all: readonly Flags[]): Flags {
  const join = (name: FlagName): number[] =>
    (all[0]?.[name] ?? []).map((_, at) => (all.some((flags) => flags[name][at] === 1) ? 1 : 0));
  const warnings = all.flatMap((flags) => flags.warnings);
  return {
    taken: join("taken"),
    changed: join("changed"),
    tried: join("tried"),
    evaluated: join("evaluated"),
    witnessed: join("witnessed"),
    arms: joinArms(
      all.reduce((longest, { arms = [] }) => Math.max(longest, arms.length), 0),
      all.map(({ arms }) => arms),
    ),
    warnings: warnings.filter(({ span }, at) => warnings.findIndex((first) => first.span.start === span.start) === at),
  };
}
