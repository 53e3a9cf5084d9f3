import { type Fold, findFolds } from "./folds.js";
import type { Room, Story } from "./layout.js";
import { COVER, type Placement } from "./placement.js";
import { heightOf, type Plan, planOf, stack } from "./plan.js";
import { SENTENCE } from "./row-texts.js";

/* Fits a space-time diagram into its room: it divides the width, folds bookkeeping, and spends the spare height. */

/** Widths at which labels can wrap, and what each gap between lanes can get beyond its need. */
const [LABEL_WIDTHS, GAPS] = [
  [200, 160, 124, 96, 68],
  [140, 70, 35, 0],
];
/** With more events or arrows, only one division of the width is tried. */
const MANY = 40;
/** Clutter is measured only with at most this many arrows. */
const FEW_ARROWS = 16;
/** Spare room heightens the rows up to this size. */
const ROOMY_ROW = 84;
/** Bookkeeping folds until the other rows can have this height. */
const EASY_ROW = 38;
/** Heights that are offered in turn to the row whose arrows gain most. */
const BONUSES = [64, 40, 24];
/** A wider lane is no easier to read. */
const WIDE_LANE = 170;
/** Costs in pixels of height: for a unit of clutter, a pixel of a label's height, and a pixel less for the lanes. */
const [CLUTTER_COST, LABEL_COST, NARROW_COST] = [2, 0.4, 0.1];
/** The cost of a pixel of text that does not fit the line of its step, and the most that count in a row. */
const [LACK_COST, MAX_LACK] = [0.08, 100];
const SCROLL_COST = 200;

/** `opened`: an event that has a row of its own. The other rows fold as they do without it. */
export function fitPlan(
  story: Story,
  room: Room,
  opened: number,
): { readonly plan: Plan; readonly placement: Placement } {
  let folds = room.height === undefined || room.rows !== undefined ? [] : findFolds(story);
  let plan = choosePlan(story, room, folds);
  while (folds.length > 0) {
    const longer = planOf(story, room, folds.slice(0, -1), plan.division);
    if (stackWithin(longer, room, EASY_ROW) === undefined) break;
    [plan, folds] = [longer, folds.slice(0, -1)];
  }
  const closed = folds.filter(({ first, last }) => opened < first || opened > last);
  if (closed.length < folds.length) plan = planOf(story, room, closed, plan.division);
  let best = spendHeight(plan, room);
  // A narrower label may find a place beside the arrow that it covers. Wider lanes come before yet more lines.
  const narrower = LABEL_WIDTHS.filter((width) => width < plan.division.labels).slice(0, 2);
  const divisions = narrower.flatMap((labels) => {
    const sameLanes = plan.division.gap + plan.division.labels - labels;
    return [sameLanes, ...GAPS.slice(0, 1).filter((gap) => gap > sameLanes)].map((gap) => ({ labels, gap }));
  });
  for (const division of divisions) {
    if (plan.parts.links.length > FEW_ARROWS / 2 || best.placement.clutter() < COVER) break;
    const other = spendHeight(planOf(story, room, closed, division), room);
    const isWithin = heightOf(other.plan, other.placement) <= (room.height ?? 0) && other.plan.width <= room.width;
    if (isWithin && other.placement.clutter() + COVER / 2 < best.placement.clutter()) best = other;
  }
  return best;
}

function spendHeight(plan: Plan, room: Room): ReturnType<typeof fitPlan> {
  const even = stretch(plan, room, []);
  if (heightOf(plan, even) > (room.height ?? 0) || plan.parts.links.length > FEW_ARROWS || even.clutter() === 0)
    return { plan, placement: even };
  const uneven = untangle(plan, room);
  return { plan, placement: uneven.clutter() + 1 < even.clutter() ? uneven : even };
}

/** Returns the plan that fits the room best. Of those that fit, it prefers wide lanes and labels of one line. */
function choosePlan(story: Story, room: Room, folds: readonly Fold[]): Plan {
  const { events, arrows } = story.causality;
  if (Math.max(story.states ?? events.length, arrows.length) > MANY)
    return planOf(story, room, folds, { labels: room.isBare ? 96 : 160, gap: 45 });
  const plans = LABEL_WIDTHS.flatMap((labels) => GAPS.map((gap) => planOf(story, room, folds, { labels, gap })));
  const widest = Math.max(room.width, 1.1 * Math.min(...plans.map(({ width }) => width)));
  const distinct = new Map(plans.map((plan) => [`${plan.lanes} ${labelHeightOf(plan)}`, plan]));
  const rated = [...distinct.values()].map((plan) => {
    if (plan.width > widest) return { plan, cost: Infinity };
    const placement = stack(plan, { width: room.width, isTight: room.isTight }, 0);
    const height = heightOf(plan, placement);
    const excess = Math.max(0, plan.width / Math.max(1, room.width) - 1);
    const size = (height / 5 + Math.max(height, room.height ?? 0)) * (excess > 0 ? 1.3 + 4 * excess : 1);
    const clutter = arrows.length > FEW_ARROWS ? 0 : CLUTTER_COST * placement.clutter();
    return {
      plan,
      cost:
        size +
        clutter +
        (height > (room.height ?? Infinity) ? SCROLL_COST : 0) +
        LACK_COST * plan.texts.reduce((sum, { lack }) => sum + Math.min(lack, MAX_LACK), 0) +
        LABEL_COST * labelHeightOf(plan) -
        NARROW_COST * Math.min(plan.numbersX, WIDE_LANE * plan.lanes.length),
    };
  });
  return rated.reduce((best, each) => (each.cost < best.cost ? each : best)).plan;
}

function labelHeightOf({ parts: { links, events, headers } }: Plan): number {
  const labels = [...events, ...[...links, ...headers].map(({ label }) => label), ...headers.map(({ wait }) => wait)];
  return labels.reduce((sum, label) => sum + (label?.height ?? 0), 0);
}

/** Returns undefined if the rows are higher than the room. */
function stackWithin(plan: Plan, room: Room, pitch: number, extra?: readonly number[]): Placement | undefined {
  const { height = 0 } = room;
  if (plan.texts.length * SENTENCE.lineHeight > height) return undefined;
  const placement = stack(plan, room, pitch, extra);
  return heightOf(plan, placement) <= height ? placement : undefined;
}

/** Heightens all rows as far as the room allows, and `maxClutter` if it is given. */
function stretch(plan: Plan, room: Room, extra: readonly number[], maxClutter?: number): Placement {
  let [pitch, best] = [0, stack(plan, room, 0, extra)];
  for (let step = 64; step >= 1; step /= 2) {
    const scaled = extra.map((height) => height * Math.max(1, (pitch + step) / EASY_ROW));
    const higher = pitch + step <= ROOMY_ROW ? stackWithin(plan, room, pitch + step, scaled) : undefined;
    if (higher && (maxClutter === undefined || higher.clutter() <= maxClutter)) [pitch, best] = [pitch + step, higher];
  }
  return best;
}

/** With rows of equal height, the arrows of a broadcast lie on one line. Single higher rows fan them out. */
function untangle(plan: Plan, room: Room): Placement {
  const ends = new Set(
    plan.parts.links.flatMap(({ fromRow, toRow }) => (toRow === undefined ? [] : [fromRow + 1, toRow])),
  );
  let best = { extra: plan.texts.map(() => 0), clutter: stack(plan, room, 0).clutter() };
  for (const bonus of BONUSES) {
    const before = best.extra;
    for (const row of best.clutter > 0 ? ends : []) {
      const extra = before.with(row, (before[row] ?? 0) + bonus);
      const clutter = stackWithin(plan, room, 0, extra)?.clutter() ?? Infinity;
      if (clutter < best.clutter) best = { extra, clutter };
    }
  }
  return stretch(plan, room, best.extra, best.clutter);
}
