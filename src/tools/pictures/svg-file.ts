import { explainHistory, legendOf } from "../../check/report/history/phrases.js";
import type { History, HistoryCall } from "../../core/contracts/history.js";
import { escapeXml } from "../../core/report/printable-text.js";
import { drawHistory } from "./history.js";
import { type Form, type Layout, layOut, layOutInWindow, type Story } from "./space-time/layout.js";
import {
  colourOf,
  drawArrow,
  drawEvent,
  drawHeader,
  drawLanes,
  drawLegend,
  drawRowText,
  drawText,
  group,
  type Palette,
  SAMPLE,
  type Shape,
} from "./space-time/shapes.js";
import { type Font, wrap } from "./text.js";

/** The colours of the explorer's light theme. */
export const PALETTE: Palette = {
  panel: "#ffffff",
  hover: "#eceff4",
  line: "#d9dee6",
  text: "#1a2029",
  muted: "#566071",
  bad: "#b3261e",
  badSoft: "#fdeceb",
  race: "#ad4a00",
  mark: "#ffd84d",
  markSoft: "#fff8d9",
  onMark: "#1a2029",
  actors: ["#1f5fbf", "#8232b4", "#1a7238", "#75600a", "#006b78", "#4a5a80"],
};
const FAMILY = "'Segoe UI', 'Helvetica Neue', Arial, 'DejaVu Sans', sans-serif";
const TITLE: Font = { size: 20, lineHeight: 26, isBold: true };
const CAPTION: Font = { size: 14, lineHeight: 19, isBold: false };
const LEGEND: Font = { size: 12, lineHeight: 18, isBold: false };
const MARGIN = 20;
/** With its title, a short trace fills a slide of 16:9. */
const ROOM = { width: 1000, height: 460 };
/** A crowded diagram gets this width for each lane, and this height for each arrow. */
const [LANE, ARROW] = [190, 56];
/** With its title and legend, a diagram of this height fits a screen of 720 pixels. */
const MAX_HEIGHT = 580;
const [MIN_WIDTH, NARROW_WIDTH] = [600, 760];

/** Returns an SVG document with a title, the paragraphs of a caption, a history, the diagram and its legend. */
export function formatStorySvg(story: Story, title: string, captions: readonly string[], history?: History): string {
  const layout = layOutForFile(story);
  const calls = history && drawCalls(history, story, layout);
  const width = Math.max(MIN_WIDTH, layout.width, calls?.width ?? 0, wrap([title], TITLE, ROOM.width).width);
  const [heading, caption] = [wrap([title], TITLE, width), wrap(captions, CAPTION, width)];
  const callsTop = heading.height + caption.height + 16;
  const headerTop = callsTop + (calls?.height ?? 0);
  const bodyTop = headerTop + layout.headerHeight;
  const legend = drawLegendLines(story, layout.form, width);
  const legendTop = bodyTop + layout.height + 10;
  const shapes = [
    ...drawText(heading, 0, 0, PALETTE.text),
    ...drawText(caption, 0, heading.height + 2, PALETTE.muted),
    ...(calls === undefined ? [] : [moved("calls", 0, callsTop, calls.shapes)]),
    moved("diagram", 0, headerTop, drawDiagram(layout, PALETTE, width)),
    moved("legend", 0, legendTop, legend.shapes),
  ];
  return formatDocument(shapes, width, legendTop + legend.height, title);
}

/** Draws the bars of a history in the colours of the diagram, and its explanation. */
function drawCalls(history: History, { causality, first }: Story, layout: Layout) {
  const colourOfCall = ({ steps: [step = 0] }: HistoryCall): string => {
    const column = causality.events[step - 1]?.column ?? 0;
    return colourOf(layout.columns[column]?.colour ?? 0, PALETTE);
  };
  const room = Math.max(ROOM.width, layout.width);
  const bars = drawHistory(history, { width: room, palette: PALETTE, colourOf: colourOfCall, first });
  const width = Math.max(MIN_WIDTH, layout.width, bars.width);
  const sentence = wrap([explainHistory(history)], { ...CAPTION, isBold: true }, width);
  const legend = wrap([legendOf(history)], LEGEND, width);
  const top = bars.height + 6;
  const shapes = [
    ...bars.shapes,
    ...drawText(sentence, 0, top, PALETTE.bad),
    ...drawText(legend, 0, top + sentence.height, PALETTE.muted),
  ];
  return { shapes, width, height: top + sentence.height + legend.height + MARGIN };
}

function layOutForFile(story: Story): Layout {
  const { columns, arrows } = story.causality;
  const width = Math.max(ROOM.width, LANE * (columns.length + 1));
  const least = Math.max(ROOM.height, Math.min(MAX_HEIGHT, ARROW * Math.min(arrows.length, story.sentences.length)));
  for (const height of [least, MAX_HEIGHT]) {
    const layout = layOut(story, { width, height });
    if (layout.form === "wide") return layout;
  }
  const crowded = layOutInWindow(story, { width, height: MAX_HEIGHT });
  if (crowded.form === "wide" && crowded.headerHeight + crowded.height <= MAX_HEIGHT) return crowded;
  return layOut(story, { width: Math.max(NARROW_WIDTH, MIN_WIDTH + 22 * columns.length) }, "narrow");
}

/** Returns an SVG document with a margin around shapes of this size. */
export function formatDocument(
  shapes: readonly Shape[],
  width: number,
  height: number,
  title: string,
  margin = MARGIN,
): string {
  const [wide, high] = [width + 2 * margin, height + 2 * margin];
  const size = `width="${wide}" height="${high}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${wide} ${high}" ${size} role="img"`,
    `  font-family="${FAMILY}" text-rendering="geometricPrecision">`,
    `<title>${escapeXml(title)}</title>`,
    `<rect ${size} fill="${PALETTE.panel}"/>`,
    formatShape(moved("picture", margin, margin, shapes)),
    "</svg>\n",
  ].join("\n");
}

/** Draws the header and, below it, the rows at this width. */
export function drawDiagram(layout: Layout, palette: Palette, width = layout.width): readonly Shape[] {
  const rows = layout.rows.map((row, at, { length }) => {
    const isFailure = layout.isFailure && at === length - 1;
    const fill = isFailure ? palette.badSoft : row.isMarked ? palette.markSoft : undefined;
    const look = fill ? { fill } : { fill: palette.hover, "fill-opacity": 0.35 * (at % 2) };
    const ground: Shape = { tag: "rect", attributes: { y: row.top, width, height: row.bottom - row.top, ...look } };
    return group("row", [ground, ...drawRowText(row, layout, palette)]);
  });
  return [
    group("header", drawHeader(layout, palette)),
    moved("body", 0, layout.headerHeight, [
      ...rows,
      ...drawLanes(layout, palette),
      ...layout.arrows.map((arrow) => drawArrow(arrow, palette)),
      ...layout.events.map((event) => drawEvent(event, palette)),
    ]),
  ];
}

export function drawLegendLines(
  story: Story,
  form: Form,
  width: number,
  palette = PALETTE,
): { readonly shapes: readonly Shape[]; readonly height: number } {
  let [x, y] = [0, 0];
  const shapes = drawLegend(story, form, palette).map(({ text, sample, width: start }) => {
    const meaning = wrap([text], LEGEND, width);
    const own = start + 6 + meaning.width;
    if (x + own > width) [x, y] = [0, y + LEGEND.lineHeight];
    const top = (SAMPLE.height - meaning.height) / 2;
    const entry = moved("entry", x, y, [group("sample", sample), ...drawText(meaning, start + 6, top, palette.muted)]);
    x += own + 20;
    return entry;
  });
  return { shapes, height: shapes.length === 0 ? 0 : y + SAMPLE.height };
}

export function moved(name: string, x: number, y: number, shapes: readonly Shape[]): Shape {
  return group(name, shapes, { transform: `translate(${x} ${y})` });
}

export function formatShape({ tag, attributes, content }: Shape): string {
  const pairs = Object.entries(attributes).map(([name, value]) => ` ${name}="${escapeXml(String(value))}"`);
  if (content === undefined) return `<${tag}${pairs.join("")}/>`;
  // Within a text, a line break would be drawn as a space.
  const gap = tag === "text" ? "" : "\n";
  const inner = typeof content === "string" ? escapeXml(content) : ["", ...content.map(formatShape), ""].join(gap);
  return `<${tag}${pairs.join("")}>${inner}</${tag}>`;
}
