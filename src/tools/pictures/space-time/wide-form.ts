import type { Arrangement, PlacedNode, Room, Story } from "./layout.js";
import type { Node } from "./parts.js";
import { boxOf, COVER, type Placement } from "./placement.js";
import { headerOf, heightOf, type Plan, planOf, stack } from "./plan.js";
import { colourOf, FACT } from "./row-texts.js";

/*
 * The wide form of a space-time diagram: straight arrows with labels, and boxes on the lanes. No label is cut, or
 * touches another label or an event.
 */

/** The widths at which labels wrap, with what each gap between lanes gets beyond its need. The best come first. */
const DIVISIONS = [200, 160, 124, 96, 68].flatMap((labels) => [70, 0].map((gap) => ({ labels, gap })));
/** More labelled arrows are hard to follow, and so are arrows if four labels cover others. */
const [MAX_ARROWS, MAX_CLUTTER] = [16, 4 * COVER];
/** Only so few arrows are untangled, which takes many placements. */
const FEW_ARROWS = 6;
/** Spare room heightens the rows up to this size. */
const ROOMY_ROW = 84;
/** Heights that are offered in turn to the row whose arrows gain most. They grow with rows above `EASY_ROW`. */
const BONUSES = [64, 40, 24];
const EASY_ROW = 38;
/** The time of a placement grows with the square of its arrows. */
const MAX_SCROLLING_ARROWS = 32;
/** The pixels that a scrolling diagram spends to avoid one unit of clutter. */
const HEIGHT_PER_CLUTTER = 6;
/** A narrower label breaks after almost every word. */
const MIN_EASY_LABEL = 124;

/** Returns undefined unless all of it fits the room. Takes the first division in which no label covers an arrow. */
export function arrangeWide(story: Story, room: Room): Arrangement | undefined {
  const { events, arrows } = story.causality;
  if (arrows.length > MAX_ARROWS || events.length * FACT.lineHeight > (room.height ?? Infinity)) return undefined;
  let best: { readonly plan: Plan; readonly placement: Placement; readonly clutter: number } | undefined;
  for (const division of DIVISIONS) {
    const plan = planOf(story, room, division);
    const lowest = plan.width <= room.width ? stackWithin(plan, room, 0) : undefined;
    if (lowest === undefined) continue;
    const placement = room.height === undefined ? lowest : spendHeight(plan, room);
    const clutter = placement.clutter();
    if (best === undefined || clutter + COVER / 2 < best.clutter) best = { plan, placement, clutter };
    if (clutter < COVER || arrows.length > FEW_ARROWS) break;
  }
  return best && best.clutter < MAX_CLUTTER ? arrange(story, best.plan, best.placement) : undefined;
}

/** Accepts any height and any clutter, and takes the division that has the least of both. */
export function arrangeScrolling(story: Story, given: Room): Arrangement | undefined {
  if (story.causality.arrows.length > MAX_SCROLLING_ARROWS) return undefined;
  const room = { ...given, isTight: true };
  let best: { readonly plan: Plan; readonly placement: Placement; readonly cost: number } | undefined;
  for (const division of DIVISIONS.filter(({ gap }) => gap > 0)) {
    if (best !== undefined && division.labels < MIN_EASY_LABEL) break;
    const plan = planOf(story, room, division);
    if (plan.width > room.width) continue;
    const lowest = stack(plan, room, 0);
    const placement = heightOf(plan, lowest) < (room.height ?? 0) ? stretch(plan, room, []) : lowest;
    const clutter = placement.clutter();
    const cost = heightOf(plan, placement) + HEIGHT_PER_CLUTTER * clutter;
    if (best === undefined || cost < best.cost) best = { plan, placement, cost };
    if (clutter < COVER) break;
  }
  return best && arrange(story, best.plan, best.placement);
}

function arrange(story: Story, plan: Plan, placement: Placement): Arrangement {
  const { parts, texts, lanes, width, numbersX, sentencesX } = plan;
  const { nameHeight, headerHeight } = headerOf(parts);
  const rows = placement.rows.flatMap((row, at) => (texts[at] ? [{ ...row, ...texts[at] }] : []));
  const headers = parts.headers.map(({ name, label: { text, width, height } }, column) => {
    const x = lanes[column] ?? 0;
    return {
      x,
      name: { text: name, box: { x, y: nameHeight - 2 - name.height / 2, width: name.width, height: name.height } },
      slant: 0,
      label: { text, box: { x, y: nameHeight + height / 2, width, height } },
    };
  });
  const placeNode = (node: Node, row: number): PlacedNode => {
    const { kind, text, column } = node;
    return { kind, text, colour: colourOf(story, column), box: boxOf(node, lanes, rows[row]?.y ?? 0) };
  };
  return {
    form: "wide",
    width,
    headerHeight,
    headers,
    numbersX,
    sentencesX,
    rows,
    events: parts.events.flatMap((node, row) => (node ? [placeNode(node, row)] : [])),
    tags: parts.tags.flatMap((nodes, row) => nodes.map((node) => placeNode(node, row))),
    arrows: placement.finish().map(({ link: { style, tone, label }, pieces, label: box }, at) => {
      const { from, to } = story.causality.arrows[at] ?? {};
      return { from, to, style, tone, pieces, label: { box, text: label.text } };
    }),
  };
}

function spendHeight(plan: Plan, room: Room): Placement {
  const even = stretch(plan, room, []);
  if (even.clutter() === 0 || plan.parts.links.length > FEW_ARROWS) return even;
  const uneven = untangle(plan, room);
  return uneven.clutter() + 1 < even.clutter() ? uneven : even;
}

/** Returns undefined if the rows are higher than the room. */
function stackWithin(plan: Plan, room: Room, pitch: number, extra?: readonly number[]): Placement | undefined {
  const { height = Infinity } = room;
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
