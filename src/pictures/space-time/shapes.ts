import type { CausalArrow } from "../../explore/causality/causality.js";
import { type Box, between, distance, type Line, type Point, pointAt } from "../geometry.js";
import type { Text } from "../text.js";
import type { Layout, PlacedArrow, PlacedLabel } from "./layout.js";
import { type ArrowStyle, styleOf } from "./parts.js";

/*
 * The SVG elements of a layout, as plain data. The explorer renders them, and `formatSpaceTimeSvg` prints them. They
 * carry their look in attributes, because presentation programs ignore style sheets.
 */

export interface Shape {
  readonly tag: "g" | "path" | "rect" | "text";
  readonly attributes: Readonly<Record<string, string | number>>;
  /** A string is text, never markup. */
  readonly content?: string | readonly Shape[];
}

export type Palette = Readonly<
  Record<
    "panel" | "hover" | "line" | "text" | "muted" | "accent" | "accentSoft" | "warn" | "warnSoft" | "bad" | "badSoft",
    string
  >
>;

interface Look {
  readonly legend: string;
  readonly colour: keyof Palette;
  /** Behind the label. */
  readonly ground: keyof Palette;
  readonly dashes?: string;
  readonly head: "filled" | "hollow" | "open" | "none";
}

const LOOKS: Readonly<Record<ArrowStyle, Look>> = {
  message: { legend: "message", colour: "text", ground: "hover", head: "filled" },
  "in transit": { legend: "still in transit", colour: "muted", ground: "hover", dashes: "4 4", head: "hollow" },
  lost: { legend: "lost", colour: "bad", ground: "badSoft", head: "none" },
  "write-read": { legend: "write, then read", colour: "accent", ground: "accentSoft", head: "open" },
  "read-write": { legend: "read, then write", colour: "warn", ground: "warnSoft", dashes: "8 4", head: "open" },
  "write-write": { legend: "write, then write", colour: "muted", ground: "hover", dashes: "1 4", head: "open" },
  variable: { legend: "shared variable", colour: "muted", ground: "hover", head: "open" },
};
const HEAD_LENGTH = 9;
export const SAMPLE = { width: 36, height: 14 } as const;

export function drawHeader({ columns }: Layout, palette: Palette): readonly Shape[] {
  return columns.map(({ name, label }) =>
    group("column", [
      ...drawLabel(name, palette.text),
      ...drawBox(label.box, { fill: palette.panel, stroke: palette.muted, rx: 7 }),
      ...drawLabel(label, palette.text),
    ]),
  );
}

export function drawLanes(
  { columns, rows, height, loop, waits, isFailure }: Layout,
  palette: Palette,
): readonly Shape[] {
  const lanes = columns.map(({ x }) => `M${x} 0V${height}`).join("");
  const colour = isFailure ? palette.bad : palette.accent;
  const back = loop && rows.length > 1 ? [stroke([loop], colour, 2), drawHead(loop, "filled", colour, palette)] : [];
  return [
    { tag: "path", attributes: { d: lanes, stroke: palette.line, "stroke-width": 2 } },
    ...(back.length === 0 ? [] : [group("loop", back)]),
    ...waits.map((wait) =>
      group("wait", [
        ...drawBox(wait.box, { fill: palette.panel, stroke: palette.bad, "stroke-width": 1.5, rx: 3 }),
        ...drawLabel(wait, palette.bad),
      ]),
    ),
  ];
}

export function drawArrow({ style, pieces, label }: PlacedArrow, palette: Palette): Shape {
  const { colour, ground } = LOOKS[style];
  return group(`arrow ${style.replace(" ", "-")}`, [
    ...drawLine(style, pieces, palette),
    ...drawBox(label.box, { fill: palette[ground], rx: 3 }),
    ...drawLabel(label, palette[colour]),
  ]);
}

export function drawEvent(event: Layout["events"][number], palette: Palette): Shape {
  const { box, text, isLoss, isFailure } = event;
  if (isLoss) return group("event loss", [drawCross(box, palette)]);
  const isDot = text.lines.length === 0;
  const colour = isFailure ? palette.bad : palette.text;
  const fill = isDot ? colour : isFailure ? palette.badSoft : palette.panel;
  const look = { fill, stroke: colour, "stroke-width": isFailure ? 2.5 : 1.5, rx: isDot ? box.width / 2 : 7 };
  return group(`event${isDot ? " dot" : ""}${isFailure ? " failure" : ""}`, [
    ...drawBox(box, look),
    ...drawLabel(event, palette.text),
  ]);
}

/** Returns a short arrow of the size `SAMPLE` and its meaning, for each style that occurs. */
export function drawLegend(arrows: readonly CausalArrow[], palette: Palette) {
  const y = SAMPLE.height / 2;
  const styles = (Object.keys(LOOKS) as ArrowStyle[]).filter((each) => arrows.some((arrow) => styleOf(arrow) === each));
  return styles.map((style) => {
    const end = { x: SAMPLE.width - (style === "lost" ? 7 : 1), y };
    const line = drawLine(style, [[{ x: 1, y }, end]], palette);
    return { text: LOOKS[style].legend, sample: style === "lost" ? [...line, drawCross(end, palette)] : line };
  });
}

/** Draws lines of text below `top`. */
export function drawText(text: Text, x: number, top: number, fill: string, anchor = "start"): readonly Shape[] {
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

function drawLabel({ box, text }: PlacedLabel, fill: string): readonly Shape[] {
  return drawText(text, box.x, box.y - text.height / 2, fill, "middle");
}

function drawBox({ x, y, width, height }: Box, look: Shape["attributes"]): readonly Shape[] {
  if (width === 0) return [];
  return [{ tag: "rect", attributes: { x: round(x - width / 2), y: round(y - height / 2), width, height, ...look } }];
}

function drawLine(style: ArrowStyle, pieces: readonly Line[], palette: Palette): readonly Shape[] {
  const { colour, dashes, head } = LOOKS[style];
  const { attributes } = stroke(pieces, palette[colour], style === "write-write" ? 2 : 1.5);
  const line: Shape = {
    tag: "path",
    attributes: { ...attributes, class: "line", ...(dashes && { "stroke-dasharray": dashes }) },
  };
  return head === "none" ? [line] : [line, drawHead(pieces.at(-1) ?? [], head, palette[colour], palette)];
}

function drawHead(line: Line, kind: Look["head"], colour: string, palette: Palette): Shape {
  const backwards = line.toReversed();
  const [tip, behind] = [pointAt(backwards, 0), pointAt(backwards, HEAD_LENGTH)];
  const base = between(tip, behind, HEAD_LENGTH / (distance(tip, behind) || 1));
  const [dx, dy] = [0.4 * (tip.y - base.y), 0.4 * (base.x - tip.x)];
  const corners = [{ x: base.x + dx, y: base.y + dy }, tip, { x: base.x - dx, y: base.y - dy }];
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
  return stroke(diagonals, palette.bad, 2.5);
}

function stroke(lines: readonly Line[], colour: string, width: number): Shape {
  const d = lines.map((line) => `M${line.map(({ x, y }) => `${round(x)} ${round(y)}`).join("L")}`).join("");
  const ends = { "stroke-linecap": "round", "stroke-linejoin": "round" };
  return { tag: "path", attributes: { d, fill: "none", stroke: colour, "stroke-width": width, ...ends } };
}

function round(length: number): number {
  return Math.round(10 * length) / 10;
}
