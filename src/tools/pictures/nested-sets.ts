import { sampleEvenly } from "../../core/base/sample-evenly.js";
import { groupDigits, joinWords, pluralize } from "../../core/report/phrases.js";
import type { Dot, StateGroup, StateSets } from "../stepping/state-sets.js";
import { drawText, group, type Shape } from "./space-time/shapes.js";
import { formatDocument, PALETTE } from "./svg-file.js";
import { abridge, type Font, wrap } from "./text.js";

/*
 * An Euler diagram of states. From left to right: reachable states that violate the invariant, those that satisfy it,
 * its unreachable states, and all others. The others have no dots.
 */

export type SetColours = Readonly<Record<"panel" | "text" | "muted" | "bad" | "good" | "weak", string>>;
const COLOURS: SetColours = { ...PALETTE, good: "#1a7238", weak: "#6b3fc4" };

const LABEL: Font = { size: 13, lineHeight: 20, isBold: true };
const NOTE: Font = { size: 12, lineHeight: 17, isBold: false };
export const SETS_HEIGHT = 164;
const [DOTS_TOP, DOTS_HEIGHT, PAD, MIN_PITCH] = [66, 80, 7, 8];
/** The least room for the unreachable states, and for the head of the arrow. */
const [MIN_ZONE, OUTSIDE] = [24, 44];

interface PlacedDot extends Dot {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

/** Returns the shapes, and sentences that say what they show. */
export function drawNestedSets(sets: StateSets, width: number, colours: SetColours = COLOURS) {
  const { violating, reached, unreached, typeCorrect, exit, claims } = sets;
  const reachable = violating.count + reached.count;
  const left = violating.count === 0 ? PAD : PAD + 0.16 * width;
  const middle = Math.max(150, left + 0.27 * width);
  // The root keeps a small share of very many states visible.
  const share = (unreached.count / Math.max(1, typeCorrect - reachable)) ** (typeCorrect > 1000 ? 1 / 3 : 1);
  const zone = unreached.count === 0 ? 0 : MIN_ZONE + share * Math.max(0, width - middle - PAD - MIN_ZONE - OUTSIDE);
  const right = middle + zone + PAD;
  const start = violating.count === 0 ? 2 * PAD : PAD;
  const outside = place(violating, start + 3, left - 3);
  const inside = place(reached, middle - 3, left + PAD + 3);
  const extra = place(unreached, middle + 4, right - 3);
  const all = [...outside, ...inside, ...extra];
  const from = all.find(({ id }) => id === exit?.from.id);
  const known = outside.find(({ id }) => id === exit?.to.id);
  const to = known ?? (from && exit && { ...exit.to, x: Math.min(width - 14, right + 50), y: from.y - 14, radius: 5 });
  const tone = violating.count + sets.leaving + sets.failing === 0 ? colours.good : colours.weak;
  const box = (text: string, x: number, end: number, level: number, colour: string): Shape => {
    const y = 1 + 22 * level;
    const size = { x, y, width: end - x, height: SETS_HEIGHT - y - 1 - 6 * level, rx: 10 };
    const look = { fill: level === 1 ? colour : colours.panel, "fill-opacity": level === 1 ? 0.12 : 0.6 };
    const label = drawText(abridge(text, LABEL, width - x), x + PAD, y + 1, colour);
    return group("set", [{ tag: "rect", attributes: { ...size, ...look, stroke: colour } }, ...label]);
  };
  const count = groupDigits(reached.count + unreached.count);
  const named = `${joinWords(claims)}: ${count}`;
  const title = wrap([named], LABEL, Infinity).width < right - left ? named : `Invariant: ${count}`;
  const shapes = [
    box(`All states: ${groupDigits(typeCorrect)}`, 1, width - 1, 0, colours.muted),
    box(title, left, right, 1, tone),
    box(`Reachable: ${groupDigits(reachable)}`, start, middle, 2, colours.text),
    ...outside.map((dot) => drawDot(dot, colours.bad, colours.bad)),
    ...inside.map((dot) => drawDot(dot, colours.text, colours.text)),
    ...extra.map((dot) => drawDot(dot, dot.isLeaving ? tone : colours.panel, tone)),
    ...(to && !known ? [drawDot(to, colours.panel, colours.text)] : []),
    ...(from && to ? [drawExit(from, to, known ? colours.bad : tone)] : []),
  ];
  const sample = all.length < reachable + unreached.count ? " The dots are a sample." : "";
  return { shapes, caption: describeSets(sets) + sample };
}

/** Returns the picture with its caption as an SVG document. */
export function formatNestedSetsSvg(sets: StateSets): string {
  const width = 560;
  const { shapes, caption } = drawNestedSets(sets, width);
  const text = wrap([caption], NOTE, width);
  const below = drawText(text, 0, SETS_HEIGHT + PAD, COLOURS.text);
  return formatDocument([...shapes, ...below], width, SETS_HEIGHT + PAD + text.height, caption);
}

function describeSets({ violating, leaving, failing, exit, within }: StateSets): string {
  const scope = within.length === 0 ? "" : ` Only steps from inside ${joinWords(within)} count.`;
  const arrow = exit === undefined ? "" : ` The arrow is ${exit.step}.`;
  if (violating.count > 0)
    return `The invariant is false in ${pluralize(violating.count, "reachable state")}.${arrow}${scope}`;
  const kind = within.length === 0 ? "unreachable state" : "state";
  if (leaving > 0) return `A step leaves the invariant from ${pluralize(leaving, kind)}.${arrow}${scope}`;
  if (failing > 0) return `A step ends in an error from ${pluralize(failing, "state")} of the invariant.${scope}`;
  return `No step leaves the invariant: it is inductive.${scope}`;
}

/** Fills columns from `start` to `end`, so that the last dot is next to the border that the arrow crosses. */
function place({ dots }: StateGroup, start: number, end: number): readonly PlacedDot[] {
  const width = Math.max(MIN_PITCH, Math.abs(end - start));
  const mostRows = DOTS_HEIGHT / MIN_PITCH;
  const shown = sampleEvenly(dots, Math.floor(width / MIN_PITCH) * mostRows);
  const rows = Math.min(mostRows, shown.length, Math.ceil(Math.sqrt((shown.length * DOTS_HEIGHT) / width)));
  const columns = Math.ceil(shown.length / rows);
  const radius = Math.min(5, Math.round(0.33 * Math.min(width / columns, DOTS_HEIGHT / rows)));
  return shown.map((dot, at) => ({
    ...dot,
    x: Math.round(start + ((Math.floor(at / rows) + 0.5) * (end - start)) / columns),
    y: Math.round(DOTS_TOP + (((at % rows) + 0.5) * DOTS_HEIGHT) / rows),
    radius,
  }));
}

function drawDot({ x, y, radius, text }: PlacedDot, fill: string, stroke: string): Shape {
  const size = { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius, rx: radius };
  const content = [{ tag: "title", attributes: {}, content: text }] as const;
  return { tag: "rect", attributes: { class: "dot", ...size, fill, stroke }, content };
}

function drawExit(from: PlacedDot, to: PlacedDot, colour: string): Shape {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const tip = Math.round(Math.hypot(dx, dy)) - to.radius - 1;
  const d = `M${from.radius} -1.5H${tip - 10}V-6L${tip} 0L${tip - 10} 6V1.5H${from.radius}Z`;
  const transform = `translate(${from.x} ${from.y}) rotate(${Math.round((Math.atan2(dy, dx) * 180) / Math.PI)})`;
  return { tag: "path", attributes: { class: "exit", d, transform, fill: colour } };
}
