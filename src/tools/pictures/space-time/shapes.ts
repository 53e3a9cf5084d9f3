import { arrowhead, type Box, type Line, type Point } from "../geometry.js";
import { RUN_GAP, type Text } from "../text.js";
import type { Form, Layout, PlacedArrow, PlacedLabel, PlacedNode, PlacedRow, Story } from "./layout.js";
import { selectArrows } from "./narrow-form.js";
import { type ArrowStyle, kindsOf, styleOf } from "./parts.js";
import { FACT, hasDiamonds, type Ink, NUMBER_GAP } from "./row-texts.js";

/*
 * The SVG elements of a layout, as plain data. The explorer renders them, and `formatSpaceTimeSvg` prints them. They
 * carry their look in attributes, because presentation programs ignore style sheets.
 *
 * A colour has one meaning: red is the fault, yellow a step that has a tag, orange a race, and any other a
 * participant. The remaining arrows are black or grey.
 */

export interface Shape {
  readonly tag: "g" | "path" | "rect" | "text" | "tspan" | "title";
  readonly attributes: Readonly<Record<string, string | number>>;
  /** A string is text, never markup. */
  readonly content?: string | readonly Shape[];
}

type Colour = "panel" | "hover" | "line" | "badSoft" | "mark" | "markSoft" | "onMark" | Exclude<Ink, number>;

export interface Palette extends Readonly<Record<Colour, string>> {
  readonly actors: readonly string[];
}

interface Look {
  readonly legend: string;
  readonly colour: Colour;
  readonly dashes?: string;
  readonly head: "filled" | "hollow" | "open" | "none";
}

const LOOKS: Readonly<Record<ArrowStyle, Look>> = {
  message: { legend: "message", colour: "text", head: "filled" },
  "in transit": { legend: "still in transit", colour: "muted", dashes: "4 4", head: "hollow" },
  lost: { legend: "lost", colour: "muted", head: "none" },
  write: { legend: "write reaches memory", colour: "text", head: "filled" },
  "waiting write": { legend: "write still waits", colour: "text", dashes: "4 4", head: "hollow" },
  "write-read": { legend: "write, then read", colour: "muted", head: "open" },
  "read-write": { legend: "read, then write", colour: "race", dashes: "5 3", head: "open" },
  "write-write": { legend: "write, then write", colour: "muted", dashes: "1 4", head: "open" },
  variable: { legend: "shared variable", colour: "muted", head: "open" },
};
/** The looks of two kinds of messages: their labels, and the widths of their lines. */
const TONES = [
  { fill: "panel", edge: "text", ink: "text", rx: 3, weight: 1.3 },
  { fill: "text", edge: "text", ink: "panel", rx: 3, weight: 2.2 },
] as const;
const HEAD_LENGTH = 9;
/** The widths of a band, of that of a fault, and of the ground of a highlighted lane. */
const STRIPS = { wide: [16, 24, 64], narrow: [8, 12, 22] } as const;
export const SAMPLE = { width: 28, height: 14 } as const;

export function drawHeader({ columns }: Layout, palette: Palette): readonly Shape[] {
  return columns.map(({ name, slant, label, colour }) => {
    const own = colourOf(colour, palette);
    return group("column", [
      ...(slant === 0 ? centred(name.text, name.box, own) : [drawSlanted(name, slant, own)]),
      ...drawBox(label.box, { fill: own, "fill-opacity": 0.12, rx: 9 }),
      ...centred(label.text, label.box, palette.text),
    ]);
  });
}

/** Draws all that lies behind the arrows and the events. */
export function drawLanes(layout: Layout, palette: Palette): readonly Shape[] {
  const { columns, rows, height, bands, tags, loop, loopLabel, isFailure } = layout;
  const [band, faultBand, highlight] = STRIPS[layout.form];
  const colour = isFailure ? palette.bad : palette.text;
  const back = loop && rows.length > 1 ? [stroke([loop], colour, 2), drawHead(loop, "filled", colour, palette)] : [];
  const label = loopLabel ? centred(loopLabel.text, loopLabel.box, colour) : [];
  const strip = (x: number, width: number, fill: string, opacity: number, top = 0, bottom = height) =>
    drawBox({ x, y: (top + bottom) / 2, width, height: bottom - top }, { fill, "fill-opacity": opacity });
  return [
    ...columns.map(({ x, colour, isHighlighted, pieces }) =>
      group("lane", [
        ...(isHighlighted ? strip(x, highlight, colourOf(colour, palette), 0.1) : []),
        ...pieces.flatMap(({ top, bottom }) => strip(x, 2, colourOf(colour, palette), 0.5, top, bottom)),
      ]),
    ),
    ...bands.map(({ x, top, bottom, colour, isFault }) =>
      isFault
        ? group("band fault", strip(x, faultBand, palette.bad, 0.6, top, bottom))
        : group("band", strip(x, band, colourOf(colour, palette), 0.2, top, bottom)),
    ),
    ...tags.map((tag) => group("tag", drawNode(tag, palette))),
    ...(back.length === 0 ? [] : [group("loop", [...back, ...label])]),
  ];
}

export function drawArrow({ style, tone, pieces, label }: PlacedArrow, palette: Palette): Shape {
  const look = tone === undefined ? undefined : TONES[tone];
  const { fill = "hover", edge = "hover", ink = "text", rx = 3, weight } = look ?? {};
  return group(`arrow ${style.replace(" ", "-")}`, [
    ...(pieces.length === 0 ? [] : drawLine(style, pieces, palette, style === "message" ? weight : undefined)),
    ...drawBox(label.box, { fill: palette[fill], stroke: palette[edge], rx }),
    ...centred(label.text, label.box, palette[ink]),
  ]);
}

export function drawEvent(event: PlacedNode, palette: Palette): Shape {
  return group(`event ${event.kind}-node`, drawNode(event, palette));
}

function drawNode(node: PlacedNode, palette: Palette): readonly Shape[] {
  const { kind, box, text } = node;
  const own = colourOf(node.colour, palette);
  if (kind === "loss") return [drawCross(box, palette)];
  if (kind === "crash") return [drawTornBox(box, palette), ...centred(text, box, palette.panel)];
  if (text.lines.length === 0) return drawBox(box, { fill: own, stroke: palette.panel, rx: box.width / 2 });
  const { fill, edge, ink } = {
    step: { fill: palette.panel, edge: own, ink: own },
    marked: { fill: palette.mark, edge: own, ink: palette.onMark },
    fault: { fill: palette.bad, edge: palette.bad, ink: palette.panel },
  }[kind];
  return [...drawBox(box, { fill, stroke: edge, "stroke-width": 1.5, rx: 9 }), ...centred(text, box, ink)];
}

/** Draws the number and the texts of a row. */
export function drawRowText({ y, number, text }: PlacedRow, { sentencesX: x }: Layout, palette: Palette) {
  let bottom = y - FACT.lineHeight / 2;
  const digits = drawText({ ...text, lines: [number], font: FACT }, x - NUMBER_GAP, bottom, palette.muted, "end");
  const lines = text.lines.map(({ runs, height }): Shape => {
    bottom += height;
    const content = runs.map(({ text, font, ink }, at): Shape => {
      const fill = typeof ink === "number" ? colourOf(ink, palette) : palette[ink];
      const look = { fill, "font-size": font.size, ...(font.isBold && { "font-weight": "bold" }) };
      if (at === 0) return { tag: "tspan", attributes: look, content: text };
      return { tag: "tspan", attributes: { ...look, dx: RUN_GAP }, content: ` ${text}` };
    });
    return { tag: "text", attributes: { x: round(x), y: round(bottom - height / 2 + 0.35 * FACT.size) }, content };
  });
  return [group("number", digits), ...lines];
}

/** Returns a sample of the height `SAMPLE.height`, its width and its meaning, for each style that occurs. */
export function drawLegend(story: Story, form: Form, palette: Palette) {
  const { causality, bands = [], marks = [], crashes = [], failure } = story;
  const arrows = form === "wide" ? causality.arrows : selectArrows(story);
  const y = SAMPLE.height / 2;
  const styles = (Object.keys(LOOKS) as ArrowStyle[]).filter((each) => arrows.some((arrow) => styleOf(arrow) === each));
  const lines = styles.map((style) => {
    const end = { x: SAMPLE.width - (style === "lost" ? 7 : 1), y };
    const line = drawLine(style, [[{ x: 1, y }, end]], palette);
    const sample = style === "lost" ? [...line, drawCross(end, palette)] : line;
    return { text: LOOKS[style].legend, sample, width: SAMPLE.width };
  });
  const box = { x: 9, y, width: 16, height: 12 };
  const entry = (isUsed: boolean, text: string, sample: readonly Shape[]) =>
    isUsed ? [{ text, sample, width: 18 }] : [];
  const swatch = (fill: Colour, edge: Colour, rx = 3) =>
    drawBox(box, { fill: palette[fill], stroke: palette[edge], rx });
  const hasTag = marks.some((mark, event) => mark !== undefined && crashes[event] === undefined);
  const hasChange = hasDiamonds(story, form);
  const kinds = form === "wide" ? kindsOf(story) : [];
  const hasFault = bands.some(({ isFault }) => isFault);
  const fault = drawBox(box, { fill: palette.bad, "fill-opacity": 0.6 });
  return [
    ...lines,
    ...kinds.flatMap((kind, tone) => entry(true, `“${kind}”`, swatch(TONES[tone]?.fill ?? "panel", "text"))),
    ...entry(crashes.some(Boolean), "crash", [drawTornBox(box, palette)]),
    ...entry(hasTag, "named step", swatch("mark", "muted", 6)),
    ...entry(hasChange, "part of claim changes", [drawDiamond({ ...box, width: box.height }, palette)]),
    ...entry(hasFault, failure === "deadlock" ? "waits forever" : "cause of failure", fault),
  ];
}

function drawDiamond({ x, y, width }: Box, palette: Palette): Shape {
  const half = width / 2;
  const d = `M${round(x - half)} ${round(y)}l${half} ${-half} ${half} ${half} ${-half} ${half}z`;
  return { tag: "path", attributes: { d, fill: palette.bad } };
}

/** Draws a box with teeth along its top and bottom. */
function drawTornBox({ x, y, width, height }: Box, palette: Palette): Shape {
  const corners = 2 * Math.max(2, Math.round(width / 9));
  const edges = [-1, 1].flatMap((side) =>
    Array.from({ length: corners + 1 }, (_, at) => ({
      x: x + side * width * (0.5 - at / corners),
      y: y + side * (height / 2 - Math.min(4, Math.max(3, height / 6)) * (at % 2)),
    })),
  );
  return { tag: "path", attributes: { d: `${pathOf([edges])}z`, fill: palette.text } };
}

function pathOf(lines: readonly Line[]): string {
  return lines.map((line) => `M${line.map(({ x, y }) => `${round(x)} ${round(y)}`).join("L")}`).join("");
}

export function colourOf(index: number, { actors, text }: Palette): string {
  return actors[index % actors.length] ?? text;
}

/** Draws lines of text below `top`. */
export function drawText(
  text: Pick<Text, "lines" | "font">,
  x: number,
  top: number,
  fill: string,
  anchor = "start",
): readonly Shape[] {
  const { size, lineHeight, isBold } = text.font;
  return text.lines.map((content, at) => {
    const y = round(top + (at + 0.5) * lineHeight + 0.35 * size);
    const attributes = { x: round(x), y, fill, "font-size": size, "text-anchor": anchor };
    return { tag: "text", attributes: isBold ? { ...attributes, "font-weight": "bold" } : attributes, content };
  });
}

export function group(name: string, content: readonly Shape[], attributes: Shape["attributes"] = {}): Shape {
  return { tag: "g", attributes: { class: name, ...attributes }, content };
}

export function centred(text: Text, { x, y }: Point, fill: string): readonly Shape[] {
  return drawText(text, x, y - text.height / 2, fill, "middle");
}

function drawSlanted({ box: { x, y }, text }: PlacedLabel, degrees: number, fill: string): Shape {
  return group("slanted", drawText(text, x, y - text.height / 2, fill), { transform: `rotate(${-degrees} ${x} ${y})` });
}

function drawBox({ x, y, width, height }: Box, look: Shape["attributes"]): readonly Shape[] {
  if (width === 0) return [];
  return [{ tag: "rect", attributes: { x: round(x - width / 2), y: round(y - height / 2), width, height, ...look } }];
}

function drawLine(style: ArrowStyle, pieces: readonly Line[], palette: Palette, weight = 1.3): readonly Shape[] {
  const { colour, dashes, head } = LOOKS[style];
  const look = { class: "line", ...(dashes && { "stroke-dasharray": dashes }) };
  const line = stroke(pieces, palette[colour], style === "write-write" ? 2 : weight, look);
  return head === "none" ? [line] : [line, drawHead(pieces.at(-1) ?? [], head, palette[colour], palette)];
}

function drawHead(line: Line, kind: Look["head"], colour: string, palette: Palette): Shape {
  const corners = arrowhead(line, HEAD_LENGTH, 0.4);
  const shape = stroke([corners], colour, kind === "open" ? 1.8 : 1.2);
  if (kind === "open") return shape;
  const fill = kind === "filled" ? colour : palette.panel;
  return { tag: "path", attributes: { ...shape.attributes, d: `${shape.attributes.d}z`, fill } };
}

function drawCross({ x, y }: Point, palette: Palette): Shape {
  const diagonals = [5, -5].map((dy) => [
    { x: x - 5, y: y - dy },
    { x: x + 5, y: y + dy },
  ]);
  return stroke(diagonals, palette.text, 2.5);
}

function stroke(lines: readonly Line[], colour: string, width: number, look: Shape["attributes"] = {}): Shape {
  const d = pathOf(lines);
  const ends = { "stroke-linecap": "round", "stroke-linejoin": "round" };
  return { tag: "path", attributes: { d, fill: "none", stroke: colour, "stroke-width": width, ...ends, ...look } };
}

function round(length: number): number {
  return Math.round(10 * length) / 10;
}
