import type { Story } from "./layout.js";

/* Bookkeeping is a step without an arrow, a tag, or a change of a band or the claim. Several can share a row. */

/** The events of one row, by their indices. */
export interface Fold {
  readonly first: number;
  readonly last: number;
}

const MAX_FOLD = 8;

/** Returns for each event whether it is bookkeeping. With a single participant, no step is. */
export function findBookkeeping(story: Story): readonly boolean[] {
  const { causality, bands = [], marks, decisive = [], loop } = story;
  const ends = new Set(causality.arrows.flatMap(({ from, to }) => [from, to]));
  const changes = new Set([...bands.flatMap(({ from, to }) => [from, to]), ...decisive]);
  return causality.events.map(({ state, labels = [] }, event, { length }) => {
    const isNotable = ends.has(event) || changes.has(event + 1) || labels.length > 0 || marks?.[event] !== undefined;
    const isOfClaim = Boolean(story.changes?.[event]?.length);
    return causality.columns.length > 1 && !isNotable && !isOfClaim && state !== loop && event < length - 1;
  });
}

/** Returns the folds that are possible, the longest first. */
export function findFolds(story: Story): readonly Fold[] {
  const { events } = story.causality;
  const runs: { readonly first: number; last: number }[] = [];
  for (const [event, isBookkeeping] of findBookkeeping(story).entries()) {
    if (!isBookkeeping) continue;
    const run = runs.at(-1);
    const isNext = run?.last === event - 1 && events[run.last]?.column === events[event]?.column;
    if (isNext && event - run.first < MAX_FOLD) run.last = event;
    else runs.push({ first: event, last: event });
  }
  const lengthOf = ({ first, last }: Fold): number => last - first + 1;
  return runs.filter((run) => lengthOf(run) > 1).sort((one, other) => lengthOf(other) - lengthOf(one));
}

/** Returns the events of each row. The row of the first state has the event -1. */
export function groupRows(events: number, folds: readonly Fold[]): readonly Fold[] {
  const lasts = new Map(folds.map(({ first, last }) => [first, last]));
  const rows: Fold[] = [];
  for (let first = -1; first < events; first = (lasts.get(first) ?? first) + 1)
    rows.push({ first, last: lasts.get(first) ?? first });
  return rows;
}
