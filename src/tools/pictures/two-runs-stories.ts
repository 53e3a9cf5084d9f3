import type { Outline } from "../../core/contracts/outline.js";
import type { FirstRun, TwoRuns } from "../stepping/two-runs.js";
import type { Story } from "./space-time/layout.js";
import { isMessage } from "./space-time/parts.js";
import { storyOf } from "./space-time/space-time-svg.js";

export interface RunOfModel extends Pick<FirstRun, "trace" | "claim" | "failingStep"> {
  readonly model: Outline;
}

/** The content of the picture of two runs. */
export interface TwoStories {
  readonly runs: TwoRuns;
  /** Only that of the first run if no second one was found. */
  readonly stories: readonly Story[];
  /** The comments of the two models, if they differ. */
  readonly comments: readonly string[];
  /** The participant that has the view. */
  readonly observer: string | undefined;
}

/** A participant has the same colour in both runs, and a message the same look. */
export function storiesOf(runs: TwoRuns, first: RunOfModel, second: RunOfModel | undefined): TwoStories {
  const own = (second ? [first, second] : [first]).map(({ trace, model, claim, failingStep: failing }) =>
    storyOf(trace, model, { violated: claim, failing, error: failing && "ends in an error" }),
  );
  const names = [...new Set(own.flatMap(({ causality }) => causality.columns))];
  const messages = own.flatMap(({ causality }) => causality.arrows).filter(isMessage);
  const observer = findObserver(runs, own, names);
  const stories = own.map((story) => ({
    ...story,
    colours: story.causality.columns.map((name) => names.indexOf(name)),
    contents: messages.map(({ label, text }) => label ?? text),
    highlighted: observer === undefined ? undefined : story.causality.columns.indexOf(observer),
  }));
  const comments = [first, second].map((run) => run?.model.chosen?.doc?.replace(/\s+/g, " ") ?? "");
  return { runs, stories, comments: comments[0] === comments[1] ? [] : comments, observer };
}

/** Returns the only participant that the view names, or else the only one whose steps change the view. */
function findObserver(
  { view, rows }: TwoRuns,
  stories: readonly Story[],
  names: readonly string[],
): string | undefined {
  if (view === undefined) return undefined;
  // `Zoe` in `heard[Zoe]` or `sees(Zoe)`, and `P(1)` in `P(1).seen`.
  const mentions: readonly string[] = [
    /(?<=[\p{L}\w][[(])[^[\](),]+/gu,
    /[\p{L}\w]+(\([^()]*\))?(?=\.| at )/gu,
  ].flatMap((pattern) => view.match(pattern) ?? []);
  const changers = stories.flatMap(({ causality: { columns, events } }, side) =>
    rows.flatMap((row) => (row.view ? (columns[events[(row.cells[side]?.state ?? 0) - 1]?.column ?? -1] ?? []) : [])),
  );
  const candidates = [mentions, changers].map((found) => names.filter((name) => found.includes(name)));
  return candidates.find(({ length }) => length === 1)?.[0];
}
