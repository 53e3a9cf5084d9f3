import { escapeXml } from "../report/printable-text.js";
import { type Layout, layOut, type Story } from "./space-time/layout.js";
import {
  drawArrow,
  drawEvent,
  drawHeader,
  drawLanes,
  drawLegend,
  drawText,
  group,
  type Palette,
  SAMPLE,
  type Shape,
} from "./space-time/shapes.js";
import { type Font, wrap } from "./text.js";

/** The colours of the explorer's light theme. */
const PALETTE: Palette = {
  panel: "#ffffff",
  hover: "#eceff4",
  line: "#c9d0db",
  text: "#1a2029",
  muted: "#566071",
  accent: "#1f5fbf",
  accentSoft: "#e4eefc",
  warn: "#8a5300",
  warnSoft: "#fdf1dc",
  bad: "#b3261e",
  badSoft: "#fdeceb",
};
const STRIPE = "#f8f9fb";
const FAMILY = "'Segoe UI', 'Helvetica Neue', Arial, 'DejaVu Sans', sans-serif";
const TITLE: Font = { size: 20, lineHeight: 26, isBold: true };
const CAPTION: Font = { size: 14, lineHeight: 19, isBold: false };
const LEGEND: Font = { size: 12, lineHeight: 18, isBold: false };
const MARGIN = 20;
/** With its title, a short trace fills a slide of 16:9. */
const ROOM = { width: 920, height: 400 };
/** The room for each step of a longer trace. */
const ROW = 28;
const MIN_WIDTH = 600;

/** Returns an SVG document with a title, the paragraphs of a caption, the diagram and its legend. */
export function formatStorySvg(story: Story, title: string, captions: readonly string[]): string {
  const layout = layOut(story, { ...ROOM, height: Math.max(ROOM.height, ROW * (story.sentences.length + 2)) });
  const width = Math.max(MIN_WIDTH, layout.width, wrap([title], TITLE, ROOM.width).width);
  const [heading, caption] = [wrap([title], TITLE, width), wrap(captions, CAPTION, width)];
  const headerTop = heading.height + caption.height + 16;
  const bodyTop = headerTop + layout.headerHeight;
  const legend = drawLegendLines(story, width);
  const legendTop = bodyTop + layout.height + 10;
  const shapes = [
    ...drawText(heading, 0, 0, PALETTE.text),
    ...drawText(caption, 0, heading.height + 2, PALETTE.muted),
    moved("header", 0, headerTop, drawHeader(layout, PALETTE)),
    moved("body", 0, bodyTop, [
      ...drawRows(layout, width),
      ...drawLanes(layout, PALETTE),
      ...layout.arrows.map((arrow) => drawArrow(arrow, PALETTE)),
      ...layout.events.map((event) => drawEvent(event, PALETTE)),
    ]),
    moved("legend", 0, legendTop, legend.shapes),
  ];
  const [wide, high] = [width + 2 * MARGIN, legendTop + legend.height + 2 * MARGIN];
  const size = `width="${wide}" height="${high}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${wide} ${high}" ${size} role="img"`,
    `  font-family="${FAMILY}" text-rendering="geometricPrecision">`,
    `<title>${escapeXml(title)}</title>`,
    `<rect ${size} fill="${PALETTE.panel}"/>`,
    formatShape(moved("picture", MARGIN, MARGIN, shapes)),
    "</svg>\n",
  ].join("\n");
}

function drawRows({ rows, sentencesX, isFailure }: Layout, width: number): readonly Shape[] {
  return rows.map(({ top, y, bottom, number, sentence, effects, note }, at) => {
    const fill = isFailure && at === rows.length - 1 ? PALETTE.badSoft : at % 2 === 1 ? STRIPE : PALETTE.panel;
    const textTop = y - sentence.height / 2;
    return group("row", [
      { tag: "rect", attributes: { y: top, width, height: bottom - top, fill } },
      ...drawText(
        wrap([number], { ...sentence.font, size: 11 }, width),
        sentencesX - 12,
        textTop,
        PALETTE.muted,
        "end",
      ),
      ...drawText(sentence, sentencesX, textTop, at === 0 ? PALETTE.muted : PALETTE.text),
      ...drawText(effects, sentencesX, textTop + sentence.height, PALETTE.muted),
      ...drawText(
        note,
        sentencesX,
        textTop + sentence.height + effects.height,
        isFailure ? PALETTE.bad : PALETTE.accent,
      ),
    ]);
  });
}

function drawLegendLines(
  { causality }: Story,
  width: number,
): { readonly shapes: readonly Shape[]; readonly height: number } {
  let [x, y] = [0, 0];
  const shapes = drawLegend(causality.arrows, PALETTE).map(({ text, sample }) => {
    const meaning = wrap([text], LEGEND, width);
    const own = SAMPLE.width + 6 + meaning.width;
    if (x + own > width) [x, y] = [0, y + LEGEND.lineHeight];
    const top = (SAMPLE.height - meaning.height) / 2;
    const entry = moved("entry", x, y, [...sample, ...drawText(meaning, SAMPLE.width + 6, top, PALETTE.muted)]);
    x += own + 20;
    return entry;
  });
  return { shapes, height: shapes.length === 0 ? 0 : y + SAMPLE.height };
}

function moved(name: string, x: number, y: number, shapes: readonly Shape[]): Shape {
  return group(name, shapes, { transform: `translate(${x} ${y})` });
}

function formatShape({ tag, attributes, content }: Shape): string {
  const pairs = Object.entries(attributes).map(([name, value]) => ` ${name}="${escapeXml(String(value))}"`);
  if (content === undefined) return `<${tag}${pairs.join("")}/>`;
  const inner = typeof content === "string" ? escapeXml(content) : `\n${content.map(formatShape).join("\n")}\n`;
  return `<${tag}${pairs.join("")}>${inner}</${tag}>`;
}
