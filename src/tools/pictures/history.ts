import { AXIS_NAME, type Bar, INSET, layOutHistory, type Section } from "../../check/report/history/layout.js";
import type { History, HistoryCall } from "../../core/contracts/history.js";
import { drawText, group, type Palette, type Shape } from "./space-time/shapes.js";

/** The bars of a history, for a file and for the explorer. Lengths are in pixels. */
export interface HistoryPicture {
  readonly shapes: readonly Shape[];
  /** The area of each bar. */
  readonly areas: readonly { readonly call: HistoryCall; readonly box: Area }[];
  readonly width: number;
  readonly height: number;
}

type Area = Readonly<Record<"left" | "top" | "width" | "height", number>>;

interface HistoryOptions {
  readonly width: number;
  readonly palette: Palette;
  /** Returns the colour that the steps of a call have in the diagram. */
  readonly colourOf: (call: HistoryCall) => string;
  /** The number of the first state. */
  readonly first?: number | undefined;
}

const FAMILY = "Menlo, Consolas, 'DejaVu Sans Mono', monospace";
/** A character of these fonts is at most 0.61 of their size wide. */
const [FONT_SIZE, COLUMN] = [13, 8];
const [BAR, ROW] = [24, 29];

export function drawHistory(history: History, options: HistoryOptions): HistoryPicture {
  const { palette, colourOf } = options;
  const sections = layOutHistory(history, Math.floor(options.width / COLUMN), options.first);
  const shapes: Shape[] = [];
  const areas = [];
  let top = 0;
  for (const section of sections) {
    shapes.push(drawAxis(section, top, palette));
    top += BAR;
    for (const { name, bars } of section.rows) {
      for (const bar of bars) {
        const { call, left, right } = bar;
        if (bar === bars[0]) shapes.push(...write(name, 0, top, colourOf(call)));
        shapes.push(drawBar(bar, top, call.status === "unexplained" ? palette.bad : colourOf(call), palette));
        areas.push({ call, box: { left: xOf(left), top, width: xOf(right) - xOf(left), height: BAR } });
      }
      top += ROW;
    }
  }
  const width = COLUMN * Math.max(0, ...sections.map((section) => section.width));
  return { shapes: [group("history", shapes, { "font-family": FAMILY })], areas, width, height: top };
}

function drawAxis({ ticks, rows }: Section, top: number, { muted, line }: Palette): Shape {
  const marks = ticks.flatMap(({ x, step }) => [
    ...write(String(step), x, top, muted),
    path(`M${xOf(x)} ${top + BAR - 4}v${rows.length * ROW + 2}`, { stroke: line, "stroke-width": 1 }),
  ]);
  return group("axis", [...write(AXIS_NAME, 0, top, muted), ...marks]);
}

function drawBar(bar: Bar, top: number, colour: string, palette: Palette): Shape {
  const { call, hasStart, end, abandonedAt } = bar;
  const [left, right, dashed] = [xOf(bar.left), xOf(bar.right), xOf(bar.dashedFrom ?? bar.right)];
  const tip = end === "endless" ? COLUMN : 0;
  const area = (to: number): string => `M${left} ${top}H${to}v${BAR}H${left}z`;
  const edges = (from: number, to: number): string => `M${from} ${top}H${to}M${from} ${top + BAR}H${to}`;
  const side = (x: number): Shape => path(`M${x} ${top}v${BAR}`, { stroke: colour });
  const shapes = [
    path(area(right), { fill: palette.panel, "fill-opacity": 0.7 }),
    path(area(dashed), { fill: colour, "fill-opacity": 0.14 }),
    path(edges(left, dashed), { stroke: colour }),
    ...(hasStart ? [side(left)] : write("…", bar.left, top, colour)),
    ...write(bar.label, bar.left + INSET, top, palette.text),
  ];
  if (dashed < right) shapes.push(path(edges(dashed, right - tip), { stroke: colour, "stroke-dasharray": "4 4" }));
  if (abandonedAt !== undefined) shapes.push(...write(call.status, abandonedAt + INSET, top, palette.muted));
  if (end === "continued") shapes.push(...write("…", bar.right, top, colour));
  else shapes.push(path(`M${right - tip} ${top}l${tip} ${BAR / 2} ${-tip} ${BAR / 2}`, { stroke: colour }));
  if (end === "unexplained")
    shapes.push(path(`M${right - 13} ${top + 8}l8 8m0 -8l-8 8`, { stroke: colour, "stroke-width": 2 }));
  return group("call", shapes);
}

/** Returns the middle of a column. */
function xOf(column: number): number {
  return (column + 0.5) * COLUMN;
}

function write(text: string, column: number, top: number, colour: string): readonly Shape[] {
  const font = { size: FONT_SIZE, lineHeight: BAR, isBold: false };
  return drawText({ lines: [text], font }, column * COLUMN, top, colour);
}

function path(d: string, look: Shape["attributes"]): Shape {
  return { tag: "path", attributes: { d, fill: "none", "stroke-width": 1.4, ...look } };
}
